package io.entrain.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.session.reading.Axes;
import io.entrain.session.reading.Misreading;
import io.entrain.session.reading.PossibleAxes;
import io.entrain.session.reading.Question;
import io.entrain.session.reading.Question.Answer;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All that must be known to read an array of binned activity. Each fact comes from the file or from the user. */
record BinMeaning(Axes axes, Values values, double binWidthS) {
  /** More units than this are bins or trials that were mistaken for units. */
  private static final int MAX_UNITS = 1_000_000;

  /**
   * Settles the meaning of an array. The values that only the user knows are asked for last, so that all other choices can be listed.
   *
   * @param options those of the user, with the facts that the file states
   * @throws ConfigException with a {@link Question} if a fact is missing
   */
  static BinMeaning of(String name, long[] shape, ReadingOptions options) {
    Axes axes = PossibleAxes.ofBins(name, shape).settle(options.axes());
    int units = axes.length(Axes.UNIT, shape);
    if (units > MAX_UNITS) {
      throw new ConfigException("--axes " + axes + ": " + name + " would have " + units + " units; at most " + MAX_UNITS + " are read");
    }
    Values values = options.values().orElseThrow(
        () -> Question.refusal(
            name + " does not say whether it has numbers of spikes, rates in Hz or deconvolved traces; say which with --values",
            Misreading.KINDS_OF_VALUES));
    Optional<Double> binWidthS = options.binWidthS().or(() -> options.samplingHz().map(hz -> 1 / hz));
    String sizes = Question.sizes(units, axes.length(Axes.TRIAL, shape)) + ", " + axes.length(Axes.TIME, shape) + " bins";
    Map<String, String> missing = new LinkedHashMap<>();
    List<String> reasons = new ArrayList<>();
    if (binWidthS.isEmpty() && values == Values.DECONVOLVED) {
      missing.put("--sampling-rate", "HZ");
      reasons.add("--sampling-rate: must be given, such as 30, because " + name + " does not say how many frames were taken in a second");
    } else if (binWidthS.isEmpty()) {
      missing.put("--source-bin", "WIDTH");
      reasons.add("--source-bin: must be given, such as 10ms, because " + name + " does not say how long its bins are");
    }
    if (values == Values.DECONVOLVED && options.meanHz().isEmpty()) {
      missing.put("--mean-rate", "HZ");
      reasons.add("--mean-rate: must be given, such as 1.5, because deconvolved traces do not say how often a cell fires");
    }
    if (!missing.isEmpty()) {
      throw Question.refusal(String.join("; ", reasons), List.of(new Answer(missing, Optional.of(sizes))));
    }
    return new BinMeaning(axes, values, binWidthS.orElseThrow());
  }
}
