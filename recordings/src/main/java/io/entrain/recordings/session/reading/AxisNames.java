package io.entrain.recordings.session.reading;

import io.entrain.recordings.session.Spelling;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** The words with which names speak of trials, time and units. */
public final class AxisNames {
  public static final Set<String> UNIT = Set.of("unit", "cluster", "neuron", "cell");
  public static final Set<String> TRIAL = Set.of("trial");
  private static final Set<String> TIME = Set.of("time", "t", "bin", "frame", "timestamp");

  private AxisNames() {}

  /** Which axis a name means: {@code trial}, {@code time} or {@code unit}; an empty text if it is none of them. */
  public static String kind(String name) {
    List<String> words = Spelling.of(name).words();
    if (!Collections.disjoint(words, TRIAL)) {
      return Axes.TRIAL;
    } else if (!Collections.disjoint(words, UNIT)) {
      return Axes.UNIT;
    }
    return Collections.disjoint(words, TIME) ? "" : Axes.TIME;
  }
}
