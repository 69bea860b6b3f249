package io.entrain.recordings.session.rows;

import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.reading.AxisNames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells by their names which columns of numbers in a wide table are units: those with names such as {@code Neuron1}, or else the only
 * family of numbered columns, or the only column, if all others have known names of behaviour.
 *
 * @param candidates the names of the columns that are not known to describe the trials or the bins
 */
record UnitColumns(List<String> candidates) {
  /** The columns of the units; empty if the names do not tell. */
  Optional<List<String>> stated() {
    List<String> called = candidates.stream().filter(UnitColumns::isCalledUnit).toList();
    List<String> unknown = withoutBehaviour().stream().filter(name -> !isCalledUnit(name)).toList();
    if (!called.isEmpty()) {
      return Optional.of(called).filter(_ -> families(unknown).isEmpty());
    }
    return Optional.of(unknown).filter(_ -> unknown.stream().map(UnitColumns::family).distinct().count() == 1);
  }

  /** The values of {@code --dataset} that may be meant: each family of numbered columns, all but those of behaviour, and all. */
  List<String> choices() {
    String unknown = withoutBehaviour().stream().map(UnitColumns::family).distinct().collect(Collectors.joining(","));
    Stream<String> all = withoutBehaviour().size() < candidates.size() && !unknown.isEmpty() ? Stream.of(unknown, "*") : Stream.of("*");
    return Stream.concat(families(withoutBehaviour()).stream(), all).distinct().toList();
  }

  private List<String> withoutBehaviour() {
    return candidates.stream().filter(name -> isCalledUnit(name) || !Meaning.BEHAVIOUR.occursIn(name)).toList();
  }

  /** The patterns that several of the names share. */
  private static List<String> families(List<String> names) {
    return names.stream().collect(Collectors.groupingBy(UnitColumns::family, LinkedHashMap::new, Collectors.counting())).entrySet()
        .stream().filter(family -> family.getValue() > 1).map(Map.Entry::getKey).toList();
  }

  /** A name with {@code *} in place of its numbers. A letter after the last one tells the units of a channel apart. */
  private static String family(String name) {
    return name.replaceAll("\\d+(\\p{L}$)?", "*");
  }

  /** A name such as {@code cell_count} may describe all units, so a unit also needs a number. */
  private static boolean isCalledUnit(String name) {
    List<String> words = Spelling.of(name).words();
    return !Collections.disjoint(words, AxisNames.UNIT) && (!family(name).equals(name) || words.getLast().length() == 1);
  }
}
