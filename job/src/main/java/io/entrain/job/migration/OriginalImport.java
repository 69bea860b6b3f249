package io.entrain.job.migration;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LearningRule;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.input.MeanRate;
import io.entrain.input.SparseRates;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.SharedInputs;
import io.entrain.training.experiment.StimulusFile;
import io.entrain.training.experiment.TaskStimulus;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.initialisation.SharedInitialisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Imports a data directory of TrainSpikingNet.jl: parameters, synapses, stimulus, targets, a checkpoint and the learning curve. */
public final class OriginalImport {
  private final Path source;
  private final Path target;
  private final int threads;
  private final Consumer<String> notes;

  /**
   * What to import, and how.
   *
   * @param checkpoint as in the names of its files: {@code 100} or {@code 37i}; {@code 0}: none; null: that of the highest loop, if any
   * @param settings lines of {@code entrain.conf} that take the place of translated ones
   * @param lowerTargets whether targets are lowered, so that they ask for as many spikes as the network fires without plastic synapses
   */
  public record Options(@Nullable String checkpoint, List<String> settings, boolean lowerTargets) {
    /** The latest checkpoint, with nothing changed. */
    public static final Options DEFAULT = new Options(null, List.of(), false);
  }

  /**
   * What was imported.
   *
   * @param loop that of the checkpoint; 0 if there is none
   * @param initialised false if there were only parameters
   * @param version the version that wrote the directory; null if it has no parameters that could be read
   * @param learning the learning rule of the new directory
   */
  public record Imported(int loop, boolean initialised, @Nullable OriginalVersion version, LearningRule learning) {}

  /**
   * @param source directory of TrainSpikingNet.jl, its {@code param.jl}, or what {@code tools/export-jld2.jl} wrote. It is not changed
   * @param target data directory to create. If it has an {@code entrain.conf}, this is used instead of the original's parameters
   * @param notes receives what the user should know, one line each
   */
  public OriginalImport(Path source, Path target, int threads, Consumer<String> notes) {
    this.source = OriginalDirectory.of(source);
    this.target = target;
    this.threads = threads;
    this.notes = notes;
  }

  /**
   * Imports everything.
   *
   * @throws ConfigException if parameters cannot be used, or if there is no such checkpoint
   * @throws DataFileException if a file is missing or has other contents than the parameters say
   */
  public Imported run(Options options) {
    boolean created = !Files.exists(target);
    try {
      return importAll(options);
    } catch (DataFileException e) {
      // After invalid parameters, the directory stays, so that the user can correct them there.
      if (created) {
        removeTarget(e);
      }
      throw e;
    }
  }

  private void removeTarget(DataFileException failure) {
    try (Stream<Path> files = Files.exists(target) ? Files.walk(target) : Stream.empty()) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private Imported importAll(Options options) {
    OriginalCheckpoint chosen = OriginalCheckpoint.choose(source, options.checkpoint);
    boolean initialised = OriginalDirectory.isInitialised(source);
    boolean given = Files.exists(target.resolve(ConfigLoader.FILE_NAME));
    Optional<OriginalParameters> parameters = given ? givenParameters(options, initialised) : translateParameters(options, initialised);
    if (!initialised) {
      LearningRule rule = ConfigLoader.inspect(target).experiment().dynamics().learning().rule();
      return new Imported(0, false, OriginalDirectory.read(source).version(), rule);
    }
    ExperimentDirectory directory = ExperimentDirectory.openForInitialisation(target);
    ExperimentConfig config = directory.loaded().experiment();
    LearningRule rule = config.dynamics().learning().rule();
    Optional<OriginalVersion> version = parameters.map(OriginalParameters::version);
    version.filter(wrote -> wrote.rule() != rule).ifPresent(
        wrote -> notes.accept("training continues with another learning rule than the run had, which was learning = " + wrote.learning()));
    OriginalTables tables = new OriginalTables(source, config);
    try (RunLock _ = RunLock.forCommand(target, notes)) {
      SharedInitialisation.requireNoCheckpoints(target, config);
      writeExperiment(directory, tables, options.lowerTargets);
      if (chosen.loop() > 0) {
        writeCheckpoint(directory, tables, chosen, parameters);
      }
    }
    return new Imported(chosen.loop(), true, version.orElse(null), rule);
  }

  /** The original's parameters only serve for checks if the new directory has its own. */
  private Optional<OriginalParameters> givenParameters(Options options, boolean initialised) {
    Path file = target.resolve(ConfigLoader.FILE_NAME);
    if (!options.settings.isEmpty()) {
      throw new ConfigException("`set`: cannot be used, because " + file + " exists; change this file, or give a new directory");
    }
    if (!initialised) {
      throw new ConfigException(source + ": has no network to import, and " + file + " exists already");
    }
    notes.accept("the parameters are those of " + file);
    try {
      return OriginalParameters.read(source);
    } catch (DataFileException e) {
      notes.accept("they were not compared with the original ones: " + e.getMessage());
      return Optional.empty();
    }
  }

  private Optional<OriginalParameters> translateParameters(Options options, boolean initialised) {
    if (Files.exists(source.resolve(SavedParameters.FILE))
        && target.toAbsolutePath().normalize().equals(source.toAbsolutePath().normalize())) {
      throw new ConfigException(target + ": is the directory to import, which is never changed; give a new directory");
    }
    Optional<OriginalParameters> parameters = OriginalParameters.read(source);
    Path script = source.resolve(ParameterScript.FILE);
    if (parameters.isEmpty() && (initialised || !Files.exists(script))) {
      throw new ConfigException(
          "%s: there is no %s with the parameters of TrainSpikingNet.jl; %s".formatted(
              source, SavedParameters.FILE,
              initialised ? "write entrain.conf in the new directory yourself" : "give its data directory, or a " + ParameterScript.FILE));
    }
    Translation translation =
        parameters.map(saved -> ParameterTranslation.of(saved, initialised)).orElseGet(() -> ParameterScript.translate(script));
    String text = translation.text(options.settings);
    translation.notes().forEach(notes);
    Directories.create(target);
    AtomicFile.writeText(target.resolve(ConfigLoader.FILE_NAME), text);
    return parameters;
  }

  private void writeExperiment(ExperimentDirectory directory, OriginalTables tables, boolean lowerTargets) {
    ExperimentConfig config = directory.loaded().experiment();
    if (lowerTargets && config.dynamics().synapses().k() == 0) {
      throw new ConfigException("`lower_targets`: applies only to networks with static synapses, but K = 0");
    }
    NeuronConstants constants = ConstantsFactory.of(config, directory.plugins());
    @Nullable SynapseTable staticSynapses = config.dynamics().synapses().k() == 0 ? null : tables.staticSynapses();
    SynapseTable plasticSynapses = tables.plasticSynapses("");
    List<TaskStimulus> stimulus = new ArrayList<>();
    tables.stimulus().forEach(table -> stimulus.add(new TaskStimulus.Stored(table)));
    List<NeuronTable> targets = tables.targets();
    if (stimulus.size() != targets.size()) {
      throw new ConfigException(
          "%s: X_stim.jld2 has %d conditions, and utarg.jld2 has %d: must be as many".formatted(source, stimulus.size(), targets.size()));
    }
    List<SparseRates> rates = config.population().feedForward() > 0 ? tables.feedForwardRates() : List.of();
    InitialActivity activity = InitialPass.run(config, constants, staticSynapses, threads);
    if (lowerTargets) {
      MeanRate meanRate = new MeanRate(config, activity);
      targets.forEach(table -> lower(table, meanRate));
    } else if (staticSynapses != null) {
      notes.accept(
          "with the targets that TrainSpikingNet.jl generates, networks get worse after some hundred loops; `lower_targets` prevents this"
              + " (docs/how-to/trainspikingnet.md)");
    }
    directory.files().replace(notes, files -> {
      if (staticSynapses != null) {
        files.writeStatic(staticSynapses);
      }
      files.writePlastic(plasticSynapses, SharedInputs.of(config, plasticSynapses));
      StimulusFile.write(files, stimulus);
      files.writeTargets(targets);
      if (!rates.isEmpty()) {
        files.writeFeedForwardRates(rates);
      }
      files.writeInitial(activity, 0);
      files.writeParameters(directory.loaded());
      return files;
    });
  }

  private static void lower(NeuronTable targets, MeanRate meanRate) {
    RealArray[] rows = targets.rows();
    for (int neuron = 0; neuron < rows[0].length(); neuron++) {
      int column = neuron;
      double[] series = Arrays.stream(rows).mapToDouble(row -> row.get(column)).toArray();
      meanRate.balance(neuron, series);
      for (int row = 0; row < rows.length; row++) {
        rows[row].set(neuron, series[row]);
      }
    }
  }

  private void writeCheckpoint(
      ExperimentDirectory directory, OriginalTables tables, OriginalCheckpoint checkpoint, Optional<OriginalParameters> parameters) {
    ExperimentConfig config = directory.loaded().experiment();
    int neurons = config.population().neurons();
    NetworkTrainer network = NetworkTrainer.open(directory, List.of(new NeuronRange(0, neurons)), 1, null);
    LearnedState state = network.state();
    RealArray weights = tables.plasticSynapses(checkpoint.suffix()).weights();
    int first = 0;
    for (int neuron = 0; neuron < neurons; neuron++) {
      state.weights().set(neuron, weights, first, state.inDegree(neuron));
      first += state.inDegree(neuron);
    }
    if (state.storesCovariance()) {
      double scale = config.numerics().covariance() instanceof CovarianceConfig.Stored stored ? stored.scale() : 1;
      readCovariances(
          tables.path("P" + checkpoint.suffix()), state, scale / parameters.map(OriginalParameters::covarianceScale).orElse(scale));
    } else {
      notes.accept("PCompute = small: the spike traces of earlier updates are not imported; learning collects them again");
    }
    CheckpointStore store = new CheckpointStore(target, config.digest());
    store.setExperiment(network.experimentDigest());
    store.save(checkpoint.loop(), state, TaskCorrelations.none(network.tasks()), WeightDigest.of(state));
    boolean inTurn = parameters.filter(ParameterTranslation::isInTurn).isPresent();
    if (Files.exists(source.resolve(OriginalCurve.FILE))) {
      writeCurve(config, checkpoint.loop(), network.tasks(), inTurn);
    }
  }

  private void writeCurve(ExperimentConfig config, int lastLoop, int tasks, boolean inTurn) {
    if (tasks > 1 && !inTurn) {
      notes.accept("the learning curve was not imported, because it does not say which condition each loop has trained");
      return;
    }
    List<LoopSummary> loops;
    try {
      loops = OriginalCurve.read(source, tasks);
    } catch (DataFileException e) {
      notes.accept("the learning curve was not imported: " + e.getMessage());
      return;
    }
    try (LearningCurveFile curve = LearningCurveFile.open(target, 0, config.digest())) {
      loops.stream().filter(loop -> loop.loop() <= lastLoop).forEach(curve::append);
    }
  }

  /** {@code scale}: the ratio of the new {@code PScale} to the old one. */
  private static void readCovariances(Path file, LearnedState state, double scale) {
    try (NeuronRows covariances = NeuronRows.open(file, "P", state.neurons())) {
      for (int neuron = 0; neuron < state.neurons(); neuron++) {
        double[] triangle = Arrays.stream(covariances.triangle(neuron, state.inDegree(neuron))).map(value -> scale * value).toArray();
        if (!Arrays.stream(triangle).allMatch(Double::isFinite)) {
          throw covariances.refuse("neuron " + (neuron + 1) + " has a value that is not a finite number; import an earlier checkpoint");
        }
        state.gainState().set(neuron, RealArray.copyOf(state.gainState().precision(), triangle, triangle.length), 0, triangle.length);
      }
    }
  }
}
