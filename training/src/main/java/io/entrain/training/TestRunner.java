package io.entrain.training;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.InputLists;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.files.Directories;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.TargetRates;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.CountCorrelations;
import io.entrain.training.metrics.FiringRate;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.ScoredTasks;
import io.entrain.training.metrics.SourceCurrents;
import io.entrain.training.metrics.SpikeFile;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.SpikeLog;
import io.entrain.training.metrics.SpikeTotals;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.ResultFiles;
import io.entrain.training.readout.OutputsFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs trials without learning, several in parallel, and records the chosen neurons and the correlations of all. */
public final class TestRunner {
  /** Neurons for figures are chosen in the first trials of each task, which are simulated in advance. Shorter tests choose none. */
  private static final int CHOICE_TRIALS = 10;
  /** The random numbers of test trials, and of the pairs of trials of perturbations. */
  public static final String STREAM = "test";

  private final TestedNetwork network;
  private final Path directory;
  private final Experiment experiment;
  private final ExperimentConfig config;
  private final RecordedUnits units;
  private int[] chosen;
  private final List<SpikeTotals> spikeTotals;
  private final OverviewRecorder overview;
  private final @Nullable IntracellularRecorder intracellular;
  private final TestOptions options;
  private final ProgressListener progress;
  private final AtomicInteger done = new AtomicInteger();
  /** Plastic current by area, for each task; empty if fewer than two areas are known. */
  private List<SourceCurrents> sources = List.of();
  /** Spikes that are written to a file of their own; null: none. */
  private @Nullable SpikeLog spikes;

  TestRunner(Path directory, TestedNetwork network, TestOptions options, ProgressListener progress) {
    IntracellularRecorder.Choice sampled = options.intracellular();
    this.network = network;
    this.directory = directory;
    experiment = network.experiment();
    this.config = experiment.config();
    this.options = options;
    this.progress = progress;
    units = RecordedUnits.of(config);
    chosen = chosen();
    spikeTotals = experiment.tasks().stream().map(_ -> new SpikeTotals(experiment.model())).toList();
    overview = new OverviewRecorder(network, options.allRates());
    intracellular = sampled == null ? null : new IntracellularRecorder(config, sampled, options.trials(), experiment.tasks().size());
  }

  /** A trial, the number of spikes of all neurons, and how long its simulation took. */
  private record TimedTrial(TestResults.Trial trial, int[] counts, double seconds) {}

  /**
   * Runs the trials, and then {@code beforeWriting}. Replaces the test in a folder, with spikes and potentials if the options ask for them.
   * The other files of the earlier test go before {@code test.h5} is replaced, and the new ones follow it, so a killed process leaves
   * files of one test only.
   */
  public TestResults run(Path folder, Runnable beforeWriting, TrainingListener listener) {
    int trials = TrialBatch.count(options.trials(), experiment.tasks().size());
    TestOptions.SpikeOutput output = options.spikes();
    TimeConfig time = config.time();
    try (SpikeLog log = output == null
        ? null
        : new SpikeLog(folder.resolve(output.format().fileName()), trials, recorded(output.neurons()), time.steps(), time.dtMs())) {
      spikes = log;
      TestResults results = runTrials(listener);
      beforeWriting.run();
      removeEarlier(folder);
      TestResultsFile.write(folder.resolve(TestResultsFile.NAME), results);
      if (output != null && log != null) {
        SpikeFile.Origin origin = new SpikeFile.Origin(
            config.digest(), results.weightsId(), options.trials(), results.timing().stimOffMs(), results.balances(), units,
            isAntithetic());
        SpikeFile.write(
            folder.resolve(output.format().fileName()), output.format(), log, origin,
            () -> NeuronAttributes.labels(directory, units.allNeurons()));
      }
      if (intracellular != null) {
        intracellular.write(folder, results.weightsId());
      }
      Optional.ofNullable(options.outputs())
          .ifPresent(outputs -> OutputsFile.writeOfTest(folder, outputs, experiment, results.weightsId()));
      return results;
    }
  }

  /** The files in a folder that go with its test. Comparisons read {@code spikes.h5}, so it stays until a test saves another one. */
  public static List<Path> dependentFiles(Path folder) {
    List<Path> files = new ArrayList<>(ResultFiles.TEST_FIGURES.in(folder));
    files.addAll(IntracellularRecorder.FILES.in(folder));
    files.addAll(ResultFiles.OUTPUTS.in(folder));
    for (SpikeFormat format : SpikeFormat.values()) {
      if (format != SpikeFormat.SONATA) {
        files.addAll(ResultFiles.spikes(format.fileName()).in(folder));
      }
    }
    return files;
  }

  private void removeEarlier(Path folder) {
    dependentFiles(folder).forEach(Directories::remove);
    TestOptions.SpikeOutput output = options.spikes();
    if (output != null) {
      ResultFiles.spikes(output.format().fileName()).removeFrom(folder, List.of());
    }
  }

  private boolean isAntithetic() {
    return options.sampling() == TestOptions.Sampling.ANTITHETIC
        && experiment.trialCurrents().filter(TrialCurrents::fluctuates).isPresent();
  }

  /** The random numbers of trials with a seed; null: the usual ones. */
  public static String stream(@Nullable Long seed) {
    return seed == null ? STREAM : STREAM + " with seed " + seed;
  }

  private boolean[] recorded(int @Nullable [] neurons) {
    boolean[] recorded = new boolean[units.allNeurons()];
    Arrays.fill(recorded, neurons == null);
    for (int neuron : neurons == null ? new int[0] : required(neurons, recorded.length)) {
      recorded[neuron] = true;
    }
    return recorded;
  }

  private TestResults runTrials(TrainingListener listener) {
    int tasks = experiment.tasks().size();
    WeightsId weights = network.weightsId();
    AttributeTable attributes = NeuronAttributes.read(directory, units.allNeurons());
    int[] shown = options.neurons() == null ? shown(attributes) : new int[0];
    chosen = IntStream.concat(Arrays.stream(chosen), Arrays.stream(shown)).distinct().toArray();
    sources = sources(attributes);
    List<TimedTrial> trials = new ArrayList<>();
    Map<Integer, ConditionSums> sums = runAll(trials, listener);
    TargetRates targetRates = network.targetRates(chosen);
    SynapseTable plastic = experiment.model().plasticSynapses();
    InputLists inputs = new InputLists(plastic, plastic.rows(), Sharing.OF_INPUTS);
    int[] heldOut = targetRates.recorded() ? NeuronAttributes.heldOut(attributes) : new int[0];
    TargetRates heldOutRates = network.targetRates(heldOut);
    List<TestResults.Task> results = new ArrayList<>();
    List<TestCorrelations> ofNetwork = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      int first = task;
      List<TimedTrial> ofTask = IntStream.range(0, options.trials()).mapToObj(trial -> trials.get(trial * tasks + first)).toList();
      Map<String, float[][]> means = sources.isEmpty() ? Map.of() : sources.get(task).means();
      results.add(new TestResults.Task(targets(task), targetRates.hz()[task], ofTask.stream().map(TimedTrial::trial).toList(), means));
      List<ConditionSums> summed = TrialBatch.sumsOf(sums, task, tasks);
      TestCorrelations trained = correlations(task, summed, countCorrelations(ofTask, inputs));
      ofNetwork.add(heldOut.length == 0 ? trained : trained.withHeldOut(summed, heldOut, heldOutRates.hz()[task]));
    }
    TimeConfig time = config.time();
    return new TestResults(
        chosen,
        new TestResults.Timing(time.steps(), time.dtMs(), time.stimOffMs(), time.learnEveryMs()),
        config.dynamics().learning().correlatedCurrent(),
        targetRates.recorded(),
        results,
        ScoredTasks.in(directory, tasks),
        ofNetwork,
        network.balances(spikeTotals),
        weights.loop(),
        config.digest(),
        attributes,
        overview.overview(shown, attributes),
        weights.digest());
  }

  /** Chooses neurons for figures by how well they follow their targets in the first trials of the test. None with few trials or signals. */
  private int[] shown(AttributeTable attributes) {
    int tasks = experiment.tasks().size();
    int trials = CHOICE_TRIALS * tasks;
    if (options.trials() < CHOICE_TRIALS || !experiment.signalTrials().isEmpty()) {
      return new int[0];
    }
    Map<Integer, ConditionSums> sums = network.run(
        TrialBatch.of(stream(options.seed()), isAntithetic(), CHOICE_TRIALS, tasks).with(Probes.SPIKES.withSums()), (index, _) -> index,
        (_, index) -> progress.advanced("choosing neurons to show", index + 1, trials));
    List<double[]> fits = IntStream.range(0, tasks)
        .mapToObj(task -> correlations(task, TrialBatch.sumsOf(sums, task, tasks), Optional.empty()).meanOfTrials()).toList();
    double[] mean = Vectors.of(
        units.allNeurons(), neuron -> fits.stream().allMatch(task -> Double.isNaN(task[neuron]))
            ? Double.NaN
            : fits.stream().mapToDouble(task -> Double.isNaN(task[neuron]) ? 0 : task[neuron]).average().orElse(Double.NaN));
    return ShownNeurons.choose(mean, attributes, config.seed());
  }

  /**
   * The correlations of the neurons whose currents follow their targets all the time. Hidden neurons are not scored. With signals, no
   * neuron is, because the targets of a task are only the mean of those of its trials.
   */
  private TestCorrelations correlations(int task, List<ConditionSums> sums, Optional<CountCorrelations> counts) {
    TaskTables tables = experiment.tasks().get(task);
    IntPredicate followers =
        neuron -> tables.signals().isEmpty() && !units.isHidden(neuron) && experiment.isTrained(neuron) && !tables.isHeld(neuron);
    return TestCorrelations.of(sums, tables.targets(), followers, counts);
  }

  private List<SourceCurrents> sources(AttributeTable attributes) {
    if (!attributes.has(TestResults.AREA)) {
      return List.of();
    }
    int feedForward = experiment.model().feedForward();
    String[] areaOf = new String[attributes.rows() + feedForward];
    Arrays.setAll(areaOf, neuron -> neuron < attributes.rows() ? units.group(attributes, TestResults.AREA, neuron) : "feed-forward");
    List<String> areas = Arrays.stream(areaOf).distinct().sorted().toList();
    int[] indices = Arrays.stream(areaOf).mapToInt(areas::indexOf).toArray();
    return areas.size() < 2
        ? List.of()
        : experiment.tasks().stream().map(_ -> new SourceCurrents(experiment.model(), network.weights(), chosen, areas, indices))
            .toList();
  }

  private static Optional<CountCorrelations> countCorrelations(List<TimedTrial> trials, InputLists inputs) {
    return trials.size() > 1 && inputs.isShared()
        ? Optional.of(CountCorrelations.of(trials.stream().map(TimedTrial::counts).toArray(int[][]::new), inputs.listOfNeuron()))
        : Optional.empty();
  }

  private int[] chosen() {
    int neurons = units.allNeurons();
    int[] chosen = options.neurons();
    if (chosen == null) {
      chosen = new int[Math.min(config.samples().examples(), units.count())];
      Arrays.setAll(chosen, neuron -> neuron);
    }
    return required(chosen, neurons);
  }

  private static int[] required(int[] chosen, int neurons) {
    for (int neuron : chosen) {
      if (neuron < 0 || neuron >= neurons) {
        throw new ConfigException("neuron %d: must be 1 to %d".formatted(neuron + 1, neurons));
      }
    }
    if (Arrays.stream(chosen).distinct().count() != chosen.length) {
      throw new ConfigException("neurons to record: each may be given only once");
    }
    return chosen;
  }

  /** Runs all trials of all tasks, adds them to a list in order of trial, then task, and returns the sums of each task. */
  private Map<Integer, ConditionSums> runAll(List<TimedTrial> trials, TrainingListener listener) {
    int tasks = experiment.tasks().size();
    Probes probes = Probes.SPIKES.withInputSpikes().withSums().withAverages(chosen)
        .with(intracellular == null ? Probes.Sampling.NONE : intracellular.sampling());
    TrialBatch batch = TrialBatch.of(stream(options.seed()), isAntithetic(), options.trials(), tasks).with(probes);
    progress.advanced("trials", 0, batch.trials().size());
    return network.run(batch, (index, simulated) -> {
      TimedTrial result = evaluate(index % tasks, index / tasks, simulated);
      progress.advanced("trials", done.incrementAndGet(), batch.trials().size());
      return result;
    }, (trial, index) -> {
      trials.add(trial);
      listener.trialCompleted(index / tasks, index % tasks, trial.seconds());
    });
  }

  /** {@code trial}: its number among those of its task. */
  private TimedTrial evaluate(int task, int trial, SimulatedTrial simulated) {
    spikeTotals.get(task).add(simulated);
    overview.add(task, simulated.spikes());
    SpikeLog log = spikes;
    if (log != null) {
      log.add(task * options.trials() + trial, simulated.spikes());
    }
    if (intracellular != null) {
      intracellular.add(task, trial, simulated);
    }
    Optional.ofNullable(options.outputs()).ifPresent(outputs -> outputs.add(experiment, task, trial, simulated.spikes()));
    if (!sources.isEmpty()) {
      sources.get(task).add(trial, simulated);
    }
    int[] counts = simulated.spikes().counts(units.allNeurons());
    double rate = FiringRate.hz(counts, 0, units.count(), config.time().dtMs(), config.time().steps());
    int[][] spikeSteps = simulated.spikes().stepsOf(chosen, units.allNeurons());
    return new TimedTrial(new TestResults.Trial(simulated.averages(), spikeSteps, rate), counts, simulated.seconds());
  }

  private float[][] targets(int task) {
    NeuronTable table = experiment.tasks().get(task).targets();
    float[][] targets = new float[config.time().targetRows()][chosen.length];
    for (int row = 0; row < targets.length; row++) {
      for (int i = 0; i < chosen.length; i++) {
        targets[row][i] = experiment.isTrained(chosen[i]) ? (float) table.get(row, chosen[i]) : Float.NaN;
      }
    }
    return targets;
  }
}
