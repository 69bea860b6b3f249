package io.entrain.conversion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Which units or trials are kept, and why the others are not. */
public final class Choice {
  private final String[] reasons;

  Choice(int count) {
    reasons = new String[count];
    Arrays.fill(reasons, "");
  }

  /** Drops an element that was kept so far. */
  void drop(int element, String reason) {
    if (reasons[element].isEmpty()) {
      reasons[element] = reason;
    }
  }

  /** Drops all elements that do not match. */
  void keep(boolean[] matching, String reason) {
    for (int element = 0; element < reasons.length; element++) {
      if (!matching[element]) {
        drop(element, reason);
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
    Map<String, List<Integer>> dropped = new LinkedHashMap<>();
    for (int element = 0; element < reasons.length; element++) {
      if (!isKept(element)) {
        dropped.computeIfAbsent(reasons[element], _ -> new ArrayList<>()).add(element);
      }
    }
    return Collections.unmodifiableMap(dropped);
  }
}
