package io.entrain.recordings.session.arrays;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.bins.LongTable;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Misreading;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.reading.SourceOption;
import io.entrain.recordings.session.spikes.SpikeLists;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import io.entrain.recordings.session.storage.NumberGrid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the activity in a file of named arrays, settles its {@link Layout}, and reads it. Other arrays describe units and trials. Every
 * array gets a {@link Role}.
 */
public final class ArrayReader {
  /** A matrix with a row for each spike may have its time, unit, trial and channel. */
  private static final int MAX_COLUMNS_OF_SPIKES = 4;

  private final ArrayFile file;
  private final ReadingOptions options;
  private final ReadingLog log;
  private final List<NamedArray> arrays;
  private final Optional<PynappleFile> pynapple;
  /** The groups with spike times, which may be those of several recordings. */
  private final Set<String> sessions;

  private ArrayReader(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
    this.file = file;
    this.options = options;
    this.log = log;
    this.arrays = NamedArray.of(file);
    this.pynapple = PynappleFile.of(arrays, log);
    this.sessions = arrays.stream()
        .filter(array -> array.refusal().isEmpty() && array.rank(Meaning.SPIKE_TIME) >= 0 && !Descriptions.isOf(array, AxisNames.UNIT))
        .map(NamedArray::group).filter(group -> !group.replace("/", "").isEmpty()).collect(Collectors.toSet());
  }

  public static Recording read(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
    return new ArrayReader(file, options, log).read();
  }

  private Recording read() throws IOException {
    Recording recording = layout().read(log);
    List<NamedArray> own = arrays.stream().filter(array -> !belongsToOther(array, home())).toList();
    recording = IntervalArrays.restrict(recording, own, options.secondsPerUnit(), log);
    if (pynapple.isPresent() && recording.hasOneClock()) {
      recording = recording.observedOnly(ObservedTimes.ofAll(recording.units().rows(), pynapple.get().timeSupport()));
      List.of("start", "end").forEach(name -> log.use(name, Role.OBSERVED_TIMES));
    }
    account(recording);
    return recording;
  }

  private Layout layout() throws IOException {
    ArrayChoice choice = ArrayChoice.of(file.path(), arrays, options.dataset());
    options.dataset().ifPresent(_ -> log.markDatasetFound());
    Optional<SpikeArrays> spikes = choice.array().isPresent() && !isColumnOfValues(choice.array().get())
        ? SpikeArrays.of(choice.array().get(), arrays)
        : SpikeArrays.find(file.path(), choice.arrays());
    if (spikes.isEmpty() && options.ids().deniesUnits()) {
      spikes = SpikeArrays.ofOneUnit(choice, arrays);
    }
    if (spikes.isPresent()) {
      if (options.dataset().isEmpty()) {
        BinnedArrays.requireNoOptionOfBins(spikes.get().times(), arrays, options, log);
      }
      return ofSpikes(spikes.get());
    }
    List<NamedArray> numbered = choice.array().isPresent() ? List.of() : NumberedArrays.find(choice.arrays());
    if (!numbered.isEmpty()) {
      return ofNumbered(numbered);
    }
    NamedArray chosen = choice.array().orElseGet(() -> BinnedArrays.choose(file.path(), choice.arrays()));
    return chosen.is(Form.LIST) ? ofSpikes(SpikeArrays.of(chosen, arrays).orElseThrow()) : ofTable(chosen);
  }

  /** Whether a chosen vector beside the times has the values of the rows of a long table. Otherwise it has other spike times. */
  private boolean isColumnOfValues(NamedArray array) throws IOException {
    boolean besideTimes = array.is(Form.NUMBERS) && array.isVector() && array.rank(Meaning.SPIKE_TIME) < 0
        && arrays.stream().anyMatch(other -> other.rank(Meaning.SPIKE_TIME) >= 0 && other.length() == array.length());
    if (!besideTimes || LongTable.isCalledActivity(array.last()) || !SourceOption.ofBins(options).isEmpty()) {
      return besideTimes;
    }
    double[] values = array.numbers();
    if (4 * IntStream.range(1, values.length).filter(i -> values[i] > values[i - 1]).count() < 3L * values.length) {
      throw Question.refusal(
          array.name() + " does not ascend as spike times do; if it is the activity in bins, say what it is with --values",
          Misreading.KINDS_OF_VALUES);
    }
    return false;
  }

  private Layout ofSpikes(SpikeArrays spikes) throws IOException {
    NamedArray times = spikes.times().readable();
    log.use(times.name(), Role.SPIKE_TIMES);
    spikes.units().ifPresent(units -> log.use(units.name(), Role.SPIKE_UNITS));
    spikes.trials().ifPresent(trials -> log.use(trials.name(), Role.SPIKE_TRIALS));
    Optional<SpikeLists> ranges = spikes.ranges();
    if (ranges.isPresent()) {
      log.note(
          spikes.units().orElseThrow().name() + " is taken as the numbers of spikes of " + ranges.get().units()
              + " units, whose times follow each other in " + times.name());
      return spikes(times).ofLists(ranges.get(), List.of(), Optional.empty());
    } else if (!times.is(Form.LIST)) {
      return spikes(times).ofRows(spikes);
    }
    List<NumberGrid> elements = file.list(times.name());
    return elements.stream().allMatch(NumberGrid::isVector)
        ? spikes(times)
            .ofLists(SpikeLists.of(times.shape(), elements.stream().map(NumberGrid::values).toList()), List.of(), spikes.trials())
        : ofMatrices(times, elements);
  }

  /** One array for each unit, such as {@code spiketimes/temp_0}; or for each trial of one, such as {@code spiketimes/trial_0}. */
  private Layout ofNumbered(List<NamedArray> vectors) throws IOException {
    List<double[]> trains = new ArrayList<>();
    for (NamedArray vector : vectors) {
      trains.add(vector.length() == 0 ? new double[0] : vector.numbers());
      log.use(vector.name(), Role.SPIKE_TIMES);
    }
    SpikeLists lists = new SpikeLists(trains.size(), 1, trains);
    return AxisNames.kind(vectors.getFirst().last()).equals(Axes.TRIAL)
        ? spikes(vectors.getFirst()).ofLists(lists.transposed(), List.of("1"), Optional.empty())
        : spikes(vectors.getFirst()).ofLists(lists, vectors.stream().map(NumberedArrays::id).toList(), Optional.empty());
  }

  /** An array of numbers along two or three axes. */
  private Layout ofTable(NamedArray array) throws IOException {
    if (!array.readable().is(Form.NUMBERS) || array.shape().length < 2) {
      throw new DataFileException(
          file.path(), array.name() + " is no table of numbers",
          "binned activity has the axes time and units; spike times need an array beside them with the unit of each spike");
    }
    return ofMatrices(array, List.of(new NumberGrid(array.shape(), array.numbers())));
  }

  /** A table, or a list of them. It has bins, unless its name or an option says that it has spike times. */
  private Layout ofMatrices(NamedArray array, List<NumberGrid> matrices) throws IOException {
    Optional<SpikePairs> pairs = SpikePairs.of(array, matrices);
    Optional<Integer> unitColumn = pairs.flatMap(found -> found.unitColumn(options));
    if (unitColumn.isPresent()) {
      return spikes(array).ofPairs(pairs.get(), unitColumn.get());
    }
    boolean mayBeCounts = array.rank(Meaning.COUNTS) >= 0;
    boolean mayBePairs = pairs.isPresent() && options.axes().isEmpty();
    if (array.is(Form.NUMBERS) && !mayBePairs && array.rank(Meaning.SPIKE_TIME) >= 0 && (!mayBeCounts || options.binWidthS().isEmpty())) {
      Optional<SpikeLists> padded = SpikeLists.ofPadded(matrices.getFirst(), options.axes());
      if (padded.isPresent()) {
        log.use(array.name(), Role.SPIKE_TIMES);
        return spikes(array).ofLists(padded.get(), List.of(), Optional.empty());
      }
      boolean hasFractions = Arrays.stream(matrices.getFirst().values()).anyMatch(value -> value % 1 > 0);
      boolean isNarrow = array.shape().length == 2 && array.shape()[1] <= MAX_COLUMNS_OF_SPIKES;
      if (hasFractions && options.values().isEmpty() && (!mayBeCounts || isNarrow)) {
        throw new DataFileException(
            file.path(), array.name() + " is called spike times, but is no matrix with the ascending times of each unit",
            "save a vector for each unit, or the times as spike_times and the units as spike_clusters; if it is binned activity, say what "
                + "it is with --values");
      }
    }
    log.use(array.name(), Role.ACTIVITY);
    try {
      return new ArrayBins(array, arrays, descriptions(array), pynapple, options, log).of(matrices);
    } catch (ConfigException e) {
      throw mayBePairs && SourceOption.ofBins(options).isEmpty() ? pairs.get().offeredIn(e) : e;
    }
  }

  private ArraySpikes spikes(NamedArray times) {
    return new ArraySpikes(times, arrays, descriptions(times), options, log);
  }

  /** Gives all arrays a role that have none yet. Those with a value for each unit or trial may be missed by the user. */
  private void account(Recording recording) {
    int units = recording.units().rows();
    int trials = recording.trials().count();
    String home = home();
    Map<Object, String> used = new LinkedHashMap<>();
    arrays.stream().filter(array -> log.knows(array.name())).forEach(array -> used.putIfAbsent(array.identity(), array.name()));
    for (NamedArray array : arrays) {
      if (log.knows(array.name())) {
        continue;
      }
      boolean near = array.group().replace("/", "").isEmpty() || used.values().stream().anyMatch(name -> isIn(name, array.group()));
      boolean matters = near && array.refusal().isEmpty() && array.length() > 1 && (array.length() == units || array.length() == trials);
      boolean other = !home.isEmpty() && belongsToOther(array, home);
      if (other) {
        log.ignore(List.of(array.name()), "it belongs to another recording; choose it with --dataset");
      } else if (used.containsKey(array.identity())) {
        log.ignore(List.of(array.name()), "is another name of " + used.get(array.identity()));
      } else if (array.name().equals(home + "rois")) {
        log.ignore(List.of(array.name()), "imaged cells are numbered in the order of their traces");
      } else if (array.refusal().isPresent()) {
        log.ignore(List.of(array.name()), array.refusal().get().rule());
      } else if (matters && !array.is(Form.LIST)) {
        log.leaveOut(
            array.name(),
            "it has a value for each " + (array.length() == units ? "unit" : "trial") + ", but its name does not say so; call it "
                + (array.length() == units ? "unit_" : "trial_") + array.last());
      } else {
        log.ignore(List.of(array.name()), "its name and size do not say that it belongs to spikes, units or trials");
      }
    }
  }

  /** The group with the activity, which is the first part that was used. */
  private String home() {
    return log.parts().isEmpty() ? "" : log.parts().getFirst().name().replaceFirst("[^/]*$", "");
  }

  private static boolean isIn(String name, String group) {
    return name.startsWith(group) && name.indexOf('/', group.length()) < 0;
  }

  private Descriptions descriptions(NamedArray activity) {
    return new Descriptions(arrays, activity.group(), options.trialUnit(), log)
        .without(array -> belongsToOther(array, activity.group()) || IntervalArrays.isOne(array));
  }

  /** Whether an array is in a group with the spikes of another session than that in the group {@code home}. */
  private boolean belongsToOther(NamedArray array, String home) {
    return sessions.stream().anyMatch(group -> !home.startsWith(group) && !group.startsWith(home) && array.name().startsWith(group));
  }
}
