package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.bins.LongTable;
import io.entrain.recordings.session.reading.AttributeJoin;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Numbering;
import io.entrain.recordings.session.reading.PossibleAxes;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.SpikeLayout;
import io.entrain.recordings.session.spikes.SpikeLists;
import io.entrain.recordings.session.spikes.SpikeRows;
import io.entrain.recordings.session.spikes.TrialNames;
import io.entrain.recordings.session.spikes.UnitLabels;
import io.entrain.recordings.session.storage.Descriptions;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import io.entrain.recordings.session.storage.TimeScale;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Settles the units, trials and clocks of the spike times in an array.
 *
 * @param array the one with the times
 * @param arrays all of the file
 */
record ArraySpikes(NamedArray array, List<NamedArray> arrays, Descriptions descriptions, ReadingOptions options, ReadingLog log) {
  /** Names of the units of each spike, in FieldTrip's {@code spike.label}. */
  private static final String LABEL = "label";

  /** The time of each spike, beside an array with its unit. The rows may also be bins. */
  Layout ofRows(SpikeArrays spikes) throws IOException {
    double[] times = array.numbers();
    ReadingOptions scaled = TimeScale.of(array, times, arrays, options, log);
    LongTable table = spikes.labelled(times, arrays);
    Optional<Layout> bins = table.bins(scaled, log);
    if (bins.isPresent()) {
      return bins.get();
    }
    scaled.toSeconds(times, log);
    List<String> columns = table.rows().columns().stream().map(column -> table.rows().group() + column.name()).toList();
    return new SpikeRows(descriptions.without(other -> columns.contains(other.name())), numbering(), options, log).layout(table.rows());
  }

  /** A row with the time and the unit of each spike. A list has such a matrix for each trial. */
  Layout ofPairs(SpikePairs pairs, int unitColumn) throws IOException {
    log.use(array.name(), Role.SPIKE_TIMES);
    log.markLabelledSpikes();
    log.note("%s has a row for each spike, with its unit in column %d".formatted(array.name(), unitColumn + 1));
    double[] timesS = seconds(pairs.column(1 - unitColumn));
    UnitLabels labels = UnitLabels.of(pairs.column(unitColumn));
    if (array.is(Form.LIST)) {
      AttributeTable named = descriptions.trials();
      AttributeTable trials = Descriptions.joined(descriptions.fields(pairs.matrices().size(), Role.TRIAL_COLUMN), named);
      return SpikeLayout.ofTrials(timesS, labels.unitOfSpike(), labels.units(), trials(trials), pairs.matrixOfSpike());
    }
    UnitLabels all = new SpikeRows(descriptions, numbering(), options, log).described(labels, array.name());
    return SpikeLayout.ofSession(timesS, all.unitOfSpike(), all.units(), trials(orUnnamed(descriptions.trials(), all.units())));
  }

  /**
   * A vector of times for each unit, or for each unit and trial.
   *
   * @param ids the names of the units, if their vectors have any
   * @param numbers a list like that of the times, with the trial of each spike
   */
  Layout ofLists(SpikeLists lists, List<String> ids, Optional<NamedArray> numbers) throws IOException {
    requireTimes(lists);
    AttributeTable named = descriptions.trials();
    SpikeLists byUnit = numbers.isPresent() || !ids.isEmpty() ? lists : withUnitsFirst(lists, named);
    // If there are as many trials as units, the fields of a structure describe the units, unless the user names one as a condition.
    boolean mayDescribeTrials = byUnit.trials() != byUnit.units() || descriptions.fieldLength(options.ids()::isCondition) > 0;
    AttributeTable fields = descriptions.fields(mayDescribeTrials ? byUnit.trials() : 0, Role.TRIAL_COLUMN);
    AttributeTable units = identified(descriptions.withFields(descriptions.units(byUnit.units(), false), array.is(Form.LIST)), ids);
    AttributeTable known = orUnnamed(named, units);
    Trials trials = trials(fields.columns().isEmpty() ? known : Descriptions.joined(fields, known));
    double[] timesS = seconds(byUnit.times());
    if (numbers.isPresent()) {
      return withNumberedTrials(SpikeLayout.ofSession(timesS, byUnit.unitOfSpike(), units, trials), numbers.get());
    } else if (byUnit.trials() == 1) {
      return SpikeLayout.ofSession(timesS, byUnit.unitOfSpike(), units, trials);
    }
    Trials all = trials.count() == 0 ? new Trials(AttributeTable.ofRows(byUnit.trials())) : trials;
    return SpikeLayout.ofTrials(timesS, byUnit.unitOfSpike(), units, all, byUnit.trialOfSpike());
  }

  /** A list with one axis has a vector for each unit, unless its name or an option says that they are the trials of one unit. */
  private SpikeLists withUnitsFirst(SpikeLists lists, AttributeTable trials) {
    if (lists.trials() == 1) {
      boolean ofTrials = options.axes().map(Axes::of).map(axes -> axes.position(Axes.UNIT) < 0 && axes.position(Axes.TRIAL) >= 0).orElse(
          Descriptions.isOf(array, AxisNames.TRIAL)
              || options.trials().separate().isEmpty() && descriptions.fieldLength(options.ids()::isCondition) == lists.units());
      return ofTrials ? lists.transposed() : lists;
    }
    boolean ofNeo = array.name().contains("segments/spiketrains/");
    Axes axes = new PossibleAxes(array.name(), new long[] {lists.units(), lists.trials()}, List.of("unit,trial", "trial,unit", "unit,unit"))
        .keep(each -> !ofNeo || each.position(Axes.TRIAL) == 1).keepLength(Axes.TRIAL, descriptions.countTrials(trials, options))
        .keep(
            each -> descriptions.rows(AxisNames.UNIT) == (each.position(Axes.TRIAL) == 1 ? lists.units() : lists.trials())
                && each.position(Axes.TRIAL) >= 0)
        .settle(options.axes());
    return axes.position(Axes.TRIAL) < 0 ? lists.asUnits() : axes.position(Axes.TRIAL) == 0 ? lists.transposed() : lists;
  }

  /** Refuses vectors of 0 and 1, which are activity in bins. */
  private void requireTimes(SpikeLists lists) {
    List<double[]> vectors = lists.vectors().stream().filter(vector -> vector.length > 2).toList();
    if (!vectors.isEmpty() && vectors.stream().allMatch(
        vector -> Arrays.stream(vector).filter(value -> value == 0).count() > 1
            && Arrays.stream(vector).allMatch(value -> value >= 0 && value == Math.rint(value)))) {
      throw new DataFileException(
          array.file().path(), array.name() + " has vectors of counts such as 0 and 1, not times of spikes",
          "save binned activity as one array with the axes trials, time and units");
    }
  }

  /** Spikes whose trials are numbered in another list, as FieldTrip keeps them. */
  private Layout withNumberedTrials(SpikeLayout session, NamedArray list) throws IOException {
    double[] numbers = list.file().list(list.name()).stream().flatMapToDouble(vector -> Arrays.stream(vector.values())).toArray();
    if (numbers.length != session.timesS().length) {
      throw new DataFileException(
          list.file().path(), list.name() + " has " + numbers.length + " values",
          "must have one for each spike: " + session.timesS().length);
    }
    Optional<AttributeTable> own = FieldTripTrials.read(list.file(), list.group(), log);
    TrialNames names = TrialNames.of(list.name(), numbers, own.orElse(session.trials().table()), numbering(), options.trials().numbers());
    Trials trials = new Trials(names.table(), options.trialUnit());
    return own.isPresent()
        ? new SpikeLayout(
            session.timesS(), session.unitOfSpike(), session.units(), trials, SpikeLayout.Clock.EVENT_OF_TRIAL, names.trialOfSpike())
        : SpikeLayout.ofTrials(session.timesS(), session.unitOfSpike(), session.units(), trials, names.trialOfSpike());
  }

  /** Units with the column {@code id}: their names in the file, or numbers from 1. FieldTrip calls the names {@code spike.label}. */
  private static AttributeTable identified(AttributeTable units, List<String> names) {
    AttributeTable table = AttributeTable.ofRows(units.rows());
    if (!names.isEmpty()) {
      return table.with("id", names.toArray(String[]::new)).with(units.without("id"));
    }
    Optional<String> key = AttributeJoin.key(units).or(() -> Optional.of(LABEL).filter(units::has));
    String[] ids = key.map(column -> AttributeJoin.names(units, column))
        .orElseGet(() -> IntStream.rangeClosed(1, units.rows()).mapToObj(Integer::toString).toArray(String[]::new));
    return table.with("id", ids).with(key.equals(Optional.of(LABEL)) ? units.without(LABEL) : units);
  }

  private AttributeTable orUnnamed(AttributeTable trials, AttributeTable units) throws IOException {
    return trials.rows() > 0 ? trials : descriptions.unnamedTrials(units.rows());
  }

  private Trials trials(AttributeTable table) {
    return Trials.of(table, options.trialUnit());
  }

  /** Converts times in place, and returns them. */
  private double[] seconds(double[] times) throws IOException {
    TimeScale.of(array, times, arrays, options, log).toSeconds(times, log);
    return times;
  }

  private Numbering numbering() {
    return new Numbering(options.firstNumber(), array.file().countsFromOne());
  }
}
