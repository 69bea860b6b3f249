package io.entrain.session.bins;

import io.entrain.session.Meaning;
import io.entrain.session.Segments;
import io.entrain.session.Spelling;
import io.entrain.session.reading.BinTimes;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.Role;
import io.entrain.session.storage.NamedArray;
import io.entrain.session.storage.NamedArray.Form;
import io.entrain.session.storage.TimeScale;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The time axis that a file has for an array of binned activity: a vector beside it, or the start and the rate of a time series of NWB.
 *
 * @param array the vector, or the start
 * @param axis which axis of the activity it belongs to
 */
public record StoredTimeAxis(NamedArray array, int axis) {
  private static final String STARTING_TIME = "starting_time";

  /**
   * Finds the time axis of a table; empty if there is none.
   *
   * @param usual the axis that is time unless the length of a vector says otherwise
   */
  public static Optional<StoredTimeAxis> find(NamedArray table, int usual, List<NamedArray> arrays) {
    List<NamedArray> near = arrays.stream()
        .filter(array -> array.is(Form.NUMBERS) && array.isVector() && table.group().startsWith(array.group()))
        .sorted(
            Comparator.comparingInt((NamedArray array) -> -array.group().length()).thenComparingInt(array -> array.rank(Meaning.BIN_TIME)))
        .toList();
    for (NamedArray array : near) {
      if (array.last().equals(STARTING_TIME) && array.file().numberAttribute(array.name(), "rate") > 0) {
        return Optional.of(new StoredTimeAxis(array, 0));
      }
      OptionalInt axis = IntStream.concat(IntStream.of(usual), IntStream.range(0, table.shape().length))
          .filter(each -> array.length() == table.shape()[each] || each == usual && array.length() == table.shape()[each] + 1).findFirst();
      if (Meaning.BIN_TIME.fits(array.last()) && array.length() > 1 && axis.isPresent()) {
        return Optional.of(new StoredTimeAxis(array, axis.getAsInt()));
      }
    }
    return Optional.empty();
  }

  /**
   * Reads the times of the bins; empty if the vector only counts them.
   *
   * @param originS a time at which a bin would begin; times that are half a bin later are those of the centres
   */
  public Optional<BinTimes> read(int bins, double originS, ReadingOptions options, ReadingLog log) throws IOException {
    log.use(array.name(), Role.BIN_TIMES);
    double stated = TimeScale.unit(array);
    double unit = Double.isNaN(stated) ? Spelling.secondsPerUnit(array.last(), options.secondsPerUnit()) : stated;
    double[] times = Arrays.stream(array.numbers()).limit(bins).map(time -> time * unit).toArray();
    BinTimes stored = array.last().equals(STARTING_TIME)
        ? new BinTimes(1 / array.file().numberAttribute(array.name(), "rate"), Segments.from(times[0]))
        : BinTimes.of(array.file().path(), times, i -> "element " + (i + 1) + " of " + array.name(), 0, log);
    if (stored.areIndices() && Double.isNaN(stated)) {
      return Optional.empty();
    }
    options.samplingHz().ifPresent(_ -> log.note("--sampling-rate has no effect: the times of the bins are those of " + array.name()));
    BinTimes found = options.binWidthS().map(given -> stored.withWidth(given, bins, array.name(), log)).orElse(stored);
    return Optional.of(array.length() == bins ? found.beginnings(array.last(), originS, log) : found);
  }
}
