package io.entrain.engine.simulation;

import io.entrain.config.FeedForwardTraces;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Spikes of the feed-forward neurons in one trial, and their traces. They do not depend on the network, so every process computes all of
 * them instead of receiving them. One thread writes them for all partitions of the process.
 */
final class FeedForwardSpikes {
  private final int firstStep;
  private final TraceUpdater traces;

  /** Null: traces are those of the spikes. */
  private final @Nullable ExpectedTraces expected;

  private final SpikeList[] spikes;

  /**
   * @param neurons the feed-forward neurons, after all others
   * @param traces updater of their spike traces
   */
  FeedForwardSpikes(NetworkModel model, NeuronRange neurons, TraceUpdater traces) {
    this.traces = traces;
    expected = model.learning().feedForwardTraces() == FeedForwardTraces.EXPECTED ? new ExpectedTraces(model) : null;
    firstStep = model.time().silentSteps() + 1;
    spikes = new SpikeList[2 * model.time().delaySteps()];
    Arrays.setAll(spikes, _ -> new SpikeList(neurons.size()));
  }

  /** Starts a training trial. */
  void beginTraces() {
    traces.begin();
    if (expected != null) {
      expected.begin();
    }
  }

  /** Computes the spikes of some steps, at most one synaptic delay, and adds them to the spike traces in a training trial. */
  void advance(int first, int last, TrialKind kind, TrialInputs inputs) {
    for (int step = first; step <= last; step++) {
      SpikeList list = spikes(step);
      list.clear();
      if (step >= firstStep) {
        inputs.feedForwardSpikes(step, list);
      }
      for (int i = 0; kind == TrialKind.TRAINING && expected == null && i < list.size(); i++) {
        traces.addSpike(list.neuron(i), step);
      }
    }
  }

  /** Computes the spike traces at the beginning of {@code step}. */
  void advanceTraces(int step, TrialInputs inputs) {
    if (expected == null) {
      traces.advanceTo(step);
    } else {
      traces.set(expected.advanceTo(step, inputs));
    }
  }

  /** The feed-forward neurons that fired in this step; valid for two synaptic delays. */
  SpikeList spikes(int step) {
    return spikes[spikes.length == 2 ? step & 1 : step % spikes.length];
  }
}
