package io.entrain.recordings.session.storage;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds the unit of the spike times of a file. */
public final class TimeScale {
  private static final double LEAST_SAMPLING_HZ = 100;

  private TimeScale() {}

  /** The unit that the file gives for the times in an array, s; NaN if it gives none. */
  public static double unit(NamedArray array) {
    return array.file().unit(array.name()).map(unit -> Spelling.unitOfTime(unit).orElse(Double.NaN)).orElse(Double.NaN);
  }

  /** The unit that the file or else the name of an array gives for its times, s. */
  public static double secondsPerUnit(NamedArray array, double otherwise) {
    double stated = unit(array);
    return Double.isNaN(stated) ? Spelling.secondsPerUnit(array.last(), otherwise) : stated;
  }

  /**
   * The options with the unit of spike times: the one that the user gives as a sampling rate, or the file for the array, or its name; or
   * samples, if the file has a sampling rate and the times are whole numbers.
   *
   * @param times the times as stored
   */
  public static ReadingOptions of(NamedArray array, double[] times, List<NamedArray> arrays, ReadingOptions options, ReadingLog log)
      throws IOException {
    double unit = unit(array);
    Optional<NamedArray> rate = arrays.stream()
        .filter(other -> other.is(Form.NUMBERS) && other.length() == 1 && other.rank(Meaning.SAMPLING_RATE) >= 0).findFirst();
    if (!Double.isNaN(unit)) {
      options.samplingHz().ifPresent(_ -> log.contradict(SourceOption.SAMPLING_RATE, ReadingOptions.NO_SAMPLES));
      return options.withUnit(unit);
    } else if (rate.isPresent() && Spelling.of(array.last()).unit().isEmpty()) {
      double hz = rate.get().numbers()[0];
      if (hz > LEAST_SAMPLING_HZ && Arrays.stream(times).allMatch(time -> time == Math.rint(time))
          && Arrays.stream(times).max().orElse(0) > hz) {
        if (options.samplingHz().isPresent()) {
          return options.withStatedRate(hz, log);
        }
        log.use(rate.get().name(), Role.SETTING);
        log.note(
            array.name() + " has whole numbers, which are taken as samples at " + AttributeTable.cell(hz) + " Hz, the "
                + rate.get().name() + " of the file");
        return options.withSamplingRate(hz);
      }
    }
    return options.inUnitOf(array.last(), log).withUnit(Meaning.SPIKE_TIME.secondsPerUnit(array.last(), options.secondsPerUnit()));
  }
}
