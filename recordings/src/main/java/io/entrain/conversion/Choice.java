package io.entrain.conversion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Which units or trials are kept, and why the others are not. */
public final class Choice {
  private final String[] reasons;
  private final BitSet excludedByUser = new BitSet();

  Choice(int count) {
    reasons = new String[count];
    Arrays.fill(reasons, "");
  }

  /** Drops all of so many elements. */
  static Choice none(int count, String reason) {
    Choice choice = new Choice(count);
    choice.keep(new boolean[count], reason);
    return choice;
  }

  /** Takes over the decisions about some elements. {@code positions}: where each element of {@code part} is here. */
  void adopt(Choice part, int[] positions) {
    for (int i = 0; i < positions.length; i++) {
      reasons[positions[i]] = part.reasons[i];
      excludedByUser.set(positions[i], part.excludedByUser.get(i));
    }
  }

  /** Drops an element that was kept so far. */
  void drop(int element, String reason) {
    if (reasons[element].isEmpty()) {
      reasons[element] = reason;
    }
  }

  /** Drops all elements that do not match a filter expression of the user. */
  void keep(boolean[] matching, String reason) {
    for (int element = 0; element < reasons.length; element++) {
      if (!matching[element]) {
        drop(element, reason);
        excludedByUser.set(element);
      }
    }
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
    return IntStream.range(0, reasons.length).filter(this::isKept).toArray();
  }

  /** The elements that were dropped, by reason. */
  public Map<String, List<Integer>> dropped() {
    return dropped(_ -> true);
  }

  private Map<String, List<Integer>> dropped(IntPredicate among) {
    Map<String, List<Integer>> dropped = new LinkedHashMap<>();
    for (int element = 0; element < reasons.length; element++) {
      if (!isKept(element) && among.test(element)) {
        dropped.computeIfAbsent(reasons[element], _ -> new ArrayList<>()).add(element);
      }
    }
    return Collections.unmodifiableMap(dropped);
  }

  /** As {@link #dropped()}, without the elements that a filter expression excludes. */
  Map<String, List<Integer>> droppedUnasked() {
    return dropped(element -> !excludedByUser.get(element));
  }
}
