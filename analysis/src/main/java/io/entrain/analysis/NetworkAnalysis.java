package io.entrain.analysis;

import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.List;

/**
 * What a trained network has learned and how it works. docs/reference/model.md defines all numbers and says what they do not show.
 *
 * @param loop the loop after which the network was analysed; 0: before training
 * @param fromExcitatory weights from excitatory neurons against the similarity of targets
 * @param fromInhibitory the same from inhibitory neurons
 * @param weights distribution of the plastic weights
 * @param eigenvalues the largest eigenvalues of the matrix of all weights, ms
 * @param tuning weights between groups of like tuning, to compare networks
 * @param components those of trained and untrained populations in each task; empty if all neurons are trained
 * @param selectivity that of the same populations; empty also if there is only one task
 */
public record NetworkAnalysis(
    int loop,
    Neurons neurons,
    WeightSimilarity fromExcitatory,
    WeightSimilarity fromInhibitory,
    WeightQuantiles weights,
    List<LeadingEigenvalues.Eigenvalue> eigenvalues,
    GroupCurrents currents,
    TuningWeights tuning,
    List<PrincipalComponents> components,
    List<Selectivity> selectivity) {
  /**
   * Measures of each neuron, from 0. They are NaN where they are not known.
   *
   * @param inputs number of plastic inputs
   * @param excitation mean current from synapses with positive weights
   * @param inhibition mean current from synapses with negative weights, at most 0
   * @param fixedDirections how many directions of its weights the data have fixed; NaN if the network does not store P
   * @param inputDimensions how many dimensions its plastic inputs have; NaN also for neurons that were left out to save time
   * @param hidden the number of hidden neurons. They come last, and are neither excitatory nor inhibitory
   */
  public record Neurons(
      boolean[] excitatory, int[] inputs, double[] excitation, double[] inhibition, double[] fixedDirections, double[] inputDimensions,
      int hidden) {
    /** The measures of a network without hidden neurons. */
    public Neurons(
        boolean[] excitatory, int[] inputs, double[] excitation, double[] inhibition, double[] fixedDirections, double[] inputDimensions) {
      this(excitatory, inputs, excitation, inhibition, fixedDirections, inputDimensions, 0);
    }

    /** The same measures without the hidden neurons. */
    public Neurons recorded() {
      RecordedUnits units = RecordedUnits.of(inputs.length, hidden);
      return new Neurons(
          Arrays.copyOf(excitatory, units.count()), Arrays.copyOf(inputs, units.count()), units.select(excitation),
          units.select(inhibition), units.select(fixedDirections), units.select(inputDimensions));
    }
  }

  /** Magnitude of the largest eigenvalue, ms; NaN if none was found. */
  public double largestEigenvalue() {
    return eigenvalues.isEmpty() ? Double.NaN : eigenvalues.getFirst().magnitude();
  }
}
