package io.entrain.migration;

import io.entrain.cell.NeuronConstants;
import io.entrain.checkpoint.CheckpointStore;
import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.SharedInputs;
import io.entrain.experiment.TaskStimulus;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.initialisation.InitialPass;
import io.entrain.initialisation.SharedInitialisation;
import io.entrain.linalg.RealArray;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.simulation.LearnedState;
import io.entrain.simulation.WeightDigest;
import io.entrain.training.NetworkTrainer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Imports a data directory of TrainSpikingNet.jl: parameters, synapses, stimulus, targets, and a checkpoint. */
public final class OriginalImport {
  private final Path source;
  private final Path target;
  private final int threads;
  private final Consumer<String> notes;

  /**
   * @param source directory of TrainSpikingNet.jl with plain arrays, for example as {@code tools/export-jld2.jl} writes it
   * @param target data directory to create. If it has an {@code entrain.conf}, this is used instead of the original's parameters
   * @param notes receives what the user should know, one line each
   */
  public OriginalImport(Path source, Path target, int threads, Consumer<String> notes) {
    this.source = source;
    this.target = target;
    this.threads = threads;
    this.notes = notes;
  }

  /**
   * Imports everything.
   *
   * @param checkpoint the checkpoint to import, as in the names of its files: {@code 100} or {@code 37i}; {@code 0}: none; null: that of
   *     the highest loop, if there is one
   * @return loop of the imported checkpoint; 0 if there is none
   * @throws ConfigException if parameters cannot be used, or if there is no such checkpoint
   * @throws io.entrain.files.DataFileException if a file is missing or has other contents than the parameters say
   */
  public int run(@Nullable String checkpoint) {
    OriginalCheckpoint chosen = OriginalCheckpoint.choose(source, checkpoint);
    writeParameters();
    ExperimentDirectory directory = ExperimentDirectory.openForInitialisation(target);
    ExperimentConfig config = directory.loaded().experiment();
    OriginalTables tables = new OriginalTables(source, config);
    try (RunLock _ = RunLock.forCommand(target, notes)) {
      SharedInitialisation.requireNoCheckpoints(target, config);
      writeExperiment(directory, tables);
      if (chosen.loop() > 0) {
        writeCheckpoint(directory, tables, chosen);
      }
    }
    return chosen.loop();
  }

  private void writeParameters() {
    Path file = target.resolve(ConfigLoader.FILE_NAME);
    if (Files.exists(file)) {
      notes.accept("the parameters are those of " + file);
      return;
    }
    OriginalParameters parameters = OriginalParameters.read(source);
    String text = parameters.translate();
    parameters.notes().forEach(notes);
    Directories.create(target);
    AtomicFile.writeText(file, text);
  }

  private void writeExperiment(ExperimentDirectory directory, OriginalTables tables) {
    ExperimentConfig config = directory.loaded().experiment();
    NeuronConstants constants = ConstantsFactory.of(config, directory.plugins());
    @Nullable SynapseTable staticSynapses = config.dynamics().synapses().k() == 0 ? null : tables.staticSynapses();
    SynapseTable plasticSynapses = tables.plasticSynapses("");
    List<TaskStimulus> stimulus = new ArrayList<>();
    tables.stimulus().forEach(table -> stimulus.add(new TaskStimulus.Stored(table)));
    List<NeuronTable> targets = tables.targets();
    if (stimulus.size() != targets.size()) {
      throw new ConfigException(
          "%s: X_stim.jld2 has %d tasks, and utarg.jld2 has %d: must be as many".formatted(source, stimulus.size(), targets.size()));
    }
    List<NeuronTable> rates = config.population().feedForward() > 0 ? tables.feedForwardRates() : List.of();
    InitialActivity activity = InitialPass.run(config, constants, staticSynapses, threads);
    directory.files().replace(files -> {
      if (staticSynapses != null) {
        files.writeStatic(staticSynapses);
      }
      files.writePlastic(plasticSynapses, SharedInputs.of(config, plasticSynapses));
      files.writeStimulus(stimulus);
      files.writeRows(ExperimentFiles.TARGETS, "utarg", targets, "");
      if (!rates.isEmpty()) {
        files.writeFeedForwardRates(rates);
      }
      files.writeInitial(activity, 0);
      files.writeParameters(directory.loaded());
      return files;
    });
  }

  private void writeCheckpoint(ExperimentDirectory directory, OriginalTables tables, OriginalCheckpoint checkpoint) {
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
      readCovariances(tables.path("P" + checkpoint.suffix()), state);
    } else {
      notes.accept("PCompute = small: the spike traces of earlier updates are not imported; learning collects them again");
    }
    CheckpointStore store = new CheckpointStore(target, config.digest());
    store.setExperiment(network.experimentDigest());
    store.save(checkpoint.loop(), state, TaskCorrelations.none(network.tasks()), WeightDigest.of(state));
  }

  private static void readCovariances(Path file, LearnedState state) {
    try (NeuronRows covariances = NeuronRows.open(file, "P", state.neurons())) {
      for (int neuron = 0; neuron < state.neurons(); neuron++) {
        double[] triangle = covariances.triangle(neuron, state.inDegree(neuron));
        state.gainState().set(neuron, RealArray.copyOf(state.gainState().precision(), triangle, triangle.length), 0, triangle.length);
      }
    }
  }
}
