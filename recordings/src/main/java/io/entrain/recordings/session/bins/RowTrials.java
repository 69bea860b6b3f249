package io.entrain.recordings.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Numbering;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.BetweenTrials;
import io.entrain.recordings.session.spikes.CompositeKey;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import io.entrain.recordings.session.spikes.SpikeLabels;
import io.entrain.recordings.session.spikes.TrialNames;
import io.entrain.recordings.session.spikes.TrialSpans;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The trials of a table whose rows are bins.
 *
 * @param clocks the clock of each row: the position of its trial in {@code trials}, or 0 if all rows have the clock of the session
 * @param timesS the time of each row on its clock. Not copied
 * @param trials without rows if the table does not say when they begin
 */
record RowTrials(SpikeLabels clocks, double[] timesS, Trials trials) {
  /** If all times together span this many of the longest trial, they do not count from an event of each trial. */
  private static final double MAX_SPAN_RATIO = 4;
  /** With fewer rows in a trial, a table without zeros may lack whole trials by chance. */
  private static final int MIN_ROWS_PER_TRIAL = 20;
  private static final String POSITION = "_position";

  /**
   * Finds the trials, and their clocks.
   *
   * @param parts the columns that together name a trial
   * @param complete whether the table has a row for each bin, so that the rows of a trial show when it begins and ends
   */
  static RowTrials of(
      LabelledSpikes rows, List<SpikeLabels> parts, double stepS, boolean complete, ReadingOptions options, ReadingLog log) {
    double[] timesS = rows.timesS();
    if (parts.isEmpty()) {
      return new RowTrials(rows.combine(parts), timesS, Trials.none());
    }
    parts.stream().filter(part -> !log.knows(rows.group() + part.name()))
        .forEach(part -> log.use(rows.group() + part.name(), Role.SPIKE_TRIALS));
    Optional<BetweenTrials> between = BetweenTrials.of(rows);
    LabelledSpikes inTrials = between.map(BetweenTrials::inTrials).orElse(rows);
    List<SpikeLabels> own = parts.stream().map(part -> inTrials.columns().get(rows.columns().indexOf(part))).toList();
    SpikeLabels labels = inTrials.combine(own);
    TrialSpans spans = TrialSpans.of(inTrials.timesS(), labels);
    if (spans.areDisjoint()) {
      return new RowTrials(rows.combine(List.of()), timesS, onSessionClock(inTrials, own, complete ? stepS : Double.NaN, options, log));
    } else if (between.isPresent()) {
      throw between.get().refusal();
    }
    rows.columns().stream().filter(column -> options.ids().isCondition(column.name())).forEach(column -> requireOneValue(column, labels));
    TrialNames names = names(parts, labels, !complete && timesS.length < MIN_ROWS_PER_TRIAL * labels.values().size(), options);
    Trials described = Trials.of(rows.describe(names, log), options.trialUnit());
    // Trials are joined with their table in the order of their numbers.
    int count = described.count();
    Trials ordered = described.withTable(described.table().with(POSITION, IntStream.range(0, count).asDoubleStream().toArray()))
        .describing(count);
    int[] places = new int[count];
    IntStream.range(0, count).forEach(place -> places[(int) ordered.table().number(POSITION, place)] = place);
    int[] trialOfRow = names.trialOfSpike();
    Arrays.setAll(trialOfRow, row -> places[trialOfRow[row]]);
    SpikeLabels clocks = SpikeLabels.ofCodes(labels.name(), trialOfRow, count);
    Trials trials = ordered.withTable(ordered.table().without(POSITION));
    boolean ownClocks = spans.latestS() - spans.earliestS() <= MAX_SPAN_RATIO * (spans.longestS() + stepS);
    return new RowTrials(clocks, ownClocks ? timesS : sinceBeginnings(timesS, clocks, trials, options), trials);
  }

  private static void requireOneValue(SpikeLabels condition, SpikeLabels trials) {
    int[] firstRows = new int[trials.values().size()];
    Arrays.fill(firstRows, -1);
    for (int row = 0; row < trials.spikes(); row++) {
      int trial = trials.code(row);
      firstRows[trial] = firstRows[trial] < 0 ? row : firstRows[trial];
      if (condition.code(row) != condition.code(firstRows[trial])) {
        throw new ConfigException(
            "--by %s: must have one value in each trial, but is both %s and %s for %s %s".formatted(
                condition.name(), SafeText.quoted(condition.value(firstRows[trial])), SafeText.quoted(condition.value(row)), trials.name(),
                SafeText.quoted(trials.value(row))));
      }
    }
  }

  /**
   * The trials of rows whose times are on the clock of the session. A separate table of trials replaces them.
   *
   * @param stepS the length of a bin; NaN if the first and last bins of a trial may lack rows
   */
  private static Trials onSessionClock(LabelledSpikes rows, List<SpikeLabels> parts, double stepS, ReadingOptions options, ReadingLog log) {
    if (options.trials().separate().isPresent()) {
      return Trials.none();
    }
    TrialNames names = CompositeKey.trials(parts);
    AttributeTable table = Trials.of(rows.describe(names, log), options.trialUnit()).table();
    if (!table.has(Trials.START) && stepS > 0) {
      TrialSpans spans = TrialSpans.of(rows.timesS(), SpikeLabels.ofCodes("", names.trialOfSpike(), table.rows()));
      table = table.with(Trials.START, Vectors.divided(spans.firstS(), options.trialUnit()))
          .with(Trials.STOP, Arrays.stream(spans.lastS()).map(lastS -> (lastS + stepS) / options.trialUnit()).toArray());
    }
    return table.has(options.ids().alignment()) ? new Trials(table, options.trialUnit()) : Trials.none();
  }

  /** Every row of a separate table is a trial, even if no bin belongs to it. {@code mayLackTrials}: whether skipped numbers are, too. */
  private static TrialNames names(List<SpikeLabels> parts, SpikeLabels labels, boolean mayLackTrials, ReadingOptions options) {
    Optional<AttributeTable> listed = options.trials().separate().map(trials -> trials.describing(trials.count()).table());
    double[] numbers = labels.values().stream().mapToDouble(Condition::number).toArray();
    boolean numbered = parts.size() == 1 && Arrays.stream(numbers).allMatch(number -> number >= 0 && number % 1 == 0);
    Optional<int[]> found = listed.flatMap(table -> CompositeKey.rowsIn(table, parts));
    if (found.isPresent() && Set.copyOf(listed.get().keys(CompositeKey.columnsIn(listed.get(), parts))).size() < listed.get().rows()) {
      throw new ConfigException(
          "the times count anew for each " + labels.name() + ", but the table of trials has several rows for each; add a column trial "
              + "to both tables, or save each session in its own file and list them in a table for --sessions");
    } else if (found.isPresent()) {
      return new TrialNames(found.get(), numbersOf(listed.get()));
    } else if (numbered && (listed.isPresent() ? listed.get().rows() != numbers.length : mayLackTrials)) {
      AttributeTable table = AttributeTable.ofRows(listed.map(AttributeTable::rows).orElse(0));
      TrialNames ofValues = TrialNames.of(labels.name(), numbers, table, new Numbering(options.firstNumber(), false), List.of());
      return new TrialNames(
          IntStream.range(0, labels.spikes()).map(row -> ofValues.trialOfSpike()[labels.code(row)]).toArray(), ofValues.table());
    }
    return CompositeKey.trials(parts);
  }

  /** A table with the numbers of some trials, which keep them in their order. */
  private static AttributeTable numbersOf(AttributeTable trials) {
    AttributeTable numbers = AttributeTable.ofRows(trials.rows());
    for (String column : Meaning.TRIAL.all(trials.columns())) {
      numbers = numbers.with(column, trials.texts(column).toArray(String[]::new));
    }
    return numbers;
  }

  /** Trials overlap on the clock of a session if their windows do, or if they come from several sessions. */
  private static double[] sinceBeginnings(double[] timesS, SpikeLabels clocks, Trials trials, ReadingOptions options) {
    double[] startsS = options.trials().separate().orElse(trials).describing(trials.count()).event(Trials.START);
    if (Arrays.stream(startsS).anyMatch(Double::isNaN)) {
      throw new ConfigException(
          "the times in each " + clocks.name() + " neither count from one event, nor follow those of the others; count them from the "
              + "beginning of each trial, or give a table with these beginnings as start_time with --trials");
    }
    return Vectors.of(timesS.length, row -> timesS[row] - startsS[clocks.code(row)]);
  }

  boolean haveOwnClocks() {
    return clocks.values().size() > 1;
  }
}
