package io.entrain.training;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Collects the results of trials that end in any order, and passes them on in the order of the trials. Thread-safe. */
final class OrderedResults<T> {
  private final Map<Integer, T> early = new HashMap<>();
  private final List<T> results = new ArrayList<>();
  private final Consumer<T> completed;

  /** {@code completed}: receives the results in order, as soon as they are known; on any thread, but one at a time. */
  OrderedResults(Consumer<T> completed) {
    this.completed = completed;
  }

  /** {@code trial}: its number, from 0. */
  synchronized void add(int trial, T result) {
    early.put(trial, result);
    while (early.containsKey(results.size())) {
      results.add(early.remove(results.size()));
      completed.accept(results.getLast());
    }
  }

  /** The results that were passed on. */
  synchronized List<T> all() {
    return results;
  }
}
