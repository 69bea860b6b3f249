package io.entrain.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.config.ConfigException;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Misreading.Assumed;
import io.entrain.session.Note;
import io.entrain.session.Segments;
import io.entrain.session.Spelling;
import io.entrain.session.Trials;
import io.entrain.session.reading.MissingOption;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import io.entrain.session.storage.NumberGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An array with binned activity, of two axes (time, units) or three (trials, time, units).
 *
 * @param values in C order; not modified
 */
public record BinnedTable(String name, long[] shape, double[] values) {
  private static final double ROUNDING = 1e-6;

  /** The matrices of several trials, with the axes time and units, as one table. Short trials are filled with NaN. */
  public static BinnedTable ofTrials(String name, List<NumberGrid> trials) {
    int bins = trials.stream().mapToInt(NumberGrid::rows).max().orElse(0);
    int units = trials.getFirst().columns();
    double[] values = new double[Math.multiplyExact(Math.multiplyExact(trials.size(), bins), units)];
    Arrays.fill(values, Double.NaN);
    for (int trial = 0; trial < trials.size(); trial++) {
      System.arraycopy(trials.get(trial).values(), 0, values, trial * bins * units, trials.get(trial).values().length);
    }
    return new BinnedTable(name, new long[] {trials.size(), bins, units}, values);
  }

  /** The options with what the name of some activity says of its values. {@code rates}: whether it says that they are in Hz. */
  public static ReadingOptions withNamedValues(String name, boolean rates, ReadingOptions options, ReadingLog log) {
    if (options.values().isPresent()) {
      boolean counts = Spelling.of(name.substring(name.lastIndexOf('/') + 1)).words().contains("count");
      return rates || counts ? options.withStatedValues(rates ? Values.RATES : Values.COUNTS, log) : options;
    } else if (!rates) {
      return options;
    }
    log.note(name + " is taken as rates in Hz; --values says otherwise");
    log.assume(Assumed.RATES);
    return options.withValues(Values.RATES);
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
    int[] axes = TimeAxis.positions(this, options);
    int parts = axes[0] < 0 ? 1 : size(axes[0]);
    int bins = size(axes[1]);
    int columns = size(axes[2]);
    String what = name + " (" + (parts > 1 ? parts + " trials, " : "") + bins + " bins, " + columns + " units)";
    double binWidthS = options.binWidthS().or(() -> options.samplingHz().map(hz -> 1 / hz)).orElseThrow(
        () -> options.values().equals(Optional.of(Values.DECONVOLVED))
            ? MissingOption.refusal("--sampling-rate", "30", what + " does not say how many frames were taken in a second")
            : MissingOption.refusal("--source-bin", "10ms", what + " does not say how long its bins are"));
    if (options.values().isEmpty() && options.meanHz().isPresent() && Arrays.stream(values).anyMatch(value -> value % 1 > 0)) {
      throw MissingOption.refusal("--values", "deconvolved or rates", "--mean-rate scales " + what + " only if it has deconvolved traces");
    }
    Values kind = options.values().orElseGet(() -> guess(binWidthS, log));
    float[] counts = counts(axes, parts, bins, columns, kind == Values.RATES ? binWidthS : 1);
    if (kind == Values.DECONVOLVED || kind == Values.RATES && options.values().isEmpty()) {
      new TraceShapes(counts, bins, columns, binWidthS).check(name, kind == Values.DECONVOLVED, log);
    }
    if (kind == Values.DECONVOLVED) {
      double meanHz = options.meanHz().orElseThrow(
          () -> MissingOption.refusal(
              "--mean-rate", "1.5", what
                  + " has deconvolved traces, which do not say how often a cell fires"));
      scale(counts, columns, meanHz * binWidthS);
      log.note(
          "deconvolved traces are no rates: calcium imaging has no unit, so those of each cell are scaled to a mean of "
              + AttributeTable.cell(meanHz) + " Hz");
      noteRoundedFrames(binWidthS, bins, log);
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

  /** Frames of 33 ms are probably those of 30 Hz, and the difference adds up. */
  private static void noteRoundedFrames(double frameS, int frames, ReadingLog log) {
    double hz = Math.rint(1 / frameS);
    double driftS = Math.abs(frameS - 1 / hz) * frames;
    if (Math.rint(1000 / hz) / 1000 == frameS && driftS > frameS) {
      log.note(
          Note.doubt(
              String.format(
                  Locale.ROOT,
                  "if frames of %.0f ms stand for %.0f Hz, the last one is misplaced by %.2f s; --sampling-rate %2$.0f is exact",
                  1000 * frameS, hz, driftS)));
    }
  }

  public int units(ReadingOptions options) {
    return size(TimeAxis.positions(this, options)[2]);
  }

  private int size(int axis) {
    return Math.toIntExact(shape[axis]);
  }

  /**
   * What the values are: rates in Hz if they are multiples of one spike in a bin, or fractions that are not called counts; otherwise
   * numbers of spikes.
   */
  private Values guess(double binWidthS, ReadingLog log) {
    boolean whole = Arrays.stream(values).allMatch(value -> value == Math.rint(value) || Double.isNaN(value));
    long divisor =
        whole ? Arrays.stream(values).filter(value -> value > 0).mapToLong(value -> (long) value).reduce(0, BinnedTable::divisor) : 0;
    boolean multiples = divisor > 1 && Math.abs(divisor * binWidthS - 1) < ROUNDING;
    boolean counts = whole ? !multiples : Stream.of(name.split("/")).anyMatch(part -> Spelling.of(part).words().contains("count"));
    String text = multiples
        ? "multiples of " + divisor + ", which are taken as rates in Hz, because that is one spike in a bin"
        : (whole ? "whole numbers" : "fractions") + ", which are taken as " + (counts ? "numbers of spikes" : "rates in Hz");
    log.note(name + " has " + text + "; --values says otherwise");
    log.assume(counts ? Assumed.COUNTS : Assumed.RATES);
    return counts ? Values.COUNTS : Values.RATES;
  }

  private static long divisor(long left, long right) {
    return right == 0 ? left : divisor(right, left % right);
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

  /** One trial, with the axes time and units. {@code axes}: as of {@link TimeAxis#positions}. */
  NumberGrid trial(int[] axes, int trial) {
    long[] strides = strides();
    int units = size(axes[2]);
    double[] own = new double[size(axes[1]) * units];
    Arrays.setAll(own, i -> values[(int) (trial * strides[axes[0]] + i / units * strides[axes[1]] + i % units * strides[axes[2]])]);
    return new NumberGrid(new long[] {size(axes[1]), units}, own);
  }

  private long[] strides() {
    long[] strides = new long[shape.length];
    long stride = 1;
    for (int axis = shape.length - 1; axis >= 0; axis--) {
      strides[axis] = stride;
      stride *= shape[axis];
    }
    return strides;
  }

  private float[] counts(int[] axes, int parts, int bins, int columns, double factor) {
    long[] strides = strides();
    double least = BinnedRecording.leastError(values);
    float[] counts = new float[values.length];
    int at = 0;
    for (int part = 0; part < parts; part++) {
      for (int bin = 0; bin < bins; bin++) {
        long first = (axes[0] < 0 ? 0 : part * strides[axes[0]]) + bin * strides[axes[1]];
        for (int unit = 0; unit < columns; unit++) {
          double value = values[(int) (first + unit * strides[axes[2]])];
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
