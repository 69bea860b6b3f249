package io.entrain.session.arrays;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.session.Meaning;
import io.entrain.session.bins.LongTable;
import io.entrain.session.reading.AxisNames;
import io.entrain.session.reading.Doubt;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.SourceOption;
import io.entrain.session.storage.NamedArray;
import java.nio.file.Path;
import java.util.List;

/** Finds the array with binned activity. */
final class BinnedArrays {
  private static final String HOW_TO_SAVE_TRIALS =
      "if each is a trial, save one array with the axes trials, time and units, in which NaN fills up the short trials; otherwise ";

  private BinnedArrays() {}

  /** Refuses to read spike times if an option shows that the user means an array of binned activity in the same file. */
  static void requireNoOptionOfBins(NamedArray times, List<NamedArray> arrays, ReadingOptions options, ReadingLog log) {
    List<SourceOption> ignored = SourceOption.ofBins(options);
    List<String> binned = arrays.stream().filter(array -> array.isTable() && LongTable.isCalledActivity(array.last()))
        .map(array -> "--dataset " + SafeText.shellWord(array.name())).toList();
    if (!ignored.isEmpty() && !binned.isEmpty()) {
      ignored.forEach(option -> log.contradict(option, "spike times"));
      throw new ConfigException(
          "%s: applies to binned activity, but the spike times in %s would be read; choose %s, or leave the option out"
              .formatted(ignored.getFirst().flag(), times.name(), String.join(" or ", binned)));
    }
  }

  /**
   * The only array of numbers with two or three axes; or else the only one that does not describe something, or that is called rates or
   * counts.
   *
   * @throws DataFileException if there is none, or several
   */
  static NamedArray choose(Path path, List<NamedArray> arrays, ReadingLog log) {
    List<NamedArray> tables = arrays.stream().filter(array -> array.isTable() && !IntervalArrays.isOne(array)).toList();
    List<NamedArray> possible = tables.stream().filter(array -> array.rank(Meaning.NO_ACTIVITY) < 0).toList();
    List<NamedArray> likely = possible.stream()
        .filter(array -> !Descriptions.isOf(array, AxisNames.UNIT) && !Descriptions.isOf(array, AxisNames.TRIAL)).toList();
    List<NamedArray> named =
        likely.stream().filter(array -> array.rank(Meaning.RATES) >= 0 || array.rank(Meaning.COUNTS) >= 0).toList();
    for (List<NamedArray> choice : List.of(possible, likely, named)) {
      if (choice.stream().map(NamedArray::identity).distinct().count() == 1) {
        return choice.getFirst();
      }
    }
    if (possible.isEmpty() && arrays.stream().anyMatch(array -> array.rank(Meaning.SPIKE_TIME) >= 0 && array.isVector())) {
      throw new DataFileException(path, "has spike times, but not their units", "must have the unit of each spike in spike_clusters");
    }
    List<Doubt.Reading> readings =
        (possible.isEmpty() ? arrays.stream().filter(array -> array.is(NamedArray.Form.LIST)) : possible.stream())
            .map(array -> Doubt.Reading.ofDataset(array.name())).toList();
    boolean mayBeTrials =
        possible.size() > 2 && possible.stream().map(array -> array.name().replaceAll("\\d+", "")).distinct().count() == 1;
    if (!readings.isEmpty() && !mayBeTrials) {
      log.doubt(
          new Doubt(
              possible.isEmpty() ? "no array is named as spike times or binned activity" : "several arrays could be the activity", readings,
              true));
    }
    List<String> names = (possible.isEmpty() ? arrays : possible).stream().map(NamedArray::name).toList();
    throw possible.isEmpty()
        ? new DataFileException(
            path, "no spike times or binned activity found",
            "must have spike_times with spike_clusters, or an array with the axes time and units; the file has " + names)
        : new DataFileException(
            path, "several arrays could be the activity", (mayBeTrials ? HOW_TO_SAVE_TRIALS : "") + "choose one with --dataset: " + names);
  }
}
