package io.entrain.training.experiment;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.config.loading.UnfinishedFit;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.ExpectedTraces;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.input.SparseRates;
import io.entrain.input.TargetCurrents;
import io.entrain.input.TrialCurrents;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.random.NormalField;
import io.entrain.recordings.Stimulation;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An initialised experiment, read from its data directory: completely, or only the data that a range of neurons needs.
 *
 * @param tasks stimulus and targets of each task
 */
public record Experiment(ExperimentConfig config, NetworkModel model, List<TaskTables> tasks) {
  /**
   * Reads a complete experiment.
   *
   * @throws ConfigException if the directory is not initialised, or its parameters have changed since
   * @throws DataFileException if a file is missing, damaged or inconsistent
   */
  public static Experiment read(ExperimentDirectory directory) {
    Supplier<Experiment> kept = directory.kept();
    return kept != null ? kept.get() : read(directory, new NeuronRange(0, directory.loaded().experiment().population().neurons()));
  }

  /**
   * As {@link #read(ExperimentDirectory)}, but only with the synapses and tables that a range of neurons needs. If a cluster initialised
   * the directory, these are not in files and are generated again.
   */
  public static Experiment read(ExperimentDirectory directory, NeuronRange range) {
    return read(directory, range, true, ExperimentFiles::readChangePenalty);
  }

  /**
   * As {@link #read(ExperimentDirectory)}, without the static synapses and the stimulus, for a process that evaluates trials but does not
   * simulate them. The digest of the result is another one.
   */
  public static Experiment readForEvaluation(ExperimentDirectory directory) {
    NeuronRange all = new NeuronRange(0, directory.loaded().experiment().population().neurons());
    return read(directory, all, false, ExperimentFiles::readChangePenalty);
  }

  /** {@code penalty}: reads the penalty on changes of the weights, which is that of all neurons. */
  static Experiment read(
      ExperimentDirectory directory, NeuronRange range, boolean simulated, Function<ExperimentFiles, @Nullable ChangePenalty> penalty) {
    requireInitialised(directory);
    ExperimentFiles files = directory.files();
    ExperimentConfig config = files.withPopulations();
    int drawnTasks = files.drawnTasks();
    if (drawnTasks == 0) {
      return stored(config, files, directory.plugins(), range, simulated, penalty.apply(files));
    }
    ExperimentGenerator generator = new ExperimentGenerator(config, range, directory.plugins(), ProgressListener.NONE);
    NeuronConstants constants = ConstantsFactory.of(config, directory.plugins());
    return generated(
        config, constants, generator, simulated ? generator.staticSynapses() : null, files.readInitial(), drawnTasks, directory.plugins());
  }

  private static Experiment stored(
      ExperimentConfig config, ExperimentFiles files, PluginLoader plugins, NeuronRange range, boolean simulated,
      @Nullable ChangePenalty penalty) {
    @Nullable SynapseTable staticSynapses = !simulated || config.dynamics().synapses().k() == 0 ? null : files.readStatic(range);
    SynapseTable plasticSynapses = files.readPlastic(range);

    List<NeuronTable> targets = files.readRows(ExperimentFiles.TARGETS, "utarg", config.time().targetRows(), range);
    List<TaskStimulus> stimulus = simulated
        ? StimulusFile.read(files, config, plugins, range)
        : Collections.nCopies(targets.size(), new TaskStimulus.Stored(NeuronTable.empty(range)));
    List<SparseRates> rates = files.readFeedForwardRates();
    requireSameTasks(files, ExperimentFiles.STIMULUS, stimulus, targets);
    if (!config.dynamics().learning().rule().hasCopiedWeights()) {
      requireUsable(files, plasticSynapses, targets);
    }
    if (rates.size() != 1) {
      requireSameTasks(files, ExperimentFiles.FEED_FORWARD_RATES, rates, targets);
    }
    List<TaskTables> tasks = taskTables(stimulus, targets, rates, files.readStimulations(targets.size()));
    SignalTrials.read(files, targets.size(), range).forEach(trials -> tasks.set(trials.task(), tasks.get(trials.task()).with(trials)));
    Experiment experiment = of(config, ConstantsFactory.of(config, plugins), staticSynapses, plasticSynapses, penalty, tasks);
    return TrialCurrentsFile.read(files).map(currents -> experiment.withTasks(task -> task.with(currents))).orElse(experiment);
  }

  /** Checks the values, because users may have edited the files. */
  private static void requireUsable(ExperimentFiles files, SynapseTable plasticSynapses, List<NeuronTable> targets) {
    TargetRowsCheck
        .requireNumbers(
            "target", targets, neuron -> plasticSynapses.end(neuron) > plasticSynapses.begin(neuron),
            files.path(ExperimentFiles.TARGETS).toString());
  }

  private static void requireSameTasks(ExperimentFiles files, String name, List<?> tables, List<NeuronTable> targets) {
    if (tables.size() != targets.size()) {
      throw new DataFileException(
          files.path(ExperimentFiles.TARGETS), "contains " + targets.size() + " conditions",
          name + " has " + tables.size() + "; run init again");
    }
  }

  /**
   * Generates an experiment in memory.
   *
   * @param generator generator for the neurons that are needed
   * @param staticSynapses static synapses that it generated; null if there are none
   * @param activity results of the initial pass
   */
  public static Experiment generated(
      ExperimentConfig config,
      NeuronConstants constants,
      ExperimentGenerator generator,
      @Nullable SynapseTable staticSynapses,
      InitialActivity activity,
      int tasks,
      PluginLoader plugins) {
    TargetPlan plan = TargetPlan.generated(tasks);
    SynapseTable plasticSynapses = generator.plasticSynapses(plan, activity);
    List<TaskStimulus> stimulus = generator.stimulus(tasks, ExperimentGenerator.LARGEST_STIMULUS);
    TargetCurrents currents = plan.currents(config, plugins, constants, staticSynapses, activity, false, new ArrayList<>());
    List<NeuronTable> targets = generator.targets("targets", currents, tasks);
    TargetRowsCheck.requireNumbers(targets, plan, config.generators().targets().plugin());
    List<SparseRates> rates = generator.feedForwardRates(FeedForwardPlan.generated(), tasks);
    return of(config, constants, staticSynapses, plasticSynapses, null, taskTables(stimulus, targets, rates, List.of()));
  }

  /**
   * An experiment from its parts.
   *
   * @param staticSynapses null if there are none
   * @param changePenalty null if there is none
   */
  public static Experiment of(
      ExperimentConfig config,
      NeuronConstants constants,
      @Nullable SynapseTable staticSynapses,
      SynapseTable plasticSynapses,
      @Nullable ChangePenalty changePenalty,
      List<TaskTables> tasks) {
    NetworkModel model =
        new NetworkModel(
            config.time(), constants, config.numerics(), config.dynamics().learning(), staticSynapses, plasticSynapses,
            config.population(), changePenalty);
    return new Experiment(config, model, tasks);
  }

  /**
   * The tables of each task. There is a table with rates of feed-forward neurons for each, or one for all. Tasks in which neurons were
   * stimulated have the stimulus of their undisturbed task.
   */
  public static List<TaskTables> taskTables(
      List<TaskStimulus> stimulus, List<NeuronTable> targets, List<SparseRates> feedForwardRates, List<Stimulation> stimulations) {
    List<TaskTables> tasks = new ArrayList<>();
    for (int task = 0; task < targets.size(); task++) {
      SparseRates rates = feedForwardRates.get(feedForwardRates.size() == 1 ? 0 : task);
      Optional<Stimulation> stimulation = Stimulation.in(stimulations, task);
      tasks
          .add(new TaskTables(stimulus.get(stimulation.map(Stimulation::undisturbed).orElse(task)), targets.get(task), rates, stimulation));
    }
    return tasks;
  }

  /**
   * The tasks that the network is trained in. What a stimulation did is a part of couplings from single trials; learning it again, in tasks
   * of their own, would only blur the mean responses.
   */
  public List<TaskTables> trainedTasks() {
    return tasks.stream().filter(task -> task.stimulation().isEmpty() || isTrained(task.stimulation().get(), model.changePenalty() != null))
        .toList();
  }

  /** Whether the task of a stimulation is among the {@link #trainedTasks}. */
  public static boolean isTrained(Stimulation stimulation, boolean coupled) {
    return stimulation.learned() && !coupled;
  }

  /** Whether neurons were stimulated in some tasks. */
  public boolean hasStimulations() {
    return tasks.stream().anyMatch(task -> task.stimulation().isPresent());
  }

  /** The stimulations of the last tasks. */
  public List<Stimulation> stimulations() {
    return tasks.stream().flatMap(task -> task.stimulation().stream()).toList();
  }

  /** The same experiment without the tasks in which neurons were stimulated. Its digest is another one. */
  public Experiment undisturbed() {
    return new Experiment(config, model, tasks.stream().filter(task -> task.stimulation().isEmpty()).toList());
  }

  /** The same experiment with other initial plastic synapses. */
  public Experiment withPlasticSynapses(SynapseTable plastic) {
    return of(config, model.constants(), model.staticSynapses(), plastic, model.changePenalty(), tasks);
  }

  /** The same experiment with another penalty on changes of the weights. */
  public Experiment with(ChangePenalty penalty) {
    return of(config, model.constants(), model.staticSynapses(), model.plasticSynapses(), penalty, tasks);
  }

  /** The same experiment with a change to each task. */
  public Experiment withTasks(UnaryOperator<TaskTables> change) {
    return new Experiment(config, model, tasks.stream().map(change).toList());
  }

  /** The currents that vary between trials, which all tasks share; empty if there are none. */
  public Optional<TrialCurrents> trialCurrents() {
    return tasks.getFirst().trialCurrents();
  }

  /** The single trials of each task; empty if the network gets no signals. */
  public List<SignalTrials> signalTrials() {
    return tasks.stream().flatMap(task -> task.signals().stream()).toList();
  }

  /** The mean spike traces of the feed-forward neurons at each update of the weights in a task, 1/ms. */
  public List<double[]> expectedInputTraces(TaskTables task) {
    TimeConfig time = config.time();
    RandomTrialInputs trial = new RandomTrialInputs(config, model.constants(), "expected", 0, task);
    ExpectedTraces expected = new ExpectedTraces(model);
    expected.begin();
    List<double[]> traces = new ArrayList<>();
    for (int step = time.nextUpdate(0); step <= time.steps(); step = time.nextUpdate(step)) {
      traces.add(expected.advanceTo(step, trial).clone());
    }
    return traces;
  }

  /** The stimulations as a table with rows for the beginning, the end and any current of each; 0 for neurons that are not stimulated. */
  private static NeuronTable table(List<Stimulation> stimulations, int neurons) {
    List<RealArray> rows = new ArrayList<>();
    for (Stimulation each : stimulations) {
      for (double value : DoubleStream.concat(DoubleStream.of(each.fromMs() + 1, each.toMs() + 1), each.current().stream()).toArray()) {
        double[] row = Vectors.of(neurons, neuron -> each.stimulates(neuron) ? value : 0);
        rows.add(new RealArray.Float64(row));
      }
    }
    return new NeuronTable(new NeuronRange(0, neurons), rows.toArray(RealArray[]::new));
  }

  /** Whether a neuron has plastic synapses. It must be in the range that was read. */
  public boolean isTrained(int neuron) {
    SynapseTable plasticSynapses = model.plasticSynapses();
    return plasticSynapses.end(neuron) > plasticSynapses.begin(neuron);
  }

  /**
   * The digest of all synapses and tables that were read. Every part of a network has the rates of the feed-forward neurons, the penalty on
   * changes of weights, the stimulated neurons and the trial currents; the first part counts them, as a stimulus.
   */
  public ExperimentDigest digest() {
    List<LongUnaryOperator> inputs = new ArrayList<>();
    tasks.forEach(task -> inputs.add(task.stimulus()::digest));
    if (model.plasticSynapses().rows().from() == 0) {
      tasks.stream().map(TaskTables::feedForwardRates).distinct().forEach(rates -> inputs.add(row -> ExperimentDigest.of(row, rates)));
      ChangePenalty penalty = model.changePenalty();
      if (penalty != null) {
        // A factor of 1 adds nothing, so that networks that were stored without one keep their digest.
        inputs.add(row -> ExperimentDigest.of(row, penalty.elements()) + Double.doubleToLongBits(penalty.feedForwardFactor() - 1));
      }
      List<Stimulation> stimulations = stimulations();
      if (!stimulations.isEmpty()) {
        inputs.add(row -> ExperimentDigest.of(row, table(stimulations, config.population().neurons())));
      }
      trialCurrents().ifPresent(currents -> inputs.add(row -> ExperimentDigest.of(row, currents)));
      signalTrials().forEach(trials -> inputs.add(trials::digest));
    }
    long sum = 0;
    for (int i = 0; i < inputs.size(); i++) {
      long earlierTasks = Math.min(i, tasks.size());
      long rows = earlierTasks * config.time().stimulusRows() + (i - earlierTasks) * config.time().feedForwardRows();
      sum += inputs.get(i).applyAsLong(rows);
    }
    return ExperimentDigest.of(
        sum,
        Stream.concat(tasks.stream().map(TaskTables::targets), signalTrials().stream().flatMap(trials -> trials.targets().stream()))
            .toList(),
        model.staticSynapses(),
        model.plasticSynapses(),
        model.constants().noise().isPresent() ? NormalField.version(model.numerics().state()) : NormalField.FIRST_VERSION);
  }

  /**
   * Checks that a directory is initialised and that its parameters have not changed since.
   *
   * @throws ConfigException if it is not initialised, or naming each parameter that has changed
   */
  public static void requireInitialised(ExperimentDirectory directory) {
    Path path = directory.path();
    ExperimentFiles files = directory.files();
    if (!directory.visibilityTimeout().waitUntil(files::complete)) {
      UnfinishedFit.refuse(path);
      throw new ConfigException(path + ": not initialised; run 'entrain init " + path + "' first, or submit it to a cluster with --init");
    }
    Path record = files.path(ExperimentFiles.PARAMETERS);
    List<String> differences;
    try {
      differences = ParameterSnapshot.parse(Files.readString(record)).differences(directory.loaded().parameters());
    } catch (IOException e) {
      throw new ConfigException(record + ": cannot be read: " + IoFailures.reason(e), e);
    } catch (ConfigException e) {
      throw new ConfigException(record + ": is damaged: it does not contain the recorded parameters; run 'entrain init' again", e);
    }
    if (!differences.isEmpty()) {
      throw new ConfigException(
          "%s: parameters changed since it was initialised: %s; change them back, or run 'entrain init' again"
              .formatted(path, String.join("; ", differences)));
    }
  }
}
