package io.entrain.cli.plot;

import io.entrain.engine.parallel.Parallel;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import io.entrain.result.Figure;
import io.entrain.training.output.ResultFiles;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Writes figures and their tables as files. */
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

  /** Deletes the figures and tables of these earlier results, in all formats, before new ones are drawn. */
  public static void removeEarlier(Path folder, ResultFiles... results) {
    for (ResultFiles result : results) {
      result.removeFrom(folder, List.of());
    }
  }

  private static List<Path> write(Figure figure, Path folder, Format format) {
    List<Path> files = new ArrayList<>();
    for (byte[] page : format.encode(figure)) {
      Path file = file(figure, files.size() + 1, folder, format);
      AtomicFile.write(file, channel -> AtomicFile.writeFully(channel, ByteBuffer.wrap(page)));
      files.add(file);
    }
    int surplus = files.size() + 1; // an earlier figure may have had more pages
    while (format.kind().remove(file(figure, surplus, folder, format))) {
      surplus++;
    }
    return files;
  }

  /** The file of a page, counted from 1. */
  private static Path file(Figure figure, int page, Path folder, Format format) {
    return folder.resolve(figure.name() + (page == 1 ? "" : "-page" + page) + "." + format.extension());
  }
}
