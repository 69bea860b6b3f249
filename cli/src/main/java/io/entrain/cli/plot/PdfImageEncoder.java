package io.entrain.cli.plot;

import de.rototor.pdfbox.graphics2d.IPdfBoxGraphics2DImageEncoder;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2DLosslessImageEncoder;
import java.awt.Image;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.graphics.color.PDDeviceRGB;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;

/**
 * Stores opaque images in a PDF without loss. Heat maps consist of runs of equal pixels and of equal rows, which Deflate compresses well.
 * The encoder of PDFBox would first try five PNG filters on each row, which takes longer than drawing the figure.
 */
final class PdfImageEncoder implements IPdfBoxGraphics2DImageEncoder {
  private static final int CHANNELS = 3;
  /** Higher levels search long in such runs. */
  private static final int LEVEL = 3;

  @Override
  public PDImageXObject encodeImage(PDDocument document, PDPageContentStream content, Image image, IPdfBoxGraphics2DImageEncoderEnv env) {
    if (!(image instanceof BufferedImage pixels) || pixels.getType() != BufferedImage.TYPE_INT_RGB) {
      return new PdfBoxGraphics2DLosslessImageEncoder().encodeImage(document, content, image, env);
    }
    try {
      return new PDImageXObject(
          document, new ByteArrayInputStream(compress(pixels)), COSName.FLATE_DECODE, pixels.getWidth(), pixels.getHeight(), Byte.SIZE,
          PDDeviceRGB.INSTANCE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] compress(BufferedImage image) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    int[] row = new int[image.getWidth()];
    byte[] bytes = new byte[CHANNELS * row.length];
    Deflater deflater = new Deflater(LEVEL);
    try (DeflaterOutputStream out = new DeflaterOutputStream(compressed, deflater)) {
      for (int y = 0; y < image.getHeight(); y++) {
        image.getRaster().getDataElements(0, y, row.length, 1, row);
        for (int x = 0; x < row.length; x++) {
          bytes[CHANNELS * x] = (byte) (row[x] >> 16);
          bytes[CHANNELS * x + 1] = (byte) (row[x] >> 8);
          bytes[CHANNELS * x + 2] = (byte) row[x];
        }
        out.write(bytes);
      }
    } finally {
      deflater.end();
    }
    return compressed.toByteArray();
  }
}
