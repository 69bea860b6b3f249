package io.entrain.recordings.session.bins;

import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Segments;
import io.entrain.recordings.session.reading.BinTimes;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import io.entrain.recordings.session.storage.TimeScale;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time axis that a file has for an array of binned activity: a vector beside it, or the start and the rate of a time series of NWB.
 *
 * @param array the vector, or the start
 */
public record StoredTimeAxis(NamedArray array) {
  private static final String STARTING_TIME = "starting_time";

  /** Finds the time axis of a table; empty if there is none. */
  public static Optional<StoredTimeAxis> find(NamedArray table, List<NamedArray> arrays) {
    return arrays.stream().filter(array -> array.is(Form.NUMBERS) && array.isVector() && table.group().startsWith(array.group()))
        .sorted(
            Comparator.comparingInt((NamedArray array) -> -array.group().length()).thenComparingInt(array -> array.rank(Meaning.BIN_TIME)))
        .map(StoredTimeAxis::new).filter(time -> Arrays.stream(table.shape()).anyMatch(time::fits)).findFirst();
  }

  /** Whether it has the time of each of so many bins, or their edges. A start and a rate fit any number. */
  public boolean fits(long bins) {
    boolean isVector = Meaning.BIN_TIME.fits(array.last()) && bins > 1 && (array.length() == bins || array.length() == bins + 1);
    return isVector || isStart();
  }

  private boolean isStart() {
    return array.last().equals(STARTING_TIME) && array.file().numberAttribute(array.name(), "rate") > 0;
  }

  /** Whether it belongs to a time series of NWB, whose first axis is time. */
  public boolean isOfSeries(NamedArray table) {
    return isStart() || table.last().equals("data") && array.name().equals(table.group() + "timestamps");
  }

  /** The time from the first bin to the last one, s. */
  public double spanS(ReadingOptions options) throws IOException {
    double[] times = array.numbers();
    return isStart()
        ? Double.POSITIVE_INFINITY
        : (times[times.length - 1] - times[0]) * TimeScale.secondsPerUnit(array, options.secondsPerUnit());
  }

  /**
   * Reads the times of the bins; empty if the vector only counts them.
   *
   * @param centres whether the format says that the times are those of the centres of the bins
   */
  public Optional<BinTimes> read(int bins, boolean centres, ReadingOptions options, ReadingLog log) throws IOException {
    double unit = TimeScale.secondsPerUnit(array, options.secondsPerUnit());
    double[] times = Arrays.stream(array.numbers()).limit(bins).map(time -> time * unit).toArray();
    BinTimes stored = isStart()
        ? new BinTimes(1 / array.file().numberAttribute(array.name(), "rate"), Segments.from(times[0]))
        : BinTimes.of(array.file().path(), times, i -> "element " + (i + 1) + " of " + array.name(), 0, log);
    if (stored.areIndices() && Double.isNaN(TimeScale.unit(array))) {
      return Optional.empty();
    }
    options.samplingHz().ifPresent(_ -> log.note("--sampling-rate has no effect: the times of the bins are those of " + array.name()));
    BinTimes found = stored.withWidth(options, bins, array.name(), log);
    if (centres) {
      return Optional.of(found.fromCentres());
    }
    return Optional.of(array.length() == bins ? found.beginnings(array.last(), log) : found);
  }
}
