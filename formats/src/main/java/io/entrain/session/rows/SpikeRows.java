package io.entrain.session.rows;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableLimits;
import io.entrain.attributes.TableReader.Row;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.session.Meaning;
import io.entrain.session.Recording;
import io.entrain.session.Trials;
import io.entrain.session.reading.AreaColumn;
import io.entrain.session.reading.Identifiers;
import io.entrain.session.reading.Numbering;
import io.entrain.session.reading.ReadingLog;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.spikes.LabelledSpikes;
import io.entrain.session.spikes.SpikeIds;
import io.entrain.session.spikes.SpikeLabels;
import io.entrain.session.spikes.SpikesOfTrials;
import io.entrain.session.spikes.SpikesOfUnits;
import io.entrain.session.spikes.TrialNames;
import io.entrain.session.spikes.UnitLabels;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads a table with a row for each spike. */
public final class SpikeRows {
  private static final int MIN_CAPACITY = 1 << 12;

  private final Path file;
  private final CsvRows table;
  private final List<String> header;
  private final int time;
  private final int unit;
  private final Optional<Integer> trial;
  private final ReadingOptions options;
  private final List<SpikeLabels.Builder> builders;
  private double[] times = new double[0];
  private int count;
  private boolean numberedTrials;
  private Optional<Row> firstNamedTrial = Optional.empty();

  /** {@code time}, {@code unit}: the columns with the time and the unit of each spike. */
  public SpikeRows(Path file, CsvRows table, int time, int unit, ReadingOptions options) {
    this.file = file;
    this.table = table;
    this.time = time;
    this.unit = unit;
    this.options = options;
    header = table.header();
    List<String> given = options.ids().trial();
    trial = given.isEmpty()
        ? Meaning.SPIKE_TRIAL.in(header).map(header::indexOf).filter(column -> column != time && column != unit)
        : Optional.of(Identifiers.indexOf("--trial-id", given.getLast(), header));
    if (unit == time || trial.equals(Optional.of(time))) {
      throw new ConfigException("--unit-id, --trial-id: " + header.get(time) + " has the times of the spikes; name another column");
    }
    SpikeLabels.Builder units = new SpikeLabels.Builder(header.get(unit), true, _ -> 0);
    builders = IntStream.range(0, header.size())
        .mapToObj(i -> i == unit ? units : new SpikeLabels.Builder(header.get(i), trial.equals(Optional.of(i)), units::code)).toList();
  }

  public Recording read(ReadingLog log) {
    table.rows().forEachRemaining(this::add);
    if (count == 0) {
      throw new DataFileException(file, "has no spikes", "must have a line for each");
    }
    times = count == times.length ? times : Arrays.copyOf(times, count);
    options.toSeconds(times, log);
    List<SpikeLabels> all = builders.stream().map(SpikeLabels.Builder::build).toList();
    List<SpikeLabels> columns = IntStream.range(0, all.size())
        .filter(i -> i != time && builders.get(i).isCategorical() && !(header.get(i).equals(CsvRows.UNNAMED) && isIndex(all.get(i))))
        .mapToObj(all::get).toList();
    Recording recording = recording(new LabelledSpikes(times, columns, all.get(unit), trial.map(all::get), "", false), log);
    log.ignore(header.stream().filter(CsvRows.UNNAMED::equals).toList(), "it has no name");
    header.stream().filter(name -> !log.knows(name)).forEach(name -> log.leaveOut(name, "it differs between the spikes of a unit"));
    return recording;
  }

  /** The index of pandas begins anew in each table that was concatenated. */
  private static boolean isIndex(SpikeLabels column) {
    return 2 * IntStream.range(1, column.spikes()).filter(row -> column.code(row) == column.code(row - 1) + 1).count() > column.spikes();
  }

  private Recording recording(LabelledSpikes spikes, ReadingLog log) {
    Trials separate = options.trials().separate().orElseGet(Trials::none);
    SpikeIds ids = new SpikeIds(spikes, separate, options.ids());
    UnitLabels named = spikes.units(ids, options.ids(), log);
    UnitLabels labels = new UnitLabels(named.unitOfSpike(), AreaColumn.added(spikes.describe(named, ids, log)));
    Optional<Recording> composite = spikes.withCompositeIds(ids, labels, separate, options, log);
    if (composite.isPresent()) {
      return composite.get();
    }
    Trials trials = Trials.none();
    if (spikes.trial().isPresent() && (ids.clockParts().isEmpty() || !spikes.isOnClockOf(separate))) {
      SpikeLabels numbers = spikes.trial().get();
      TrialNames names = TrialNames.of(
          numbers.name(), numbers.numbers(), AttributeTable.ofRows(0), new Numbering(options.firstNumber(), false),
          options.trials().numbers());
      Trials described = Trials.of(spikes.describe(names, log), options.trialUnit());
      SpikesOfTrials byTrial = new SpikesOfTrials(times, labels.unitOfSpike(), names.trialOfSpike());
      if (!byTrial.followEachOther()) {
        return byTrial.recording(labels.units(), separate.count() > 0 ? withoutTimes(described) : described, false, log);
      }
      trials = described.table().has(options.ids().alignment()) ? described : trials;
    }
    return SpikesOfUnits.group(times, labels.unitOfSpike(), labels.units(), trials, log);
  }

  /** The times of a separate table of trials have priority. */
  private static Trials withoutTimes(Trials trials) {
    return trials.withTable(trials.table().without(Trials.START).without(Trials.STOP));
  }

  private void add(Row row) {
    if (count == times.length) {
      long known = Math.max(count, table.reader().minRows());
      TableLimits.requireValues(file, known, "spikes");
      times = Arrays.copyOf(times, Math.clamp(Math.max(known, count + count / 4L), MIN_CAPACITY, Integer.MAX_VALUE - MIN_CAPACITY));
    }
    times[count++] = CsvRows.number(file, row, time);
    trial.ifPresent(column -> checkTrial(row, column));
    builders.get(unit).add(row.values().get(unit));
    for (int column = 0; column < builders.size(); column++) {
      if (column != time && column != unit) {
        builders.get(column).add(row.values().get(column));
      }
    }
  }

  /** Trials can have names, but a text among numbers is a mistake. */
  private void checkTrial(Row row, int column) {
    if (!Double.isNaN(row.number(column))) {
      numberedTrials = true;
    } else if (firstNamedTrial.isEmpty() || row.text(column).isEmpty()) {
      firstNamedTrial = Optional.of(row);
    }
    firstNamedTrial.filter(named -> numberedTrials || named.text(column).isEmpty())
        .ifPresent(named -> CsvRows.number(file, named, column, "must be the number of a trial"));
  }
}
