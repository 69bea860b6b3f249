package io.entrain.engine.simulation;

import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.input.FluctuatingCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.random.NoiseCounter;
import java.util.Optional;

/** Inputs of a network in one trial. Tables have the precision of the state. */
public interface TrialInputs {
  /** From what all of these inputs follow, for hardware that draws them itself; empty if only this object can return them. */
  default Optional<TrialDefinition> definition() {
    return Optional.empty();
  }

  /** Writes the membrane potentials before step 1, one per neuron of the range. */
  void initialPotentials(NeuronRange range, double[] v0);

  /** Source of the white noise of a range, for use by one thread. Called only if the network has noise. */
  NoiseSource noise(NeuronRange range);

  /** External stimulus of a range, for use by one thread. Not called for the initial pass. */
  StimulusRows stimulus(NeuronRange range);

  /** Target currents of all simulated neurons, one row per update of the weights. Called only for training, and if neurons are held. */
  NeuronTable targets();

  /** Number of the trial within its kind: for training, of the loop. */
  default int trial() {
    return 0;
  }

  /** Part of the target that neurons see in place of the same part of their synaptic current; 0: none. Called only for training. */
  default double guidance() {
    return 0;
  }

  /** The constant external input of each neuron of a range in this trial; empty if it is that of the model. */
  default Optional<double[]> constantInput(NeuronRange range) {
    return Optional.empty();
  }

  /** What is added to the {@link #constantInput} of a range in each step, for use by one thread; empty: nothing. */
  default Optional<FluctuatingCurrents> fluctuatingInput(NeuronRange range) {
    return Optional.empty();
  }

  /** A change to some neurons; empty: none. */
  default Optional<NeuronPerturbation> perturbation() {
    return Optional.empty();
  }

  /**
   * Adds the feed-forward neurons that fire in {@code step} to {@code spikes}, ascending. They are numbered after all other neurons. Called
   * by one thread at a time, for each step after stim_off or, with a lead-in, after its beginning, and only if there are such neurons.
   */
  void feedForwardSpikes(int step, SpikeList spikes);

  /**
   * Writes how many spikes each feed-forward neuron fires in {@code step} on average over trials: {@code expected} has one number for each
   * of them. Called as {@link #feedForwardSpikes}, and only if weights are learned from expected traces.
   */
  default void expectedSpikes(int step, double[] expected) {
    throw new UnsupportedOperationException("the rates of the feed-forward neurons are not known");
  }

  /** Source of standard normal numbers for a range of neurons. Networks in single precision may get other numbers than in double. */
  interface NoiseSource {
    /**
     * Writes the numbers of a block of neurons for this step.
     *
     * @param block neurons of the range of this source
     * @param z written from index 0 to {@code block.size() - 1}
     */
    void draw(int step, NeuronBlock block, double[] z);

    /** The same in single precision. */
    void draw(int step, NeuronBlock block, float[] z);

    /** From what the numbers follow, for hardware that draws them itself; empty if only this source can return them. */
    default Optional<NoiseCounter> counter() {
      return Optional.empty();
    }
  }
}
