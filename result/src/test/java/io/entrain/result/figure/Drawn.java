package io.entrain.result.figure;

import io.entrain.result.Panel;
import io.entrain.result.Series;

/** Finds the series of a panel by the beginning of their labels. */
final class Drawn {

  private Drawn() {}

  static Series named(Panel panel, String label) {
    return panel.series().stream().filter(series -> series.label().startsWith(label)).findFirst()
        .orElseThrow(() -> new AssertionError("nothing called " + label + " is drawn"));
  }

  static double[] x(Panel panel, String label) {
    return named(panel, label).x();
  }

  static double[] y(Panel panel, String label) {
    return named(panel, label).y();
  }
}
