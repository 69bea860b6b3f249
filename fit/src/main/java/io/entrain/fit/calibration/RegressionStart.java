package io.entrain.fit.calibration;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.CholeskyInverse;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.fit.data.RateTable;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.TaskTables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sets the initial weights from feed-forward neurons by ridge regression. If all neurons fired at the rates to be learned, the mean of each
 * spike trace would be known, and with it the current that these weights must add. Training would find the same weights only after many
 * loops, in which the fluctuations of single trials average out. Tasks with a stimulation are left to training.
 *
 * <pre>w += (R'R + lambda I)^-1 R' (target - recurrent current - R w)</pre>
 *
 * <p>R has the mean spike traces of the feed-forward neurons, with a row for each bin of each condition.
 */
final class RegressionStart {
  /** The least ridge penalty, as a fraction of the mean of r'r, where r are the spike traces of the feed-forward neurons. */
  private static final double MIN_RIDGE = 0.001;
  /** A large {@code penlamFF} limits the weights as it would in so many loops of each task. */
  private static final double EQUIVALENT_LOOPS = 50;

  /** Smaller spike traces count as 0, 1/ms. */
  private static final double MIN_TRACE = 1e-7;

  /** The spike traces of the feed-forward neurons at one update of the weights, without those of silent ones. */
  private record Sample(int[] inputs, double[] traces) {
    double dot(double[] weights) {
      double sum = 0;
      for (int i = 0; i < inputs.length; i++) {
        sum += weights[inputs[i]] * traces[i];
      }
      return sum;
    }

    void addTo(double[] sums, double factor) {
      for (int i = 0; i < inputs.length; i++) {
        sums[inputs[i]] += factor * traces[i];
      }
    }
  }

  /** The rows of R, by condition and bin. */
  private final List<List<Sample>> samples;
  private final RecurrentCurrents recurrentCurrents;
  /** The inverse of the matrix of the normal equations. */
  private final double[][] inverse;

  /**
   * Prepares the regression for all networks that differ from the draft in their targets and weights only.
   *
   * @param control the rates to be learned in the conditions without a stimulation
   * @param afterMs their time after the centres of their rows
   */
  RegressionStart(Experiment draft, RateTable control, double afterMs) {
    List<TaskTables> tasks = draft.undisturbed().tasks();
    NetworkModel model = draft.model();
    samples = Parallel.map(tasks, task -> samples(draft, task));
    recurrentCurrents = new RecurrentCurrents(model, control, afterMs);
    List<Sample> all = samples.stream().flatMap(List::stream).toList();
    inverse = invertNormalMatrix(all, model.feedForward(), model.learning().penlamFF() / EQUIVALENT_LOOPS);
  }

  private static List<Sample> samples(Experiment draft, TaskTables task) {
    List<Sample> samples = new ArrayList<>();
    for (double[] traces : draft.expectedInputTraces(task)) {
      int[] inputs = IntStream.range(0, traces.length).filter(input -> traces[input] > MIN_TRACE).toArray();
      samples.add(new Sample(inputs, Vectors.select(traces, inputs)));
    }
    return samples;
  }

  private static double[][] invertNormalMatrix(List<Sample> samples, int inputs, double ridge) {
    double[][] matrix = new double[inputs][inputs];
    double squares = 0;
    for (Sample sample : samples) {
      for (int i = 0; i < sample.inputs.length; i++) {
        sample.addTo(matrix[sample.inputs[i]], sample.traces[i]);
      }
      squares += Vectors.dot(sample.traces, sample.traces);
    }
    for (int i = 0; i < inputs; i++) {
      matrix[i][i] += Math.max(ridge, MIN_RIDGE * squares / samples.size());
    }
    return CholeskyInverse.ofPenalised(matrix);
  }

  /** Adds what is lacking to the feed-forward weights of a network. With couplings, {@code inputPenalty} then protects them. */
  Experiment addTo(Experiment network, double inputPenalty) {
    SynapseTable plastic = network.model().plasticSynapses();
    double[] weights = plastic.copyOfWeights();
    Parallel.forEach(network.model().neurons(), neuron -> {
      if (network.isTrained(neuron)) {
        System.arraycopy(solve(network, neuron, weights), 0, weights, plastic.begin(neuron), inverse.length);
      }
    });
    Experiment started = network.withPlasticSynapses(plastic.withWeights(weights));
    ChangePenalty penalty = network.model().changePenalty();
    return penalty == null ? started : started.with(new ChangePenalty(penalty.elements(), inputPenalty));
  }

  /** The weights from the feed-forward neurons, which are the first inputs of a neuron. */
  private double[] solve(Experiment network, int neuron, double[] weights) {
    SynapseTable plastic = network.model().plasticSynapses();
    int firstRecurrent = plastic.begin(neuron) + inverse.length;
    double[][] recurrent = recurrentCurrents.onto(neuron, plastic);
    double[] solution = Arrays.copyOfRange(weights, plastic.begin(neuron), firstRecurrent);
    double[] products = new double[solution.length];
    for (int condition = 0; condition < recurrent.length; condition++) {
      NeuronTable targets = network.tasks().get(condition).targets();
      for (int bin = 0; bin < recurrent[condition].length; bin++) {
        Sample sample = samples.get(condition).get(bin);
        double residual = targets.get(bin, neuron) - recurrent[condition][bin] - sample.dot(solution);
        sample.addTo(products, residual);
      }
    }
    for (int input = 0; input < products.length; input++) {
      Vectors.addScaled(solution, inverse[input], products[input]);
    }
    return solution;
  }
}
