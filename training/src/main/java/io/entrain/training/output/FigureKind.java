package io.entrain.training.output;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;

/** Tells the figures that Entrain has drawn from those that other programs have saved. Jobs that draw nothing need this, too. */
public enum FigureKind implements FileKind {
  PDF,
  SVG,
  PNG;

  /** The program that a PDF names. */
  public static final String CREATOR = "Entrain";

  private static final Pattern OBJECT_STREAM = Pattern.compile("/Type /ObjStm[^>]*>>\\s*stream\r?\n");
  private static final int MAX_OBJECT_BYTES = 1 << 22;

  /** File extension, without the dot. */
  public String extension() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean includes(Path file) throws IOException {
    return switch (this) {
      case PDF -> FileKind.beginning("%PDF-").includes(file) && namesCreator(Files.readAllBytes(file));
      case SVG -> FileKind.beginning("<\\?xml[^>]*><svg [^>]*font-family=\"'Dialog'\"[^>]*><title[>/]").includes(file);
      case PNG -> FileKind.beginning(".PNG.{8}IHDR.{21}pHYs.{17}tEXtTitle\0").includes(file);
    };
  }

  /** The information about a document is in one of its compressed object streams. */
  private static boolean namesCreator(byte[] pdf) throws IOException {
    for (Matcher stream = OBJECT_STREAM.matcher(new String(pdf, StandardCharsets.ISO_8859_1)); stream.find();) {
      try (InputStream objects = new InflaterInputStream(new ByteArrayInputStream(pdf, stream.end(), pdf.length - stream.end()))) {
        if (new String(objects.readNBytes(MAX_OBJECT_BYTES), StandardCharsets.ISO_8859_1).contains("/Creator (" + CREATOR + ")")) {
          return true;
        }
      } catch (ZipException | EOFException _) {
        return false;
      }
    }
    return false;
  }
}
