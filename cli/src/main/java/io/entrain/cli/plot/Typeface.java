package io.entrain.cli.plot;

import java.awt.Font;
import java.awt.FontFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.pdfbox.pdmodel.PDDocument;

/**
 * The font of all figures: Liberation Sans, with the metrics of Helvetica. It comes with PDFBox, so that figures look the same on every
 * machine, also on servers without fonts or fontconfig.
 */
final class Typeface {
  static final String NAME = "Liberation Sans";
  private static final String RESOURCE = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
  static final String CONFIGURATION_OF_NO_FONTS = "fontconfig.properties";
  private static final String FONT_CONFIGURATION = "sun.awt.fontconfig";

  private Typeface() {}

  /** The font at a size in points. */
  static Font size(float points) {
    return Loaded.FONT.deriveFont(points);
  }

  /** The font's TrueType file. */
  static InputStream open() throws IOException {
    InputStream file = PDDocument.class.getResourceAsStream(RESOURCE);
    if (file == null) {
      throw new IOException("the font " + NAME + " is missing from the PDFBox library");
    }
    return file;
  }

  private static final class Loaded {
    static final Font FONT = load();

    private static Font load() {
      System.setProperty("java.awt.headless", "true");
      try {
        return create();
      } catch (RuntimeException | LinkageError e) {
        return loadWithoutFontconfig(e);
      }
    }

    /** The JDK fails if it finds no fontconfig or no fonts, unless a configuration file lists the fonts. This one lists none. */
    private static Font loadWithoutFontconfig(Throwable failure) {
      if (System.getProperty(FONT_CONFIGURATION) != null) {
        throw noFonts(failure);
      }
      try (InputStream configuration = Typeface.class.getResourceAsStream(CONFIGURATION_OF_NO_FONTS)) {
        Path file = Files.createTempFile("entrain-fontconfig", ".properties");
        try {
          Files.copy(configuration, file, StandardCopyOption.REPLACE_EXISTING);
          System.setProperty(FONT_CONFIGURATION, file.toString());
          return create();
        } finally {
          Files.delete(file);
        }
      } catch (IOException | RuntimeException | LinkageError e) {
        throw noFonts(e);
      }
    }

    private static Font create() {
      try (InputStream file = open()) {
        return Font.createFont(Font.TRUETYPE_FONT, file);
      } catch (IOException | FontFormatException e) {
        throw noFonts(e);
      }
    }

    private static FigureException noFonts(Throwable cause) {
      return new FigureException(
          "figures cannot be drawn: the font system of Java does not start on this machine (" + cause.getMessage()
              + "); install fontconfig and a font, for example the packages fontconfig and fonts-dejavu-core",
          cause);
    }
  }
}
