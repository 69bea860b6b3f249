package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.cluster.transfer.Upload;
import io.entrain.config.ConfigException;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sends files to a cluster, in parts. An upload that was interrupted continues with the parts that the nodes lack. */
final class Uploader {
  private static final String UPLOADS = "/api/v1/uploads";
  private static final int MAX_NAMED = 5;

  private final ControlClient client;
  private final TransferListener listener;

  Uploader(ControlClient client, TransferListener listener) {
    this.client = client;
    this.listener = listener;
  }

  /**
   * The files of a directory that can be sent, by name.
   *
   * @throws ConfigException if it has links
   */
  static NavigableMap<String, Path> filesOf(String given, Path directory) {
    FileTree tree = FileTree.of(directory);
    if (!tree.skipped().isEmpty()) {
      throw new ConfigException(
          given + ": only plain files can be sent, no links: " + SafeText.list(tree.skipped(), MAX_NAMED, SafeText::printable));
    }
    NavigableMap<String, Path> files = new TreeMap<>();
    tree.files().forEach(file -> files.put(file.name(), directory.resolve(file.name())));
    return files;
  }

  /**
   * Sends files, and returns their amount as a text.
   *
   * @param given what the user has named
   * @param files by their names on the cluster; none is a link
   * @param there how the nodes describe the directory
   * @param replaces as in {@link Upload}
   * @param origin likewise
   */
  String send(
      String given, NavigableMap<String, Path> files, String directory, JsonNode there, @Nullable String replaces,
      @Nullable String origin) {
    long limit = there.path("max_upload_bytes").asLong();
    files.keySet().forEach(Upload::requireName);
    long bytes = files.values().stream().mapToLong(file -> file.toFile().length()).sum();
    if (bytes > limit) {
      throw new ConfigException(
          given + ": has " + DirectorySender.size(bytes) + ": must have at most " + DirectorySender.size(limit) + " to be sent");
    }
    Upload upload = new Upload(directory, checksums(files, bytes), replaces, origin);
    List<Upload.Part> parts = upload.parts();
    for (JsonNode state = offer(upload); !state.path("missing").isEmpty(); state = offer(upload)) {
      long done = bytes - state.path("missing").valueStream().mapToLong(number -> parts.get(number.asInt()).length()).sum();
      for (JsonNode number : state.path("missing")) {
        listener.advanced("sending", done, bytes);
        Upload.Part part = parts.get(number.asInt());
        String path = UPLOADS + "/" + state.path("id").asText() + "/parts/" + number.asInt();
        byte[] content = Parts.read(Objects.requireNonNull(files.get(part.file())), part.offset(), part.length());
        if (ControlClient.unlessRefused(() -> client.postPart(path, content)).isEmpty()) {
          break; // an equal upload was completed meanwhile, as the next offer shows
        }
        done += part.length();
      }
    }
    return DirectorySender.amount(files.size(), bytes);
  }

  private JsonNode offer(Upload upload) {
    return client.retrying(() -> client.post(UPLOADS, UUID.randomUUID().toString(), Json.of(upload)));
  }

  private List<Upload.SentFile> checksums(NavigableMap<String, Path> files, long bytes) {
    List<Upload.SentFile> sent = new ArrayList<>();
    long done = 0;
    for (Map.Entry<String, Path> file : files.entrySet()) {
      long size = file.getValue().toFile().length();
      List<String> checksums = new ArrayList<>();
      for (long offset = 0; offset < size; offset += Parts.BYTES) {
        listener.advanced("reading", done + offset, bytes);
        checksums.add(Parts.checksum(Parts.read(file.getValue(), offset, Parts.length(size, offset))));
      }
      sent.add(new Upload.SentFile(file.getKey(), size, checksums));
      done += size;
    }
    return sent;
  }
}
