package io.entrain.result;

import java.util.List;

/**
 * A figure as data. Lengths are in points (1/72 inch).
 *
 * @param name that of its file, without the extension
 * @param title is stored in the properties of the file, but not drawn
 * @param description the origin of the data, which is stored likewise
 * @param captions lines above each page, with what it cannot be understood without
 * @param pages the grids of each page, from the top. All pages have the size of the first
 */
public record Figure(String name, String title, String description, List<String> captions, double widthPt, List<List<Grid>> pages) {

  /** The widths of a column and of a page of a journal. */
  public static final double COLUMN_PT = 245;
  public static final double PAGE_PT = 510;

  /** A figure with a page for each grid. It is a column wide if they have one column of panels. */
  public static Figure of(String name, String title, String description, List<Grid> pages) {
    double widthPt = pages.getFirst().columns() == 1 ? COLUMN_PT : PAGE_PT;
    return new Figure(name, title, description, List.of(), widthPt, pages.stream().map(List::of).toList());
  }

  public static Figure of(String name, String title, String description, Grid grid) {
    return of(name, title, description, List.of(grid));
  }

  public Figure withWidth(double points) {
    return new Figure(name, title, description, captions, points, pages);
  }

  public Figure withCaptions(List<String> lines) {
    return new Figure(name, title, description, lines, widthPt, pages);
  }
}
