package io.entrain;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Draws the results in a data directory. Implementations are found by {@link java.util.ServiceLoader}. */
public interface Figures {
  /**
   * Draws all results that the directory contains: test trials, the learning curve, and measurements of resources.
   *
   * @param format pdf, svg or png
   * @param neurons neurons to draw, counted from 0; null: all tested neurons
   * @return the files written; empty if there are no results
   */
  List<Path> draw(Path directory, String format, int @Nullable [] neurons);
}
