package io.entrain.plot;

import io.entrain.output.FileKind;
import io.entrain.output.OutputCheck;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;

/** Tells figures that Entrain has drawn from those that other programs have saved, by the properties that {@link Format} gives them. */
public final class FigureFiles {
  private FigureFiles() {}

  /** The check of the outputs of a command that draws in this format. */
  public static OutputCheck check(Format format) {
    FileKind kind = switch (format) {
      case PDF -> file -> FileKind.beginning("%PDF-").includes(file) && isCreatedByEntrain(file);
      case SVG -> FileKind.beginning("<\\?xml[^>]*><svg [^>]*font-family=\"'Dialog'\"[^>]*><title[>/]");
      case PNG -> FileKind.beginning(".PNG.{8}IHDR.{21}pHYs.{17}tEXtTitle\0");
    };
    return OutputCheck.PLAIN.drawing(new OutputCheck.Figures(format.extension(), kind));
  }

  private static boolean isCreatedByEntrain(Path file) {
    try (PDDocument document = Loader.loadPDF(file.toFile())) {
      return Format.CREATOR.equals(document.getDocumentInformation().getCreator());
    } catch (IOException _) {
      return false;
    }
  }
}
