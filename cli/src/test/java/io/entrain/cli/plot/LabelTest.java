package io.entrain.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LabelTest {
  /** {@code width}: in letters of the text. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {
        "neuron 1, r = 0.98 | 30 | neuron 1, r = 0.98",
        "neuron 1, area, r = 0.98 | 20 | neuron 1, area,/r = 0.98",
        "recorded, side = left, outcome = hit | 34 | recorded, side = left,/outcome = hit",
        "a long name of an area r = 0.98 | 29 | a long name of an area/r = 0.98"})
  void shouldBreakALongTitleWhereItIsReadEasily(String text, int width, String lines) {
    Graphics2D canvas = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
    Label label = new Label(text, Typeface.size(Theme.TITLE_FONT));
    List<Label> broken = label.lines(label.width(canvas) * width / text.length(), canvas);
    canvas.dispose();
    assertThat(broken).extracting(Label::text).containsExactly(lines.split("/"));
  }

  @Test
  void shouldReplaceCharactersForWhichTheFontHasNoGlyph() {
    assertThat(new Label("a\tb\nc \u00DC \u8133", Typeface.size(8)).text()).isEqualTo("a b c \u00DC \u25A1");
  }
}
