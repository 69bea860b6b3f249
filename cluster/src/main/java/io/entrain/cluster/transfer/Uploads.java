package io.entrain.cluster.transfer;

import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.PrivateFile;
import io.entrain.cluster.transfer.TransferException.Reason;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.files.RetryingFiles;
import io.entrain.files.RunLock;
import io.entrain.files.SafeText;
import io.entrain.files.TextFile;
import io.entrain.result.provenance.SentDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives uploads. Each is staged in a folder of {@code ROOT/.entrain/uploads}, and renamed into the root when all parts have arrived. All
 * state is on disk, so that any node can continue an upload. Thread-safe.
 */
public record Uploads(ConfinedRoots roots) {
  /** An upload that has received nothing for this time is deleted when another one is offered. */
  static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  private static final Logger LOG = LoggerFactory.getLogger(Uploads.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
  private static final String STAGING = ".entrain/uploads";
  /** In the folder of an upload: its description, the future directory, and an empty file for each part that has arrived. */
  private static final String DESCRIPTION = "upload.json";
  private static final String FILES = "files";
  private static final String ARRIVED = "arrived";
  private static final String MARK = SentDirectory.MARK;
  private static final String ORIGIN = ".origin";

  /**
   * How far an upload is.
   *
   * @param missing numbers of the parts that have not arrived; empty: the directory is in the root
   */
  public record State(String id, String directory, List<Integer> missing) {}

  /** Whether a directory has come from an upload. */
  static boolean wasSent(Path directory) {
    return Files.exists(directory.resolve(MARK));
  }

  /** The origin of the upload that has created a directory; empty if it had none. */
  static String origin(Path directory) {
    Path file = directory.resolve(ORIGIN);
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? TextFile.read(file) : "";
  }

  /**
   * Begins or continues an upload, or completes it if all parts have arrived. Can be repeated, also afterwards.
   * @param directory where the files belong, relative to the root
   * @throws TransferException if the name is taken, or the files are too large
   * @throws ConfigException if the parameters of a data directory are invalid or not allowed; the upload is then deleted
   * @throws DataFileException if the root cannot be written
   */
  public State offer(Upload upload, String directory, Instant now) {
    String description = Json.of(upload).toString();
    String id =
        Parts.checksum((directory.equals(upload.directory()) ? description : directory + description).getBytes(StandardCharsets.UTF_8));
    Path folder = roots.resolve(STAGING).resolve(id);
    Path target = FileTree.resolve(roots.roots().getFirst(), directory);
    removeAbandoned(now);
    try {
      if (isPublished(upload, target, id)) {
        return new State(id, upload.directory(), List.of());
      }
      if (!Files.exists(folder.resolve(DESCRIPTION))) {
        requireRoom(upload);
        begin(upload, folder);
        AtomicFile.writeText(folder.resolve(FILES).resolve(MARK), id);
        Optional.ofNullable(upload.origin()).ifPresent(origin -> AtomicFile.writeText(folder.resolve(FILES).resolve(ORIGIN), origin));
        if (!directory.startsWith(SentDirectory.PERSONAL)) {
          DirectoryOwners.markForCluster(folder.resolve(FILES));
        }
        AtomicFile.writeText(folder.resolve(DESCRIPTION), description);
      }
      Set<String> arrived = Set.copyOf(Directories.names(folder.resolve(ARRIVED)));
      List<Integer> missing = IntStream.range(0, upload.parts().size()).filter(part -> !arrived.contains("" + part)).boxed().toList();
      if (missing.isEmpty() && upload.replaces() == null) {
        publish(upload, folder, target);
      } else if (missing.isEmpty()) {
        update(upload, folder, target, id);
      }
      return new State(id, upload.directory(), missing);
    } catch (IOException | DataFileException | ConfigException e) {
      if (hasMark(target, id) && upload.replaces() == null) { // an equal upload was completed at the same time
        return new State(id, upload.directory(), List.of());
      }
      throw e instanceof IOException failure ? IoFailures.writing(folder, failure) : (RuntimeException) e;
    }
  }

  private static boolean hasMark(Path target, String id) {
    try {
      return Files.readString(target.resolve(MARK)).equals(id);
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean isPublished(Upload upload, Path target, String id) {
    boolean expected = upload.replaces() == null ? !Files.exists(target, LinkOption.NOFOLLOW_LINKS) : isUnchanged(upload, target);
    if (expected || hasMark(target, id)) {
      return !expected;
    }
    String name = SafeText.quoted(upload.directory());
    throw new TransferException(
        Reason.CONFLICT, upload.replaces() == null
            ? "the cluster has another " + name + "; choose another name"
            : name + " was not sent, or has changed on the cluster meanwhile; submit again");
  }

  private static boolean isUnchanged(Upload upload, Path target) {
    return wasSent(target) && CheckpointHistory.newest(target).map(CheckpointHistory.Weights::digest).orElse("").equals(upload.replaces());
  }

  /** The parameter file stays, but it may include a file that arrives. If that is not allowed, the directory becomes unusable. */
  private static void update(Upload upload, Path folder, Path target, String id) throws IOException {
    SentParameters.check(target, GivenSettings.NONE);
    try (RunLock _ = RunLock.forCommand(target, LOG::warn)) {
      Files.delete(folder.resolve(DESCRIPTION)); // the staged files are about to leave
      DirectoryMerge.publish(folder.resolve(FILES), upload.files().stream().map(Upload.SentFile::name).toList(), target);
      try {
        SentParameters.check(target, GivenSettings.NONE);
      } catch (ConfigException e) {
        RetryingFiles.move(target.resolve(ConfigLoader.FILE_NAME), target.resolve("refused.conf"));
        throw e;
      }
      AtomicFile.writeText(target.resolve(MARK), id);
    } finally {
      discard(folder);
    }
  }

  private void requireRoom(Upload upload) throws IOException {
    long free = Files.getFileStore(roots.roots().getFirst()).getUsableSpace();
    if (upload.bytes() > Math.min(Upload.MAX_BYTES, free)) {
      String limit = free < Upload.MAX_BYTES ? free + ", which are free in the root" : Long.toString(Upload.MAX_BYTES);
      throw new TransferException(Reason.TOO_LARGE, "the files have " + upload.bytes() + " bytes: must be at most " + limit);
    }
  }

  private static void begin(Upload upload, Path folder) throws IOException {
    Files.createDirectories(folder.resolve(ARRIVED));
    PrivateFile.createFolders(folder.resolve(FILES));
    for (Upload.SentFile each : upload.files()) {
      Path file = FileTree.resolve(folder.resolve(FILES), each.name());
      Files.createDirectories(Directories.of(file));
      FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
    }
  }

  private static void publish(Upload upload, Path folder, Path target) throws IOException {
    Path files = folder.resolve(FILES);
    List<Path> paths = upload.files().stream().map(file -> FileTree.resolve(files, file.name())).toList();
    try {
      paths.stream()
          .filter(path -> String.valueOf(path.getFileName()).equalsIgnoreCase(ConfigLoader.FILE_NAME))
          .map(Directories::of)
          .forEach(directory -> SentParameters.check(directory, GivenSettings.NONE));
    } catch (ConfigException | DataFileException e) {
      discard(folder);
      throw new ConfigException(String.valueOf(e.getMessage()).replace(files.toString(), upload.directory()), e);
    }
    for (Path directory : paths.stream().map(Directories::of).distinct().toList()) {
      AtomicFile.forceDirectory(directory);
    }
    PrivateFile.createFolders(Directories.of(target));
    RetryingFiles.move(files, target);
    AtomicFile.forceDirectory(Directories.of(target));
    discard(folder);
  }

  /**
   * Stores a part. Can be repeated.
   *
   * @throws TransferException if there is no such upload
   * @throws ConfigException if it has no such part, or the content is not what was announced
   * @throws DataFileException if the part cannot be written
   */
  public void receive(String id, int number, byte[] content) {
    if (!ID.matcher(id).matches()) {
      throw unknown(id);
    }
    Path folder = roots.resolve(STAGING).resolve(id);
    try {
      List<Upload.Part> parts = Json.readExact(Files.readString(folder.resolve(DESCRIPTION)), Upload.class).parts();
      if (number >= parts.size()) {
        throw new ConfigException("part = " + number + ": must be less than " + parts.size());
      }
      Upload.Part part = parts.get(number);
      if (content.length != part.length() || !Parts.checksum(content).equals(part.sha256())) {
        throw new ConfigException(SafeText.printable(part.file()) + ": has another checksum than announced; it has changed or was damaged");
      }
      try (FileChannel file = FileChannel.open(FileTree.resolve(folder.resolve(FILES), part.file()), StandardOpenOption.WRITE)) {
        AtomicFile.writeFully(file.position(part.offset()), ByteBuffer.wrap(content));
        file.force(true);
      }
      Files.write(folder.resolve(ARRIVED).resolve(Integer.toString(number)), new byte[0]);
    } catch (NoSuchFileException _) {
      throw unknown(id);
    } catch (IOException e) {
      throw IoFailures.writing(folder, e);
    }
  }

  private static TransferException unknown(String id) {
    return new TransferException(Reason.NOT_FOUND, "there is no upload " + SafeText.ascii(id) + "; it may be complete, or abandoned");
  }

  private void removeAbandoned(Instant now) {
    Path staging = roots.resolve(STAGING);
    for (String id : Directories.names(staging)) {
      Path folder = staging.resolve(id);
      try {
        Path changing = Files.exists(folder.resolve(ARRIVED)) ? folder.resolve(ARRIVED) : folder;
        if (Files.getLastModifiedTime(changing).toInstant().isBefore(now.minus(ABANDONED_AFTER))) {
          discard(folder);
        }
      } catch (IOException e) {
        LOG.debug("{} cannot be deleted", folder, e); // another node may be deleting it
      }
    }
  }

  /** The order ensures that no part counts as arrived whose content is gone, even after a crash. */
  private static void discard(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(DESCRIPTION));
    Directories.deleteRecursively(folder.resolve(ARRIVED));
    Directories.deleteRecursively(folder);
  }
}
