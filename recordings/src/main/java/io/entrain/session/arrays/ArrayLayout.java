package io.entrain.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.session.Meaning;
import io.entrain.session.ObservedTimes;
import io.entrain.session.Recording;
import io.entrain.session.Trials;
import io.entrain.session.bins.LongTable;
import io.entrain.session.reading.AreaColumn;
import io.entrain.session.reading.AttributeJoin;
import io.entrain.session.reading.Axes;
import io.entrain.session.reading.AxisNames;
import io.entrain.session.reading.Numbering;
import io.entrain.session.reading.PossibleAxes;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.Role;
import io.entrain.session.spikes.BetweenTrials;
import io.entrain.session.spikes.LabelledSpikes;
import io.entrain.session.spikes.SpikeIds;
import io.entrain.session.spikes.SpikeLists;
import io.entrain.session.spikes.SpikeTable;
import io.entrain.session.spikes.SpikesOfTrials;
import io.entrain.session.spikes.SpikesOfUnits;
import io.entrain.session.spikes.TrialNames;
import io.entrain.session.spikes.UnitLabels;
import io.entrain.session.storage.ArrayFile;
import io.entrain.session.storage.NamedArray;
import io.entrain.session.storage.NamedArray.Form;
import io.entrain.session.storage.NumberGrid;
import io.entrain.session.storage.TimeScale;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the recording in a file of named arrays. Either there are spike times: a list with a vector for each unit, or the time of each
 * spike and its unit. Or there is an array with binned activity. Others describe units and trials. Every array gets a {@link Role}.
 */
public final class ArrayLayout {
  private final ArrayFile file;
  private final ReadingOptions options;
  private final ReadingLog log;
  private final List<NamedArray> arrays;
  private final Optional<PynappleFile> pynapple;
  /** The groups with spike times, which may be those of several recordings. */
  private final Set<String> sessions;

  /** Names of the units of each spike, in FieldTrip's {@code spike.label}. */
  private static final String LABEL = "label";

  private ArrayLayout(ArrayFile file, ReadingOptions options, ReadingLog log) throws IOException {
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
    return new ArrayLayout(file, options, log).read();
  }

  private Recording read() throws IOException {
    ArrayChoice choice = ArrayChoice.of(file.path(), arrays, options.dataset());
    options.dataset().ifPresent(_ -> log.markDatasetFound());
    Optional<SpikeArrays> spikes = choice.array().isPresent() && !isColumnOfValues(choice.array().get())
        ? SpikeArrays.of(choice.array().get(), arrays)
        : SpikeArrays.find(file.path(), choice.arrays());
    if (spikes.isPresent() && options.dataset().isEmpty()) {
      BinnedArrays.requireNoOptionOfBins(spikes.get().times(), arrays, options, log);
    }
    List<NamedArray> numbered = spikes.isPresent() || choice.array().isPresent() ? List.of() : NumberedArrays.find(choice.arrays());
    Recording recording;
    if (!numbered.isEmpty()) {
      recording = numbered(numbered);
    } else if (spikes.isPresent()) {
      recording = spikes(spikes.get());
    } else {
      NamedArray chosen = choice.array().isPresent() ? choice.array().get() : BinnedArrays.choose(file.path(), choice.arrays());
      recording = chosen.is(Form.LIST) ? spikes(SpikeArrays.of(chosen, arrays).orElseThrow()) : table(chosen);
    }
    List<NamedArray> own = arrays.stream().filter(array -> !belongsToOther(array, home())).toList();
    recording = IntervalArrays.restrict(recording, own, options.secondsPerUnit(), log);
    if (pynapple.isPresent() && recording.hasOneClock()) {
      recording = recording.observedOnly(ObservedTimes.ofAll(recording.units().rows(), pynapple.get().timeSupport()));
      List.of("start", "end").forEach(name -> log.use(name, Role.OBSERVED_TIMES));
    }
    account(recording);
    return recording;
  }

  /** Whether a chosen vector has the values of the rows of a long table. Unlike times, they do not mainly ascend. */
  private boolean isColumnOfValues(NamedArray array) throws IOException {
    boolean besideTimes = array.is(Form.NUMBERS) && array.isVector() && arrays.stream()
        .anyMatch(other -> other != array && other.rank(Meaning.SPIKE_TIME) >= 0 && other.length() == array.length());
    if (!besideTimes || array.rank(Meaning.SPIKE_TIME) >= 0) {
      return false;
    }
    double[] values = array.numbers();
    return 4 * IntStream.range(1, values.length).filter(i -> values[i] > values[i - 1]).count() < 3L * values.length;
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

  private Descriptions descriptions(String home) {
    return descriptions(home, log);
  }

  private Descriptions descriptions(String home, ReadingLog target) {
    List<NamedArray> near = arrays.stream().filter(array -> !belongsToOther(array, home) && !IntervalArrays.isOne(array)).toList();
    return new Descriptions(near, options.trialUnit(), target);
  }

  /** Whether an array is in a group with the spikes of another session than that in the group {@code home}. */
  private boolean belongsToOther(NamedArray array, String home) {
    return sessions.stream().anyMatch(group -> !home.startsWith(group) && !group.startsWith(home) && array.name().startsWith(group));
  }

  private Recording spikes(SpikeArrays spikes) throws IOException {
    NamedArray times = spikes.times().readable();
    log.use(times.name(), Role.SPIKE_TIMES);
    spikes.units().ifPresent(units -> log.use(units.name(), Role.SPIKE_UNITS));
    spikes.trials().ifPresent(trials -> log.use(trials.name(), Role.SPIKE_TRIALS));
    if (times.is(Form.LIST)) {
      return list(spikes, file.list(times.name()));
    }
    Optional<int[]> ranges = spikes.ranges();
    return ranges.isPresent() ? ranges(spikes, ranges.get()) : labelled(spikes);
  }

  /** Spikes of all units one after the other. */
  private Recording ranges(SpikeArrays spikes, int[] offsets) throws IOException {
    double[] times = spikes.times().numbers();
    List<double[]> trains =
        IntStream.range(0, offsets.length - 1).mapToObj(unit -> Arrays.copyOfRange(times, offsets[unit], offsets[unit + 1])).toList();
    log.note(
        spikes.units().orElseThrow().name() + " is taken as the numbers of spikes of " + trains.size()
            + " units, whose times follow each other in "
            + spikes.times().name());
    return lists(spikes.times(), spikes.trials(), new SpikeLists(trains.size(), 1, trains));
  }

  private Recording labelled(SpikeArrays spikes) throws IOException {
    double[] timesS = spikes.times().numbers();
    ReadingOptions scaled = TimeScale.of(spikes.times(), timesS, arrays, options, log);
    LongTable table = spikes.labelled(timesS, arrays);
    Optional<Recording> bins = table.readBins(scaled, log);
    if (bins.isPresent()) {
      return bins.get();
    }
    scaled.toSeconds(timesS, log);
    NamedArray unitArray = spikes.units().orElseThrow();
    ReadingLog preview = new ReadingLog();
    preview.addAll(log);
    Trials listed = options.trials().separate().isPresent()
        ? options.trials().separate().get()
        : Trials.of(descriptions(spikes.times().group(), preview).trials(), options.trialUnit());
    LabelledSpikes labelled = BetweenTrials.of(table.rows()).filter(between -> between.areOnSessionClock(listed))
        .map(BetweenTrials::withoutTrials).orElse(table.rows());
    SpikeIds ids = new SpikeIds(labelled, listed, options.ids());
    ids.unitParts().forEach(part -> log.use(unitArray.group() + part.name(), Role.SPIKE_UNITS));
    UnitLabels named = described(spikes.times(), labelled.units(ids, options.ids(), log), unitArray.name());
    UnitLabels labels = new UnitLabels(named.unitOfSpike(), AreaColumn.added(labelled.describe(named, ids, log)));
    Trials trials = trials(descriptions(spikes.times().group()), labels.units().rows());
    Optional<Recording> composite = labelled.withCompositeIds(ids, labels, listed, options, log);
    if (composite.isPresent()) {
      return composite.get();
    }
    return spikes.trials().isPresent() && labelled == table.rows()
        ? ofTrials(timesS, labels.unitOfSpike(), spikes.trials().get(), labels.units(), trials, names -> labelled.describe(names, log))
        : SpikesOfUnits.group(timesS, labels.unitOfSpike(), labels.units(), trials, log);
  }

  /** Converts the times of an array in place, and returns them. */
  private double[] seconds(NamedArray source, double[] times) throws IOException {
    TimeScale.of(source, times, arrays, options, log).toSeconds(times, log);
    return times;
  }

  /** Returns the units with what other arrays say of them. */
  private UnitLabels described(NamedArray source, UnitLabels labels, String labelsName) throws IOException {
    Descriptions descriptions = descriptions(source.group());
    UnitLabels all = labels.described(descriptions.units(labels.units().rows(), true), labelsName, numbering());
    return new UnitLabels(all.unitOfSpike(), AreaColumn.added(withOthers(descriptions, source, all.units())));
  }

  private Numbering numbering() {
    return new Numbering(options.firstNumber(), file.countsFromOne());
  }

  /** Units with columns of the arrays beside their spikes that have a value for each of them. */
  private AttributeTable withOthers(Descriptions descriptions, NamedArray spikes, AttributeTable units) throws IOException {
    boolean named = arrays.stream().anyMatch(array -> Descriptions.isOf(array, AxisNames.TRIAL) && array.length() == units.rows());
    AttributeTable others =
        named && !spikes.is(Form.LIST)
            ? AttributeTable.ofRows(units.rows())
            : descriptions.unnamed(spikes.group(), units.rows(), Role.UNIT_COLUMN);
    return others.without("id").with(units);
  }

  private Trials trials(Descriptions descriptions, int units) throws IOException {
    AttributeTable named = descriptions.trials();
    return Trials.of(named.rows() > 0 ? named : descriptions.unnamedTrials(units), options.trialUnit());
  }

  /** A list of vectors for units, or for units and trials; or of a matrix for each trial. */
  private Recording list(SpikeArrays spikes, List<NumberGrid> elements) throws IOException {
    NamedArray array = spikes.times();
    if (elements.stream().allMatch(NumberGrid::isVector)) {
      return lists(array, spikes.trials(), SpikeLists.of(array.shape(), elements.stream().map(NumberGrid::values).toList()));
    }
    Optional<List<SpikeTable>> tables = SpikeTable.in(array.name(), elements);
    if (tables.isPresent()) {
      return tables(array, tables.get());
    }
    log.use(array.name(), Role.ACTIVITY);
    return elements.stream().anyMatch(element -> element.shape().length == 3)
        ? binned(array).ofConditions(elements)
        : binned(array).ofMatrices(elements);
  }

  /** A table with the time and the unit of each spike for each trial. */
  private Recording tables(NamedArray array, List<SpikeTable> tables) throws IOException {
    log.note(array.name() + " has a matrix for each trial, whose columns are taken as the time and the unit of each spike");
    double[] times = tables.stream().flatMapToDouble(table -> Arrays.stream(table.times())).toArray();
    UnitLabels labels = UnitLabels.of(tables.stream().flatMapToDouble(table -> Arrays.stream(table.units())).toArray());
    int[] trialOfSpike =
        IntStream.range(0, tables.size()).flatMap(trial -> IntStream.generate(() -> trial).limit(tables.get(trial).times().length))
            .toArray();
    TimeScale.of(array, times, arrays, options, log).toSeconds(times, log);
    Descriptions descriptions = descriptions(array.group());
    AttributeTable trials = descriptions.trials();
    AttributeTable others = descriptions.unnamed(array.group(), tables.size(), Role.TRIAL_COLUMN);
    Trials known = Trials.of(Descriptions.joined(others, trials), options.trialUnit());
    return new SpikesOfTrials(times, labels.unitOfSpike(), trialOfSpike).recording(labels.units(), known, false, log);
  }

  private Recording lists(NamedArray array, Optional<NamedArray> numbers, SpikeLists lists) throws IOException {
    requireTimes(array, lists);
    Descriptions descriptions = descriptions(array.group());
    boolean numbered = numbers.isPresent() && numbers.get().is(Form.LIST);
    AttributeTable named = descriptions.trials();
    SpikeLists byUnit = numbered ? lists : withUnitsFirst(array, lists, descriptions, named);
    // If there are as many trials as units, the fields of a structure describe the units, unless the user names one as a condition.
    boolean mayDescribeTrials = byUnit.trials() != byUnit.units() || descriptions.fieldLength(array, options.ids()::isCondition) > 0;
    AttributeTable fields = descriptions.unnamed(array.group(), mayDescribeTrials ? byUnit.trials() : 0, Role.TRIAL_COLUMN);
    AttributeTable described = descriptions.units(byUnit.units(), false);
    AttributeTable units = AreaColumn.added(identified(withOthers(descriptions, array, described)));
    AttributeTable known = named.rows() > 0 ? named : descriptions.unnamedTrials(units.rows());
    Trials trials = Trials.of(fields.columns().isEmpty() ? known : Descriptions.joined(fields, known), options.trialUnit());
    double[] times = byUnit.times();
    TimeScale.of(array, times, arrays, options, log).toSeconds(times, log);
    if (numbered) {
      return ofTrials(times, byUnit.unitOfSpike(), numbers.get(), units, trials, TrialNames::table);
    } else if (byUnit.trials() == 1) {
      return SpikesOfUnits.sorted(times, byUnit.offsets(), units, trials, log);
    }
    return new SpikesOfTrials(times, byUnit.unitOfSpike(), byUnit.trialOfSpike())
        .recording(units, trials.count() == 0 ? new Trials(AttributeTable.ofRows(byUnit.trials())) : trials, false, log);
  }

  /** A list with one axis has a vector for each unit, unless its name or an option says that they are the trials of one unit. */
  private SpikeLists withUnitsFirst(NamedArray array, SpikeLists lists, Descriptions descriptions, AttributeTable trials) {
    if (lists.trials() == 1) {
      boolean ofTrials = options.axes().map(Axes::of).map(axes -> axes.position(Axes.UNIT) < 0 && axes.position(Axes.TRIAL) >= 0).orElse(
          Descriptions.isOf(array, AxisNames.TRIAL)
              || options.trials().separate().isEmpty() && descriptions.fieldLength(array, options.ids()::isCondition) == lists.units());
      return ofTrials ? lists.transposed() : lists;
    }
    int count = descriptions.countTrials(array, trials, options);
    boolean ofNeo = array.name().contains("segments/spiketrains/");
    Axes axes =
        new PossibleAxes(array.name(), new long[] {lists.units(), lists.trials()}, List.of("unit,trial", "trial,unit", "unit,unit"))
            .keep(each -> !ofNeo || each.position(Axes.TRIAL) == 1).keepLength(Axes.TRIAL, count)
            .keep(
                each -> descriptions.rows(AxisNames.UNIT) == (each.position(Axes.TRIAL) == 1 ? lists.units() : lists.trials())
                    && each.position(Axes.TRIAL) >= 0)
            .settle(options.axes());
    return axes.position(Axes.TRIAL) < 0 ? lists.asUnits() : axes.position(Axes.TRIAL) == 0 ? lists.transposed() : lists;
  }

  /** Refuses vectors of 0 and 1, which are activity in bins. */
  private void requireTimes(NamedArray array, SpikeLists lists) {
    boolean raster = lists.vectors().stream().anyMatch(vector -> vector.length > 2) && lists.vectors().stream()
        .filter(vector -> vector.length > 2)
        .allMatch(
            vector -> Arrays.stream(vector).filter(value -> value == 0).count() > 1
                && Arrays.stream(vector).allMatch(value -> value >= 0 && value == Math.rint(value)));
    if (raster) {
      throw new DataFileException(
          file.path(), array.name() + " has vectors of counts such as 0 and 1, not times of spikes",
          "save binned activity as one array with the axes trials, time and units");
    }
  }

  /** One array for each unit, such as {@code spiketimes/temp_0}. */
  private Recording numbered(List<NamedArray> vectors) throws IOException {
    List<double[]> trains = new ArrayList<>();
    for (NamedArray vector : vectors) {
      trains.add(vector.length() == 0 ? new double[0] : vector.numbers());
      log.use(vector.name(), Role.SPIKE_TIMES);
    }
    String[] ids = vectors.stream().map(NumberedArrays::id).toArray(String[]::new);
    double[] times = trains.stream().flatMapToDouble(Arrays::stream).toArray();
    TimeScale.of(vectors.getFirst(), times, arrays, options, log).toSeconds(times, log);
    Descriptions descriptions = descriptions(vectors.getFirst().group());
    AttributeTable units = AttributeTable.ofRows(ids.length).with("id", ids).with(descriptions.units(ids.length, false).without("id"));
    SpikeLists lists = new SpikeLists(ids.length, 1, trains);
    return SpikesOfUnits.sorted(times, lists.offsets(), AreaColumn.added(units), trials(descriptions, ids.length), log);
  }

  /** Spikes whose trials are listed in another array. {@code describe}: gives the trials if the file has no table of them. */
  private Recording ofTrials(
      double[] times, int[] unitOfSpike, NamedArray array, AttributeTable units, Trials trials,
      Function<TrialNames, AttributeTable> describe) throws IOException {
    double[] numbers = array.is(Form.LIST)
        ? SpikeLists.of(array.shape(), file.list(array.name()).stream().map(NumberGrid::values).toList()).times()
        : array.numbers();
    if (numbers.length != times.length) {
      throw new DataFileException(
          file.path(), array.name() + " has " + numbers.length + " values", "must have one for each spike: " + times.length);
    }
    Optional<AttributeTable> own = FieldTripTrials.read(file, array.group(), log);
    AttributeTable known = own.orElse(trials.table());
    TrialNames names = TrialNames.of(array.name(), numbers, known, numbering(), options.trials().numbers());
    Trials each = own.isPresent() || known.rows() > 0 ? new Trials(known, options.trialUnit()) : new Trials(describe.apply(names));
    return new SpikesOfTrials(times, unitOfSpike, names.trialOfSpike()).recording(units, each, own.isPresent(), log);
  }

  /** Units with the column {@code id}: their names in the file, or numbers from 1. FieldTrip calls the names {@code spike.label}. */
  private static AttributeTable identified(AttributeTable units) {
    Optional<String> key = AttributeJoin.key(units).or(() -> Optional.of(LABEL).filter(units::has));
    String[] ids = IntStream.rangeClosed(1, units.rows()).mapToObj(Integer::toString).toArray(String[]::new);
    if (key.isPresent()) {
      ids = AttributeJoin.names(units, key.get());
    }
    AttributeTable named = AttributeTable.ofRows(units.rows()).with("id", ids);
    return named.with(key.equals(Optional.of(LABEL)) ? units.without(LABEL) : units);
  }

  /** An array of numbers along two or three axes. */
  private Recording table(NamedArray array) throws IOException {
    if (!array.readable().is(Form.NUMBERS) || array.shape().length < 2) {
      throw new DataFileException(
          file.path(), array.name() + " is no table of numbers",
          "binned activity has the axes time and units; spike times need an array beside them with the unit of each spike");
    }
    double[] values = array.numbers();
    NumberGrid matrix = new NumberGrid(array.shape(), values);
    Optional<SpikeTable> spikes = SpikeTable.in(array.name(), matrix);
    if (spikes.isPresent()) {
      log.use(array.name(), Role.SPIKE_TIMES);
      log.note(
          array.name() + " has a row for each spike: the column that ascends to the end is taken as its time, the other one as its unit");
      double[] timesS = seconds(array, spikes.get().times());
      UnitLabels labels = described(array, UnitLabels.of(spikes.get().units()), array.name());
      Trials trials = trials(descriptions(array.group()), labels.units().rows());
      return SpikesOfUnits.group(timesS, labels.unitOfSpike(), labels.units(), trials, log);
    }
    boolean calledTimes = array.rank(Meaning.SPIKE_TIME) >= 0 && array.rank(Meaning.COUNTS) < 0;
    if (calledTimes || array.rank(Meaning.SPIKE_TIME) >= 0 && options.binWidthS().isEmpty()) {
      Optional<SpikeLists> padded = SpikeLists.ofPadded(array.shape(), values, options.axes());
      if (padded.isPresent()) {
        log.use(array.name(), Role.SPIKE_TIMES);
        return lists(array, Optional.empty(), padded.get());
      } else if (calledTimes && options.values().isEmpty() && Arrays.stream(values).anyMatch(value -> value % 1 > 0)) {
        throw new DataFileException(
            file.path(), array.name() + " is called spike times, but is no matrix with the ascending times of each unit",
            "save a vector for each unit, or for each unit and trial; if it is binned activity, say what it is with --values");
      }
    }
    log.use(array.name(), Role.ACTIVITY);
    return binned(array).ofTable(values, arrays);
  }

  private BinnedLayout binned(NamedArray array) {
    return new BinnedLayout(array, descriptions(array.group()), pynapple, options, log);
  }
}
