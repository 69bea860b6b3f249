package io.entrain.fit.calibration;

import io.entrain.experiment.Experiment;
import io.entrain.experiment.TaskTables;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sets the initial weights from tonic inputs, so that an untrained network already rests at the rates with which its trials begin. Without
 * them, couplings can drive the first loops to ten times these rates, and recursive least squares never forgets a loop.
 */
final class TonicWeights {
  private TonicWeights() {}

  /** {@code targetHz}: the rates to be learned in each task, {@code [row * neurons + neuron]}. Without tonic inputs, nothing changes. */
  static Experiment addTo(Experiment network, List<float[]> targetHz) {
    SynapseTable plastic = network.model().plasticSynapses();
    int neurons = network.model().neurons();
    List<TaskTables> tasks = network.undisturbed().tasks();
    List<float[]> responsesHz = targetHz.subList(0, tasks.size());
    double[] tracesPerMs = new double[neurons + network.model().feedForward()];
    Arrays.setAll(
        tracesPerMs,
        i -> (i < neurons ? responsesHz.stream().mapToDouble(rates -> rates[i]).average().orElseThrow() : tonicHz(network, i - neurons))
            / 1000);
    double tonicPerMs = Arrays.stream(tracesPerMs).skip(neurons).sum();
    if (tonicPerMs == 0) {
      return network;
    }
    double[] weights = IntStream.range(0, plastic.synapses()).mapToDouble(plastic.weights()::get).toArray();
    int[] sources = plastic.partners();
    Parallel.forEach(neurons, neuron -> {
      double lacking = tasks.stream().mapToDouble(task -> task.targets().get(0, neuron)).average().orElseThrow();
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
    double firstHz = network.tasks().getFirst().feedForwardRates().rows()[0].get(input);
    boolean tonic = firstHz > 0
        && network.tasks().stream().flatMap(task -> Arrays.stream(task.feedForwardRates().rows()))
            .allMatch(row -> row.get(input) == firstHz);
    return tonic ? firstHz : 0;
  }
}
