package io.entrain.result;

import java.util.List;
import java.util.stream.Gatherers;

/**
 * Panels in rows and columns, filled row by row. If their x axes have the same label, they share it and one legend, which follows from the
 * labels of the series. Otherwise each panel has a letter, labels and a legend.
 *
 * @param remarks texts at the beginning of the legend, such as the condition
 */
public record Grid(int columns, int rows, double heightPt, List<String> remarks, List<Panel> panels) {

  /** The height of a legend and of the labels of an x axis. */
  private static final double STRIPS_PT = 45;

  /** A grid with as many rows as the panels need. */
  public static Grid of(int columns, double rowPt, List<String> remarks, List<Panel> panels) {
    return paged(columns, panels.size(), rowPt, remarks, panels).getFirst();
  }

  /** A grid for each page. All have the same size, and the last one may have empty places. */
  public static List<Grid> paged(int columns, int maxRows, double rowPt, List<String> remarks, List<Panel> panels) {
    int rows = Math.min(maxRows, Math.ceilDiv(panels.size(), columns));
    return panels.stream().gather(Gatherers.windowFixed(rows * columns))
        .map(page -> new Grid(columns, rows, STRIPS_PT + rows * rowPt, remarks, page)).toList();
  }
}
