package io.entrain.analysis;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;

/** Plastic synapses from random neurons, and targets that are sinusoids with random phases. */
final class RandomSynapses {
  /** The weight of a synapse. */
  @FunctionalInterface
  interface Weight {
    double of(int source, int neuron);
  }

  private RandomSynapses() {}

  static SynapseTable of(int neurons, int inputs, long seed, Weight weight) {
    Random random = new Random(seed);
    int[] offsets = new int[neurons + 1];
    Arrays.setAll(offsets, i -> i * inputs);
    int[] partners = new int[neurons * inputs];
    Arrays.setAll(partners, _ -> random.nextInt(neurons));
    double[] weights = new double[partners.length];
    Arrays.setAll(weights, synapse -> weight.of(partners[synapse], synapse / inputs));
    return new SynapseTable(new NeuronRange(0, neurons), offsets, partners, RealArray.copyOf(Precision.FLOAT64, weights, weights.length));
  }

  static double[] phases(int neurons, long seed) {
    Random random = new Random(seed);
    return random.doubles(neurons).map(number -> 2 * Math.PI * number).toArray();
  }

  /** One period of a sinusoid for each neuron. */
  static NeuronTable sinusoids(double[] phases) {
    RealArray[] rows = new RealArray[100];
    for (int row = 0; row < rows.length; row++) {
      double angle = 2 * Math.PI * row / rows.length;
      rows[row] = RealArray.copyOf(Precision.FLOAT64, Arrays.stream(phases).map(phase -> Math.sin(angle - phase)).toArray(), phases.length);
    }
    return new NeuronTable(new NeuronRange(0, phases.length), rows);
  }
}
