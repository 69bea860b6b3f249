package io.entrain.training.metrics;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Excitation and inhibition onto every neuron of a network in the test trials of one task: the mean current from its synapses with positive
 * weights, and that from those with negative weights, static and plastic. Both are NaN for a neuron without synapses.
 *
 * @param excitation mean current of each neuron, at least 0
 * @param inhibition mean current of each neuron, at most 0
 */
public record InputBalance(double[] excitation, double[] inhibition) {
  private static final String EXCITATION = "excitation";
  private static final String INHIBITION = "inhibition";

  /**
   * Computes both from firing rates: each spike adds the weight of its synapse to the integral of the current.
   *
   * @param ratesPerMs firing rate of each neuron, the feed-forward neurons last
   */
  public static InputBalance of(NetworkModel model, LearnedRows weights, double[] ratesPerMs) {
    InputBalance balance = new InputBalance(new double[model.neurons()], new double[model.neurons()]);
    int[] synapses = new int[model.neurons()];
    SynapseTable fixed = model.staticSynapses();
    for (int source = 0; fixed != null && source < model.neurons(); source++) {
      for (int synapse = fixed.begin(source); synapse < fixed.end(source); synapse++) {
        balance.add(fixed.partners()[synapse], fixed.weights().get(synapse) * ratesPerMs[source]);
        synapses[fixed.partners()[synapse]]++;
      }
    }
    SynapseTable plastic = model.plasticSynapses();
    for (int neuron = plastic.rows().from(); neuron < plastic.rows().to(); neuron++) {
      int first = plastic.begin(neuron);
      RealArray ofNeuron = RealArray.allocate(weights.precision(), plastic.end(neuron) - first);
      weights.copy(neuron, ofNeuron, 0);
      for (int input = 0; input < ofNeuron.length(); input++) {
        balance.add(neuron, ofNeuron.get(input) * ratesPerMs[plastic.partners()[first + input]]);
      }
      if (synapses[neuron] + ofNeuron.length() == 0) {
        balance.excitation[neuron] = Double.NaN;
        balance.inhibition[neuron] = Double.NaN;
      }
    }
    return balance;
  }

  /** The values of some neurons, in this order. */
  public InputBalance ofNeurons(int[] chosen) {
    return new InputBalance(
        Vectors.select(excitation, chosen), Vectors.select(inhibition, chosen));
  }

  /** Takes the values of a range of neurons from another balance. */
  public void copy(InputBalance source, NeuronRange range) {
    System.arraycopy(source.excitation, range.from(), excitation, range.from(), range.size());
    System.arraycopy(source.inhibition, range.from(), inhibition, range.from(), range.size());
  }

  private void add(int neuron, double current) {
    (current > 0 ? excitation : inhibition)[neuron] += current;
  }

  /** The mean over tasks, for this number of neurons; NaN where it is not known. */
  public static InputBalance mean(List<InputBalance> tasks, int neurons) {
    return new InputBalance(
        average(tasks.stream().map(InputBalance::excitation).toList(), neurons),
        average(tasks.stream().map(InputBalance::inhibition).toList(), neurons));
  }

  private static double[] average(List<double[]> tasks, int neurons) {
    return Vectors.of(
        neurons,
        neuron -> tasks.stream().mapToDouble(task -> neuron < task.length ? task[neuron] : Double.NaN).average().orElse(Double.NaN));
  }

  /** Adds the balance in each task to a file. */
  static void write(Hdf5Writer writer, List<InputBalance> tasks) {
    if (!tasks.isEmpty()) {
      writer.array(EXCITATION, tasks.stream().map(InputBalance::excitation).toArray(double[][]::new))
          .array(INHIBITION, tasks.stream().map(InputBalance::inhibition).toArray(double[][]::new));
    }
  }

  /** The balance in each task; empty if the file does not have it, like recordings. */
  public static List<InputBalance> read(Hdf5File file) {
    if (!file.exists(EXCITATION)) {
      return List.of();
    }
    double[][] excitation = file.array(double[][].class, EXCITATION, file.integer("/", "tasks"), -1);
    double[][] inhibition = file.array(double[][].class, INHIBITION, file.shape(EXCITATION));
    return IntStream.range(0, excitation.length).mapToObj(task -> new InputBalance(excitation[task], inhibition[task])).toList();
  }
}
