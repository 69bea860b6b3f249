package io.entrain.fit;

import io.entrain.config.CellConfig;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.PluginConfig;
import io.entrain.coupling.CouplingWeights;
import io.entrain.coupling.Couplings;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.TargetPlan;
import io.entrain.initialisation.InitialCouplings;
import io.entrain.learning.ChangePenalty;
import io.entrain.linalg.Vectors;
import io.entrain.network.SharedPlasticWiring;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a network begin with the couplings of a recording and keep them while it learns mean responses.
 *
 * <p>Mean responses determine few directions of the weights. The fluctuations of single trials determine the others, but learning would
 * remove them: to the learning rule, all that differs from trial to trial is an error. So changes of the weights have a penalty along the
 * fluctuations, S times as strong as this effect, and the weights begin 1 + 1/S times as large as the couplings; both together end where
 * the couplings are. The mean responses are learned in the other directions.
 */
public final class CouplingStart {
  /** S. With 10, networks overshoot if the recorded neurons share strong changes of their gain. */
  private static final double STRENGTH = 5;

  private CouplingStart() {}

  /**
   * The time constant of the spike traces for which couplings are needed, ms; empty if a network cannot begin with couplings: its neurons
   * do not have all others as plastic inputs, with weights that begin at 0, as {@link RecordedNetwork} chooses it, or it does not keep
   * covariances.
   */
  public static OptionalDouble tauMs(ExperimentConfig config) {
    CellConfig cell = config.dynamics().cell();
    boolean possible =
        hasAllInputs(config)
            && config.dynamics().synapses().k() == 0
            && cell instanceof LifConfig
            && config.numerics().covariance() instanceof CovarianceConfig.Stored
            && !config.dynamics().learning().bounds().exist();
    return possible && config.dynamics().synapses().tauPlasMs() instanceof NeuronValues.Uniform(double tauMs)
        ? OptionalDouble.of(tauMs)
        : OptionalDouble.empty();
  }

  /** Whether every neuron has all neurons as inputs, with initial weights that couplings may replace. */
  private static boolean hasAllInputs(ExperimentConfig config) {
    PluginConfig wiring = config.generators().plasticWiring();
    return wiring.plugin().equals(SharedPlasticWiring.class.getName())
        && wiring.number("Lexc") == config.population().excitatory()
        && wiring.number("Linh") == config.population().inhibitory()
        && Stream.of("wpee", "wpie", "wpei", "wpii").allMatch(weight -> wiring.number(weight) == 0);
  }

  /**
   * The weights with which a network begins. If tiled inputs carry the mean responses, it needs only the {@link InputGroups}.
   *
   * @param loops number of training loops that are planned
   * @param groups sets of neurons, such as areas, whose mean current into each neuron is held as well
   * @param warnings receives a sentence if couplings are weakened
   */
  public static InitialCouplings of(
      Couplings couplings, ExperimentConfig config, int loops, List<BitSet> groups, Consumer<String> warnings) {
    double[][] weights = CouplingWeights.of(couplings, TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config)), warnings);
    List<BitSet> inputs =
        RecordedNetwork.isToldTheTask(config)
            ? InputGroups.of(weights, config.population().feedForward())
            : InputGroups.all(weights.length);
    double updates = (double) loops * config.time().targetRows();
    double[][] penalty = scaled(couplings.traceCovariance(), STRENGTH * updates);
    double[][] surplus = scaled(weights, 1 / STRENGTH);
    for (BitSet group : groups) {
      double[] traces = IntStream.range(0, weights.length).mapToDouble(i -> group.get(i) ? couplings.ratesHz()[i] / 1000 : 0).toArray();
      hold(traces, STRENGTH * updates, penalty, surplus, inputs);
    }
    for (int neuron = 0; neuron < weights.length; neuron++) {
      Vectors.addScaled(weights[neuron], surplus[neuron], 1);
    }
    return new InitialCouplings(weights, new ChangePenalty(penalty), excitatory(couplings, config.population().excitatory()), inputs);
  }

  /** Adds a penalty on changes of the current from these mean traces. Learning cannot remove a surplus there, so none is given. */
  private static void hold(double[] traces, double strength, double[][] penalty, double[][] surplus, List<BitSet> inputs) {
    for (int i = 0; i < traces.length; i++) {
      for (int j = 0; j < traces.length; j++) {
        penalty[i][j] += strength * (traces[i] * traces[j]);
      }
      double[] received = new double[traces.length];
      inputs.get(i).stream().forEach(source -> received[source] = traces[source]);
      double squares = Vectors.dot(received, received);
      if (squares > 0) {
        Vectors.addScaled(surplus[i], received, -Vectors.dot(surplus[i], received) / squares);
      }
    }
  }

  /**
   * The neurons that are called excitatory: so many with the highest sign, and among those with the same sign, the highest sum of
   * couplings.
   */
  private static BitSet excitatory(Couplings couplings, int count) {
    int neurons = couplings.signs().length;
    double[] sums = new double[neurons];
    for (double[] incoming : couplings.incoming()) {
      Vectors.addScaled(sums, incoming, 1);
    }
    BitSet excitatory = new BitSet();
    IntStream.range(0, neurons)
        .boxed()
        .sorted(
            Comparator.<Integer>comparingInt(neuron -> -couplings.signs()[neuron]).thenComparingDouble(neuron -> -sums[neuron])
                .thenComparing(neuron -> neuron))
        .limit(count)
        .forEach(excitatory::set);
    return excitatory;
  }

  private static double[][] scaled(double[][] matrix, double factor) {
    return Arrays.stream(matrix).map(row -> Arrays.stream(row).map(value -> factor * value).toArray()).toArray(double[][]::new);
  }
}
