package io.entrain.session.reading;

import io.entrain.files.SafeText;
import io.entrain.session.Misreading;
import io.entrain.session.SpikeRecording;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A file can be read in several ways, and does not say which one is meant.
 *
 * @param reason what raises the doubt
 * @param readings the ways to read it, besides the usual one if that may stand
 * @param needsChoice whether the usual reading, if there is one, cannot stand
 */
public record Doubt(String reason, List<Reading> readings, boolean needsChoice) {
  /** One way to read a file. {@code option}: what a user adds to choose it. */
  public record Reading(String option, UnaryOperator<ReadingOptions> change) {
    public static Reading ofAxes(String order) {
      return new Reading("--axes " + order, options -> options.withAxes(order));
    }

    public static Reading ofDataset(String name) {
      return new Reading("--dataset " + SafeText.shellWord(name), options -> options.withDataset(name));
    }
  }

  /** The usual units of spike times. */
  public static Doubt ofTimeUnit(String reason, SpikeRecording spikes) {
    Reading milliseconds = Misreading.hasTrialsInSeconds(spikes)
        ? new Reading("--time-unit ms --event-time-unit s", options -> options.withUnit(1e-3).withTrialUnit(1))
        : new Reading("--time-unit ms", options -> options.withUnit(1e-3));
    List<Reading> readings = new ArrayList<>(List.of(new Reading("--time-unit s", options -> options), milliseconds));
    readings.add(new Reading("--time-unit us", options -> options.withUnit(1e-6)));
    IntStream.of(10_000, 30_000).filter(_ -> Misreading.hasWholeTimes(spikes))
        .forEach(hz -> readings.add(new Reading("--sampling-rate " + hz, options -> options.withSamplingRate(hz))));
    return new Doubt(reason, readings, true);
  }
}
