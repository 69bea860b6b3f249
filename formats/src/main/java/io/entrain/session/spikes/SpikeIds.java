package io.entrain.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.parallel.Lazy;
import io.entrain.session.KeyColumns;
import io.entrain.session.Meaning;
import io.entrain.session.Spelling;
import io.entrain.session.TrialClocks;
import io.entrain.session.Trials;
import io.entrain.session.reading.Doubt;
import io.entrain.session.reading.Identifiers;
import io.entrain.session.spikes.ColumnEvidence.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides which columns name the unit, the trial and the clock of each spike. Units may be numbered anew in each area, and trials in each
 * session or condition. The data show whether a column matters; its name can only spare the user a question.
 */
public final class SpikeIds {
  /** The names under which the systems of Blackrock and Tucker-Davis count the units of each electrode. */
  private static final Set<List<String>> SORT_CODES = Set.of(List.of("unit"), List.of("sort", "code"), List.of("sortcode"));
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
  private final Map<SpikeLabels, Finding> doubtful = new LinkedHashMap<>();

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
    sessionParts.stream().filter(this::divides).forEach(this::addToUnit);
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
    List<SpikeLabels> varying = others.stream().filter(column -> !trial.determines(column) && !ColumnEvidence.isTooFine(column)).toList();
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
    return trials.determines(column) && !groups.determines(column) && !ColumnEvidence.isTooFine(trials);
  }

  private boolean divides(SpikeLabels column) {
    return !spikes.combine(unitParts).determines(column);
  }

  private void addToUnit(SpikeLabels column) {
    unitParts.add(unitParts.size() - 1, column);
  }

  private void findUnitParts() {
    Supplier<ColumnEvidence> evidence =
        new Lazy<>(() -> new ColumnEvidence(spikes.timesS(), spikes.combine(concat(clockParts, trialParts))));
    List<SpikeLabels> varying = spikes.columns().stream().filter(others::contains).filter(this::divides).toList();
    varying.stream().filter(column -> isCalledSession(column) && (restarts(column) || evidence.get().alternates(column)))
        .filter(this::divides).forEach(this::addToUnit);
    varying.stream().filter(column -> column.isCalled(Meaning.SPIKE_GROUP) && !given.isCondition(column.name()))
        .filter(this::divides).forEach(this::addToUnit);
    boolean sortCodes = spikes.areArrays() && SORT_CODES.contains(Spelling.of(spikes.unit().name()).words());
    for (SpikeLabels column : others.stream().filter(varying::contains).toList()) {
      boolean electrode = sortCodes && column.isCalled(Meaning.SPIKE_CHANNEL);
      // Curation merges the templates of a sorter, so a unit can have several.
      boolean template = Spelling.of(column.name()).words().contains("template");
      if (template || given.isCondition(column.name()) || ColumnEvidence.isTooFine(column) && !electrode
          || spikes.combine(concat(suspects(Finding.UNCLEAR), unitParts)).determines(column)) {
        continue;
      }
      Finding finding = restarts(column) ? Finding.MAY_DIVIDE : settled(evidence.get().examine(column, spikes.combine(unitParts)));
      if (finding != Finding.HARMLESS && electrode) {
        addToUnit(column);
      } else if (finding != Finding.HARMLESS && !(trialParts.contains(column) && !given.trial().isEmpty())) {
        doubtful.put(column, finding);
      }
    }
  }

  /**
   * An unclear column gets only a warning, because programs rely on the usual reading. That does not hold for a table that has its own
   * conditions, which no release has read without a question.
   */
  private Finding settled(Finding finding) {
    boolean hasOwnConditions = table.rows() == 0 && others.stream().anyMatch(column -> given.isCondition(column.name()));
    return finding == Finding.UNCLEAR && hasOwnConditions ? Finding.MAY_DIVIDE : finding;
  }

  /** Whether the clock or the numbers of the trials begin anew with each value of a column. The numbers of the units may do so, too. */
  private boolean restarts(SpikeLabels column) {
    return clockParts.contains(column) || trialParts.contains(column) && given.trial().isEmpty();
  }

  private List<SpikeLabels> suspects(Finding least) {
    return spikes.columns().stream().filter(column -> doubtful.getOrDefault(column, Finding.HARMLESS).compareTo(least) >= 0).toList();
  }

  /** The readings take all of the doubtful columns, one of them, or none, as parts of the ids of units, of trials, or of both. */
  Optional<Doubt> doubt() {
    List<SpikeLabels> suspects = suspects(Finding.PROBABLY_HARMLESS);
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    List<Doubt.Reading> readings = new ArrayList<>();
    for (List<SpikeLabels> added : concat(concat(List.of(suspects), suspects.stream().map(List::of).toList()), List.of(List.of()))) {
      readings.add(reading("--unit-id", concat(added, unitParts), Identifiers::withUnit));
    }
    for (SpikeLabels column : suspects(Finding.UNCLEAR).stream().filter(each -> !restarts(each)).toList()) {
      if (trialParts.isEmpty() || table.rows() == 0) {
        readings.add(reading("--trial-id", concat(List.of(column), trialParts), Identifiers::withTrial));
      }
      if (!trialParts.isEmpty() && table.rows() == 0) {
        readings.add(reading("--session-id", concat(List.of(column), sessionParts), Identifiers::withSession));
      }
    }
    String reason = "the same %s occurs with several values of %s, and may be one unit or several"
        .formatted(spikes.unit().name(), String.join(" and ", names(suspects)));
    return Optional.of(new Doubt(reason, readings, doubtful.containsValue(Finding.MAY_DIVIDE)));
  }

  private static Doubt.Reading reading(String option, List<SpikeLabels> parts, BiFunction<Identifiers, List<String>, Identifiers> change) {
    List<String> names = names(parts);
    return new Doubt.Reading(
        option + " " + SafeText.shellWord(String.join(",", names)), options -> options.withIds(change.apply(options.ids(), names)));
  }

  public static List<String> names(List<SpikeLabels> columns) {
    return columns.stream().map(SpikeLabels::name).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
