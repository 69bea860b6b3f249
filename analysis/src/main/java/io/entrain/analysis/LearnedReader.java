package io.entrain.analysis;

import io.entrain.config.ConfigException;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.learning.TableWeights;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.TestedNetwork;
import io.entrain.training.checkpoint.CheckpointContent;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads what a network has learned from its checkpoints, or its initial state if there is no checkpoint. */
public final class LearnedReader {
  /** Number of neurons whose covariances are in memory at a time. */
  private static final int READ_TOGETHER = 1024;

  private final ExperimentDirectory directory;
  private final ExperimentConfig config;
  private final CheckpointStore store;
  private final Consumer<String> warnings;

  public LearnedReader(ExperimentDirectory directory, Consumer<String> warnings) {
    this.directory = directory;
    this.config = directory.loaded().experiment();
    this.store = new CheckpointStore(directory.path(), config.digest());
    this.warnings = warnings;
  }

  /**
   * The plastic synapses with the weights of a checkpoint.
   *
   * @param loop the loop after which the network had them; 0: before training
   */
  public record Restored(int loop, SynapseTable synapses) {}

  /** What recursive least squares keeps for a neuron with these plastic inputs: the lower triangle of P, or a history of spike traces. */
  public record GainState(int[] inputs, double[] values) {}

  /** Reads the weights of a checkpoint. {@code experiment} must be complete. */
  public Restored restore(Experiment experiment, RestorePoint point) {
    TableWeights weights = TableWeights.copyOf(experiment.model().plasticSynapses());
    int loop = untrained(point) ? 0 : TestedNetwork.load(directory.path(), experiment, point, weights, warnings).loop();
    return new Restored(loop, weights.table());
  }

  /**
   * How many directions of the weights of each neuron the data have fixed after a loop; NaN for neurons without plastic inputs, and for all
   * if the network keeps no covariances.
   */
  double[] fixedDirections(int loop) {
    double[] fixed = new double[RecordedUnits.of(config).allNeurons()];
    Arrays.fill(fixed, Double.NaN);
    for (int first = 0; first < fixed.length; first += READ_TOGETHER) {
      if (config.numerics().covariance() instanceof CovarianceConfig.Stored(var _, double scale)) {
        fixedDirections(new NeuronRange(first, Math.min(first + READ_TOGETHER, fixed.length)), loop, scale, fixed);
      }
    }
    return fixed;
  }

  private void fixedDirections(NeuronRange range, int loop, double scale, double[] fixed) {
    Experiment part = Experiment.read(directory, range);
    LearnedRows rows = gainStates(part, loop == 0 ? new RestorePoint.Latest() : new RestorePoint.Loop(loop));
    SynapseTable initial = part.model().plasticSynapses();
    InputPenalties penalties = InputPenalties.of(part.model().learning(), part.model().feedForward());
    for (int neuron = range.from(); neuron < range.to(); neuron++) {
      int same = rows.length(neuron) == 0 ? neuron : rows.firstEqual(neuron);
      if (same != neuron) {
        fixed[neuron] = fixed[same];
      } else if (rows.length(neuron) > 0) {
        double[] weights = IntStream.range(initial.begin(neuron), initial.end(neuron)).mapToDouble(initial.weights()::get).toArray();
        int[] sources = inputs(initial, neuron);
        fixed[neuron] = FixedDirections.of(gainState(rows, neuron, scale), sources, weights, penalties, part.model().changePenalty());
      }
    }
  }

  public GainState covariance(int neuron, RestorePoint point) {
    if (!(config.numerics().covariance() instanceof CovarianceConfig.Stored(var _, double scale))) {
      throw new ConfigException("PCompute = small: this network keeps the history of spike traces, not covariances");
    }
    return gainState(neuron, point, scale);
  }

  public GainState history(int neuron, RestorePoint point) {
    if (config.numerics().covariance() instanceof CovarianceConfig.Stored) {
      throw new ConfigException("PCompute: this network keeps covariances; it keeps the history of spike traces if PCompute = small");
    }
    return gainState(neuron, point, 1);
  }

  private boolean untrained(RestorePoint point) {
    return point instanceof RestorePoint.Latest && store.highestLoop().isEmpty();
  }

  /** The gain state of a neuron in a checkpoint, divided by {@code scale}. */
  private GainState gainState(int neuron, RestorePoint point, double scale) {
    Experiment part = part(neuron);
    return new GainState(inputs(part.model().plasticSynapses(), neuron), gainState(gainStates(part, point), neuron, scale));
  }

  /** The presynaptic neurons of a neuron. */
  public static int[] inputs(SynapseTable synapses, int neuron) {
    return Arrays.copyOfRange(synapses.partners(), synapses.begin(neuron), synapses.end(neuron));
  }

  /** Restores the gain states of the neurons that were read. */
  private LearnedRows gainStates(Experiment part, RestorePoint point) {
    NeuronRange range = part.model().plasticSynapses().rows();
    LearnedState state = LocalNetworkPart.forTraining(Backend.processors(), part.model(), List.of(range), null).learned();
    if (!untrained(point)) {
      store.restore(store.candidates(point, warnings).getFirst(), range, CheckpointContent.EVERYTHING, state);
    }
    return state.gainState();
  }

  private static double[] gainState(LearnedRows rows, int neuron, double scale) {
    RealArray numbers = RealArray.allocate(rows.precision(), rows.length(neuron));
    rows.copy(neuron, numbers, 0);
    return Vectors.of(numbers.length(), i -> numbers.get(i) / scale);
  }

  /** Reads the neurons that are computed side by side with this one. */
  private Experiment part(int neuron) {
    int neurons = RecordedUnits.of(config).allNeurons();
    if (neuron < 0 || neuron >= neurons) {
      throw new ConfigException("neuron " + neuron + ": must be 0 to " + (neurons - 1));
    }
    int first = neuron / NeuronRange.LANES * NeuronRange.LANES;
    return Experiment.read(directory, new NeuronRange(first, Math.min(first + NeuronRange.LANES, neurons)));
  }
}
