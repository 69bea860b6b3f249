package io.entrain.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.Random;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.junit.jupiter.api.Test;

class PdfImageEncoderTest {
  @Test
  void shouldKeepEveryPixel() throws IOException {
    int[] colours = new Random(1).ints(15).map(colour -> colour | 0xFF000000).toArray();
    BufferedImage image = new BufferedImage(5, 3, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, 5, 3, colours, 0, 5);

    try (PDDocument document = new PDDocument()) {
      BufferedImage decoded = new PdfImageEncoder().encodeImage(document, null, image, null).getImage();

      assertThat(decoded.getRGB(0, 0, 5, 3, null, 0, 5)).isEqualTo(colours);
    }
  }
}
