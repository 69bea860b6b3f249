package io.entrain.training.checkpoint;

import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.network.NeuronRange;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes and reads the checkpoints of a data directory. Keeps the newest two and the best one. Other processes may read checkpoints at any
 * time.
 *
 * <p>The checkpoint of loop 100 consists of {@code wpWeightIn-ckpt100.h5}, {@code P-ckpt100.h5} (continued in {@code P-ckpt100-2.h5} and so
 * on if it is large) and the manifest {@code ckpt100.json}. The manifest is written last, and lists the other files with their checksums.
 * {@code ckpt-best.json} contains the loop of the best checkpoint. If several processes train a network, each writes a part. Then the file
 * names contain the number of the epoch and the first neuron of the part, as in {@code P-ckpt100-r7-n2048.h5}, and the manifest is
 * {@code ckpt100-r7.json}. A writer never changes files of later epochs.
 *
 * <p>{@link CheckpointNames} has all names, {@link CheckpointCatalog} chooses among checkpoints, {@link CheckpointDirectory} moves and
 * deletes their files.
 *
 * <p>Not thread-safe. Does blocking I/O.
 */
public final class CheckpointStore {
  private static final long FILE_BYTES = 512L << 20;

  private final CheckpointDirectory directory;
  private final String parametersDigest;
  private final CheckpointWriter writer;
  private final CheckpointCatalog catalog;
  private final VisibilityTimeout timeout;
  /** Digest of the current data; empty if it is unknown, and then it is not compared. */
  private Optional<ExperimentDigest> experiment = Optional.empty();

  /** For a directory that only this process writes to. Does not wait for missing files. */
  public CheckpointStore(Path dataDirectory, String parametersDigest) {
    this(dataDirectory, parametersDigest, FILE_BYTES, VisibilityTimeout.NONE);
  }

  CheckpointStore(Path dataDirectory, String parametersDigest, long fileBytes, VisibilityTimeout timeout) {
    this.directory = new CheckpointDirectory(dataDirectory);
    this.parametersDigest = parametersDigest;
    this.writer = new CheckpointWriter(dataDirectory, parametersDigest, fileBytes);
    this.catalog = new CheckpointCatalog(directory, parametersDigest);
    this.timeout = timeout;
  }

  /**
   * For a directory that several machines write to. Waits for files that are not visible yet, because network file systems may show them
   * some seconds late.
   */
  public static CheckpointStore shared(Path dataDirectory, String parametersDigest) {
    return new CheckpointStore(dataDirectory, parametersDigest, FILE_BYTES, VisibilityTimeout.SHARED);
  }

  /**
   * Sets the digest of the data that the network is trained with. New checkpoints contain it, and {@link #load} rejects checkpoints that
   * contain another one.
   */
  public void setExperiment(ExperimentDigest digest) {
    experiment = Optional.of(digest);
  }

  /**
   * Checks that a checkpoint has the digest that was set by {@link #setExperiment}.
   *
   * @throws DataFileException naming the data that has changed
   */
  public void requireSameExperiment(CheckpointId id) {
    requireSameExperiment(directory.manifest(id));
  }

  private void requireSameExperiment(Manifest manifest) {
    experiment.ifPresent(reader(manifest)::requireExperiment);
  }

  /**
   * Saves the state after {@code loop} as the only writer, then deletes old checkpoints. When this method returns, the checkpoint is on
   * disk. If it throws, all earlier checkpoints still exist.
   *
   * @param state not modified
   * @throws DataFileException naming the file that cannot be written, and the newest checkpoint that still exists
   */
  public Checkpoint save(int loop, LearnedState state, TaskCorrelations correlations, long weightsDigest) {
    CheckpointId id = new CheckpointId(loop, 0);
    return publish(id, () -> {
      directory.deleteUnfinished(catalog.effectiveEpoch(0));
      CheckpointPart whole = writePart(id, new NeuronRange(0, state.neurons()), state);
      return manifest(id, List.of(whole), LearnedFormat.of(state), correlations, weightsDigest);
    }, () -> {});
  }

  /**
   * Writes the data files of a range of neurons, while other processes write those of the others. Changes no other files. The files have no
   * effect until {@link #publish} is called.
   *
   * @param state state of the network, or of a part that contains the range; not modified
   * @throws DataFileException naming the file that cannot be written; files that were already written are deleted
   */
  public CheckpointPart writePart(CheckpointId id, NeuronRange range, LearnedState state) {
    long save = directory.holds(id) ? catalog.nextSequence() : 0;
    return writer.write(id, save, range, state);
  }

  /**
   * Writes the manifest of a checkpoint whose parts are all on disk, which makes it valid. Then deletes old checkpoints and remains of
   * failed writes, except files of later epochs. Must not be called while a process writes parts of this epoch.
   *
   * @param parts all parts; each neuron must be in exactly one
   * @param beforeCleanup called after the checkpoint has become valid and before old ones are deleted, so that the caller can record that
   *        training continues from this one; if it throws, nothing is deleted and the exception is passed on
   * @throws DataFileException if a part is missing, damaged or belongs to another checkpoint, if a neuron is in no part or in several, or
   *         if the manifest cannot be written
   */
  public Checkpoint publish(
      CheckpointId id, List<CheckpointPart> parts, LearnedFormat format, TaskCorrelations correlations, long weightsDigest,
      Runnable beforeCleanup) {
    return publish(id, () -> manifest(id, parts, format, correlations, weightsDigest), beforeCleanup);
  }

  /**
   * Deletes the remains of failed writes, except files of later epochs, so that there is room for the next checkpoint. Must not be called
   * while a process writes parts of this epoch.
   */
  public void deleteUnfinished(long epoch) {
    directory.deleteUnfinished(catalog.effectiveEpoch(epoch));
  }

  /**
   * Deletes the data files of checkpoints whose manifests were deleted by the user. Must not be called during training.
   *
   * @throws IllegalStateException if there is a checkpoint with a manifest
   */
  public void deleteOrphanedFiles() {
    if (highestLoop().isPresent()) {
      throw new IllegalStateException("there are checkpoints in " + directory.path());
    }
    directory.removeAll();
  }

  /** Moves the checkpoints after a loop to a new folder in the data directory, which is returned. Must not be called during training. */
  public Path setAsideAfter(int loop) {
    return directory.setAsideAfter(loop);
  }

  /** Creates the next folder {@code earlier-N} of a data directory. */
  public static Path newEarlierFolder(Path directory) {
    try {
      return CheckpointDirectory.newFolder(directory);
    } catch (IOException e) {
      throw IoFailures.writing(directory, e);
    }
  }

  /** Refuses a directory in which a file of the user is named like a part of a checkpoint. It would be taken for a failed write. */
  public static void requireOwnData(Path dataDirectory) {
    if (Files.isDirectory(dataDirectory)) {
      new CheckpointDirectory(dataDirectory).unpaired().forEach(file -> OutputCheck.PLAIN.require(file, ResultFiles.CHECKPOINT));
    }
  }

  /** Marks a saved checkpoint as the best one. The previous best one is deleted unless it is one of the newest two. */
  public void markBest(CheckpointId id) {
    directory.manifest(id);
    directory.markBest(new BestMark(id, catalog.effectiveEpoch(id.epoch())));
    catalog.prune(catalog.effectiveEpoch(id.epoch()));
  }

  /**
   * Deletes all checkpoints of these parameters except that of one loop and the newest one, from which training continues. If one was
   * marked as the best, that of the loop takes the mark. Must not be called during training.
   */
  public void keepOnly(int loop) {
    catalog.keepOnly(loop);
  }

  /** All checkpoints of these parameters with an intact manifest, newest first; one per loop. */
  public List<Checkpoint> list() {
    return catalog.ownLoops().stream().map(Manifest::checkpoint).toList();
  }

  /** As {@link #list}, with what is known of the files. A checkpoint that is deleted at this moment may be missing. */
  public List<SavedCheckpoint> saved() {
    Optional<CheckpointId> best = catalog.best(_ -> {});
    return catalog.ownLoops().stream()
        .flatMap(
            manifest -> directory.saved(manifest.id()).stream().map(
                time -> new SavedCheckpoint(
                    manifest.checkpoint(), time, manifest.files().all().mapToLong(file -> file.file().size()).sum(),
                    best.equals(Optional.of(manifest.id())))))
        .toList();
  }

  /**
   * The checkpoint that was marked as the best, if it has these parameters. If the mark is damaged, the one with the highest correlation.
   *
   * @param warnings receives one line for each damaged mark
   */
  public Optional<Checkpoint> best(Consumer<String> warnings) {
    Optional<CheckpointId> best =
        catalog.best(
            damage -> warnings.accept(damage.getMessage() + "; the checkpoint with the highest correlation is used as the best"));
    return best.flatMap(id -> list().stream().filter(checkpoint -> checkpoint.loop() == id.loop()).findFirst());
  }

  /** Text for messages that lists the checkpoints that do not match a restore point, such as {@code there is one of loop 10}. */
  public String others(RestorePoint point) {
    return catalog.describeOthers(point);
  }

  /** Highest loop of all checkpoints, including damaged ones and those of other parameters; empty if there are none. */
  public OptionalInt highestLoop() {
    return catalog.highestLoop();
  }

  /**
   * The checkpoints that match a restore point, best candidate first. For the latest, these are all checkpoints, newest first; for a loop
   * or the best one, all checkpoints of that loop, latest epoch first. Does not verify the data files.
   *
   * @param warnings receives one line for each damaged manifest
   * @throws DataFileException if there is none (the message lists the existing ones), or if the best candidate was saved with other
   *     parameters
   */
  public List<CheckpointId> candidates(RestorePoint point, Consumer<String> warnings) {
    List<Manifest> named = catalog.named(point, damage -> warnings.accept(damage.getMessage()));
    reader(named.getFirst()).requireParameters(parametersDigest);
    return named.stream().map(Manifest::id).toList();
  }

  /**
   * Verifies the files with data of a range of neurons, then copies these neurons to a network. Reads only files that overlap the range.
   *
   * @param state modified, but only neurons of the range; not modified if this method throws
   * @throws DamagedFileException if a file is missing or damaged
   * @throws DataFileException if the checkpoint does not belong to the network
   */
  public Checkpoint restore(CheckpointId id, NeuronRange range, CheckpointContent content, LearnedState state) {
    directory.await(CheckpointNames.manifest(id), timeout);
    return restore(directory.manifest(id), range, content, state);
  }

  /**
   * Verifies a checkpoint, then copies it to a network. Damaged checkpoints are never used. For {@link RestorePoint.Latest}, the newest
   * intact one is used instead.
   *
   * @param state modified; not modified if this method throws
   * @param warnings receives one line for each damaged checkpoint, which also names the one that is used instead
   * @throws DataFileException if no checkpoint can be used (the message lists the existing ones), or if it does not belong to the network
   */
  public Checkpoint load(RestorePoint point, CheckpointContent content, LearnedState state, Consumer<String> warnings) {
    return load(point, warnings, manifest -> restore(manifest, new NeuronRange(0, state.neurons()), content, state));
  }

  /**
   * As {@link #load}, with everything that was learned. A checkpoint is also damaged if the restored weights have another digest than the
   * saved ones.
   *
   * @param state modified, also if this method throws
   */
  public Checkpoint loadForTraining(RestorePoint point, LearnedState state, Consumer<String> warnings) {
    return load(point, warnings, manifest -> {
      Checkpoint loaded = restore(manifest, new NeuronRange(0, state.neurons()), CheckpointContent.EVERYTHING, state);
      long digest = WeightDigest.of(state);
      if (digest != loaded.weightsDigest()) {
        throw new DamagedFileException(
            directory.path().resolve(CheckpointNames.manifest(manifest.id())),
            "the restored weights have the digest %016x".formatted(digest),
            "must be %016x".formatted(loaded.weightsDigest()));
      }
      return loaded;
    });
  }

  private Checkpoint load(RestorePoint point, Consumer<String> warnings, Function<Manifest, Checkpoint> restore) {
    List<DataFileException> damages = new ArrayList<>();
    for (Manifest manifest : catalog.named(point, damages::add)) {
      try {
        Checkpoint loaded = restore.apply(manifest);
        String instead = "; the checkpoint of loop " + loaded.loop() + " is used instead";
        damages.forEach(damage -> warnings.accept(damage.getMessage() + instead));
        return loaded;
      } catch (DamagedFileException e) {
        damages.add(e);
      }
    }
    throw catalog.noUsableCheckpoint(point, damages);
  }

  private Checkpoint restore(Manifest manifest, NeuronRange range, CheckpointContent content, LearnedState state) {
    CheckpointReader reader = reader(manifest);
    reader.requireBelongsTo(parametersDigest, LearnedFormat.of(state));
    requireSameExperiment(manifest);
    reader.verify(range, content);
    reader.restore(range, content, state);
    return manifest.checkpoint();
  }

  private Manifest manifest(
      CheckpointId id, List<CheckpointPart> parts, LearnedFormat format, TaskCorrelations correlations, long weightsDigest) {
    PartInspection files = PartInspection.of(directory, id, parts, format.neurons(), parametersDigest, timeout);
    return new Manifest(
        id.epoch(),
        catalog.effectiveEpoch(id.epoch()),
        catalog.nextSequence(),
        new Checkpoint(id.loop(), correlations, weightsDigest),
        parametersDigest,
        experiment,
        format,
        new Manifest.Files(files.weights(), files.covariance()));
  }

  private Checkpoint publish(CheckpointId id, Supplier<Manifest> written, Runnable beforeCleanup) {
    Manifest manifest;
    try {
      manifest = written.get();
      directory.publish(manifest);
    } catch (DataFileException e) {
      throw notSaved(id, e);
    }
    beforeCleanup.run();
    directory.deleteUnfinished(manifest.effectiveEpoch());
    catalog.prune(manifest.effectiveEpoch());
    return manifest.checkpoint();
  }

  private DataFileException notSaved(CheckpointId id, DataFileException cause) {
    try {
      directory.deleteUnfinished(catalog.effectiveEpoch(id.epoch()));
    } catch (DataFileException e) {
      cause.addSuppressed(e);
    }
    String kept = newest().map(checkpoint -> "; the one of loop " + checkpoint.loop() + " is kept").orElse("");
    String rule = cause.rule() + "; the checkpoint of loop " + id.loop() + " was not saved" + kept;
    return new DataFileException(cause.file(), cause.what(), rule, cause);
  }

  /** The newest checkpoint; empty if there is none or the directory cannot be read. */
  private Optional<Checkpoint> newest() {
    try {
      return list().stream().findFirst();
    } catch (DataFileException _) {
      return Optional.empty();
    }
  }

  private CheckpointReader reader(Manifest manifest) {
    return new CheckpointReader(directory, manifest, timeout);
  }
}
