package io.entrain.gpu.batch;

import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.ProbedTrial;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The trials of a run whose records are still missing. Each is taken from its list only once, because that may compute its inputs, and
 * several threads do so for some trials ahead.
 */
final class PendingTrials {
  private static final int TAKEN_TOGETHER = 64;

  private final List<ProbedTrial> all;

  /** The trials from {@link #first} on that were taken. */
  private final List<ProbedTrial> taken = new ArrayList<>();

  private int first;

  PendingTrials(List<ProbedTrial> all) {
    this.all = all;
  }

  /** The index of the first trial whose record is missing; {@link #end} if none is. */
  int first() {
    return first;
  }

  int end() {
    return all.size();
  }

  ProbedTrial get(int index) {
    while (index >= first + taken.size()) {
      int next = first + taken.size();
      taken.addAll(Parallel.map(Math.min(TAKEN_TOGETHER, end() - next), offset -> all.get(next + offset)));
    }
    return taken.get(index - first);
  }

  /** Notes that the records of the first trials were read. */
  void remove(int count) {
    taken.subList(0, count).clear();
    first += count;
  }

  /** A view of these trials for another simulator. */
  List<ProbedTrial> asList() {
    return new AbstractList<>() {
      @Override
      public ProbedTrial get(int index) {
        return index < taken.size() ? taken.get(index) : all.get(first + index);
      }

      @Override
      public int size() {
        return end() - first;
      }
    };
  }
}
