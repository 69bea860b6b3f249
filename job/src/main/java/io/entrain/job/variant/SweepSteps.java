package io.entrain.job.variant;

import io.entrain.config.loading.GivenSettings;
import io.entrain.training.TrainingListener;
import java.nio.file.Path;

/** Does the work of a sweep in the data directory of one network. Methods are called by several threads at the same time. */
public interface SweepSteps {
  void initialise(Path network, GivenSettings settings);

  /** Trains from the newest checkpoint up to a loop, or until the listener wants to stop. */
  void train(Path network, int lastLoop, TrainingListener listener);

  /** Tests the newest checkpoint in this number of trials. */
  void test(Path network, int trials);

  /** The message for a network that does not fit into the heap, with advice. */
  String outOfMemory(long estimatedBytes);

  /** Whether the caller repeats work that has found a network locked. If so, the refusal is thrown; otherwise that network fails. */
  default boolean retriesWhenLocked() {
    return false;
  }
}
