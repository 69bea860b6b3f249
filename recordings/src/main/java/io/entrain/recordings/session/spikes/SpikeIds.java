package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.TrialClocks;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which columns name the unit, the trial and the clock of each spike. Units may be numbered anew in each area, and trials in each
 * session or condition. A column that varies within a unit raises a question, unless it is known to mean something else.
 */
public final class SpikeIds {
  /** The arrays with which the systems of Blackrock and Tucker-Davis count the units of each electrode. */
  private static final Pattern SORT_CODES = Pattern.compile("Electrode,Unit|(?i:chan(nel)?s?,sort_?codes?)");
  private static final int BLACKROCK_NOISE = 255;
  private static final int TUCKER_DAVIS_OUTLIER = 31;

  /** A column with fewer spikes for each value names nothing. */
  private static final int MIN_SPIKES_PER_ID = 3;

  /** A column with more values may be a measure of each spike. */
  private static final int MAX_LABELS = 16;

  /** All combinations of so many columns are offered as the id of a unit. */
  private static final int MAX_COMBINED = 4;
  /** Columns with more possible combinations are not tried as the id of a trial, which limits time and memory. */
  private static final int MAX_TRIAL_IDS = 200_000;
  private static final double MIN_CONSECUTIVE = 0.85;

  private final LabelledSpikes spikes;
  private final Identifiers given;
  private final AttributeTable table;
  /** The columns with several values besides the unit and the trial; those with the fewest values come first. */
  private final List<SpikeLabels> others;
  private final List<SpikeLabels> sessionParts;
  private final List<SpikeLabels> trialParts;
  private final List<SpikeLabels> clockParts;
  private final List<SpikeLabels> unitParts;

  /** {@code trials}: the table of trials, without rows if there is none. */
  public SpikeIds(LabelledSpikes spikes, Trials trials, Identifiers given) {
    this.spikes = spikes;
    this.given = given;
    table = trials.table();
    others = spikes.columns().stream().filter(column -> column.values().size() > 1 && column != spikes.unit())
        .filter(column -> column != spikes.trial().orElse(null)).sorted(Comparator.comparingInt(column -> column.values().size())).toList();
    sessionParts = spikes.columns().stream().filter(column -> given.isSession(column.name())).toList();
    trialParts = given.trial().isEmpty()
        ? spikes.trial().map(this::findTrialParts).orElse(List.of())
        : concat(sessionParts, spikes.trialParts(given));
    clockParts = given.session().isEmpty() ? findClockParts(trials) : sessionParts;
    unitParts = new ArrayList<>(spikes.unitParts(given));
    sessionParts.stream().filter(this::dividesUnits).forEach(this::addToUnit);
    if (given.unit().isEmpty()) {
      findUnitParts();
    }
  }

  public List<SpikeLabels> unitParts() {
    return unitParts;
  }

  /** There are none if the spikes do not name their trials. */
  public List<SpikeLabels> trialParts() {
    return trialParts;
  }

  /** The columns whose values have their own clocks in the table of trials. */
  public List<SpikeLabels> clockParts() {
    return clockParts;
  }

  private boolean isCalledSession(SpikeLabels column) {
    return given.session().isEmpty() && column.isCalled(Meaning.SPIKE_SESSION);
  }

  /** The columns that the table of trials has, too, by their names there. */
  private Map<String, SpikeLabels> shared() {
    Map<String, SpikeLabels> shared = new LinkedHashMap<>();
    concat(others, List.of(spikes.unit()))
        .forEach(
            column -> KeyColumns.counterpart(column.name(), column.values(), table).ifPresent(name -> shared.putIfAbsent(name, column)));
    return shared;
  }

  private List<SpikeLabels> findClockParts(Trials trials) {
    Map<String, SpikeLabels> shared = shared();
    return shared.isEmpty()
        ? List.of()
        : new TrialClocks(trials, given.alignment()).separating(List.of(), List.copyOf(shared.keySet())).stream().map(shared::get).toList();
  }

  private List<SpikeLabels> findTrialParts(SpikeLabels trial) {
    Optional<String> number = Meaning.TRIAL.in(table.columns());
    if (number.isPresent()) {
      Map<String, SpikeLabels> shared = shared();
      List<String> key = KeyColumns.smallest(
          List.copyOf(shared.keySet()), added -> Set.copyOf(table.keys(concat(added, List.of(number.get())))).size() == table.rows())
          .orElse(List.of());
      return concat(key.stream().map(shared::get).toList(), List.of(trial));
    }
    List<SpikeLabels> varying = others.stream().filter(column -> !trial.determines(column) && !isTooFine(column)).toList();
    List<SpikeLabels> parts = new ArrayList<>(List.of(trial));
    parts.addAll(0, varying.stream().filter(column -> sessionParts.contains(column) || isCalledSession(column)).toList());
    for (SpikeLabels column : varying) {
      if (!spikes.unit().determines(column) && !spikes.combine(parts).determines(column)) {
        List<SpikeLabels> candidates = concat(varying, List.of(spikes.unit())).stream().filter(other -> other != column).toList();
        KeyColumns.smallest(candidates, added -> describesTrials(column, added, parts)).ifPresent(added -> parts.addAll(0, added));
      }
    }
    for (SpikeLabels column : varying) {
      if (given.isCondition(column.name()) && !spikes.combine(parts).determines(column)) {
        parts.addFirst(column);
        requireConsecutive(parts);
      }
    }
    return parts;
  }

  /** If trials are numbered within the first part, hardly any number is skipped. Otherwise its values contradict each other. */
  private void requireConsecutive(List<SpikeLabels> parts) {
    SpikeLabels trials = spikes.combine(parts);
    boolean skips = trials.values().size() < MIN_CONSECUTIVE * CompositeKey.trials(parts).table().rows();
    if (skips || trials.values().size() * MIN_CONSECUTIVE < parts.getLast().values().size()) {
      SpikeLabels condition = parts.getFirst();
      throw new ConfigException(
          "--by %s: differs between spikes with the same %s; its values are %s. Correct them, or name the trials as in --trial-id %s"
              .formatted(condition.name(), parts.getLast().name(), SafeText.list(condition.values(), 5, SafeText::quoted), trials.name()));
    }
  }

  /** Whether a column has one value in each trial, and varies between trials, once the added columns are parts of their ids. */
  private boolean describesTrials(SpikeLabels column, List<SpikeLabels> added, List<SpikeLabels> parts) {
    if (concat(added, parts).stream().mapToDouble(part -> part.values().size()).reduce(1, (a, b) -> a * b) > MAX_TRIAL_IDS) {
      return false;
    }
    SpikeLabels groups = spikes.combine(concat(added, parts.subList(0, parts.size() - 1)));
    SpikeLabels trials = groups.and(parts.getLast());
    return trials.determines(column) && !groups.determines(column) && !isTooFine(trials);
  }

  boolean dividesUnits(SpikeLabels column) {
    return !spikes.combine(unitParts).determines(column);
  }

  private void addToUnit(SpikeLabels column) {
    unitParts.add(unitParts.size() - 1, column);
  }

  private static boolean isTooFine(SpikeLabels column) {
    return column.spikes() < (long) MIN_SPIKES_PER_ID * column.values().size();
  }

  /** Adds the columns whose names say that units are numbered within them. Sessions do so only if they have their own clocks. */
  private void findUnitParts() {
    List<SpikeLabels> varying = spikes.columns().stream().filter(others::contains).toList();
    varying.stream().filter(column -> isCalledSession(column) && (restarts(column) || trialParts.isEmpty() && !labelsPeriods(column)))
        .filter(this::dividesUnits).forEach(this::addToUnit);
    varying.stream().filter(column -> column.isCalled(Meaning.SPIKE_GROUP) && !given.isCondition(column.name())).filter(this::dividesUnits)
        .forEach(this::addToUnit);
    varying.stream().filter(this::isElectrodeOfSortCodes).filter(this::dividesUnits).forEach(this::addToUnit);
  }

  private boolean isElectrodeOfSortCodes(SpikeLabels column) {
    return spikes.areArrays() && SORT_CODES.matcher(column.name() + "," + spikes.unit().name()).matches();
  }

  /** The code that Blackrock gives to noise, or Tucker-Davis to outliers, if spikes have it and the numbers of units do not reach it. */
  OptionalInt codeOfNoise() {
    int code = spikes.unit().name().equals("Unit") ? BLACKROCK_NOISE : TUCKER_DAVIS_OUTLIER;
    IntPredicate occurs = number -> spikes.unit().values().stream().anyMatch(value -> Condition.number(value) == number);
    return spikes.columns().stream().anyMatch(this::isElectrodeOfSortCodes) && occurs.test(code) && !occurs.test(code - 1)
        ? OptionalInt.of(code)
        : OptionalInt.empty();
  }

  /** Whether a column that varies within units could tell different neurons apart. */
  private boolean mayNumberUnits(SpikeLabels column) {
    String name = column.name();
    if (given.isCondition(name) || trialParts.contains(column) || clockParts.contains(column)) {
      return !given.isCondition(name) && restarts(column);
    } else if (isTooFine(column) || Meaning.SPIKE_FEATURE.occursIn(name) && !Meaning.SPIKE_CHANNEL.occursIn(name)) {
      return false;
    } else if (column.isCalled(Meaning.SPIKE_SESSION) || column.isCalled(Meaning.RECORDING)) {
      return true;
    } else if (!trialParts.isEmpty() && spikes.combine(trialParts).determines(column)) {
      return labelsPeriods(column);
    }
    boolean hasManyValues = column.values().size() > MAX_LABELS;
    if (column.values().stream().anyMatch(value -> Math.abs(Condition.number(value)) % 1 > 0)) {
      return !hasManyValues && labelsPeriods(column);
    }
    boolean isMeasure = hasManyValues
        && (Meaning.BIN.fits(name) || Spelling.of(name).unit().isPresent() || isTooFine(column.and(spikes.combine(unitParts))));
    return !isMeasure && !describesInterleavedTrials(column);
  }

  /** Whether the table of trials has a column, too, and returns to earlier values of it. */
  private boolean describesInterleavedTrials(SpikeLabels column) {
    List<String> cells = KeyColumns.counterpart(column.name(), column.values(), table).map(table::texts).orElse(List.of());
    long changes = IntStream.range(1, cells.size()).filter(row -> !cells.get(row).equals(cells.get(row - 1))).count();
    return !cells.isEmpty() && changes >= Set.copyOf(cells).size();
  }

  /** Whether each value of a column labels one stretch of several trials, or of time if the spikes do not name their trials. */
  public boolean labelsPeriods(SpikeLabels column) {
    if (trialParts.isEmpty()) {
      return TrialSpans.of(spikes.timesS(), column).areDisjoint();
    }
    SpikeLabels trial = trialParts.getLast();
    double[] order = trial.numbers();
    Arrays.setAll(order, spike -> Double.isNaN(order[spike]) ? trial.code(spike) : order[spike]);
    return !column.determines(trial) && TrialSpans.of(order, column).areDisjoint();
  }

  /** Whether the clock or the numbers of the trials begin anew with each value of a column. The numbers of the units may do so, too. */
  private boolean restarts(SpikeLabels column) {
    return clockParts.contains(column) || trialParts.contains(column) && given.trial().isEmpty();
  }

  /**
   * Asks about all columns that could be parts of the ids, unless the user has named those of the units.
   *
   * @throws ConfigException if there are any
   */
  void requireStatedUnits() {
    List<SpikeLabels> open = spikes.columns().stream().filter(column -> given.unit().isEmpty() && others.contains(column))
        .filter(column -> dividesUnits(column) && mayNumberUnits(column)).toList();
    if (open.isEmpty()) {
      return;
    }
    List<Answer> answers = new ArrayList<>();
    combinations(open).forEach(choice -> answers.add(answer("--unit-id", concat(choice, unitParts))));
    for (SpikeLabels column : open) {
      List<SpikeLabels> parts = concat(List.of(column), trialParts);
      SpikeLabels trials = spikes.combine(parts);
      boolean fitsTable = table.rows() == 0
          || trialParts.isEmpty() && 2 * trials.values().size() > table.rows() && trials.values().size() <= table.rows();
      if (fitsTable && !restarts(column) && !isTooFine(trials)) {
        if (!spikes.combine(trialParts).determines(column)) {
          answers.add(answer("--trial-id", parts));
        }
        if (!trialParts.isEmpty()) {
          answers.add(answer("--session-id", concat(List.of(column), sessionParts)));
        }
      }
    }
    throw Question.refusal(
        "the same %s occurs with several values of %s, and may be one unit or several; name all columns of its id with --unit-id"
            .formatted(spikes.unit().name(), String.join(" and ", names(open))),
        answers);
  }

  /** None of the columns, each one, and all. Those that are likely to be labels are also combined in every other way, if they are few. */
  private static List<List<SpikeLabels>> combinations(List<SpikeLabels> columns) {
    List<SpikeLabels> labels = columns.stream().filter(
        column -> column.values().size() <= MAX_LABELS
            || Stream.of(Meaning.SPIKE_CHANNEL, Meaning.SPIKE_SESSION, Meaning.RECORDING).anyMatch(column::isCalled))
        .limit(MAX_COMBINED).toList();
    Stream<List<SpikeLabels>> subsets = IntStream.range(0, 1 << labels.size())
        .mapToObj(bits -> IntStream.range(0, labels.size()).filter(i -> (bits >> i & 1) == 1).mapToObj(labels::get).toList());
    return Stream.of(subsets, columns.stream().map(List::of), Stream.of(columns)).flatMap(choices -> choices).distinct().toList();
  }

  /** The answer that names some columns. */
  public static Answer answer(String flag, List<SpikeLabels> columns) {
    return Answer.of(flag, String.join(",", names(columns)));
  }

  public static List<String> names(List<SpikeLabels> columns) {
    return columns.stream().map(SpikeLabels::name).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
