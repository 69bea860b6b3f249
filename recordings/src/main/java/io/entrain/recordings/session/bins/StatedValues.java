package io.entrain.recordings.session.bins;

import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.reading.Misreading.Assumed;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the name of binned activity, or the convention of its format, says that its values are. */
public final class StatedValues {
  private StatedValues() {}

  /**
   * The options with the kind of values that a name states. A name such as {@code spikes} or {@code raster} is also given to other values,
   * so it states counts only if the values can be counts.
   */
  public static ReadingOptions ofName(String name, double[] values, ReadingOptions options, ReadingLog log) {
    List<String> parts = List.of(name.replaceFirst("/data$", "").split("/")).reversed();
    Optional<Values> named = parts.stream().flatMap(part -> kind(part).stream()).findFirst();
    if (named.isEmpty()) {
      return Meaning.COUNTS.fits(parts.getFirst()) ? ofWholeNumbers(values, options, log) : options;
    } else if (options.values().isEmpty()) {
      log.assume(named.get() == Values.RATES ? Assumed.RATES : Assumed.COUNTS);
    }
    return options.withStatedValues(named.get(), log);
  }

  /** The options for a wide table. The name of its file counts only if it agrees with the convention that whole numbers are counts. */
  public static ReadingOptions ofWideTable(Path file, List<String> columns, double[] values, ReadingOptions options, ReadingLog log) {
    String name = String.valueOf(file.getFileName());
    if (columns.stream().map(StatedValues::kind).distinct().count() == 1 && kind(columns.getFirst()).isPresent()) {
      return ofName(columns.getFirst(), values, options, log);
    } else if (options.values().isPresent() || kind(name).equals(Optional.of(Values.RATES)) && areCounts(values)) {
      return options;
    } else if (kind(name).isPresent()) {
      return ofName(name, values, options, log);
    }
    ReadingOptions known = ofWholeNumbers(values, options, log);
    known.values().ifPresent(_ -> log.assume(Assumed.WHOLE_NUMBERS));
    return known;
  }

  /** The options for a format in which whole numbers are counts by convention. */
  public static ReadingOptions ofWholeNumbers(double[] values, ReadingOptions options, ReadingLog log) {
    if (options.values().isPresent() || !areCounts(values)) {
      return options;
    }
    log.assume(Assumed.COUNTS);
    return options.withValues(Values.COUNTS);
  }

  private static Optional<Values> kind(String name) {
    List<String> words = Spelling.of(name).words();
    boolean rates = Meaning.RATES.fits(name) || Meaning.RATES.occursIn(name) || words.contains("hz");
    boolean counts = words.stream().anyMatch(word -> word.matches("(spike)?count"));
    return rates == counts ? Optional.empty() : Optional.of(rates ? Values.RATES : Values.COUNTS);
  }

  /** Whole numbers with a common divisor are rather rates: one spike in a bin of 50 ms is 20 Hz. */
  private static boolean areCounts(double[] values) {
    long divisor = 0;
    for (double value : values) {
      if (Math.abs(value % 1) > 0) {
        return false;
      } else if (value > 0 && divisor != 1) {
        divisor = greatestCommonDivisor(divisor, (long) value);
      }
    }
    return divisor <= 1;
  }

  private static long greatestCommonDivisor(long left, long right) {
    return right == 0 ? left : greatestCommonDivisor(right, left % right);
  }
}
