package io.entrain.training.experiment;

import io.entrain.cell.SelectedNeurons;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Takes a network apart into subnetworks, and puts it together again. A subnetwork is a range of neurons that receive no synapse from
 * other neurons of the network, so it can be simulated alone. Its neurons are then numbered from 0.
 */
public final class Subnetworks {
  private Subnetworks() {}

  /** Whether some ranges are subnetworks that {@link #read} can take out of a network. */
  public static boolean exist(Experiment network, List<NeuronRange> ranges) {
    NetworkModel model = network.model();
    return model.staticSynapses() == null && !network.hasStimulations()
        && ranges.stream().allMatch(range -> isClosed(range, model));
  }

  private static boolean isClosed(NeuronRange range, NetworkModel model) {
    SynapseTable plastic = model.plasticSynapses();
    return Arrays.stream(plastic.partners(), plastic.begin(range.from()), plastic.end(range.to() - 1))
        .allMatch(source -> range.contains(source) || source >= model.neurons());
  }

  /** Reads a subnetwork for trials with its initial weights. Its penalty on changes of the weights is 0, and it has no trial currents. */
  public static Experiment read(ExperimentDirectory directory, NeuronRange range) {
    Experiment inWhole = Experiment.read(directory, range, true, _ -> null);
    PopulationConfig whole = inWhole.config().population();
    BitSet excitatory = whole.excitatoryNeurons().get(range.from(), range.to());
    ExperimentConfig config =
        inWhole.config().with(new PopulationConfig(range.size(), excitatory.cardinality(), whole.feedForward(), excitatory));
    NeuronRange own = new NeuronRange(0, range.size());
    SynapseTable plastic = inWhole.model().plasticSynapses();
    int[] sources = Arrays.stream(plastic.partners())
        .map(source -> source < whole.neurons() ? source - range.from() : source - whole.neurons() + range.size()).toArray();
    List<TaskTables> tasks = inWhole.tasks().stream().map(
        task -> new TaskTables(
            stimulus(task.stimulus().rows(range), own, config), new NeuronTable(own, task.targets().rows()), task.feedForwardRates()))
        .toList();
    return Experiment.of(
        config, SelectedNeurons.of(inWhole.model().constants(), IntStream.range(range.from(), range.to()).toArray()), null,
        new SynapseTable(own, plastic.offsets(), sources, plastic.weights()),
        new ChangePenalty(SparseMatrix.zeros(new int[range.size()][0])), tasks);
  }

  private static TaskStimulus stimulus(StimulusRows stimulus, NeuronRange own, ExperimentConfig config) {
    RealArray[] rows = new RealArray[config.time().stimulusRows()];
    for (int row = 0; row < rows.length; row++) {
      RealArray values = stimulus.row(row);
      rows[row] = RealArray.allocate(values.precision(), own.size());
      for (int neuron = 0; neuron < own.size(); neuron++) {
        rows[row].set(neuron, values.get(stimulus.column() + neuron));
      }
    }
    return new TaskStimulus.Stored(new NeuronTable(own, rows));
  }

  /**
   * What can be changed in a subnetwork.
   *
   * @param weights those of its plastic synapses
   * @param targets those of each task
   * @param feedForwardFactor that of its {@link ChangePenalty}
   */
  public record Changes(RealArray weights, List<NeuronTable> targets, Optional<TrialCurrents> trialCurrents, double feedForwardFactor) {
    public static Changes of(Experiment subnetwork) {
      NetworkModel model = subnetwork.model();
      return new Changes(
          model.plasticSynapses().weights(), subnetwork.tasks().stream().map(TaskTables::targets).toList(), subnetwork.trialCurrents(),
          Objects.requireNonNull(model.changePenalty()).feedForwardFactor());
    }
  }

  /** A network with the changes of all of its subnetworks, which are given in the order of their neurons. */
  public static Experiment join(Experiment network, List<Changes> parts) {
    SynapseTable plastic = network.model().plasticSynapses();
    RealArray weights = concatenate(parts.stream().map(Changes::weights).toList());
    Optional<TrialCurrents> currents = join(parts.stream().flatMap(part -> part.trialCurrents.stream()).toList());
    List<TaskTables> tasks = IntStream.range(0, network.tasks().size()).mapToObj(task -> {
      RealArray[] rows = new RealArray[network.config().time().targetRows()];
      Arrays.setAll(rows, row -> concatenate(parts.stream().map(part -> part.targets.get(task).rows()[row]).toList()));
      TaskTables tables = network.tasks().get(task).withTargets(new NeuronTable(plastic.rows(), rows));
      return currents.map(tables::with).orElse(tables);
    }).toList();
    ChangePenalty penalty = network.model().changePenalty();
    return Experiment.of(
        network.config(), network.model().constants(), null,
        new SynapseTable(plastic.rows(), plastic.offsets(), plastic.partners(), weights),
        penalty == null ? null : new ChangePenalty(penalty.elements(), parts.getFirst().feedForwardFactor), tasks);
  }

  private static RealArray concatenate(List<RealArray> arrays) {
    RealArray all = RealArray.allocate(arrays.getFirst().precision(), arrays.stream().mapToInt(RealArray::length).sum());
    int next = 0;
    for (RealArray array : arrays) {
      all.copyFrom(array, next);
      next += array.length();
    }
    return all;
  }

  /** The groups of each part follow those of the part before it. */
  private static Optional<TrialCurrents> join(List<TrialCurrents> parts) {
    IntStream.Builder groups = IntStream.builder();
    int first = 0;
    for (TrialCurrents part : parts) {
      for (int group : part.groups()) {
        groups.add(first + group);
      }
      first += Arrays.stream(part.groups()).max().orElseThrow() + 1;
    }
    return parts.stream().findFirst().map(
        any -> new TrialCurrents(
            groups.build().toArray(), parts.stream().flatMap(part -> Arrays.stream(part.loadings())).toArray(double[][]::new),
            parts.stream().flatMapToDouble(part -> Arrays.stream(part.privateDeviations())).toArray(), any.timeCourse()));
  }
}
