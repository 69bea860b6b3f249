package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import java.util.List;
import java.util.Optional;

/** A partition whose state between two steps can be saved, so that another trial with the same beginning can go on from it. */
interface ResumablePartition extends Partition {
  /** The arrays that hold all of the state, not copies of them; empty if the cells keep their state in another form. */
  Optional<List<RealArray>> state();

  /** Must be called when the {@link #state} was replaced, after {@link #begin} and in place of the first steps. */
  void resumed();
}
