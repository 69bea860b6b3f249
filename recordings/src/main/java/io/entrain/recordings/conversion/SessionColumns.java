package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.config.ConfigException;
import io.entrain.config.UnknownColumnException;
import io.entrain.files.SafeText;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.TrialClocks;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Question;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the columns that divide the units and the trials of one source into sessions, whatever they are called. A column that both have
 * does so if its values have their own clocks, or if units fire only in the trials with their own value.
 */
final class SessionColumns {
  private static final String SESSION = SessionPart.COLUMN;
  /** The length that is assumed for trials without an end, s. */
  private static final double MIN_TRIAL_S = 0.1;

  private final Recording recording;
  private final ConversionSettings settings;
  private final Identifiers given;
  private final AttributeTable units;
  private final AttributeTable trials;
  /** The column of the units for each column of the trials that they share. */
  private final Map<String, String> shared = new LinkedHashMap<>();

  SessionColumns(Recording recording, ConversionSettings settings, Identifiers given) {
    this.recording = recording;
    this.settings = settings;
    this.given = given;
    units = recording.units();
    trials = recording.trials().table();
    for (String column : units.columns()) {
      Set<String> values = Set.copyOf(units.texts(column));
      if (values.size() > 1 && !values.contains("") && !column.equals("id")) {
        KeyColumns.counterpart(column, values, trials).ifPresent(ofTrials -> shared.putIfAbsent(ofTrials, column));
      }
    }
  }

  /**
   * Returns the recording with the column {@code session} for its units and trials, if it has several sessions.
   *
   * @throws ConfigException if its trials have several clocks, but it is not known which units belong to them
   */
  Recording resolve(Consumer<String> notes) {
    if (given.deniesSessions()) {
      return Set.copyOf(units.texts(SESSION)).size() > 1 ? recording.withUnits(SessionPart.withoutSessions(units)) : recording;
    }
    List<String> columns = given.session().isEmpty() ? find() : given.session().stream().flatMap(this::named).toList();
    if (columns.isEmpty()) {
      return recording;
    }
    AttributeTable respelled = trials;
    for (String column : columns) {
      respelled = new EqualValues(List.of(units.texts(ofUnits(column)), trials.texts(column))).canonical(respelled, column);
    }
    if (columns.size() == 1 && columns.getFirst().equalsIgnoreCase(SESSION) && ofUnits(columns.getFirst()).equalsIgnoreCase(SESSION)) {
      return recording.withTrialTable(respelled);
    } else if (given.session().isEmpty()) {
      notes.accept("the values of " + String.join(" and ", columns) + " are taken as separate sessions; --session-id says otherwise");
    }
    return recording.withUnits(SessionPart.withSessions(units, columns.stream().map(this::ofUnits).toList()))
        .withTrialTable(SessionPart.withSessions(respelled, columns));
  }

  private String ofUnits(String column) {
    return Objects.requireNonNull(shared.get(column));
  }

  /** The column of the trials for one that the user names; none if all trials have the same value in it. */
  private Stream<String> named(String name) {
    Optional<String> found = shared.keySet().stream().filter(
        column -> Stream.of(column, ofUnits(column)).map(KeyColumns::stem).anyMatch(KeyColumns.stem(name)::equalsIgnoreCase)).findFirst();
    if (found.isEmpty() && !(trials.has(name) && Set.copyOf(trials.texts(name)).size() == 1)) {
      throw new ConfigException(
          "--session-id %s: must be a column of both the units and the trials, with the same values; the units have %s, and the trials %s"
              .formatted(name, units.columns(), trials.columns()),
          new UnknownColumnException(name));
    }
    return found.stream();
  }

  private List<String> find() {
    List<String> columns = new ArrayList<>(shared.keySet().stream().filter(column -> ofUnits(column).equalsIgnoreCase(SESSION)).toList());
    for (String column : shared.keySet()) {
      if (!given.isCondition(column) && KeyColumns.refines(trials, columns, column) && firesOnlyInOwnTrials(column)) {
        columns.add(column);
      }
    }
    if (recording.hasOneClock()) {
      TrialClocks clocks = new TrialClocks(recording.trials(), settings.alignment());
      columns.addAll(clocks.separating(columns, List.copyOf(shared.keySet())));
      requireOneClock(columns);
    }
    return columns;
  }

  private boolean firesOnlyInOwnTrials(String column) {
    if (!(recording instanceof SpikeRecording spikes)) {
      return false;
    }
    List<String> ofUnits = units.texts(ofUnits(column));
    List<String> ofTrials = new EqualValues(List.of(ofUnits, trials.texts(column))).canonical(trials, column).texts(column);
    double[] startsS = spikes.trials().event(trials.has(Trials.START) ? Trials.START : settings.alignment());
    double[] stopsS = spikes.trials().event(Trials.STOP);
    boolean fires = false;
    for (int unit = 0; unit < units.rows(); unit++) {
      for (int trial = 0; trial < startsS.length; trial++) {
        double stopS = Double.isNaN(stopsS[trial]) ? startsS[trial] + MIN_TRIAL_S : stopsS[trial];
        if (spikes.first(unit, stopS) > spikes.first(unit, startsS[trial])) {
          if (!ofUnits.get(unit).equals(ofTrials.get(trial))) {
            return false;
          }
          fires = true;
        }
      }
    }
    return fires;
  }

  /** Trials of different conditions may overlap, as the presentations of two independent stimuli do. */
  private void requireOneClock(List<String> sessions) {
    Trials kept = recording.trials();
    if (settings.trials().isPresent() && kept.count() > 0) {
      kept = kept.select(trials.rowsMatching("--keep-trials", settings.trials().get()));
    }
    TrialClocks clocks = new TrialClocks(kept, settings.alignment());
    List<String> known = trials.columns().stream().filter(
        column -> sessions.contains(column) || given.isCondition(column)
            || settings.stimulations().stream().anyMatch(each -> each.trials().contains(column)))
        .toList();
    List<String> others = trials.columns().stream().filter(column -> !known.contains(column)).toList();
    List<String> separating = clocks.separating(known, others);
    List<String> found = clocks.isSignificant(known, separating)
        ? separating
        : others.stream().filter(column -> shared.containsKey(column) && clocks.restartsWith(known, column)).limit(1).toList();
    if (!found.isEmpty()) {
      String column = found.getFirst();
      String filter = SafeText.shellWord(column + " == " + SafeText.quoted(kept.table().text(column, 0)));
      throw Question.refusal(
          ("the trials with different values of %1$s overlap in time, as those of separate sessions do; choose how to read them: "
              + "--keep-trials %2$s takes one session; --session-id %1$s pools them, if the spikes or the table of sessions have that "
              + "column, too; --session-id none says that they share one clock").formatted(String.join(",", found), filter),
          "--session-id", List.of(String.join(",", found), "none"));
    }
    clocks.restart(known).ifPresent(timeS -> {
      throw Question.refusal(
          "the times of the trials begin anew at " + AttributeTable.cell(timeS) + " s, and the later trials overlap the earlier ones. If "
              + "they belong to several sessions, give the trials and the spikes a column session; --session-id none says that they share "
              + "one clock",
          "--session-id", List.of("none"));
    });
  }
}
