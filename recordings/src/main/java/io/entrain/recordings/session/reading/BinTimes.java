package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Segments;
import io.entrain.recordings.session.Spelling;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The length and the places of bins, from the time of each. Times may be rounded, jitter like the frames of a camera, and have gaps. */
public record BinTimes(double binWidthS, Segments segments) {
  /** By which part of the usual step the steps may differ and still be equal. */
  private static final double TOLERANCE = 0.01;
  private static final int MAX_DECIMALS = 7;
  /** The fraction of the steps that may be gaps. */
  private static final double MAX_GAPS = 0.25;

  /**
   * Finds the bins.
   *
   * @param times the beginning of each bin, s; at least two
   * @param place names the place of a time in the file, such as {@code line 7}
   * @param roundingS unit of the last decimal, s
   * @throws DataFileException if the times are no steps of equal length
   */
  public static BinTimes of(Path file, double[] times, IntFunction<String> place, double roundingS, ReadingLog log) {
    int last = times.length - 1;
    double mean = (times[last] - times[0]) / last;
    double[] steps = Vectors.of(last, i -> times[i + 1] - times[i]);
    if (mean > 0 && Arrays.stream(steps).allMatch(step -> Math.abs(step - mean) <= TOLERANCE * mean)) {
      double rounded = Math.rint(mean * 1e7) / 1e7;
      return new BinTimes(Math.abs(rounded - mean) * last < TOLERANCE * mean ? rounded : mean, Segments.from(times[0]));
    }
    double least = 0;
    double most = Double.POSITIVE_INFINITY;
    for (int i = 1; i < times.length; i++) {
      least = Math.max(least, (times[i] - times[0] - 1.01 * roundingS) / i);
      most = Math.min(most, (times[i] - times[0] + 1.01 * roundingS) / i);
    }
    double usual = Arrays.stream(steps).sorted().toArray()[last / 2];
    int[] gaps = Indices.where(last, i -> steps[i] > 1.5 * usual);
    if (least <= most && most > 0) {
      return new BinTimes(roundest(least, most), Segments.from(times[0]));
    }
    OptionalInt odd = IntStream.range(0, last).filter(i -> !(steps[i] > usual / 2)).findFirst();
    if (odd.isPresent() || gaps.length > MAX_GAPS * last) {
      int at = odd.orElseGet(() -> gaps[0]);
      throw new DataFileException(
          file,
          "the times in %s and %s differ by %s s, others by %s s"
              .formatted(place.apply(at), place.apply(at + 1), shown(steps[at]), shown(usual)),
          "all steps must be equal, apart from gaps");
    }
    if (gaps.length > 0) {
      log.note(
          "gaps: bins are missing after %s%s; nothing counts as observed there"
              .formatted(place.apply(gaps[0]), gaps.length > 1 ? " and at " + (gaps.length - 1) + " more places" : ""));
    }
    DoubleSummaryStatistics regular = Arrays.stream(steps).filter(step -> step <= 1.5 * usual).summaryStatistics();
    double error = (regular.getMax() - regular.getMin()) * Math.sqrt(gaps.length + 1.0) / regular.getCount() + 1e-12;
    return segmented(times, roundest(regular.getAverage() - error, regular.getAverage() + error));
  }

  /** A new segment begins wherever a time is more than half a bin away from where the bins before it would put it. */
  private static BinTimes segmented(double[] times, double binWidthS) {
    List<Integer> firsts = new ArrayList<>(List.of(0));
    for (int bin = 1; bin < times.length; bin++) {
      if (Math.abs(times[bin] - times[firsts.getLast()] - (bin - firsts.getLast()) * binWidthS) > binWidthS / 2) {
        firsts.add(bin);
      }
    }
    return new BinTimes(
        binWidthS,
        new Segments(firsts.stream().mapToInt(Integer::intValue).toArray(), firsts.stream().mapToDouble(bin -> times[bin]).toArray()));
  }

  /** Whether the times only count the bins, from 0 or 1. */
  public boolean areIndices() {
    return binWidthS == 1 && segments.startS().length == 1 && (segments.startS()[0] == 0 || segments.startS()[0] == 1);
  }

  /**
   * These bins with the length that the user gives, if any. The times may then be milliseconds, or numbers of bins.
   *
   * @param what the array or column with the times; for messages
   * @throws ConfigException if the times say otherwise
   */
  public BinTimes withWidth(ReadingOptions options, int bins, String what, ReadingLog log) {
    if (options.binWidthS().isEmpty()) {
      return this;
    }
    double givenS = options.binWidthS().get();
    double ratio = givenS / binWidthS;
    if (areIndices()) {
      return new BinTimes(givenS, Segments.from(0));
    } else if (Math.abs(ratio - 1) < 2 * TOLERANCE) {
      compareWidths(givenS, binWidthS, bins, log);
      return new BinTimes(givenS, segments);
    } else if (binWidthS == 1 || Math.abs(1000 * ratio - 1) < 2 * TOLERANCE) {
      return new BinTimes(givenS, mapped(time -> time * (binWidthS == 1 ? givenS : 1e-3)));
    }
    log.contradict(SourceOption.SOURCE_BIN, "bins of " + shown(binWidthS) + " s");
    throw new ConfigException(
        "--source-bin %sms: %s has steps of %s s; leave the option out"
            .formatted(AttributeTable.cell(1000 * givenS), what, shown(binWidthS)));
  }

  /**
   * Logs a contradiction if the given length would move the last of some bins.
   *
   * @throws ConfigException if it is the stated length, rounded to milliseconds
   */
  static void compareWidths(double givenS, double statedS, long bins, ReadingLog log) {
    double driftS = Math.abs(givenS - statedS) * bins;
    if (driftS > statedS / 2) {
      log.contradict(SourceOption.SOURCE_BIN, "bins of " + shown(statedS) + " s");
      if (Math.rint(1000 * statedS) / 1000 == givenS) {
        throw new ConfigException(
            "--source-bin %sms: the file has bins of %s s, and the rounded length would move the last one by %s s; leave the option out"
                .formatted(AttributeTable.cell(1000 * givenS), shown(statedS), shown(driftS)));
      }
    }
  }

  /** Whether the times lie in the middle between multiples of the bin width. */
  public boolean areOffsetByHalfABin() {
    double phase = segments.startS()[0] / binWidthS;
    return Math.abs(phase - Math.floor(phase) - 0.5) < 1e-3;
  }

  /** These bins half a bin earlier, if the name of the times or their offset says that they are the centres. */
  public BinTimes beginnings(String name, ReadingLog log) {
    boolean named = Spelling.of(name).words().stream().anyMatch(word -> word.startsWith("cent"));
    if (!named && !areOffsetByHalfABin()) {
      return this;
    } else if (!named) {
      log.note(name + " is offset by half a bin from a multiple of the bin width, so its times are taken as the centres of the bins");
    }
    return fromCentres();
  }

  /** The bins whose centres these times are. */
  public BinTimes fromCentres() {
    return new BinTimes(binWidthS, mapped(time -> Math.rint((time - binWidthS / 2) * 1e9) / 1e9));
  }

  private Segments mapped(DoubleUnaryOperator change) {
    return new Segments(segments.firstBins(), Arrays.stream(segments.startS()).map(change).toArray());
  }

  /** The number with the fewest decimals in a range. */
  private static double roundest(double least, double most) {
    for (int decimals = 0; decimals <= MAX_DECIMALS; decimals++) {
      double unit = StrictMath.pow(10, decimals);
      double number = Math.rint((least + most) / 2 * unit) / unit;
      if (number >= least && number <= most && number > 0) {
        return number;
      }
    }
    return (least + most) / 2;
  }

  private static String shown(double seconds) {
    return Double.toString(Math.rint(seconds * 1e6) / 1e6);
  }
}
