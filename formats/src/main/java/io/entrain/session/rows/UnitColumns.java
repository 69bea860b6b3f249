package io.entrain.session.rows;

import io.entrain.files.SafeText;
import io.entrain.session.Meaning;
import io.entrain.session.Note;
import io.entrain.session.Spelling;
import io.entrain.session.reading.AxisNames;
import io.entrain.session.reading.ReadingLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which columns of numbers in a wide table are units. Numbered columns of one kind, such as {@code Neuron1} and {@code Neuron2},
 * always are. Another column is none if it differs from them as the descriptions of trials and of behaviour do.
 */
final class UnitColumns {
  /** A column that keeps a value other than 0 for so many rows, on average, describes trials. */
  private static final int MIN_RUN = 5;
  private static final double MIN_NEGATIVE = 0.05;
  /** Fewer columns do not show what is usual. */
  private static final int MIN_REFERENCE = 3;
  private static final int MAX_LISTED = 5;

  private final List<String> header;
  private final List<Integer> candidates;
  /** The columns whose names show that they are units. */
  private final List<Integer> numbered;
  private final Map<Integer, Set<Trait>> traits = new HashMap<>();

  /** What a column may have although the activity of the units lacks it. */
  private enum Trait {
    RUNS("it is constant over long runs of rows"),
    FRACTIONS("it has fractions, and the units have whole numbers"),
    NEGATIVE("it has negative values"),
    ASCENDING("it ascends like a time");

    private final String reason;

    Trait(String reason) {
      this.reason = reason;
    }
  }

  UnitColumns(List<String> header, NumberColumns lines, List<Integer> candidates) {
    this.header = header;
    this.candidates = candidates;
    Collection<List<Integer>> families = candidates.stream().filter(column -> !family(column).equals(header.get(column)))
        .collect(Collectors.groupingBy(this::family, LinkedHashMap::new, Collectors.toList())).values();
    List<Integer> called = families.stream().filter(family -> isCalledUnit(family.getFirst())).flatMap(List::stream).toList();
    numbered = called.isEmpty()
        ? families.stream().filter(family -> family.size() > 1).max(Comparator.comparingInt(List::size)).orElse(List.of())
        : called;
    if (numbered.size() < candidates.size()) {
      candidates.forEach(column -> traits.put(column, traits(lines.column(column))));
    }
  }

  /** The name of a column with {@code *} in place of its numbers. */
  private String family(int column) {
    return header.get(column).replaceAll("\\d+", "*");
  }

  private boolean isCalledUnit(int column) {
    return !Collections.disjoint(Spelling.of(header.get(column)).words(), AxisNames.UNIT);
  }

  private static Set<Trait> traits(double[] values) {
    int nonzero = 0;
    int runs = 0;
    int fractions = 0;
    int negative = 0;
    int ascending = 0;
    for (int row = 0; row < values.length; row++) {
      boolean counts = Math.abs(values[row]) > 0;
      nonzero += counts ? 1 : 0;
      runs += counts && (row == 0 || values[row] != values[row - 1]) ? 1 : 0;
      fractions += Math.abs(values[row]) % 1 > 0 ? 1 : 0;
      negative += values[row] < 0 ? 1 : 0;
      ascending += row > 0 && values[row] > values[row - 1] ? 1 : 0;
    }
    Map<Trait, Boolean> found = Map.of(
        Trait.RUNS, nonzero > 0 && nonzero >= MIN_RUN * runs,
        Trait.FRACTIONS, 4 * fractions > nonzero,
        Trait.NEGATIVE, negative > MIN_NEGATIVE * values.length,
        Trait.ASCENDING, values.length > MIN_RUN && ascending == values.length - 1);
    return Stream.of(Trait.values()).filter(found::get).collect(Collectors.toSet());
  }

  /** Whether the names of several columns show that they are units. */
  boolean areNumbered() {
    return numbered.size() > 1;
  }

  /**
   * Returns why each column is no unit, and warns of those that may be none.
   *
   * @param hasTrials whether the table is known to have trials
   */
  Map<Integer, String> others(boolean hasTrials, ReadingLog log) {
    List<Integer> varying = candidates.stream().filter(column -> !has(column, Trait.RUNS)).toList();
    List<Integer> reference = numbered.isEmpty() ? varying : numbered;
    Set<Trait> usual = Stream.of(Trait.values())
        .filter(trait -> 2 * reference.stream().filter(column -> has(column, trait)).count() >= reference.size())
        .collect(Collectors.toSet());
    // Among a few rates with free names, a step or a ramp may be a target like any other.
    boolean mayBeTargets = numbered.isEmpty() && !hasTrials && (usual.contains(Trait.FRACTIONS) || reference.size() < MIN_REFERENCE);
    Map<Integer, String> others = new LinkedHashMap<>();
    List<String> doubtful = new ArrayList<>();
    Set<Integer> certain = Set.copyOf(numbered);
    for (int column : candidates.stream().filter(each -> !certain.contains(each) && !isCalledUnit(each)).toList()) {
      String name = header.get(column);
      Optional<String> reason = Stream.of(Trait.values()).filter(trait -> has(column, trait) && !usual.contains(trait))
          .map(trait -> trait.reason).findFirst()
          .or(() -> Optional.of("it is called like a measure of the behaviour or the task").filter(_ -> Meaning.BEHAVIOUR.occursIn(name)));
      boolean isNumbered = !family(column).equals(name);
      if (reason.isPresent() && (!mayBeTargets || has(column, Trait.NEGATIVE))) {
        others.put(column, reason.get());
      } else if (reason.isPresent() || areNumbered() && !isNumbered) {
        doubtful.add(name);
      }
    }
    if (others.size() == candidates.size()) {
      return Map.of();
    } else if (!doubtful.isEmpty()) {
      String example = SafeText.shellWord(numbered.isEmpty() ? "*" : family(numbered.getFirst()));
      log.note(
          Note.doubt(
              "%s: read as units, but unlike the other columns; --dataset lists the columns that are units, such as --dataset %s"
                  .formatted(SafeText.list(doubtful, MAX_LISTED, SafeText::printable), example)));
    }
    return others;
  }

  private boolean has(int column, Trait trait) {
    return traits.getOrDefault(column, Set.of()).contains(trait);
  }
}
