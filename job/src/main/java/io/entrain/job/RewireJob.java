package io.entrain.job;

import io.entrain.analysis.LearnedReader;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import io.entrain.files.RunLock;
import io.entrain.network.EdgeList;
import io.entrain.recordings.synapse.EdgeFile;
import io.entrain.recordings.synapse.SynapseSource;
import io.entrain.request.RewireRequest;
import io.entrain.result.Words;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.Rewiring;
import io.entrain.training.metrics.RecordedUnits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Makes a data directory whose network begins with the changed weights of another one. It appears complete or not at all, and the same
 * request leaves it as it is.
 */
public final class RewireJob {
  /** {@code origin}: describes the network whose weights were changed. */
  public record Result(Path directory, String origin, List<Warning> warnings) {}

  private RewireJob() {}

  public static Result run(RewireRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> run(request, reporter));
  }

  private static Result run(RewireRequest request, Reporter reporter) {
    if (!Files.isDirectory(request.directory) || !Rewiring.isResult(request.directory)) {
      requireNew(request.directory);
    }
    Checkpoints.requireUsable(request.original, RestorePoint.ofOption(request.restore));
    ExperimentDirectory original = ExperimentDirectory.open(request.original);
    ExperimentConfig config = original.loaded().experiment();
    Function<SynapseSource, EdgeList> read = source -> EdgeFile.read(source).in(
        NeuronAttributes.read(original.path(), RecordedUnits.of(config).allNeurons()), config.population().feedForward(),
        config.time().synapticDelayMs(), reporter::warn);
    EdgeList plastic = SynapseSource.of("wiring", request.wiring, request.wiringColumns, request.wiringAxes).map(read).orElse(null);
    EdgeList fixed = SynapseSource.of("static_wiring", request.staticWiring, request.staticWiringColumns, request.staticWiringAxes)
        .map(read).orElse(null);
    Experiment experiment = reporter.during("reading the network", () -> Experiment.read(original));
    LearnedReader.Restored learned = new LearnedReader(original, reporter::warn)
        .restore(experiment, Checkpoints.chosenOrLatest(original, RestorePoint.ofOption(request.restore)));
    Experiment changed = new Rewiring(experiment.withPlasticSynapses(learned.synapses())).with(plastic, fixed);
    String origin = "the " + Words.network(learned.loop()) + " in " + request.original;
    if (!Rewiring.isStored(changed, request.directory)) {
      requireNew(request.directory);
      write(original, changed, origin, request.directory.toAbsolutePath().normalize(), reporter);
    }
    return new Result(request.directory, origin, reporter.warnings());
  }

  private static void write(ExperimentDirectory original, Experiment changed, String origin, Path target, Reporter reporter) {
    Path workspace = target.resolveSibling("." + target.getFileName() + ".rewiring");
    Directories.create(workspace);
    try (RunLock _ = RunLock.forCommand(workspace, reporter::warn)) {
      Path draft = workspace.resolve("network");
      Directories.remove(draft); // that of a killed process
      try {
        Rewiring.write(original, changed, withParameters(draft, original), origin, ProvenanceFile.writer(provenance(original), target));
        requireNew(target);
        RetryingFiles.deleteIfExists(target);
        RetryingFiles.move(draft, target);
        AtomicFile.forceDirectory(Directories.of(target));
      } catch (IOException e) {
        throw IoFailures.writing(target, e);
      } finally {
        Directories.remove(draft);
      }
    }
    Directories.remove(workspace);
  }

  private static void requireNew(Path directory) {
    if (Files.exists(directory) && !(Files.isDirectory(directory) && NewParameterFile.isEmpty(directory))) {
      throw new ConfigException(directory + ": has other contents, and is not replaced; give a new directory");
    }
  }

  private static ExperimentDirectory withParameters(Path draft, ExperimentDirectory original) {
    BaseParameters base = BaseParameters.of(original.path());
    GivenSettings seed = new GivenSettings("the original", List.of("seed = " + original.loaded().experiment().seed()));
    base.copyTo(draft, seed, "# The parameters of the network whose changed weights this one begins with.\n", NeuronAttributes.FILE);
    return ExperimentDirectory.openForInitialisation(draft, base.inCopy(seed));
  }

  /** The new network has the targets of the original, but no selected checkpoint, and so no score. */
  private static Provenance provenance(ExperimentDirectory original) {
    Provenance known = ProvenanceFile.read(original.path());
    return new Provenance(
        null, null, known.sources(), known.recording(), known.heldOutFold(), known.fit(), known.pilotRun(), null, null, null);
  }
}
