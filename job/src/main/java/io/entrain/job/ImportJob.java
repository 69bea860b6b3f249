package io.entrain.job;

import io.entrain.config.LearningRule;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.job.migration.OriginalDirectory;
import io.entrain.job.migration.OriginalImport;
import io.entrain.job.migration.OriginalVersion;
import io.entrain.request.ImportRequest;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Imports a data directory of TrainSpikingNet.jl. */
public final class ImportJob {
  /**
   * What was imported.
   *
   * @param loop that of the imported checkpoint; 0: the network is untrained
   * @param initialised false if there were only parameters, so that the directory must still be initialised
   * @param original the version that wrote the directory; null if this is unknown
   * @param learning the learning rule with which training continues
   */
  public record Result(int loop, boolean initialised, @Nullable OriginalVersion original, LearningRule learning, List<Warning> warnings) {}

  private ImportJob() {}

  public static Result run(ImportRequest request, JobContext context) {
    return context.run(reporter -> run(request, reporter));
  }

  private static Result run(ImportRequest request, Reporter reporter) {
    Path directory = request.directory;
    reporter.outputs().advising("give a new directory").require(directory, ResultFiles.INITIALISATION, ResultFiles.TRAINING);
    CheckpointStore.requireOwnData(directory);
    OriginalImport.Imported imported =
        new OriginalImport(request.source, directory, reporter.context().parallelism(), note -> reporter.warn(Warning.Kind.IMPORT, note))
            .run(new OriginalImport.Options(request.restore, request.set, request.lowerTargets));
    if (imported.initialised()) {
      ProvenanceFile.replace(Provenance.of(null, null, null).created(ConfigLoader.load(directory).experiment().seed()), directory);
    }
    return new Result(imported.loop(), imported.initialised(), imported.version(), imported.learning(), reporter.warnings());
  }

  /** The directory of TrainSpikingNet.jl that a path is or belongs to; empty if it is something else. */
  public static Optional<Path> sourceAt(Path path) {
    return OriginalDirectory.isAt(path) ? Optional.of(OriginalDirectory.of(path)) : Optional.empty();
  }
}
