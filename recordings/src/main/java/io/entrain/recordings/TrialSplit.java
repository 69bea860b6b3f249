package io.entrain.recordings;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.BitSets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * A division of trials into parts that have no spike in common. Every split of trials is made here: the folds of a recording, and those
 * with which the steps of a fit validate their choices. A trial that would join two parts is in neither.
 */
public final class TrialSplit {
  /** The part of a trial that is in none. */
  public static final int DROPPED = -1;

  /** Preferred parts stay if their borders cost at most this fraction of the trials, as those of blocks do. */
  private static final double MAX_DROPPED = 0.05;

  /** Trials to learn from, and trials to judge the result, which share no activity. Both are in ascending order. */
  public record Fold(int[] training, int[] validation) {}

  private final TrialOverlap overlap;
  private final int[] parts;

  private TrialSplit(TrialOverlap overlap, int[] parts) {
    this.overlap = overlap;
    this.parts = parts;
  }

  /** Keeps the given part of each trial, from 0. Of two trials that overlap and are in different parts, the later one is dropped. */
  public static TrialSplit keeping(TrialOverlap overlap, int[] given) {
    int[] parts = new int[given.length];
    Arrays.fill(parts, DROPPED);
    for (int trial : overlap.order()) {
      if (overlap.overlapping(trial).allMatch(other -> parts[other] == DROPPED || parts[other] == given[trial])) {
        parts[trial] = given[trial];
      }
    }
    return new TrialSplit(overlap, parts);
  }

  /**
   * Makes parts of blocks of consecutive trials, with about equal shares of each task.
   *
   * @param tasks that of each trial, from 0
   * @param contiguous whether each part is one stretch of the session; otherwise the blocks are interleaved
   */
  public static TrialSplit inBlocks(TrialOverlap overlap, int[] tasks, int count, boolean contiguous) {
    return keeping(overlap, new FoldBlocks(overlap, tasks, count).assign(contiguous));
  }

  /** Keeps the preferred part of each trial if few trials are lost by this, and otherwise makes as many parts of interleaved blocks. */
  public static TrialSplit preferring(TrialOverlap overlap, int[] tasks, int count, int[] preferred) {
    TrialSplit kept = keeping(overlap, preferred);
    return kept.part(DROPPED).length <= MAX_DROPPED * tasks.length ? kept : inBlocks(overlap, tasks, count, false);
  }

  /** The position of each trial among those of its task, from 0. */
  public static int[] positionsInTasks(int[] tasks) {
    int[] seen = new int[Arrays.stream(tasks).max().orElse(0) + 1];
    return Arrays.stream(tasks).map(task -> seen[task]++).toArray();
  }

  /** From 0, or {@link #DROPPED}. */
  public int partOf(int trial) {
    return parts[trial];
  }

  /** The trials of a part, in ascending order. There may be none. */
  public int[] part(int part) {
    return Indices.where(parts.length, trial -> parts[trial] == part);
  }

  /** Validates with one part, and trains with all trials that share no activity with it. */
  public Fold fold(int part) {
    return validating(part(part));
  }

  /** The same, but without the validation trials that would leave a task with fewer training trials than this. */
  public Fold fold(int part, int[] tasks, int minTraining) {
    Fold whole = fold(part);
    int[] trained = new int[Arrays.stream(tasks).max().orElse(0) + 1];
    Arrays.stream(whole.training).forEach(trial -> trained[tasks[trial]]++);
    return validating(Indices.where(whole.validation, trial -> withNeighbours(trial).allMatch(own -> trained[tasks[own]] >= minTraining)));
  }

  private Fold validating(int[] validation) {
    BitSet excluded = BitSets.of(Arrays.stream(validation).flatMap(this::withNeighbours));
    return new Fold(Indices.where(parts.length, trial -> !excluded.get(trial)), validation);
  }

  private IntStream withNeighbours(int trial) {
    return IntStream.concat(IntStream.of(trial), overlap.overlapping(trial));
  }
}
