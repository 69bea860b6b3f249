package io.entrain.recordings.session.arrays;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.bins.LongTable;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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
   * counts. Without such arrays, it is the only list.
   *
   * @throws DataFileException if there is none, or several
   */
  static NamedArray choose(Path path, List<NamedArray> arrays) {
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
    Optional<NamedArray> deep =
        arrays.stream().filter(array -> array.shape().length > 3 && LongTable.isCalledActivity(array.last())).findFirst();
    if (possible.isEmpty() && deep.isPresent()) {
      throw new DataFileException(
          path, deep.get().name() + " has the size " + Shapes.describe(deep.get().shape()),
          "must have at most the axes trials, time and units; put the trials of all conditions on one axis, and describe them in a table");
    } else if (possible.isEmpty() && arrays.stream().anyMatch(array -> array.rank(Meaning.SPIKE_TIME) >= 0 && array.isVector())) {
      throw new DataFileException(
          path, "has spike times, but not their units",
          "must have the unit of each spike in spike_clusters; --unit-id none says that they are those of one unit");
    }
    List<NamedArray> candidates = possible.isEmpty() ? arrays.stream().filter(array -> array.is(Form.LIST)).toList() : possible;
    if (candidates.size() == 1) {
      return candidates.getFirst();
    } else if (candidates.isEmpty()) {
      throw new DataFileException(
          path, "no spike times or binned activity found",
          "must have spike_times with spike_clusters, or an array with the axes time and units; the file has "
              + arrays.stream().map(NamedArray::name).toList());
    }
    List<String> names = candidates.stream().map(NamedArray::name).toList();
    boolean mayBeTrials = possible.size() > 2 && names.stream().map(name -> name.replaceAll("\\d+", "")).distinct().count() == 1;
    String what = "several arrays could be the activity";
    throw new DataFileException(
        path, what, (mayBeTrials ? HOW_TO_SAVE_TRIALS : "") + "choose one with --dataset: " + names,
        mayBeTrials ? null : Question.of(what, "--dataset", names));
  }
}
