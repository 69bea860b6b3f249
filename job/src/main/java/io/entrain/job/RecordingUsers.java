package io.entrain.job;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.conversion.RecordingIdentity;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.table.FoldTables;
import io.entrain.training.checkpoint.CheckpointStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the trained networks that need a converted recording. The recording itself must not change, so a hidden file beside it lists the
 * folders in which networks have learned it. Its own folder and the working directory are searched in any case.
 */
public final class RecordingUsers {
  private static final int MAX_NAMES = 5;

  private RecordingUsers() {}

  /** Notes that a network is going to learn a recording, unless the folder of the recording is read-only. */
  public static void add(Path network, Path recording, Reporter reporter) {
    if (reporter.context().otherNodes().isCluster()) {
      return; // its files are not converted in place
    }
    try {
      Path file = recording.toRealPath();
      Path home = Directories.of(file);
      Path folder = Directories.of(network.toRealPath());
      String line = (Objects.equals(home.getRoot(), folder.getRoot()) ? home.relativize(folder) : folder).toString();
      if (!line.isEmpty() && !listed(file).contains(line)) {
        Files.writeString(list(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      }
    } catch (IOException _) {
      // Nobody with these rights can replace the recording either.
    }
  }

  /**
   * Refuses to replace a file by another recording if a trained network has learned it.
   *
   * @param advice how to go on
   * @throws ConfigException naming these networks
   */
  public static void requireNone(Path target, Session replacement, String advice) {
    RecordingFile existing = new RecordingFile(target);
    if (!Files.isRegularFile(target)
        || ConvertedRecording.session(target).filter(old -> !RecordingIdentity.areSame(old, replacement)).isEmpty()) {
      return;
    }
    Path file = real(target);
    Path home = Directories.of(file);
    List<Path> networks = Stream.concat(Stream.of(home, Path.of("")), listed(file).stream().flatMap(line -> resolved(home, line)))
        .map(RecordingUsers::real).distinct().flatMap(RecordingUsers::withSubfolders).distinct()
        .filter(network -> needs(network, existing)).toList();
    if (!networks.isEmpty()) {
      throw new ConfigException(
          "%s: is the recording of the trained network in %s, and is not replaced by a different one; %s"
              .formatted(target, SafeText.list(networks, MAX_NAMES, Path::toString), advice));
    }
  }

  private static boolean needs(Path network, RecordingFile recording) {
    try {
      Provenance.Recording learned = ProvenanceFile.stored(network).isEmpty() ? null : ProvenanceFile.read(network).recording();
      return learned != null && real(learned.file()).equals(real(recording.path()))
          && (new CheckpointStore(network, "").highestLoop().isPresent() || ParameterSnapshot.learningRule(network).hasCopiedWeights())
          && LearnedRecording.isSame(StoredNetwork.in(network), recording);
    } catch (DataFileException | ConfigException _) {
      return false; // it cannot be read, or is no data directory
    }
  }

  /** A folder, those in it, and the fits of cross-validations among them. */
  private static Stream<Path> withSubfolders(Path folder) {
    return Stream.concat(Stream.of(folder), subfolders(folder))
        .flatMap(each -> Stream.concat(Stream.of(each), Files.exists(each.resolve(FoldTables.SCORES)) ? subfolders(each) : Stream.empty()));
  }

  private static Stream<Path> subfolders(Path folder) {
    return Stream.ofNullable(folder.toFile().listFiles(File::isDirectory)).flatMap(Stream::of).map(File::toPath).sorted();
  }

  private static Path list(Path recording) {
    return recording.resolveSibling("." + recording.getFileName() + ".networks");
  }

  private static List<String> listed(Path recording) {
    try {
      return Files.readAllLines(list(recording));
    } catch (IOException _) {
      return List.of();
    }
  }

  private static Stream<Path> resolved(Path home, String line) {
    try {
      return Stream.of(home.resolve(line));
    } catch (InvalidPathException _) {
      return Stream.empty(); // written on another system
    }
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.toAbsolutePath().normalize();
    }
  }
}
