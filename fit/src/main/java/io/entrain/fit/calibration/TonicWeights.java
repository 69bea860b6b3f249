package io.entrain.fit.calibration;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.data.RateTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.TaskTables;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Sets the initial weights from tonic inputs, so that an untrained network already rests at the rates with which its trials begin. Without
 * them, couplings can drive the first loops to ten times these rates, and recursive least squares never forgets a loop.
 *
 * <pre>w_tonic += (target(0) - sum_j w_j r_j(0)) / sum_tonic r</pre>
 */
final class TonicWeights {
  private TonicWeights() {}

  /** {@code control}: the rates to be learned in the conditions without a stimulation. Without tonic inputs, nothing changes. */
  static Experiment addTo(Experiment network, RateTable control) {
    SynapseTable plastic = network.model().plasticSynapses();
    int neurons = network.model().neurons();
    double[] tracesPerMs = new double[neurons + network.model().feedForward()];
    for (int source = 0; source < tracesPerMs.length; source++) {
      tracesPerMs[source] = (source < neurons ? initialHz(control, source) : tonicHz(network, source - neurons)) / 1000;
    }
    double tonicPerMs = Vectors.sum(Arrays.copyOfRange(tracesPerMs, neurons, tracesPerMs.length));
    if (tonicPerMs == 0) {
      return network;
    }
    double[] weights = plastic.copyOfWeights();
    int[] sources = plastic.partners();
    Parallel.forEach(neurons, neuron -> {
      double[] firstTargets = Vectors.of(control.conditions(), condition -> network.tasks().get(condition).targets().get(0, neuron));
      double lacking = Vectors.mean(firstTargets);
      for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
        lacking -= weights[synapse] * tracesPerMs[sources[synapse]];
      }
      for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
        if (sources[synapse] >= neurons && tracesPerMs[sources[synapse]] > 0 && Double.isFinite(lacking)) {
          weights[synapse] += lacking / tonicPerMs;
        }
      }
    });
    return network.withPlasticSynapses(plastic.withWeights(weights));
  }

  /** The rate of a feed-forward neuron if it is the same at all times and in all tasks; otherwise 0. */
  private static double tonicHz(Experiment network, int input) {
    double firstHz = network.tasks().getFirst().feedForwardRates().get(0, input);
    boolean tonic = firstHz > 0 && network.tasks().stream().map(TaskTables::feedForwardRates)
        .allMatch(rates -> IntStream.range(0, rates.rows().length).allMatch(row -> rates.get(row, input) == firstHz));
    return tonic ? firstHz : 0;
  }

  /** The rate of a neuron in the first bin, averaged over conditions. */
  private static double initialHz(RateTable rates, int neuron) {
    double[] firstHz = Vectors.of(rates.conditions(), condition -> rates.hz(condition, 0, neuron));
    return Vectors.mean(firstHz);
  }
}
