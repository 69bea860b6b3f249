package io.entrain.job.task;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.CouplingFallback;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.calibration.PilotErrors;
import io.entrain.fit.calibration.SessionGroup;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.input.TransferFunction;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.SessionNotes;
import io.entrain.training.LocalExperiment;
import io.entrain.training.PilotRun;
import io.entrain.training.TestedNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.Subnetworks;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Calibrates each group of sessions of a draft as a network of its own. This needs pilot runs with frozen weights, and a network that
 * has no synapses between the groups.
 *
 * @param draft its data directory
 * @param identity its {@code ExperimentIdentity}
 * @param afterMs as in {@link Draft}
 * @param fallback whether couplings may be given up
 * @param variability what trial currents are to reproduce; empty: the network has none
 */
public record CalibrationTasks(
    Path draft, String identity, double afterMs, FitDesign design, DesignOverrides overrides, boolean fallback,
    Optional<RecordedVariability> variability, List<SessionGroup> groups) implements Subtasks<CalibrationTasks.Result> {
  /**
   * The calibrated network of a group.
   *
   * @param decisions what each pilot run has tried and found
   * @param outcomes what has happened to its couplings, with a sentence for the user
   */
  public record Result(Subnetworks.Changes changes, List<Map<String, Object>> decisions, Map<CouplingOutcome, String> outcomes) {}

  /** What the draft has for all neurons. */
  private record Neurons(AttributeTable attributes, TransferFunction[] cells) {
    static Neurons of(ExperimentDirectory draft) {
      ExperimentConfig config = draft.loaded().experiment();
      return new Neurons(
          NeuronAttributes.read(draft.path(), RecordedUnits.of(config).allNeurons()),
          TransferFunctions.stored(draft.files()));
    }
  }

  @Override
  public List<String> names() {
    return groups.stream().map(group -> "calibrating (" + SessionNotes.names(group.sessions()) + ")").toList();
  }

  @Override
  public double seconds(int task) {
    return SESSION_SECONDS_PER_NEURON * groups.get(task).neurons().size();
  }

  @Override
  public Class<Result> resultType() {
    return Result.class;
  }

  @Override
  public Result run(int task, Worker worker) {
    SessionGroup group = groups.get(task);
    ExperimentDirectory directory = worker.directory(draft, identity);
    Experiment network = Subnetworks.read(directory, group.neurons());
    Calibration calibration = calibration(network, group.neurons(), worker.shared(Neurons.class, identity, () -> Neurons.of(directory)));
    List<Map<String, Object>> decisions = new ArrayList<>();
    Map<CouplingOutcome, String> outcomes = new EnumMap<>(CouplingOutcome.class);
    Calibration.Result result = calibration.run(round -> {
      Experiment pilot = round.network().get();
      int trials = calibration.trials(round, group.sessions().size());
      PilotErrors errors = calibration.errors(worker.onHardware(directory, trials, backend -> {
        TestedNetwork tested = TestedNetwork.ofPart(new LocalExperiment(directory, backend), pilot, worker.threads());
        return PilotRun.simulate(tested, round.stream(), trials, worker.progress());
      }));
      decisions.add(round.describe(errors));
      return errors;
    }, fallback && hasCouplings(network) ? new CouplingFallback(outcomes::put, group.neurons().from()) : null);
    return new Result(Subnetworks.Changes.of(result.network()), decisions, outcomes);
  }

  private Calibration calibration(Experiment network, NeuronRange range, Neurons all) {
    Draft own = Draft.of(network, Arrays.copyOfRange(all.cells, range.from(), range.to()), afterMs);
    SharedSteps steps = new SharedSteps(own, design, variability.map(recorded -> recorded.select(range)), Optional.empty());
    return FitMethod.of(network.config())
        .calibration(steps, all.attributes.select(IntStream.range(range.from(), range.to()).toArray()), overrides);
  }

  private static boolean hasCouplings(Experiment network) {
    SynapseTable plastic = network.model().plasticSynapses();
    return IntStream.range(0, plastic.synapses())
        .anyMatch(synapse -> plastic.partners()[synapse] < network.model().neurons() && plastic.weights().get(synapse) != 0);
  }
}
