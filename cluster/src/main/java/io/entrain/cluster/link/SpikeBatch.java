package io.entrain.cluster.link;

import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;

/** The spikes of one node in successive steps of a trial, at most those of one synaptic delay. The object is reused. */
public final class SpikeBatch {
  private final SpikeList[] spikes;
  private int trial;
  private int firstStep;
  private int lastStep;

  /** Creates an empty batch with room for all neurons of a node in every step of one synaptic delay, {@code delay} steps. */
  public SpikeBatch(NeuronRange neurons, int delay) {
    spikes = new SpikeList[delay];
    for (int step = 0; step < delay; step++) {
      spikes[step] = new SpikeList(neurons.size());
    }
  }

  /** Removes all spikes and continues with other steps. */
  public void begin(int newTrial, int first, int last) {
    trial = newTrial;
    firstStep = first;
    lastStep = last;
    for (int step = first; step <= last; step++) {
      spikes(step).clear();
    }
  }

  int trial() {
    return trial;
  }

  int firstStep() {
    return firstStep;
  }

  int lastStep() {
    return lastStep;
  }

  /** Neurons of the node that fired in a step of the batch, ascending, with their numbers in the whole network. */
  public SpikeList spikes(int step) {
    return spikes[step - firstStep];
  }

  boolean hasStepsOf(SpikeBatch other) {
    return trial == other.trial && firstStep == other.firstStep && lastStep == other.lastStep;
  }

  /** Names the steps, for messages. */
  @Override
  public String toString() {
    return (firstStep == lastStep ? "step " + lastStep : "steps " + firstStep + " to " + lastStep) + " of trial " + trial;
  }
}
