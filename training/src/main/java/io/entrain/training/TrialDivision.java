package io.entrain.training;

import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/** Other processes that hold the whole network, too, and simulate some of the trials of a batch. */
public interface TrialDivision {
  /** Whether trials are divided that take one thread about this time. */
  boolean isWorthwhile(double seconds);

  /**
   * Has each part simulated once, and returns when all are. Both functions are called on any thread.
   *
   * @param here simulates the part with this number in this process
   * @param elsewhere receives a part that another process has simulated, with its number
   */
  void run(DividedBatch batch, IntConsumer here, ObjIntConsumer<DividedBatch.Result> elsewhere);
}
