package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.readout.OutputRecorder;
import io.entrain.training.readout.ReadoutPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tests perturbations of the network in a data directory. Each trial is simulated twice, with and without the perturbation, and the same
 * noise, stimulus and initial state. The trials without it are those of a test of the network. They form one batch with the trials of all
 * perturbations, each of which is analysed while the next ones are simulated. Only control sets have to wait for the undisturbed rates.
 */
public final class PerturbationRunner {
  /** The phase of which the progress is reported. */
  public static final String PHASE = "trials";

  private static final int MAX_CONTROLS = 10_000;

  /** The trials without a perturbation may take this fraction of the heap, unless those of a single period need more. */
  private static final double REFERENCE_HEAP_FRACTION = 0.125;

  private final PerturbedNetwork network;
  private final PerturbationOptions options;
  private final @Nullable IntracellularRecorder intracellular;
  private final Map<SynapseCut, Integer> cutSynapses = new HashMap<>();

  public PerturbationRunner(LocalExperiment opened, PerturbationOptions options, ProgressListener progress) {
    this.options = options;
    network = new PerturbedNetwork(opened, options, progress);
    IntracellularRecorder.Choice sampled = options.intracellular();
    intracellular =
        sampled == null
            ? null
            : new IntracellularRecorder(network.config(), sampled, options.trials(), network.experiment().tasks().size());
  }

  /** The network without any perturbation. */
  public TestedNetwork network() {
    return network.intact();
  }

  /** The first and the last step of a perturbation, which determine its bins. */
  private record Steps(int first, int last) {
    static Steps of(PlannedPerturbation perturbation) {
      return new Steps(perturbation.first(), perturbation.last());
    }
  }

  /**
   * Tests perturbations. All are checked before the first trial.
   *
   * @param results receives the results of each perturbation in order, and a step that it may take meanwhile: to write the spikes and
   *     potentials that the options ask for. No file has changed until then. It is called between batches, so it may simulate other trials
   */
  public void run(List<PerturbationChoice> choices, BiConsumer<PerturbationResults, Runnable> results) {
    List<PlannedPerturbation> planned = choices.stream().map(network::plan).toList();
    planned.forEach(perturbation -> perturbation.requireOthers(network.config()));
    planned.forEach(perturbation -> perturbation.cut().ifPresent(this::count));
    int trials = TrialBatch.count(options.trials(), network.experiment().tasks().size());
    ConfigException.requireAtMost(MAX_CONTROLS, "--controls", options.controls());
    List<List<PlannedPerturbation>> groups = sharingReferences(planned, trials);
    network.expect(2L * options.trials() * groups.size());
    planned.forEach(perturbation -> network.expect(Measurement.trials(network, perturbation)));
    groups.forEach(group -> runGroup(group, results));
  }

  private void count(SynapseCut cut) {
    if (cutSynapses.computeIfAbsent(cut, network.intact()::count) == 0) {
      throw new ConfigException("--cut " + cut.text() + ": selects no synapse");
    }
  }

  /**
   * Divides perturbations, in their order, into groups for which the trials without a perturbation are simulated once. Their spikes are
   * counted in other bins for each period, so a group has as many periods as fit into the memory.
   */
  private List<List<PlannedPerturbation>> sharingReferences(List<PlannedPerturbation> planned, int trials) {
    int bins = binsOf(Steps.of(planned.getFirst())).count();
    double bytesPerTrial = network.units().allNeurons() * (Short.BYTES * (double) bins + Double.BYTES * TimeBins.Period.values().length);
    double maxPeriods = Math.max(1, REFERENCE_HEAP_FRACTION * Runtime.getRuntime().maxMemory() / (2.0 * trials * bytesPerTrial));
    List<List<PlannedPerturbation>> groups = new ArrayList<>();
    Set<Steps> periods = new HashSet<>();
    for (PlannedPerturbation perturbation : planned) {
      periods.add(Steps.of(perturbation));
      if (groups.isEmpty() || periods.size() > maxPeriods) {
        groups.add(new ArrayList<>());
        periods.retainAll(Set.of(Steps.of(perturbation)));
      }
      groups.getLast().add(perturbation);
    }
    return groups;
  }

  private TimeBins binsOf(Steps period) {
    return TimeBins.of(network.config().time(), period.first, period.last);
  }

  /** A cut has another network, and kept trials fill a file and the memory, so each of these perturbations is a batch by itself. */
  private void runGroup(List<PlannedPerturbation> group, BiConsumer<PerturbationResults, Runnable> results) {
    List<Steps> periods = group.stream().map(Steps::of).distinct().toList();
    List<Reference> references = new ArrayList<>();
    Map<PerturbationChoice, ReadoutMeasurement> readouts = new HashMap<>();
    TrialSet.Observer ofAlone = planReadouts(group, readouts);
    List<TrialSet> pending =
        new ArrayList<>(Reference.sets(network, periods.stream().map(this::binsOf).toList(), ofAlone, references::add));
    List<PerturbationResults> measured = new ArrayList<>();
    Runnable completePending = () -> {
      network.simulate(network.intact(), pending);
      measured.forEach(each -> results.accept(each, () -> {}));
      pending.clear();
      measured.clear();
    };
    if (options.controls() > 0) {
      completePending.run();
    }
    for (PlannedPerturbation perturbation : group) {
      Supplier<Reference> reference = () -> references.get(periods.indexOf(Steps.of(perturbation)));
      int synapses = perturbation.cut().map(cutSynapses::get).orElse(0);
      Measurement measurement = new Measurement(network, perturbation, reference, synapses, readouts.get(perturbation.choice()));
      if (perturbation.cut().isPresent() || options.spikes() != null || intracellular != null) {
        completePending.run();
        runAlone(perturbation, measurement, results);
      } else {
        pending.addAll(measurement.sets(null, measured::add));
      }
    }
    completePending.run();
  }

  /** Adds the measurement of each perturbation if the network has a readout, and returns what takes their unperturbed trials. */
  private TrialSet.Observer planReadouts(List<PlannedPerturbation> group, Map<PerturbationChoice, ReadoutMeasurement> readouts) {
    ReadoutPlan plan = options.readout();
    if (plan == null) {
      return TrialSet.Observer.NONE;
    }
    OutputRecorder alone = new OutputRecorder(plan, false);
    group.forEach(perturbation -> readouts.put(perturbation.choice(), new ReadoutMeasurement(network, perturbation, plan, alone)));
    List<ReadoutMeasurement> all = List.copyOf(readouts.values());
    return (task, trial, spikes) -> {
      alone.add(network.experiment(), task, trial, spikes);
      all.forEach(measurement -> measurement.addAlone(task, trial, spikes));
    };
  }

  private void runAlone(PlannedPerturbation perturbation, Measurement measurement, BiConsumer<PerturbationResults, Runnable> results) {
    TestedNetwork changed = perturbation.cut().map(network.intact()::without).orElse(network.intact());
    Path folder = PerturbationResultsFile.folder(Objects.requireNonNullElse(options.folder(), network.directory()), perturbation.choice());
    List<PerturbationResults> measured = new ArrayList<>();
    try (KeptTrials kept = new KeptTrials(network.experiment(), options, folder, intracellular)) {
      network.simulate(changed, measurement.sets(kept, measured::add));
      perturbation.cut().ifPresent(_ -> changed.release());
      results.accept(measured.getFirst(), () -> kept.write(changed, network.directory()));
    }
  }
}
