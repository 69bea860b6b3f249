package io.entrain.engine.learning;

import java.util.concurrent.atomic.AtomicLong;

/**
 * One end of the queue of batches that an update of the weights has to process. A second thread may take batches from the opposite end
 * (work stealing). Both must then take part in every update, and meet at a barrier before the next one.
 *
 * <p>The ends are exchanged after each update, because if P is slightly larger than a cache, the batches that were used last are still in
 * it. They stay as they are while both threads take many batches, which would otherwise move between their caches in every update.
 */
final class BatchQueue {
  static final int EMPTY = -1;

  /** The ends are not exchanged if each thread has taken at least this fraction of the batches. */
  private static final double MIN_FRACTION_TO_STAY = 0.25;

  private final int batches;

  /** The number of batches that were taken from both ends in all updates. */
  private final AtomicLong taken;

  /** The value of {@link #taken} at the end of the present update. */
  private long limit;

  private boolean descending;
  private int takenHere;

  BatchQueue(int batches) {
    this(batches, new AtomicLong(), false);
  }

  private BatchQueue(int batches, AtomicLong taken, boolean descending) {
    this.batches = batches;
    this.taken = taken;
    this.descending = descending;
  }

  /** Creates the end for the second thread. It may be called once, before the first update. */
  BatchQueue oppositeEnd() {
    return new BatchQueue(batches, taken, !descending);
  }

  void beginUpdate() {
    limit += batches;
    if (Math.min(takenHere, batches - takenHere) < MIN_FRACTION_TO_STAY * batches) {
      descending = !descending;
    }
    takenHere = 0;
  }

  /** Takes the next batch of this update, or returns {@link #EMPTY}. It does not block. */
  int poll() {
    for (long before = taken.get(); before < limit; before = taken.get()) {
      if (taken.compareAndSet(before, before + 1)) {
        int position = takenHere++;
        return descending ? batches - 1 - position : position;
      }
    }
    return EMPTY;
  }
}
