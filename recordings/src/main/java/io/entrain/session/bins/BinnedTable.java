package io.entrain.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.config.ConfigException;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Segments;
import io.entrain.session.Trials;
import io.entrain.session.reading.Axes;
import io.entrain.session.reading.PossibleAxes;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import io.entrain.session.storage.NumberGrid;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An array with binned activity, of two or three axes.
 *
 * @param values in C order; not modified
 */
public record BinnedTable(String name, long[] shape, double[] values) {
  /** Matrices as one table, whose first axis is that of the list. Those with fewer rows are filled with NaN. */
  public static BinnedTable stacked(String name, List<NumberGrid> matrices) {
    int rows = matrices.stream().mapToInt(NumberGrid::rows).max().orElse(0);
    int columns = matrices.getFirst().columns();
    double[] values = new double[Math.multiplyExact(Math.multiplyExact(matrices.size(), rows), columns)];
    Arrays.fill(values, Double.NaN);
    for (int i = 0; i < matrices.size(); i++) {
      System.arraycopy(matrices.get(i).values(), 0, values, i * rows * columns, matrices.get(i).values().length);
    }
    return new BinnedTable(name, new long[] {matrices.size(), rows, columns}, values);
  }

  /**
   * The recording. Its trials have clocks of their own, which begin at 0, if the array has an axis for them and {@code trials} does not say
   * when they began.
   *
   * @param units what is known of the units; without rows if nothing is known
   * @param trials trials of the file; without rows if there are none
   */
  public BinnedRecording recording(AttributeTable units, Trials trials, ReadingOptions options, ReadingLog log) {
    return recording(units, trials, Segments.from(0), options, log);
  }

  /** The same with a time axis. */
  public BinnedRecording recording(AttributeTable units, Trials trials, Segments segments, ReadingOptions options, ReadingLog log) {
    BinMeaning meaning = BinMeaning.of(name, shape, options);
    int parts = meaning.axes().length(Axes.TRIAL, shape);
    int bins = meaning.axes().length(Axes.TIME, shape);
    int columns = meaning.axes().length(Axes.UNIT, shape);
    double binWidthS = meaning.binWidthS();
    Values kind = meaning.values();
    float[] counts = counts(meaning.axes(), parts, bins, columns, kind == Values.RATES ? binWidthS : 1);
    if (kind == Values.DECONVOLVED) {
      ImagingTraces.requireNoBaseline(name, counts, columns);
      double meanHz = options.meanHz().orElseThrow();
      scale(counts, columns, meanHz * binWidthS);
      log.note(
          "deconvolved traces are no rates: calcium imaging has no unit, so those of each cell are scaled to a mean of "
              + AttributeTable.cell(meanHz) + " Hz");
    }
    AttributeTable known = units.rows() == 0 ? AttributeTable.ofRows(columns) : units;
    if (known.rows() != columns) {
      throw new ConfigException(name + " has " + columns + " units, but there are attributes of " + known.rows());
    }
    AttributeTable named = known.has("id")
        ? known
        : AttributeTable.ofRows(columns).with("id", IntStream.range(0, columns).asDoubleStream().toArray()).with(known);
    if (kind == Values.DECONVOLVED) {
      named = named.withConstant(CalciumImaging.ASSUMED_RATE, AttributeTable.cell(options.meanHz().orElseThrow()));
    }
    BinnedRecording recording = BinnedRecording.ofTrials(named, parts, segments, binWidthS, bins, counts);
    return trials.count() == 0 ? recording : recording.with(trials);
  }

  public int units(ReadingOptions options) {
    return PossibleAxes.ofBins(name, shape).settle(options.axes()).length(Axes.UNIT, shape);
  }

  /** Scales the activity of each unit to a mean number of spikes in a bin. */
  private static void scale(float[] counts, int units, double mean) {
    for (int unit = 0; unit < units; unit++) {
      double sum = 0;
      int bins = 0;
      for (int at = unit; at < counts.length; at += units) {
        sum += Float.isNaN(counts[at]) ? 0 : counts[at];
        bins += Float.isNaN(counts[at]) ? 0 : 1;
      }
      double factor = sum > 0 ? mean * bins / sum : 0;
      for (int at = unit; at < counts.length; at += units) {
        counts[at] = (float) (counts[at] * factor);
      }
    }
  }

  /** One trial, with the axes time and units. */
  public NumberGrid trial(Axes axes, int trial) {
    int first = trial * axes.stride(Axes.TRIAL, shape);
    int binStride = axes.stride(Axes.TIME, shape);
    int unitStride = axes.stride(Axes.UNIT, shape);
    int bins = axes.length(Axes.TIME, shape);
    int units = axes.length(Axes.UNIT, shape);
    double[] own = new double[bins * units];
    Arrays.setAll(own, i -> values[first + i / units * binStride + i % units * unitStride]);
    return new NumberGrid(new long[] {bins, units}, own);
  }

  private float[] counts(Axes axes, int parts, int bins, int columns, double factor) {
    int trialStride = axes.stride(Axes.TRIAL, shape);
    int binStride = axes.stride(Axes.TIME, shape);
    int unitStride = axes.stride(Axes.UNIT, shape);
    double least = BinnedRecording.leastError(values);
    float[] counts = new float[values.length];
    int at = 0;
    for (int part = 0; part < parts; part++) {
      for (int bin = 0; bin < bins; bin++) {
        int first = part * trialStride + bin * binStride;
        for (int unit = 0; unit < columns; unit++) {
          double value = values[first + unit * unitStride];
          if (value < least) {
            throw new ConfigException(
                name + " contains " + value + ": numbers of spikes and rates must not be negative. If this is fluorescence, "
                    + ImagingTraces.DECONVOLVE);
          }
          counts[at++] = (float) (value < 0 ? 0 : value * factor);
        }
      }
    }
    return counts;
  }
}
