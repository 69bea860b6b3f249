package io.entrain.engine.simulation;

import io.entrain.engine.synapse.SpikeList;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Two threads exchange lists of spikes as partitions do: each fills its list, waits at the barrier, and reads the list of the other. */
@JCStressTest
@Outcome(id = "0, 0", expect = Expect.ACCEPTABLE, desc = "In every step, both threads read the spikes of this step.")
@Outcome(expect = Expect.FORBIDDEN, desc = "A thread read other spikes. The numbers count such steps.")
@State
public class StepBarrierStress {
  private static final int STEPS = 5;

  private final StepBarrier barrier = new StepBarrier(2);
  /** Two lists for each thread, because a list is filled again after two synaptic delays. */
  private final SpikeList[][] spikes = {lists(), lists()};

  private static SpikeList[] lists() {
    return new SpikeList[] {new SpikeList(STEPS), new SpikeList(STEPS)};
  }

  @Actor
  public void first(II_Result result) {
    result.r1 = wrongSteps(0);
  }

  @Actor
  public void second(II_Result result) {
    result.r2 = wrongSteps(1);
  }

  private int wrongSteps(int thread) {
    int wrong = 0;
    for (int step = 1; step <= STEPS; step++) {
      fill(spikes[thread][step % 2], step);
      barrier.await(thread, 1, step);
      wrong += holds(spikes[1 - thread][step % 2], step) ? 0 : 1;
    }
    return wrong;
  }

  /** In step 3, for example, neuron 3 fires three times. */
  private static void fill(SpikeList list, int step) {
    list.clear();
    for (int i = 0; i < step; i++) {
      list.add(step);
    }
  }

  private static boolean holds(SpikeList list, int step) {
    if (list.size() != step) {
      return false;
    }
    for (int i = 0; i < step; i++) {
      if (list.neuron(i) != step) {
        return false;
      }
    }
    return true;
  }
}
