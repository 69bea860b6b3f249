package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.transfer.CheckpointHistory;
import io.entrain.cluster.transfer.CheckpointHistory.Weights;
import io.entrain.cluster.transfer.DirectoryMerge;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Upload;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.config.loading.UnfinishedFit;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.files.PortablePaths;
import io.entrain.files.SafeText;
import io.entrain.files.Sha256;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.request.FitSpec;
import io.entrain.training.experiment.NeuronAttributes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the data directory and the files that a user submits on the nodes, and sends what only this machine has. */
public final class DirectorySender {
  static final String DESCRIPTION = "/api/v1/directory?name=";
  /** Files of a fetched directory that belong to the runs of the cluster, and never go back. */
  private static final Pattern OF_RUNS = Pattern.compile("events\\.jsonl|run\\.json.*");
  private static final Pattern SHARED_FOLDER = Pattern.compile("files-[0-9a-f]{16}/");

  private final ControlClient client;
  private final TransferListener listener;
  private final Uploader uploader;

  public DirectorySender(ControlClient client, TransferListener listener) {
    this.client = client;
    this.listener = listener;
    uploader = new Uploader(client, listener);
  }

  /**
   * Returns the name under which the nodes have a data directory. One that they have under the given name is preferred to a local one.
   *
   * @param given directory below the root of the nodes, or on this machine
   * @param as name for the local directory on the cluster; null: its own name
   * @param init whether the nodes may initialise it
   * @throws ControlException if the name belongs to another network, if both copies were trained differently, or if the directory cannot be
   *     sent
   */
  public String provide(String given, @Nullable String as, boolean init) {
    return provide(given, as, init, List.of());
  }

  /** The same, with further files of this machine, which the directory on the cluster gets under their last names. */
  String provide(String typed, @Nullable String as, boolean init, List<Path> sources) {
    String given = portable(typed);
    Optional<Path> found = local(given);
    if (found.isEmpty()) {
      if (as != null) {
        throw new ConfigException("--as: " + given + " must be a directory on this machine with " + ConfigLoader.FILE_NAME);
      }
      return given;
    }
    Path local = found.get();
    if (as == null) {
      for (String name : List.of(given, local.toString())) {
        JsonNode there = describe(name);
        if (there.path("exists").asBoolean()) {
          return existing(local, name, there, true, sources);
        }
      }
    }
    String name = as == null ? lastName(given) : as;
    Upload.requireDirectory(name);
    JsonNode there = describe(name);
    if (there.path("exists").asBoolean()) {
      return existing(local, name, there, false, sources);
    }
    if (!init && !(DirectoryIdentity.of(local) instanceof DirectoryIdentity.Study)
        && !Files.exists(local.resolve(ParameterSnapshot.FILE_NAME))) {
      UnfinishedFit.refuse(local);
      throw new ConfigException(given + ": is not initialised; run 'entrain init " + SafeText.shellWord(given) + "' first, or add --init");
    }
    NavigableMap<String, Path> files = Uploader.filesOf(given, local);
    sources.forEach(file -> files.putIfAbsent(lastName(file.toString()), file));
    String amount = uploader.send(given, files, name, there, null, placeOf(given));
    new TransferRecord(Map.of()).after(files.keySet(), files::get).write(local);
    listener.sent("sent " + given + " to the cluster" + (name.equals(given) ? "" : " as " + name) + " (" + amount + ")");
    return name;
  }

  /**
   * As {@link #provide}, for a directory that a fit may create. If the nodes lack the recording, the directory is created with the
   * recording in it, so that it is complete when it is fetched.
   */
  String provideForFit(String typed, @Nullable String as, Path recordingFile, FitSpec spec) {
    String given = portable(typed);
    if (local(given).isPresent()) {
      return provide(given, as, true);
    }
    String recording = PortablePaths.text(recordingFile);
    String options = Sha256.fingerprint(Json.of(spec.withLoops(null)).toString());
    String name = as == null ? lastName(given) : as;
    Optional<String> held =
        held(recording, name).filter(file -> !isSharedCopy(file, recording) || isOnCluster(as == null ? given : as));
    if (held.isPresent()) {
      String chosen = as != null || held.get().equals(name + "/" + lastName(recording)) ? name : given;
      if (as == null && Files.isRegularFile(Path.of(recording)) && chosen.equals(name)) {
        requireSameOrigin(given, name, options);
      }
      return chosen;
    }
    Upload.requireDirectory(name);
    if (describe(name).path("exists").asBoolean()) {
      throw new ControlException(
          Kind.REFUSED, "the cluster has a directory " + name + " without this recording; choose another name with --as NAME");
    }
    sendFile(recording, name, placeOf(given) + "-" + options);
    return name;
  }

  /** Whether an earlier job has sent this file. That does not show that the user works in the root. */
  private static boolean isSharedCopy(String held, String given) {
    return !held.equals(given) && SHARED_FOLDER.matcher(held).lookingAt();
  }

  /** Whether the nodes have a directory, or can create it in a folder of their root. */
  private boolean isOnCluster(String name) {
    Path path = Path.of(name).normalize();
    return (!path.isAbsolute() && !path.startsWith("..") && path.getNameCount() > 1) || describe(name).path("exists").asBoolean();
  }

  /** Tells a directory of this machine, which need not exist, from others with the same last name. */
  private static String placeOf(String given) {
    return Sha256.fingerprint(Path.of(given).toAbsolutePath().normalize().toString());
  }

  /** A fit continues the directory that was submitted from the same place. Elsewhere, it must repeat the name and the options. */
  private void requireSameOrigin(String given, String name, String options) {
    String origin = describe(name).path("origin").asText();
    if (!origin.isEmpty() && !origin.startsWith(placeOf(given)) && !(given.equals(name) && origin.endsWith(options))) {
      throw new ControlException(
          Kind.REFUSED,
          "%s: the cluster has a directory %s from another folder; choose another name with --as NAME, or continue that one with --as %s"
              .formatted(given, name, SafeText.shellWord(name)));
    }
  }

  /**
   * Returns the name under which the nodes have a file, and sends it if necessary. Its folder is then named after its content and its
   * name, so that it is sent once for all jobs.
   *
   * @param given file on this machine, or else below the root of the nodes
   * @param directory data directory of the job on the nodes, which may have the file
   */
  public String provideFile(String given, String directory) {
    return held(portable(given), directory).orElseGet(() -> sendFile(given, folderOf(given), null));
  }

  /** A relative path that was typed on Windows, as nodes of any system read it. */
  private static String portable(String typed) {
    return File.separatorChar == '\\' && typed.contains("\\") ? PortablePaths.text(Path.of(typed)) : typed;
  }

  private static String folderOf(String file) {
    return "files-" + Sha256.fingerprint(FileTree.fingerprint(Path.of(file)) + lastName(file));
  }

  /** The name under which the nodes have a file with the same content. A file that this machine lacks is taken to be theirs. */
  private Optional<String> held(String given, String directory) {
    Path file = Path.of(given);
    if (!Files.isRegularFile(file)) {
      return Optional.of(given);
    }
    String fingerprint = FileTree.fingerprint(file);
    String name = "/" + lastName(given);
    return Stream.of(directory + name, given, file.toAbsolutePath().normalize().toString(), folderOf(given) + name)
        .filter(there -> describe(there).path("file").asText().equals(fingerprint))
        .findFirst();
  }

  /** Sends a file into a new directory, and returns its name on the nodes. The file may be a link. */
  private String sendFile(String given, String directory, @Nullable String origin) {
    try {
      NavigableMap<String, Path> file = new TreeMap<>(Map.of(lastName(given), Path.of(given).toRealPath()));
      String amount = uploader.send(given, file, directory, describe(directory), null, origin);
      listener.sent("sent " + given + " to the cluster, into " + directory + " (" + amount + ")");
      return directory + "/" + lastName(given);
    } catch (IOException e) {
      throw IoFailures.reading(Path.of(given), e);
    }
  }

  private static String lastName(String path) {
    return String.valueOf(Path.of(path).toAbsolutePath().normalize().getFileName());
  }

  /** Whether a directory has parameters, or the plan of a fit or a cross-validation. */
  static boolean isDataDirectory(Path directory) {
    return !(DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Empty);
  }

  /** The real path of a data directory on this machine; empty if there is none of this name. */
  static Optional<Path> local(String given) {
    try {
      Path path = Path.of(given);
      return !given.isBlank() && isDataDirectory(path)
          ? Optional.of(path.toRealPath())
          : Optional.empty();
    } catch (InvalidPathException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw IoFailures.reading(Path.of(given), e);
    }
  }

  private JsonNode describe(String name) {
    return client.retrying(() -> client.get(DESCRIPTION + ControlClient.value(name)));
  }

  /** {@code named}: whether the user may have meant the directory of the nodes. */
  private String existing(Path local, String name, JsonNode there, boolean named, List<Path> sources) {
    List<String> names = new ArrayList<>(differences(local, there));
    // The fits of a cross-validation cannot be updated, so the cluster's copy must not be behind.
    DirectoryIdentity.Study.PROGRESS_FILES.stream().filter(file -> Files.exists(local.resolve(file)))
        .filter(file -> !TransferRecord.read(local).matches(file, local.resolve(file)) && !hasEqual(name + "/" + file, local.resolve(file)))
        .forEach(names::add);
    String differing = String.join(", ", names);
    boolean sent = there.path("sent").asBoolean();
    if (differing.isEmpty()) {
      if (!update(local, name, there, sources) && (sent || !named)) {
        listener.notice("the cluster has " + name + " already, and uses its own copy" + progress(local, there) + "; nothing is sent");
      }
      return name;
    }
    throw new ControlException(
        Kind.REFUSED, "the cluster has another network in %s than %s (they differ in %s); send yours under another name with --as NAME"
            .formatted(name, local, differing));
  }

  private boolean hasEqual(String name, Path file) {
    return describe(name).path("file").asText().equals(FileTree.fingerprint(file));
  }

  private static Optional<Weights> newest(JsonNode described) {
    return Optional.of(described.path("checkpoint")).filter(JsonNode::isObject).map(checkpoint -> Json.read(checkpoint, Weights.class));
  }

  /** Says how far the copy of the cluster is, if it is ahead. */
  private static String progress(Path local, JsonNode there) {
    int own = CheckpointHistory.newest(local).map(Weights::loop).orElse(0);
    return newest(there).filter(theirs -> theirs.loop() > own)
        .map(theirs -> ", which is at loop " + theirs.loop() + " (yours: " + own + ")").orElse("");
  }

  /** Sends what is newer in a local copy of the same network, and returns whether there was something. */
  private boolean update(Path local, String name, JsonNode there, List<Path> sources) {
    Optional<Weights> own = CheckpointHistory.newest(local);
    Optional<Weights> theirs = newest(there);
    boolean ahead = own.isPresent() && !own.equals(theirs)
        && !describe(name, own.get().loop()).path("digest").asText().equals(own.get().digest());
    String loops = "%s is at loop %d, and the cluster's copy at loop %d"
        .formatted(local, own.map(Weights::loop).orElse(0), theirs.map(Weights::loop).orElse(0));
    if (ahead && theirs.isPresent() && !CheckpointHistory.includes(local, theirs.get())) {
      throw new ControlException(
          Kind.REFUSED,
          loops + ", but with weights of another training; send yours under another name with --as NAME, or fetch with --replace");
    }
    TransferRecord before = TransferRecord.read(local);
    NavigableMap<String, Path> files = ahead ? newerFiles(local, before) : new TreeMap<>();
    Path neurons = local.resolve(NeuronAttributes.FILE);
    if (Files.exists(neurons) && Files.exists(local.resolve(ParameterSnapshot.FILE_NAME)) && !before.matches(NeuronAttributes.FILE, neurons)
        && !hasEqual(name + "/" + NeuronAttributes.FILE, neurons)) {
      files.put(NeuronAttributes.FILE, neurons);
    }
    boolean sent = there.path("sent").asBoolean() && !name.contains("/");
    if (!files.isEmpty() && !sent) {
      throw new ControlException(
          Kind.REFUSED,
          (ahead ? loops : local + " has another " + NeuronAttributes.FILE) + "; that copy was not sent, so send yours with --as NAME");
    }
    sources.stream().filter(file -> sent && !hasEqual(name + "/" + file.getFileName(), file))
        .forEach(file -> files.putIfAbsent(lastName(file.toString()), file));
    if (files.isEmpty()) {
      return false;
    }
    try {
      String amount =
          uploader.send(local.toString(), files, name, there, theirs.map(Weights::digest).orElse(""), null);
      before.after(files.keySet(), files::get).write(local);
      listener.sent((ahead ? loops + ": sent the newer checkpoint" : "sent " + String.join(", ", files.keySet())) + " (" + amount + ")");
      return true;
    } catch (ControlException e) {
      throw ahead && e.kind() == Kind.REFUSED ? new ControlException(Kind.REFUSED, loops + ", but " + e.getMessage()) : e;
    }
  }

  private JsonNode describe(String name, int loop) {
    return client.retrying(() -> client.get(DESCRIPTION + ControlClient.value(name) + "&loop=" + loop));
  }

  /** The checkpoints of a directory, and the files beside them that have changed since the last transfer. */
  private static NavigableMap<String, Path> newerFiles(Path local, TransferRecord before) {
    NavigableMap<String, Path> files = Uploader.filesOf(local.toString(), local);
    files.entrySet().removeIf(file -> {
      String name = file.getKey();
      boolean ofTraining = DirectoryMerge.isCheckpoint(name) || DirectoryMerge.CURVE.contains(name);
      return name.contains("/") || FileTree.isOfNetwork(name) || OF_RUNS.matcher(name).matches()
          || !ofTraining && before.matches(name, file.getValue());
    });
    return files;
  }

  /** What shows that a local directory has another network than the one that the nodes describe. */
  static List<String> differences(Path local, JsonNode described) {
    JsonNode theirs = described.path("identity");
    JsonNode work = described.path("work");
    Map<String, String> files = FileTree.identity(local);
    // Parameters alone can become any kind of work.
    DirectoryIdentity own = DirectoryIdentity.of(local);
    boolean open = own instanceof DirectoryIdentity.Empty || own instanceof DirectoryIdentity.Network;
    return Stream.concat(
        files.entrySet().stream().filter(file -> !theirs.path(file.getKey()).asText().equals(file.getValue())),
        FileTree.work(local).entrySet().stream()
            .filter(entry -> !open && !work.path(entry.getKey()).asText(entry.getValue()).equals(entry.getValue())))
        .map(Map.Entry::getKey).toList();
  }

  /** Such as {@code 12 files, 3.5 MiB}. */
  public static String amount(int files, long bytes) {
    return files + (files == 1 ? " file, " : " files, ") + size(bytes);
  }

  /** Such as {@code 3.5 MiB}. */
  public static String size(long bytes) {
    int unit = Math.clamp((63 - Long.numberOfLeadingZeros(bytes)) / 10, 1, 3);
    return String.format(Locale.ROOT, "%.1f %ciB", (double) bytes / (1L << (10 * unit)), "KMG".charAt(unit - 1));
  }
}
