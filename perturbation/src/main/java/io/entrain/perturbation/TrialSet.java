package io.entrain.perturbation;

import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.input.SparseRates;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Trials of all tasks with the same change, whose responses are analysed together.
 *
 * @param change is computed shortly before the trials, because it has a number for each neuron
 * @param firstTrial the number of the first trial of each task, from 0
 * @param trials the number of trials of each task
 * @param kept takes the spikes and potentials of the trials; null: they are not kept
 * @param observer takes the spikes of each trial
 * @param analysis receives the responses, {@code [set of bins][task][trial]}, while later sets are simulated; on any thread, but one set
 *     after the other
 */
record TrialSet(
    Supplier<Change> change, int firstTrial, int trials, ResponseRecorder recorder, @Nullable KeptTrials kept, Observer observer,
    Consumer<List<List<List<TrialResponse>>>> analysis) {
  /** Is called on several threads at once, and for all trials of a set before its analysis. */
  interface Observer {
    Observer NONE = (_, _, _) -> {};

    /** {@code trial}: its number among the trials of its task in the set. */
    void add(int task, int trial, SimulatedSpikes spikes);
  }

  /**
   * What differs from a test of the network.
   *
   * @param neurons the change to some neurons; null: none
   * @param feedForwardRates those of each task; empty: they are unchanged
   */
  record Change(@Nullable NeuronPerturbation neurons, List<SparseRates> feedForwardRates) {
    static final Change NONE = new Change(null, List.of());

    static Change of(NeuronPerturbation neurons) {
      return new Change(neurons, List.of());
    }
  }
}
