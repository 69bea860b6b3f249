package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Spikes with columns that have a value for each of them. A column with one value for each unit, or for each trial, describes it.
 *
 * @param columns all categorical columns in the order of the file, including those of the unit and the trial
 * @param group the group of the columns in their file, with a slash at its end; empty if there is none
 * @param areArrays whether the columns are arrays of a file, and not those of a table
 */
public record LabelledSpikes(
    double[] timesS, List<SpikeLabels> columns, SpikeLabels unit, Optional<SpikeLabels> trial, String group,
    boolean areArrays) {
  public SpikeLabels combine(List<SpikeLabels> parts) {
    return SpikeLabels.combine(parts, timesS.length);
  }

  /** The columns that the user names for the unit, or else the one that is called so. */
  public List<SpikeLabels> unitParts(Identifiers given) {
    return given.unit().isEmpty() || given.deniesUnits() ? List.of(unit) : named("--unit-id", given.unit());
  }

  /** The same for the trial; none if there is no such column. */
  public List<SpikeLabels> trialParts(Identifiers given) {
    return given.trial().isEmpty() ? trial.stream().toList() : named("--trial-id", given.trial());
  }

  private List<SpikeLabels> named(String option, List<String> names) {
    return names.stream().map(name -> columns.get(Identifiers.indexOf(option, name, SpikeIds.names(columns)))).toList();
  }

  /** Some of the spikes. */
  LabelledSpikes select(int[] chosen) {
    IdentityHashMap<SpikeLabels, SpikeLabels> selected = new IdentityHashMap<>();
    UnaryOperator<SpikeLabels> select = column -> selected.computeIfAbsent(column, _ -> column.select(chosen));
    return new LabelledSpikes(
        Vectors.select(timesS, chosen), columns.stream().map(select).toList(), select.apply(unit), trial.map(select), group, areArrays);
  }

  /** Returns the units with their ids, and logs how these were found. */
  public UnitLabels units(SpikeIds ids, Identifiers given, ReadingLog log) {
    log.markLabelledSpikes();
    ids.requireStatedUnits();
    SpikeLabels combined = combine(ids.unitParts());
    UnitLabels sorted = UnitLabels.of(combined.values().stream().map(Condition::withoutZeroFraction).toArray(String[]::new));
    if (sorted.units().rows() < combined.values().size() && ids.unitParts().size() > 1) {
      throw new ConfigException(combined.name() + ": different values give the same id; give --unit-id with the columns in another order");
    }
    ids.unitParts().stream().filter(part -> part != unit && given.unit().isEmpty()).forEach(
        part -> log.note(
            "%s counts the units of each %s, so both together name a unit, such as %s; --unit-id says otherwise"
                .formatted(unit.name(), part.name(), SafeText.printable(combined.value(0)))));
    return new UnitLabels(IntStream.range(0, timesS.length).map(i -> sorted.unitOfSpike()[combined.code(i)]).toArray(), sorted.units());
  }

  /** Returns the units with the columns that describe them. */
  public AttributeTable describe(UnitLabels labels, SpikeIds ids, ReadingLog log) {
    ids.unitParts().forEach(part -> log.use(group + part.name(), Role.SPIKE_UNITS));
    ids.trialParts().stream().filter(part -> !ids.unitParts().contains(part))
        .forEach(part -> log.use(group + part.name(), Role.SPIKE_TRIALS));
    AttributeTable units = labels.units();
    boolean ownTrials = ids.trialParts().contains(unit) || ids.clockParts().contains(unit);
    for (SpikeLabels column : Stream.concat(ids.unitParts().stream(), columns.stream()).distinct().toList()) {
      boolean isPart = ids.unitParts().contains(column);
      if (column == unit && !ownTrials || column == trial.orElse(null) || areArrays && units.has(column.name())) {
        continue;
      }
      Optional<String[]> cells = column.cells(spike -> labels.unitOfSpike()[spike], units.rows());
      if (cells.isPresent()) {
        String[] texts = isPart ? Stream.of(cells.get()).map(Condition::withoutZeroFraction).toArray(String[]::new) : cells.get();
        units = units.with(isPart && Meaning.SPIKE_SESSION.fits(KeyColumns.stem(column.name())) ? "session" : column.name(), texts);
        log.use(group + column.name(), isPart ? Role.SPIKE_UNITS : Role.UNIT_COLUMN);
      }
    }
    OptionalInt noise = ids.codeOfNoise();
    if (noise.isPresent()) {
      String[] codes = unit.cells(spike -> labels.unitOfSpike()[spike], units.rows()).orElse(new String[0]);
      units = units.withNumbers("is_noise", row -> row < codes.length && Condition.number(codes[row]) == noise.getAsInt() ? 1 : 0);
    }
    return AreaColumn.added(units);
  }

  /** Returns the trials with the columns that describe them. */
  public AttributeTable describe(TrialNames names, ReadingLog log) {
    AttributeTable table = names.table();
    for (SpikeLabels column : columns) {
      if (column.values().size() > 1 && column != unit && column != trial.orElse(null) && !table.has(column.name())
          && timesS.length > table.rows()) {
        Optional<String[]> cells = column.cells(spike -> names.trialOfSpike()[spike], table.rows());
        if (cells.isPresent()) {
          table = table.with(column.name(), cells.get());
          log.use(group + column.name(), Role.TRIAL_COLUMN);
        }
      }
    }
    return table;
  }

  /** Whether the trials have names that are no numbers. */
  boolean hasNamedTrials() {
    return trial.stream().flatMap(column -> column.values().stream()).anyMatch(value -> Double.isNaN(Condition.number(value)));
  }

  /** Whether the times count from the beginning of the session, although the spikes name their trials. */
  boolean isOnClockOf(Trials trials) {
    double[] startsS = trials.event(Trials.START);
    double lastS = Arrays.stream(startsS).filter(Double::isFinite).max().orElse(0);
    return lastS > 0 && Arrays.stream(timesS).anyMatch(time -> time > lastS);
  }
}
