package io.entrain.result;

import java.util.List;
import java.util.stream.Stream;

/**
 * One pair of axes in a figure. Bands lie behind lines and points; otherwise later series are drawn on top.
 *
 * @param title stands above the axes; may be empty
 * @param height that of its row, relative to the other rows
 */
public record Panel(String title, Axis x, Axis y, List<Series> series, double height) {

  public Panel(String title, Axis x, Axis y, List<Series> series) {
    this(title, x, y, series, 1);
  }

  /** A panel whose y axis has a margin around the series. */
  public static Panel around(String title, Axis x, String yLabel, List<Series> series) {
    return new Panel(title, x, Axis.around(yLabel, values(series)), series);
  }

  /** A panel whose y axis starts at 0. */
  public static Panel fromZero(String title, Axis x, String yLabel, List<Series> series) {
    return new Panel(title, x, Axis.fromZero(yLabel, values(series)), series);
  }

  /** The same panels, all with the range of the y axis that covers theirs. */
  public static List<Panel> sharingY(List<Panel> panels) {
    double lower = panels.stream().mapToDouble(panel -> panel.y.lower()).min().orElseThrow();
    double upper = panels.stream().mapToDouble(panel -> panel.y.upper()).max().orElseThrow();
    return panels.stream().map(panel -> new Panel(panel.title, panel.x, Axis.of(panel.y.label(), lower, upper), panel.series)).toList();
  }

  public Panel titled(String text) {
    return new Panel(text, x, y, series, height);
  }

  private static double[][] values(List<Series> series) {
    return series.stream().flatMap(each -> Stream.of(each.y(), each.lower(), each.upper())).toArray(double[][]::new);
  }
}
