package io.entrain.training.experiment;

import io.entrain.config.NeuronValues;
import io.entrain.config.PopulationConfig;
import io.entrain.files.DataFileException;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import io.entrain.recordings.VectorReader;
import java.util.Arrays;
import java.util.List;

/** Computes the value of a parameter for each neuron. */
final class PerNeuronValues {
  private PerNeuronValues() {}

  /** Returns the values of the parameter {@code name}. Random values depend on the seed, the name and the neuron. */
  static double[] resolve(String name, NeuronValues values, PopulationConfig population, long seed) {
    int neurons = population.neurons();
    double[] resolved = new double[neurons];
    switch (values) {
      case NeuronValues.Uniform(double value) -> Arrays.fill(resolved, value);
      case NeuronValues.ByPopulation(double excitatory, double inhibitory, _) ->
          Arrays.setAll(resolved, neuron -> population.isExcitatory(neuron) ? excitatory : inhibitory);
      case NeuronValues.Listed(List<Double> list) -> Arrays.setAll(resolved, list::get);
      case NeuronValues.Dataset(var file, String dataset, double factor) -> {
        double[] stored = VectorReader.read(file, dataset, neurons);
        for (int neuron = 0; neuron < neurons; neuron++) {
          if (Math.abs(stored[neuron] * factor) > NeuronValues.LARGEST) {
            String what = "dataset %s contains %s at index %d (counted from 0)".formatted(dataset, stored[neuron], neuron);
            throw new DataFileException(file, what, "the absolute value of %s must not exceed %s".formatted(name, NeuronValues.LARGEST));
          }
        }
        Arrays.setAll(resolved, neuron -> stored[neuron] * factor);
      }
      case NeuronValues.UniformRange(double min, double max) -> {
        RandomStream stream = RandomStream.of(seed, "parameter-" + name);
        Arrays.setAll(resolved, neuron -> min + (max - min) * stream.sequence(neuron, 0).nextUniform());
      }
      case NeuronValues.Normal normal -> {
        RandomStream stream = RandomStream.of(seed, "parameter-" + name);
        Arrays.setAll(resolved, neuron -> draw(normal, stream.sequence(neuron, 0)));
      }
    }
    return resolved;
  }

  private static double draw(NeuronValues.Normal normal, DrawSequence draws) {
    double value;
    do {
      value = normal.mean() + normal.sd() * draws.nextNormal();
    } while (value < normal.min() || value > normal.max());
    return value;
  }
}
