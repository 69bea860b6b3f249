package io.entrain.job;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.migration.OriginalImport;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Imports a data directory of TrainSpikingNet.jl. */
public final class ImportJob {
  /** {@code checkpoint}: as in the names of the original's files, such as {@code 37i}; null: the latest. */
  public record Request(Path source, Path directory, @Nullable String checkpoint) {}

  /** {@code loop}: that of the imported checkpoint; 0: the network is untrained. */
  public record Result(int loop, List<Warning> warnings) {}

  private ImportJob() {}

  public static Result run(Request request, JobContext context) {
    Reporter reporter = new Reporter(context);
    Path directory = request.directory();
    int loop = new OriginalImport(request.source(), directory, context.parallelism(), note -> reporter.warn(Warning.Kind.IMPORT, note))
        .run(request.checkpoint());
    ProvenanceFile.replace(Provenance.of(null, null, null).created(ConfigLoader.load(directory).experiment().seed()), directory);
    return new Result(loop, reporter.warnings());
  }
}
