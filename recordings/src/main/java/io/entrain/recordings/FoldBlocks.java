package io.entrain.recordings;

import io.entrain.attributes.Indices;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Divides trials with overlapping windows into folds of whole blocks of consecutive trials. Interleaved blocks end wherever the windows
 * leave a gap, which costs no trial. A long chain of windows is cut, and the trials at such a border have to be dropped.
 */
final class FoldBlocks {
  /** Interleaved blocks have about this many trials for each one that a border costs. */
  private static final int TRIALS_PER_DROPPED = 20;
  /** The least such number for a block that ends early, so that a task whose trials follow each other gets into several folds. */
  private static final int MIN_TRIALS_PER_DROPPED = 4;

  private final TrialOverlap overlap;
  private final int[] order;
  /** The place of each trial in this order. */
  private final int[] rank;
  private final int[] task;
  private final int[] trialsOfTask;
  private final int folds;

  /** {@code task}: that of each trial, from 0. */
  FoldBlocks(TrialOverlap overlap, int[] task, int folds) {
    this.overlap = overlap;
    this.task = task;
    this.folds = folds;
    order = overlap.order();
    rank = Indices.sortedBy(Indices.all(order.length), i -> order[i]);
    trialsOfTask = new int[Arrays.stream(task).max().orElseThrow() + 1];
    Arrays.stream(task).forEach(own -> trialsOfTask[own]++);
  }

  /** Returns the fold of each trial, from 0. Each block goes to the fold that has the smallest share of its tasks so far. */
  int[] assign(boolean contiguous) {
    int[] fold = new int[task.length];
    double[][] shares = new double[folds][trialsOfTask.length];
    int[] sizes = new int[folds];
    for (int[] block : blocks(contiguous)) {
      Comparator<Integer> byShare =
          Comparator.comparingDouble(each -> Arrays.stream(block).mapToDouble(trial -> shares[each][task[trial]]).sum());
      int chosen = IntStream.range(0, folds).boxed().min(byShare.thenComparingInt(each -> sizes[each])).orElseThrow();
      for (int trial : block) {
        fold[trial] = chosen;
        shares[chosen][task[trial]] += 1.0 / trialsOfTask[task[trial]];
        sizes[chosen]++;
      }
    }
    return fold;
  }

  private List<int[]> blocks(boolean contiguous) {
    int dropped = droppedAtBorder();
    long sections = (long) folds * (contiguous ? 1 : Math.max(1, order.length / folds / TRIALS_PER_DROPPED / dropped));
    List<int[]> blocks = new ArrayList<>();
    int first = 0;
    int ofOneTask = 0;
    int reach = 0;
    for (int next = 1; next < order.length; next++) {
      int own = task[order[next - 1]];
      ofOneTask = next - 1 > first && task[order[next - 2]] == own ? ofOneTask + 1 : 1;
      reach = overlap.overlapping(order[next - 1]).map(trial -> rank[trial]).reduce(reach, Math::max);
      boolean gap = !contiguous && reach < next;
      boolean sectionEnds = next * sections / order.length > (next - 1) * sections / order.length;
      boolean taskIsFull = trialsOfTask.length > 1
          && ofOneTask >= Math.max(Math.ceilDiv(trialsOfTask[own], folds), MIN_TRIALS_PER_DROPPED * dropped);
      if (gap || taskIsFull || sectionEnds && 2 * sections * (next - first) >= order.length) {
        blocks.add(Arrays.copyOfRange(order, first, next));
        first = next;
      }
    }
    blocks.add(Arrays.copyOfRange(order, first, order.length));
    return blocks;
  }

  /** How many trials a border between overlapping windows costs on average, rounded up. */
  private int droppedAtBorder() {
    return (int) Math.ceil(
        Arrays.stream(order).mapToLong(trial -> overlap.overlapping(trial).filter(other -> rank[other] > rank[trial]).count())
            .filter(count -> count > 0).average().orElse(1));
  }
}
