package io.entrain.cli.plot;

import io.entrain.engine.parallel.Parallel;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import io.entrain.result.Figure;
import io.entrain.training.output.FileKind;
import io.entrain.training.output.OutputCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;

/** Writes figures and their tables as files, and tells those that Entrain has drawn from those that other programs have saved. */
public final class FigureFiles {
  private FigureFiles() {}

  /**
   * Computes and writes the files in parallel. Existing ones are replaced atomically.
   *
   * @return the files in the given order. In a format with a file for each page, further pages are {@code NAME-page2} and so on
   * @throws FigureException if this machine cannot draw
   */
  public static List<Path> write(List<Attachment> attachments, Path folder, Format format) {
    Directories.create(folder.toAbsolutePath());
    List<Path> files = new ArrayList<>();
    Parallel.map(attachments, attachment -> switch (attachment) {
      case Attachment.OfFigure(Supplier<Figure> figure) -> write(figure.get(), folder, format);
      case Attachment.OfTable(String name, Supplier<CsvTable> table) -> List.of(table.get().write(folder.resolve(name + ".csv")));
    }).forEach(files::addAll);
    return files;
  }

  private static List<Path> write(Figure figure, Path folder, Format format) {
    List<Path> files = new ArrayList<>();
    for (byte[] page : format.encode(figure)) {
      Path file = folder.resolve(figure.name() + (files.isEmpty() ? "" : "-page" + (files.size() + 1)) + "." + format.extension());
      AtomicFile.write(file, channel -> AtomicFile.writeFully(channel, ByteBuffer.wrap(page)));
      files.add(file);
    }
    return files;
  }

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
