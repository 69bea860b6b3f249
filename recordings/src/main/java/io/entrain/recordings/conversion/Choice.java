package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.BitSets;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which units or trials are kept, and why the others are not. */
public final class Choice {
  private final String[] reasons;
  private final BitSet excludedByUser = new BitSet();

  Choice(int count) {
    reasons = new String[count];
    Arrays.fill(reasons, "");
  }

  /** Takes over the decisions about some elements. {@code positions}: where each element of {@code part} is here. */
  void adopt(Choice part, int[] positions) {
    for (int i = 0; i < positions.length; i++) {
      reasons[positions[i]] = part.reasons[i];
      excludedByUser.set(positions[i], part.excludedByUser.get(i));
    }
  }

  /** Drops an element, unless it was dropped before. */
  void drop(int element, String reason) {
    if (isKept(element)) {
      reasons[element] = reason;
    }
  }

  /** Drops the elements that were kept so far and pass a test. */
  void dropIf(IntPredicate test, String reason) {
    for (int element : Indices.where(kept(), test)) {
      drop(element, reason);
    }
  }

  /** Drops elements as the user wishes, so that they need no warning. */
  void exclude(IntPredicate test, String reason) {
    dropIf(test, reason);
    excludedByUser.or(BitSets.of(IntStream.range(0, count()).filter(test)));
  }

  /** Drops the rows of a table that do not match a filter expression, which an option gives. */
  void filter(AttributeTable table, String option, String condition) {
    boolean[] matching = table.matchingAsPart(option, condition);
    exclude(row -> !matching[row], "not " + condition);
  }

  /** Number of elements, kept or not. */
  public int count() {
    return reasons.length;
  }

  boolean isKept(int element) {
    return reasons[element].isEmpty();
  }

  /** The elements that are kept, ascending. */
  public int[] kept() {
    return Indices.where(count(), this::isKept);
  }

  /** The elements that were dropped, by reason. */
  public Map<String, List<Integer>> dropped() {
    return dropped(_ -> true);
  }

  private Map<String, List<Integer>> dropped(IntPredicate among) {
    Map<String, List<Integer>> dropped = new LinkedHashMap<>();
    for (int element : Indices.where(count(), among.and(each -> !isKept(each)))) {
      dropped.computeIfAbsent(reasons[element], _ -> new ArrayList<>()).add(element);
    }
    return dropped;
  }

  /** Names the elements that were dropped although no filter expression excludes them, in one line for each reason. */
  Stream<String> omissions(String what, IntFunction<String> name) {
    return dropped(element -> !excludedByUser.get(element)).entrySet().stream().map(
        reason -> "%d of %d %s dropped, %s: %s".formatted(
            reason.getValue().size(), count(), what, reason.getKey(), SafeText.list(reason.getValue(), Conversion.MAX_NAMED, name::apply)));
  }
}
