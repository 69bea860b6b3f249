package io.entrain.fit.network;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.PluginConfig;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.coupling.CouplingWeights;
import io.entrain.fit.coupling.Couplings;
import io.entrain.fit.design.FitDesign;
import io.entrain.input.TransferFunction;
import io.entrain.network.SharedPlasticWiring;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.initialisation.InitialCouplings;
import io.entrain.training.plugin.PluginLoader;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a network begin with the couplings of a recording and keep them while it learns mean responses.
 *
 * <p>Mean responses determine few directions of the weights. The fluctuations of single trials determine the others, but learning would
 * remove them: to the learning rule, all that differs from trial to trial is an error. So changes of the weights have a penalty along the
 * fluctuations, S times as strong as this effect, which leaves S / (S + 1) of the couplings. If tiled inputs carry the mean responses, S is
 * so large that the couplings simply stay. Otherwise, the weights begin with a surplus of 1 / S, and learn the mean responses in the other
 * directions.
 */
public final class CouplingStart {
  /** Without couplings, the penalty is that for independent neurons at this rate, which few recorded ones exceed. */
  private static final double ASSUMED_RATE_HZ = 100;

  private CouplingStart() {}

  /**
   * The time constant of the spike traces for which couplings are needed, ms; empty if a network cannot begin with couplings: its neurons
   * cannot have all others of their session as plastic inputs, with weights that begin at 0, as {@link RecurrentParameters} chooses it,
   * or it does not keep covariances.
   *
   * @param simultaneous the number of neurons in the largest session
   */
  public static OptionalDouble tauMs(ExperimentConfig config, int simultaneous) {
    boolean possible =
        hasAllInputs(config, simultaneous) && config.dynamics().synapses().k() == 0
            && config.numerics().covariance() instanceof CovarianceConfig.Stored
            && !config.dynamics().learning().bounds().exist();
    return possible && config.dynamics().synapses().tauPlasMs() instanceof NeuronValues.Uniform(double tauMs)
        ? OptionalDouble.of(tauMs)
        : OptionalDouble.empty();
  }

  /** Whether every neuron can have a whole session as inputs, with initial weights that couplings may replace. */
  private static boolean hasAllInputs(ExperimentConfig config, int simultaneous) {
    PluginConfig wiring = config.generators().plasticWiring();
    return wiring.plugin().equals(SharedPlasticWiring.class.getName())
        && wiring.number("Lexc") >= Math.min(simultaneous, config.population().excitatory())
        && wiring.number("Linh") >= Math.min(simultaneous, config.population().inhibitory())
        && Stream.of("wpee", "wpie", "wpei", "wpii").allMatch(weight -> wiring.number(weight) == 0);
  }

  /**
   * The weights with which a network begins. If tiled inputs carry the mean responses, it needs only the {@link InputGroups}.
   *
   * @param tasks the number of tasks that are trained
   * @param groups sets of neurons, such as areas, whose mean current into each neuron is held as well
   * @param stimulated the neurons of the learned stimulations, which get synapses onto their whole session
   * @param warnings receives a sentence if couplings are weakened
   */
  public static InitialCouplings of(
      SessionCouplings couplings, ExperimentConfig config, FitDesign design, int tasks, List<BitSet> groups, BitSet stimulated,
      Consumer<String> warnings) {
    BitSet excitatory = excitatory(couplings, config.population().excitatory());
    TransferFunction[] transfers =
        TransferFunctions.withWhiteNoise(config.with(config.population().with(excitatory)), PluginLoader.ofAnySource());
    List<Block> blocks = SessionPart.map(couplings.parts(), part -> {
      int[] neurons = part.session().neurons();
      UnaryOperator<BitSet> inSession = group -> BitSets.of(IntStream.range(0, neurons.length).filter(i -> group.get(neurons[i])));
      List<BitSet> held = groups.stream().map(inSession).filter(group -> !group.isEmpty()).toList();
      BitSet sources = inSession.apply(stimulated);
      TransferFunction[] own = Arrays.stream(neurons).mapToObj(neuron -> transfers[neuron]).toArray(TransferFunction[]::new);
      return part.couplings().isPresent()
          ? block(part, own, config, design, tasks, held, sources)
          : uncoupled(neurons.length, design, sources);
    });
    SparseMatrix weights = SparseMatrix.zeros(new int[transfers.length][0]);
    SparseMatrix penalty = SparseMatrix.zeros(new int[transfers.length][0]);
    SessionNotes notes = new SessionNotes();
    for (int i = 0; i < blocks.size(); i++) {
      SessionPart session = couplings.parts().get(i).session();
      weights.setBlock(session.neurons(), blocks.get(i).weights);
      penalty.setBlock(session.neurons(), blocks.get(i).penalty.elements());
      blocks.get(i).warnings.forEach(warning -> notes.add(session.name(), warning));
    }
    notes.lines().forEach(warnings);
    Map<IntBuffer, BitSet> shared = new HashMap<>();
    List<BitSet> inputs =
        Arrays.stream(weights.columns()).map(row -> shared.computeIfAbsent(IntBuffer.wrap(row), _ -> BitSets.of(Arrays.stream(row))))
            .toList();
    return new InitialCouplings(weights, new ChangePenalty(penalty), excitatory, inputs);
  }

  /** Weights of 0 between all neurons, with a penalty that keeps whatever the calibration adds to them. */
  static InitialCouplings none(ExperimentConfig config, FitDesign design, int tasks, double tauMs, BitSet excitatory) {
    int neurons = config.population().neurons();
    double penalty = penaltyFactor(config, design, tasks) * RecurrentParameters.power(ASSUMED_RATE_HZ, tauMs);
    int[][] diagonal = new int[neurons][];
    Arrays.setAll(diagonal, neuron -> new int[] {neuron});
    return new InitialCouplings(
        SparseMatrix.zeros(new int[neurons][0]), new ChangePenalty(SparseMatrix.zeros(diagonal).map((_, _, _) -> penalty)), excitatory,
        InputGroups.all(neurons));
  }

  /** The synapses within a session. The stored elements of {@code weights} are the plastic inputs. */
  private record Block(SparseMatrix weights, ChangePenalty penalty, List<String> warnings) {}

  /** A session without couplings needs recurrent synapses only from stimulated neurons, unless they must keep the time. */
  private static Block uncoupled(int neurons, FitDesign design, BitSet stimulated) {
    int[][] none = new int[neurons][0];
    int[][] inputs = design.start().inputsCarryResponses()
        ? Collections.nCopies(neurons, stimulated.stream().toArray()).toArray(int[][]::new)
        : SparseMatrix.densePattern(neurons);
    return new Block(SparseMatrix.zeros(inputs), new ChangePenalty(SparseMatrix.zeros(none)), List.of());
  }

  private static Block block(
      SessionCouplings.Part session, TransferFunction[] transfers, ExperimentConfig config, FitDesign design, int tasks,
      List<BitSet> groups, BitSet stimulated) {
    Couplings couplings = session.couplings().orElseThrow();
    List<String> warnings = new ArrayList<>();
    SparseMatrix weights = CouplingWeights.of(couplings, transfers, design.start().maxLoopGain(), warnings::add);
    List<BitSet> inputs =
        design.start().inputsCarryResponses()
            ? InputGroups.of(weights, config.population().feedForward(), stimulated)
            : InputGroups.all(weights.size());
    List<double[]> held = groups.stream().map(group -> meanTraces(group, couplings.ratesHz())).toList();
    Map<BitSet, int[]> shared = new HashMap<>();
    SparseMatrix initial =
        weights.select(inputs.stream().map(set -> shared.computeIfAbsent(set, _ -> set.stream().toArray())).toArray(int[][]::new))
            .map((_, _, weight) -> weight / design.retainedFraction());
    SparseMatrix covariance = couplings.traceCovarianceWithin(shared.values().toArray(int[][]::new), session.controls());
    return new Block(initial, penalty(covariance, held, penaltyFactor(config, design, tasks)), warnings);
  }

  /** The mean spike traces of a group, 1/ms, and 0 for the other neurons. */
  private static double[] meanTraces(BitSet group, double[] ratesHz) {
    return Vectors.of(ratesHz.length, i -> group.get(i) ? ratesHz[i] / 1000 : 0);
  }

  /** The penalty along the fluctuations, and on changes of the currents from the mean traces that are held. */
  private static ChangePenalty penalty(SparseMatrix covariance, List<double[]> held, double strength) {
    double[][] means = held.toArray(double[][]::new);
    return new ChangePenalty(covariance.upperTriangle().map((i, j, value) -> {
      double penalty = strength * value;
      for (double[] traces : means) {
        penalty += strength * (traces[i] * traces[j]);
      }
      return penalty;
    }));
  }

  /**
   * The neurons that are called excitatory: so many with the highest sign, and among those with the same sign, the highest sum of
   * couplings.
   */
  private static BitSet excitatory(SessionCouplings couplings, int count) {
    int neurons = couplings.signs().length;
    double[] sums = couplings.outgoingSums();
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

  /** The factor of the covariance in the penalty on changes. It grows with the number of updates of the planned training. */
  private static double penaltyFactor(ExperimentConfig config, FitDesign design, int tasks) {
    double updates = (double) design.training().plannedLoopsPerTask() * tasks * config.time().targetRows();
    return design.penalties().fluctuation() * updates;
  }
}
