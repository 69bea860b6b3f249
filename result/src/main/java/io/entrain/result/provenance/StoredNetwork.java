package io.entrain.result.provenance;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.parallel.Lazy;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The data directory of a job. Its parameters, its provenance and the state of its results are read when they are first needed, and then
 * shared by all steps of the job. A step that changes the provenance or the checkpoints passes on a new object. Thread-safe.
 */
public final class StoredNetwork {
  private final Path path;
  private final Lazy<ExperimentDirectory> directory;
  private final Lazy<Provenance> provenance;
  private final Lazy<StoredResults> results;

  private StoredNetwork(Path path, Supplier<ExperimentDirectory> opener) {
    this.path = path;
    directory = new Lazy<>(opener);
    provenance = new Lazy<>(() -> ProvenanceFile.read(path));
    results = new Lazy<>(() -> StoredResults.in(path, config().digest()));
  }

  /** The network in a directory. Unlike {@link ExperimentDirectory#open}, this never draws a seed. */
  public static StoredNetwork in(Path path) {
    return new StoredNetwork(path, () -> ExperimentDirectory.local(path, ConfigLoader.inspect(path)));
  }

  /** The network in a directory whose parameters have been read. */
  public static StoredNetwork in(ExperimentDirectory directory) {
    return new StoredNetwork(directory.path(), () -> directory);
  }

  public Path path() {
    return path;
  }

  public ExperimentDirectory directory() {
    return directory.get();
  }

  public ExperimentConfig config() {
    return directory().loaded().experiment();
  }

  public Provenance provenance() {
    return provenance.get();
  }

  public StoredResults results() {
    return results.get();
  }
}
