package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.cluster.transfer.Upload;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the data directory and the files that a user submits on the nodes, and sends them if only this machine has them. */
public final class DirectorySender {
  static final String DESCRIPTION = "/api/v1/directory?name=";
  private static final String UPLOADS = "/api/v1/uploads";

  private final ControlClient client;
  private final TransferListener listener;

  public DirectorySender(ControlClient client, TransferListener listener) {
    this.client = client;
    this.listener = listener;
  }

  /**
   * Returns the name under which the nodes have a data directory. One that they have under the given name is preferred to a local one.
   *
   * @param given directory below the root of the nodes, or on this machine
   * @param as name for the local directory on the cluster; null: its own name
   * @param init whether the nodes may initialise it
   * @throws ControlException if the name belongs to another network, or the directory cannot be sent
   */
  public String provide(String given, @Nullable String as, boolean init) {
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
        Optional<JsonNode> there = describe(name);
        if (there.isEmpty()) {
          return given; // nodes of an earlier release
        }
        if (there.get().path("exists").asBoolean()) {
          return existing(local, name, there.get(), true);
        }
      }
    }
    String name = as == null ? lastName(given) : as;
    Upload.requireDirectory(name);
    JsonNode there = describeOrRefuse(name);
    if (there.path("exists").asBoolean()) {
      return existing(local, name, there, false);
    }
    if (!init && !Files.exists(local.resolve(ParameterSnapshot.FILE_NAME))) {
      throw new ConfigException(given + ": is not initialised; run 'entrain init " + SafeText.shellWord(given) + "' first, or add --init");
    }
    send(given, local::resolve, FileTree.of(local), name);
    return name;
  }

  /**
   * As {@link #provide}, for a directory that a fit may create. If the nodes lack the recording, the directory is created with the
   * recording in it, so that it is complete when it is fetched.
   */
  public String provideForFit(String given, @Nullable String as, String recording) {
    if (local(given).isPresent()) {
      return provide(given, as, true);
    }
    String name = as == null ? lastName(given) : as;
    Optional<String> held = held(recording, name);
    if (held.isPresent()) {
      return as != null || held.get().equals(name + "/" + lastName(recording)) ? name : given;
    }
    Upload.requireDirectory(name);
    if (describeOrRefuse(name).path("exists").asBoolean()) {
      throw new ControlException(
          Kind.REFUSED, "the cluster has a directory " + name + " without this recording; choose another name with --as NAME");
    }
    sendFile(recording, name);
    return name;
  }

  /**
   * Returns the name under which the nodes have a file, and sends it if necessary. Its folder is then named after its content, so that it
   * is sent once for all jobs.
   *
   * @param given file on this machine, or else below the root of the nodes
   * @param directory data directory of the job on the nodes, which may have the file
   */
  public String provideFile(String given, String directory) {
    return held(given, directory).orElseGet(() -> sendFile(given, folderOf(FileTree.fingerprint(Path.of(given)))));
  }

  private static String folderOf(String fingerprint) {
    return "files-" + fingerprint;
  }

  /** The name under which the nodes have a file with the same content. A file that this machine lacks is taken to be theirs. */
  private Optional<String> held(String given, String directory) {
    Path file = Path.of(given);
    if (!Files.isRegularFile(file)) {
      return Optional.of(given);
    }
    String fingerprint = FileTree.fingerprint(file);
    String name = "/" + lastName(given);
    return Stream.of(directory + name, given, file.toAbsolutePath().normalize().toString(), folderOf(fingerprint) + name)
        .filter(there -> describeOrRefuse(there).path("file").asText().equals(fingerprint))
        .findFirst();
  }

  /** Sends a file into a new directory, and returns its name on the nodes. The file may be a link. */
  private String sendFile(String given, String directory) {
    try {
      Path real = Path.of(given).toRealPath();
      FileTree.Entry entry = new FileTree.Entry(lastName(given), Files.size(real), 0);
      send(given, _ -> real, new FileTree(List.of(entry), List.of()), directory);
      return directory + "/" + entry.name();
    } catch (IOException e) {
      throw IoFailures.reading(Path.of(given), e);
    }
  }

  private static String lastName(String path) {
    return String.valueOf(Path.of(path).toAbsolutePath().normalize().getFileName());
  }

  private JsonNode describeOrRefuse(String name) {
    return describe(name).orElseThrow(() -> new ControlException(Kind.REFUSED, "the nodes are too old to receive files"));
  }

  private static Optional<Path> local(String given) {
    try {
      Path path = Path.of(given);
      return !given.isBlank() && Files.isRegularFile(path.resolve(ConfigLoader.FILE_NAME))
          ? Optional.of(path.toRealPath())
          : Optional.empty();
    } catch (InvalidPathException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw IoFailures.reading(Path.of(given), e);
    }
  }

  /** Empty if the nodes do not know the request. */
  private Optional<JsonNode> describe(String name) {
    return ControlClient.unlessRefused(() -> client.get(DESCRIPTION + ControlClient.value(name)));
  }

  /** {@code named}: whether the user may have meant the directory of the nodes. */
  private String existing(Path local, String name, JsonNode there, boolean named) {
    String differing = String.join(", ", differences(local, there));
    boolean sent = there.path("sent").asBoolean();
    if (differing.isEmpty()) {
      if (sent || !named) {
        listener.notice("the cluster has " + name + " already, and uses its own copy; nothing is sent");
      }
      return name;
    }
    String problem = "the cluster has another network in " + name + " than " + local + " (they differ in " + differing + ")";
    if (sent || !named) {
      throw new ControlException(Kind.REFUSED, problem + "; send yours under another name with --as NAME");
    }
    listener.notice(problem + ", and uses its own; to send yours, add --as NAME");
    return name;
  }

  /** The files that show that a local directory has another network than the one that the nodes describe. */
  static List<String> differences(Path local, JsonNode described) {
    List<String> names = new ArrayList<>();
    FileTree.network(local).forEach((name, checksum) -> {
      if (!described.path("network").path(name).asText().equals(checksum)) {
        names.add(name);
      }
    });
    return names;
  }

  /** Sends files into a new directory. {@code given}: what the user has named; {@code paths}: finds a file by its name in the tree. */
  private void send(String given, Function<String, Path> paths, FileTree tree, String name) {
    Upload upload = upload(given, paths, tree, name);
    send(paths, upload);
    listener.notice(
        "sent " + given + " to the cluster" + (name.equals(given) ? "" : (Files.isDirectory(Path.of(given)) ? " as " : ", into ") + name)
            + " (" + amount(upload.files().size(), upload.bytes()) + ")");
  }

  /** Sends the parts that the nodes lack. */
  private void send(Function<String, Path> paths, Upload upload) {
    List<Upload.Part> parts = upload.parts();
    JsonNode state = client.post(UPLOADS, UUID.randomUUID().toString(), Json.of(upload));
    while (!state.path("missing").isEmpty()) {
      long done = upload.bytes() - state.path("missing").valueStream().mapToLong(number -> parts.get(number.asInt()).length()).sum();
      for (JsonNode number : state.path("missing")) {
        listener.advanced("sending", done, upload.bytes());
        Upload.Part part = parts.get(number.asInt());
        String path = UPLOADS + "/" + state.path("id").asText() + "/parts/" + number.asInt();
        client.postPart(path, Parts.read(paths.apply(part.file()), part.offset(), part.length()));
        done += part.length();
      }
      state = client.post(UPLOADS, UUID.randomUUID().toString(), Json.of(upload));
    }
  }

  /** Refuses what cannot be sent before it reads any file. */
  private Upload upload(String given, Function<String, Path> paths, FileTree tree, String name) {
    long limit = describeOrRefuse(name).path("max_upload_bytes").asLong();
    if (!tree.skipped().isEmpty()) {
      throw new ConfigException(
          given + ": only plain files can be sent, no links: " + SafeText.list(tree.skipped(), 5, SafeText::printable));
    }
    tree.files().forEach(file -> Upload.requireName(file.name()));
    if (tree.bytes() > limit) {
      throw new ConfigException(given + ": has " + size(tree.bytes()) + ": must have at most " + size(limit) + " to be sent");
    }
    List<Upload.SentFile> files = new ArrayList<>();
    long done = 0;
    for (FileTree.Entry file : tree.files()) {
      List<String> checksums = new ArrayList<>();
      for (long offset = 0; offset < file.size(); offset += Parts.BYTES) {
        listener.advanced("reading", done + offset, tree.bytes());
        checksums.add(Parts.checksum(Parts.read(paths.apply(file.name()), offset, Parts.length(file.size(), offset))));
      }
      files.add(new Upload.SentFile(file.name(), file.size(), checksums));
      done += file.size();
    }
    return new Upload(name, files);
  }

  /** Such as {@code 12 files, 3.5 MiB}. */
  public static String amount(int files, long bytes) {
    return files + (files == 1 ? " file, " : " files, ") + size(bytes);
  }

  private static String size(long bytes) {
    int unit = Math.clamp((63 - Long.numberOfLeadingZeros(bytes)) / 10, 1, 3);
    return String.format(Locale.ROOT, "%.1f %ciB", (double) bytes / (1L << (10 * unit)), "KMG".charAt(unit - 1));
  }
}
