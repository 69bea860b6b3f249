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
import org.jspecify.annotations.Nullable;

/** Finds the data directory that a user submits on the nodes, and sends it to them if only this machine has it. */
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
    String name = as == null ? String.valueOf(Path.of(given).toAbsolutePath().normalize().getFileName()) : as;
    Upload.requireDirectory(name);
    JsonNode there = describe(name).orElseThrow(() -> new ControlException(Kind.REFUSED, "the nodes are too old to receive files"));
    if (there.path("exists").asBoolean()) {
      return existing(local, name, there, false);
    }
    if (!init && !Files.exists(local.resolve(ParameterSnapshot.FILE_NAME))) {
      throw new ConfigException(given + ": is not initialised; run 'entrain init " + SafeText.shellWord(given) + "' first, or add --init");
    }
    Upload upload = upload(local, name, there.path("max_upload_bytes").asLong());
    send(local, upload);
    listener.notice(
        "sent " + given + " to the cluster" + (name.equals(given) ? "" : " as " + name) + " ("
            + amount(upload.files().size(), upload.bytes()) + ")");
    return name;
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
        listener.notice("the cluster has " + name + " already, and trains its own copy; nothing is sent");
      }
      return name;
    }
    String problem = "the cluster has another network in " + name + " than " + local + " (they differ in " + differing + ")";
    if (sent || !named) {
      throw new ControlException(Kind.REFUSED, problem + "; send yours under another name with --as NAME");
    }
    listener.notice(problem + ", and trains its own; to send yours, add --as NAME");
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

  /** Sends the parts that the nodes lack. */
  private void send(Path local, Upload upload) {
    List<Upload.Part> parts = upload.parts();
    JsonNode state = client.post(UPLOADS, UUID.randomUUID().toString(), Json.of(upload));
    while (!state.path("missing").isEmpty()) {
      long done = upload.bytes() - state.path("missing").valueStream().mapToLong(number -> parts.get(number.asInt()).length()).sum();
      for (JsonNode number : state.path("missing")) {
        listener.advanced("sending", done, upload.bytes());
        Upload.Part part = parts.get(number.asInt());
        String path = UPLOADS + "/" + state.path("id").asText() + "/parts/" + number.asInt();
        client.postPart(path, Parts.read(local.resolve(part.file()), part.offset(), part.length()));
        done += part.length();
      }
      state = client.post(UPLOADS, UUID.randomUUID().toString(), Json.of(upload));
    }
  }

  /** Refuses what cannot be sent before it reads any file. */
  private Upload upload(Path local, String name, long limit) {
    FileTree tree = FileTree.of(local);
    if (!tree.skipped().isEmpty()) {
      throw new ConfigException(
          local + ": only plain files can be sent, no links: " + SafeText.list(tree.skipped(), 5, SafeText::printable));
    }
    tree.files().forEach(file -> Upload.requireName(file.name()));
    if (tree.bytes() > limit) {
      throw new ConfigException(local + ": has " + size(tree.bytes()) + ": must have at most " + size(limit) + " to be sent");
    }
    List<Upload.SentFile> files = new ArrayList<>();
    long done = 0;
    for (FileTree.Entry file : tree.files()) {
      List<String> checksums = new ArrayList<>();
      for (long offset = 0; offset < file.size(); offset += Parts.BYTES) {
        listener.advanced("reading", done + offset, tree.bytes());
        checksums.add(Parts.checksum(Parts.read(local.resolve(file.name()), offset, Parts.length(file.size(), offset))));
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
