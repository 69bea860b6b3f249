package io.entrain.perturbation;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Probes;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestRunner;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The network in a data directory, whose sets of trials are simulated together. They are numbered as in a test of the network. */
final class PerturbedNetwork {
  /** A batch ends after so many trials. They fill a GPU many times, and bound what a cluster returns ahead of its turn. */
  private static final int BATCH_TRIALS = 16_384;

  /** It also ends when its changes have so many neurons together, each of which takes 8 bytes. */
  private static final int BATCH_NEURONS = 1 << 21;

  private final TestedNetwork intact;
  private final Path directory;
  private final Experiment experiment;
  private final RecordedUnits units;
  private final AttributeTable attributes;
  private final Optional<RecordedTrials> recorded;
  private final SynapticPaths paths;
  private final PerturbationOptions options;
  private final ProgressListener progress;
  private long done;
  private long total;

  PerturbedNetwork(LocalExperiment opened, PerturbationOptions options, ProgressListener progress) {
    this.options = options;
    this.progress = progress;
    opened.directory().loaded().notes().forEach(progress::warn);
    intact = TestedNetwork.open(opened, options.restorePoint(), options.threads(), progress::warn);
    directory = opened.directory().path();
    experiment = intact.experiment().undisturbed();
    units = RecordedUnits.of(experiment.config());
    attributes = NeuronAttributes.read(directory, units.allNeurons());
    recorded = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES));
    paths = new SynapticPaths(intact);
  }

  TestedNetwork intact() {
    return intact;
  }

  Path directory() {
    return directory;
  }

  /** The experiment without the tasks in which neurons were stimulated. */
  Experiment experiment() {
    return experiment;
  }

  ExperimentConfig config() {
    return experiment.config();
  }

  RecordedUnits units() {
    return units;
  }

  AttributeTable attributes() {
    return attributes;
  }

  SynapticPaths paths() {
    return paths;
  }

  PerturbationOptions options() {
    return options;
  }

  PlannedPerturbation plan(PerturbationChoice choice) {
    return PlannedPerturbation.of(choice, experiment, attributes, recorded, options.controls() > 0);
  }

  ResponseRecorder recorder(List<TimeBins> binnings, boolean correlated) {
    return new ResponseRecorder(config().time(), units.allNeurons(), binnings, correlated);
  }

  /** Pairs trials without and with a perturbation, which are {@code [task][trial]}. */
  List<TrialPairs> pairs(TimeBins bins, List<List<TrialResponse>> alone, List<List<TrialResponse>> changed) {
    boolean variable = experiment.trialCurrents().isPresent();
    return IntStream.range(0, alone.size()).mapToObj(task -> new TrialPairs(bins, alone.get(task), changed.get(task), variable)).toList();
  }

  /** Adds this number of trials of each task to those that the progress counts towards. */
  void expect(long trials) {
    total += trials * experiment.tasks().size();
  }

  /** Simulates and analyses sets of trials, in their order. {@code network}: the intact one, or one without some of its synapses. */
  void simulate(TestedNetwork network, List<TrialSet> sets) {
    int first = 0;
    long trials = 0;
    for (int end = 1; end <= sets.size(); end++) {
      trials += (long) sets.get(end - 1).trials() * experiment.tasks().size();
      if (end == sets.size() || trials >= BATCH_TRIALS || (long) (end - first) * units.allNeurons() >= BATCH_NEURONS) {
        simulateBatch(network, sets.subList(first, end));
        first = end;
        trials = 0;
      }
    }
  }

  private void simulateBatch(TestedNetwork network, List<TrialSet> sets) {
    int tasks = experiment.tasks().size();
    int allTasks = intact.experiment().tasks().size();
    List<TrialBatch.Trial> trials = new ArrayList<>();
    for (int index = 0; index < sets.size(); index++) {
      TrialSet set = sets.get(index);
      for (int trial = 0; trial < set.trials() * tasks; trial++) {
        trials.add(new TrialBatch.Trial((set.firstTrial() + trial / tasks) * allTasks + trial % tasks, trial % tasks, index));
      }
    }
    // The standard errors of effects need independent trials, so they are not antithetic.
    TrialBatch batch =
        new TrialBatch(TestRunner.stream(options.seed()), false, sets.stream().map(PerturbedNetwork::setting).toList(), trials);
    List<List<TrialResponse>> responses = new ArrayList<>();
    network.run(batch, (index, simulated) -> {
      TrialBatch.Trial trial = trials.get(index);
      TrialSet set = sets.get(trial.setting());
      int number = trial.number() / allTasks - set.firstTrial();
      KeptTrials kept = set.kept();
      if (kept != null) {
        kept.add(trial.task(), number, simulated);
      }
      set.observer().add(trial.task(), number, simulated.spikes());
      return set.recorder().responses(simulated);
    }, (response, index) -> {
      TrialSet set = sets.get(trials.get(index).setting());
      responses.add(response);
      if (responses.size() == set.trials() * tasks) {
        set.analysis().accept(IntStream.range(0, response.size()).mapToObj(binning -> byTask(responses, binning)).toList());
        responses.clear();
      }
      progress.advanced(PerturbationRunner.PHASE, ++done, total);
    });
  }

  private static TrialBatch.Setting setting(TrialSet set) {
    TrialSet.Change change = set.change().get();
    Probes probes = set.recorder().probes();
    KeptTrials kept = set.kept();
    return new TrialBatch.Setting(change.neurons(), change.feedForwardRates(), kept == null ? probes : kept.extend(probes));
  }

  /** The responses in one set of bins, {@code [task][trial]}, from trials in which the tasks take turns. */
  private List<List<TrialResponse>> byTask(List<List<TrialResponse>> trials, int binning) {
    int tasks = experiment.tasks().size();
    return IntStream.range(0, tasks)
        .mapToObj(task -> IntStream.range(0, trials.size() / tasks).mapToObj(i -> trials.get(i * tasks + task).get(binning)).toList())
        .toList();
  }
}
