package io.entrain.recordings.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.reading.Silence;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeIds;
import io.entrain.recordings.session.spikes.SpikeLabels;
import io.entrain.recordings.session.spikes.UnitLabels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Settles the meaning of a table whose rows are the bins of single units. */
record UnitBins(Path file, LabelledSpikes rows, RowKey key, double stepS) {
  /** A table with zeros has a row for most bins, unless the units have different times. */
  private static final double MIN_FILL = 0.5;
  private static final int MAX_PERIODS = 50;

  /** {@code name}, {@code time}: the names of the columns with the values and the times. */
  BinLayout layout(String name, IntToDoubleFunction values, String time, ReadingOptions options, ReadingLog log) {
    SpikeIds ids = new SpikeIds(rows, Trials.none(), identifiers(options.ids()));
    UnitLabels labels = rows.units(ids, options.ids(), log);
    AttributeTable units = rows.describe(labels, ids, log);
    if (options.ids().unit().isEmpty() && !options.ids().deniesSessions()) {
      checkPeriods(ids, name, options.ids());
    }
    int count = rows.timesS().length;
    Occupancy occupancy = key.occupancy();
    boolean hasZeros = IntStream.range(0, count).anyMatch(row -> values.applyAsDouble(row) == 0);
    if (hasZeros && occupancy.fill() < MIN_FILL && occupancy.pairs() > 0) {
      throw new ConfigException(
          name + " has zeros, but the units lack rows for most times. If they were sampled at different times, as in several planes, "
              + "save a table for each, and convert them with --simultaneous. If missing rows mean 0, remove all rows with 0");
    }
    RowTrials trials = RowTrials.of(rows, ids.trialParts(), stepS, hasZeros || occupancy.adjacent() == occupancy.pairs(), options, log);
    RowBins bins = new RowBins(file, trials, stepS);
    // Gaps of the recording interrupt all units, and omitted zeros only some.
    boolean omitsZeros = !hasZeros && (occupancy.fill() < Occupancy.MIN_COMPLETE
        || occupancy.pairs() - occupancy.adjacent() > bins.gaps() * units.rows());
    double[] activity = bins.layOut(units.rows(), omitsZeros, options, log);
    BitSet hasRow = new BitSet(activity.length);
    for (int row = 0; row < count; row++) {
      int at = bins.place(row) * units.rows() + labels.unitOfSpike()[row];
      if (hasRow.get(at)) {
        throw new ConfigException(
            "unit %s has several rows for the bin at %s s; remove the repeated rows"
                .formatted(SafeText.quoted(units.text("id", labels.unitOfSpike()[row])), AttributeTable.cell(rows.timesS()[row])));
      }
      hasRow.set(at);
      activity[at] = values.applyAsDouble(row);
    }
    if (!hasZeros && hasRow.stream().anyMatch(at -> Double.isNaN(activity[at]))) {
      options.trials().silence().requireStated(name + " is never 0, so its empty cells may mean 0");
      if (options.trials().silence() == Silence.KEEP) {
        hasRow.stream().filter(at -> Double.isNaN(activity[at])).forEach(at -> activity[at] = 0);
      }
    }
    if (omitsZeros) {
      OmittedZeros.fill(activity, hasRow, bins.bins(), units.rows(), options.trials().silence(), log);
    }
    return bins.layout(name, activity, units, time, withKind(name, activity, options, log), log);
  }

  /** The options with what the name of the column says of its values. */
  private static ReadingOptions withKind(String name, double[] activity, ReadingOptions options, ReadingLog log) {
    if (options.values().isEmpty() && ImagingTraces.isFluorescence(name)) {
      throw ImagingTraces.refusal(name);
    }
    boolean deconvolved = Meaning.DECONVOLVED.fits(name) && Arrays.stream(activity).anyMatch(value -> value % 1 > 0);
    return deconvolved
        ? options.withValues(Values.DECONVOLVED)
        : StatedValues.ofName(name, activity, options, log);
  }

  /** Assigns each further column that the rows need to the units, to the trials, or to both. */
  private Identifiers identifiers(Identifiers given) {
    List<SpikeLabels> unit = new ArrayList<>(rows.unitParts(given));
    List<SpikeLabels> trial = new ArrayList<>(rows.trialParts(given));
    for (SpikeLabels column : key.added()) {
      boolean session = RowKey.isSession(column, given);
      boolean ofUnits = Stream.of(Meaning.AREA, Meaning.SPIKE_GROUP, Meaning.SPIKE_CHANNEL).anyMatch(column::isCalled);
      if (session || RowKey.isOfTrials(column, given)) {
        trial.addFirst(column);
      } else if (!ofUnits || !given.unit().isEmpty()) {
        throw Question.refusal(
            ("each row is a bin, but the same %s has the same time with several values of %s; say whether that column numbers the units "
                + "anew (--unit-id), the trials (--trial-id), or both (--session-id)").formatted(rows.unit().name(), column.name()),
            List.of(answer("--unit-id", column, unit), answer("--trial-id", column, trial), answer("--session-id", column, List.of())));
      }
      if (given.unit().isEmpty() && (session || !trial.contains(column))) {
        unit.addFirst(column);
      }
    }
    return given.withUnit(SpikeIds.names(unit)).withTrial(SpikeIds.names(trial));
  }

  private static Answer answer(String flag, SpikeLabels added, List<SpikeLabels> parts) {
    return SpikeIds.answer(flag, RowKey.joined(List.of(added), parts));
  }

  /** Units may be numbered anew in each period, although the numbers of the trials or the times go on. */
  private void checkPeriods(SpikeIds ids, String activity, Identifiers given) {
    SpikeLabels units = rows.combine(ids.unitParts());
    for (SpikeLabels column : rows.columns()) {
      if (column.values().size() <= MAX_PERIODS && column != rows.trial().orElse(null) && !given.isCondition(column.name())
          && !column.name().equals(activity) && !Meaning.BIN.fits(column.name()) && !units.determines(column)
          && (column.isCalled(Meaning.SPIKE_SESSION) || column.isCalled(Meaning.RECORDING) || ids.labelsPeriods(column))) {
        throw Question.refusal(
            "the same %s occurs with several values of %s, and may be one unit or several; say which with --unit-id or --session-id"
                .formatted(rows.unit().name(), column.name()),
            List.of(SpikeIds.answer("--unit-id", ids.unitParts()), answer("--session-id", column, List.of())));
      }
    }
  }
}
