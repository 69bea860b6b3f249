package io.entrain.recordings.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Segments;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.BinTimes;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Misreading;
import io.entrain.recordings.session.reading.PossibleAxes;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The meaning of a file with binned activity. Its trials have clocks of their own, which begin at 0, if the table has an axis for them and
 * {@code trials} does not say when they began.
 *
 * @param meanHz the mean rate of each unit, if the values are deconvolved
 * @param trials without rows if the file has none
 */
public record BinLayout(BinnedTable table, Axes axes, Values kind, double meanHz, BinTimes times, AttributeTable units, Trials trials)
    implements
    Layout {
  /** More units than this are bins or trials that were mistaken for units. */
  private static final int MAX_UNITS = 1_000_000;

  /**
   * Settles the meaning of a table. The values that only the user knows are asked for last, so that all other choices can be listed.
   *
   * @param units what is known of the units; without rows if nothing is
   * @param stated the time axis of the file, if it has one
   * @param options those of the user, with the axes and the kind of values that the file states
   * @throws ConfigException with a {@link Question} if a fact is missing
   */
  public static BinLayout of(BinnedTable table, AttributeTable units, Trials trials, Optional<BinTimes> stated, ReadingOptions options) {
    String name = table.name();
    long[] shape = table.shape();
    Axes axes = PossibleAxes.ofBins(name, shape).settle(options.axes());
    int count = axes.length(Axes.UNIT, shape);
    if (count > MAX_UNITS) {
      throw new ConfigException("--axes " + axes + ": " + name + " would have " + count + " units; at most " + MAX_UNITS + " are read");
    }
    Values kind = options.values().orElseThrow(
        () -> Question.refusal(
            name + " does not say whether it has numbers of spikes, rates in Hz or deconvolved traces; say which with --values",
            Misreading.KINDS_OF_VALUES));
    Optional<BinTimes> times = stated.or(() -> options.binLengthS().map(widthS -> new BinTimes(widthS, Segments.from(0))));
    Map<String, String> missing = new LinkedHashMap<>();
    List<String> reasons = new ArrayList<>();
    if (times.isEmpty() && kind == Values.DECONVOLVED) {
      missing.put("--sampling-rate", "HZ");
      reasons.add("--sampling-rate: must be given, such as 30, because " + name + " does not say how many frames were taken in a second");
    } else if (times.isEmpty()) {
      missing.put("--source-bin", "WIDTH");
      reasons.add("--source-bin: must be given, such as 10ms, because " + name + " does not say how long its bins are");
    }
    if (kind == Values.DECONVOLVED && options.meanHz().isEmpty()) {
      missing.put(Question.MEAN_RATE, "HZ");
      reasons.add(
          "--mean-rate: must be given, such as " + Question.EXAMPLE_HZ + ", because deconvolved traces do not say how often a cell fires");
    }
    if (!missing.isEmpty()) {
      // Without the length of a bin, nothing can be converted, so the outcome is what the files have.
      int parts = axes.length(Axes.TRIAL, shape);
      int all = Math.max(parts, options.trials().separate().orElse(trials).count());
      String sizes = Question.sizes(count, all) + ", " + axes.length(Axes.TIME, shape) + " bins" + (all > parts ? " in all" : "");
      throw Question.refusal(String.join("; ", reasons), List.of(new Answer(missing, Optional.of(sizes).filter(_ -> times.isEmpty()))));
    } else if (units.rows() > 0 && units.rows() != count) {
      throw new ConfigException(name + " has " + count + " units, but there are attributes of " + units.rows());
    }
    AttributeTable numbers = AttributeTable.ofRows(count).with("id", IntStream.range(0, count).asDoubleStream().toArray());
    AttributeTable named = units.rows() == 0 ? numbers : units.has("id") ? units : numbers.with(units);
    return new BinLayout(table, axes, kind, options.meanHz().orElse(Double.NaN), times.orElseThrow(), named, trials);
  }

  @Override
  public BinnedRecording read(ReadingLog log) {
    int parts = axes.length(Axes.TRIAL, table.shape());
    int bins = axes.length(Axes.TIME, table.shape());
    float[] counts = counts(parts, bins, kind == Values.RATES ? times.binWidthS() : 1);
    AttributeTable described = units;
    if (kind == Values.DECONVOLVED) {
      ImagingTraces.requireNoBaseline(table.name(), counts, units.rows());
      scale(counts, meanHz * times.binWidthS());
      log.note(
          "deconvolved traces are no rates: calcium imaging has no unit, so those of each cell are scaled to a mean of "
              + AttributeTable.cell(meanHz) + " Hz");
      described = units.withConstant(CalciumImaging.ASSUMED_RATE, AttributeTable.cell(meanHz));
    }
    BinnedRecording recording = BinnedRecording.ofTrials(described, parts, times.segments(), times.binWidthS(), bins, counts);
    return trials.count() == 0 ? recording : recording.with(trials);
  }

  /** The values times a factor, in the order trial, time and unit. */
  private float[] counts(int parts, int bins, double factor) {
    int trialStride = axes.stride(Axes.TRIAL, table.shape());
    int binStride = axes.stride(Axes.TIME, table.shape());
    int unitStride = axes.stride(Axes.UNIT, table.shape());
    double[] values = table.values();
    float[] counts = new float[values.length];
    int count = units.rows();
    boolean negative = false;
    for (int row = 0; row < parts * bins; row++) {
      negative |= copyRow(values, row / bins * trialStride + row % bins * binStride, unitStride, factor, counts, row * count, count);
    }
    if (negative) {
      double least = BinnedRecording.leastError(values);
      Arrays.stream(values).filter(value -> value < least).findFirst().ifPresent(value -> {
        throw new ConfigException(
            table.name() + " contains " + value + ": numbers of spikes and rates must not be negative. If this is fluorescence, "
                + ImagingTraces.DECONVOLVE);
      });
    }
    return counts;
  }

  /** Copies values times a factor, with 0 for negative ones. Returns whether there were any. */
  private static boolean copyRow(double[] values, int first, int stride, double factor, float[] counts, int at, int count) {
    boolean negative = false;
    for (int i = 0; i < count; i++) {
      double value = values[first + i * stride];
      if (value < 0) {
        negative = true;
      } else {
        counts[at + i] = (float) (value * factor);
      }
    }
    return negative;
  }

  /** Scales the activity of each unit to a mean number of spikes in a bin. */
  private void scale(float[] counts, double mean) {
    for (int unit = 0; unit < units.rows(); unit++) {
      double sum = 0;
      int bins = 0;
      for (int at = unit; at < counts.length; at += units.rows()) {
        sum += Float.isNaN(counts[at]) ? 0 : counts[at];
        bins += Float.isNaN(counts[at]) ? 0 : 1;
      }
      double factor = sum > 0 ? mean * bins / sum : 0;
      for (int at = unit; at < counts.length; at += units.rows()) {
        counts[at] = (float) (counts[at] * factor);
      }
    }
  }
}
