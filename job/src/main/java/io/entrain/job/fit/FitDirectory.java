package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import io.entrain.files.TextFile;
import io.entrain.job.CalibrationStage;
import io.entrain.job.DividedWork;
import io.entrain.job.NewParameterFile;
import io.entrain.job.Reporter;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Guards the directory of a fit, a cross-validation or a sweep, so that a request that is refused leaves it as it was. */
public final class FitDirectory {
  /** Has the path of the recording until the network is initialised, and its provenance has it. */
  private static final String RECORDING = ".recording";

  /** Files that a fit writes before the parameter file, and the events of a cluster. */
  private static final Set<String> EARLY_FILES = Set.of(FitPlan.FILE, RECORDING, "seed.conf", "run.lock", "events.jsonl");

  /** The files that a fit replaces when it begins anew, before all of its options are known to be valid. */
  private static final List<String> OF_ESTIMATION =
      List.of(ProvenanceFile.ESTIMATED_RATES, ConfigLoader.FILE_NAME, FitPlan.FILE, RECORDING);

  private static final String BACKUP = ".earlier-estimation";

  private FitDirectory() {}

  /**
   * Creates the directory if necessary, and does some work under its lock. A new directory is removed if the request is refused.
   *
   * @param work receives what the directory holds
   * @throws ConfigException if another process has the lock
   */
  static <T> T locked(Path directory, Reporter reporter, Function<DirectoryIdentity, T> work) {
    return withLock(directory, false, reporter, work);
  }

  /** The same for a job with tasks. On a cluster, all of its processes share the lock, because any of them can be the last to end. */
  public static <T> T lockedForTasks(Path directory, Reporter reporter, Function<DirectoryIdentity, T> work) {
    return withLock(directory, reporter.context().otherNodes().isCluster(), reporter, work);
  }

  private static <T> T withLock(Path directory, boolean shared, Reporter reporter, Function<DirectoryIdentity, T> work) {
    boolean isNew = !Files.exists(directory);
    Directories.create(directory);
    try (RunLock _ = shared ? RunLock.shared(directory, reporter::warn) : RunLock.forCommand(directory, reporter::warn)) {
      return work.apply(DirectoryIdentity.of(directory));
    } catch (ConfigException e) {
      if (isNew && EARLY_FILES.containsAll(Directories.names(directory)) && !(e.getCause() instanceof RunLockedException)) {
        Directories.remove(directory);
      }
      throw e;
    }
  }

  /**
   * The recording of a request: the one that it names, or else the one that the fit or the cross-validation in its directory has recorded.
   *
   * @throws ConfigException if there is none, or if the directory and the recording are swapped
   */
  static RecordingFile recording(Path directory, @Nullable Path named) {
    if (Files.isRegularFile(directory) && (named == null || !Files.isRegularFile(named))) {
      throw new ConfigException(
          "%s: is a file; the data directory comes first, and the recording second: %s %1$s"
              .formatted(directory, named == null ? "DIR" : named));
    } else if (named != null) {
      return new RecordingFile(named);
    }
    List<Path> recorded = DirectoryIdentity.of(directory).networks().stream().flatMap(FitDirectory::recordedFiles).toList();
    String problem = recorded.isEmpty() ? "has no fit to go on with" : "its recording " + recorded.getFirst() + " is missing";
    return recorded.stream().filter(Files::isRegularFile).findFirst().map(RecordingFile::new)
        .orElseThrow(() -> new ConfigException(directory + ": " + problem + "; name the recording, and give the options of the fit"));
  }

  /** Where a network says that its recording is. What a fit in progress says comes first. */
  private static Stream<Path> recordedFiles(Path network) {
    return Stream.concat(
        Stream.of(network.resolve(RECORDING)).filter(Files::exists).map(TextFile::read).map(Path::of),
        Stream.of(CalibrationStage.draftOf(network), network).filter(Files::isDirectory)
            .flatMap(each -> Stream.ofNullable(ProvenanceFile.read(each).recording())).map(Provenance.Recording::file));
  }

  /** Notes the recording with which a fit begins. */
  static void noteRecording(Path directory, Path recording) {
    AtomicFile.writeText(directory.resolve(RECORDING), recording.toAbsolutePath().toString());
  }

  static void forgetRecording(Path directory) {
    Directories.remove(directory.resolve(RECORDING));
  }

  /** To catch mistyped paths, a directory without any work may have only the recording, hidden files, and these other ones. */
  static void requireNoOtherFiles(Path directory, Path recording, Predicate<Path> expected) {
    if (DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Empty) {
      Predicate<Path> early = file -> EARLY_FILES.contains(String.valueOf(file.getFileName()));
      NewParameterFile.requireEmpty(directory, expected.or(early).or(NewParameterFile.filesOfNewJob(List.of(recording))));
    }
  }

  /** Refuses if any stage of a fit would replace the recording, or a file of the user. */
  static void requireOwnFiles(Path directory, Path recording, OutputCheck outputs) {
    OutputCheck check = outputs.reading(List.of(recording)).advising("give another directory");
    if (!DirectoryIdentity.of(directory).isTrained()) {
      check.require(directory, ResultFiles.ESTIMATION, ResultFiles.INITIALISATION);
    }
    CheckpointStore.requireOwnData(directory);
    check.require(
        directory, ResultFiles.TRAINING, ResultFiles.TEST, ResultFiles.spikes(SpikeFormat.SONATA.fileName()),
        ResultFiles.COMPARISON, ResultFiles.COMPARISON_NOTES, ResultFiles.FIT, ResultFiles.READOUT, ResultFiles.OUTPUTS);
  }

  /** Does some work that may draw a seed. If it is refused before the plan has this seed, the file of the seed is removed again. */
  static <T> T withoutNewSeedIfRefused(Path directory, Supplier<T> work) {
    Path seed = directory.resolve("seed.conf");
    boolean hadSeed = Files.exists(seed);
    Optional<FitSpec> before = FitPlan.read(directory).map(FitPlan::spec);
    try {
      return work.get();
    } catch (ConfigException e) {
      if (!hadSeed && before.isPresent() && before.equals(FitPlan.read(directory).map(FitPlan::spec))) {
        Directories.remove(seed);
      }
      throw e;
    }
  }

  /** Runs a new estimation. Only that can tell whether options such as the events suit the recording; if not, the earlier one returns. */
  static <T> T restoringIfRefused(Path directory, Supplier<T> estimation) {
    Path backup = directory.resolve(BACKUP);
    Directories.remove(backup);
    Directories.create(backup);
    OF_ESTIMATION.stream().filter(name -> Files.exists(directory.resolve(name)))
        .forEach(name -> AtomicFile.copy(directory.resolve(name), backup.resolve(name)));
    replace(directory.resolve(CalibrationStage.FOLDER), backup.resolve(CalibrationStage.FOLDER));
    try {
      return estimation.get();
    } catch (ConfigException e) {
      Directories.remove(directory.resolve(CalibrationStage.FOLDER));
      Directories.remove(directory.resolve(DividedWork.FOLDER));
      Stream.concat(OF_ESTIMATION.stream(), Stream.of(CalibrationStage.FOLDER))
          .forEach(name -> replace(backup.resolve(name), directory.resolve(name)));
      throw e;
    } finally {
      Directories.remove(backup);
    }
  }

  /** Gives the target the state of the source, which may be missing. An equal file is not touched, since it may be a link. */
  private static void replace(Path source, Path target) {
    try {
      if (!Files.exists(source)) {
        Directories.remove(target);
      } else if (!Files.exists(target) || Files.mismatch(source, target) >= 0) {
        RetryingFiles.move(source, target);
      }
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }
}
