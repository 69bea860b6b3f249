package io.entrain.plot;

import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A figure of one or more pages of one size.
 *
 * @param title title, stored in the properties of the file but not drawn
 * @param description origin of the data, stored in the properties of the file
 * @param widthPt width of a page, points (1/72 inch)
 */
public record Figure(String title, String description, double widthPt, double heightPt, List<Page> pages) {
  public Figure {
    pages = List.copyOf(pages);
    if (pages.isEmpty()) {
      throw new IllegalArgumentException("a figure needs at least one page");
    }
  }

  Rectangle2D area() {
    return new Rectangle2D.Double(0, 0, widthPt, heightPt);
  }

  /**
   * Writes the figure. Existing files are replaced atomically.
   *
   * @param base path of the file without extension; missing folders are created
   * @return the files: {@code base.pdf}, or, for formats with one page per file, {@code base.svg}, {@code base-page2.svg} and so on
   * @throws FigureException if this machine cannot draw
   * @throws DataFileException if a file cannot be written
   */
  public List<Path> write(Path base, Format format) {
    List<byte[]> contents = encode(format);
    makeFolder(Directories.of(base));
    List<Path> files = new ArrayList<>();
    for (int page = 0; page < contents.size(); page++) {
      String suffix = page == 0 ? "" : "-page" + (page + 1);
      Path file = base.resolveSibling(base.getFileName() + suffix + "." + format.extension());
      ByteBuffer content = ByteBuffer.wrap(contents.get(page));
      AtomicFile.write(file, channel -> AtomicFile.writeFully(channel, content));
      files.add(file);
    }
    return files;
  }

  List<byte[]> encode(Format format) {
    try {
      return format.encoder().encode(this);
    } catch (IOException e) {
      throw new FigureException("figure \"" + title + "\" cannot be drawn as " + format + ": " + e.getMessage(), e);
    }
  }

  private static void makeFolder(Path folder) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw IoFailures.writing(folder, "cannot be created", e);
    }
  }

  /** Draws one page. */
  @FunctionalInterface
  public interface Page {
    /** Draws into an area given in points (1/72 inch). */
    void draw(Graphics2D canvas, Rectangle2D area);
  }
}
