package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.FileTree.Entry;
import io.entrain.cluster.transfer.Parts;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Copies the data directory of a run to this machine. The run may be training meanwhile. */
public final class DirectoryFetcher {
  private static final int ATTEMPTS = 10;

  private final ControlClient client;
  private final TransferListener listener;

  /** What was fetched, and where it is. */
  public record Fetched(String run, String state, Path directory, int files, long bytes) {}

  public DirectoryFetcher(ControlClient client, TransferListener listener) {
    this.client = client;
    this.listener = listener;
  }

  /**
   * Fetches the directory of a run. Nothing in the destination changes until all files have arrived.
   *
   * @param to new directory, or one with the same network; null: one with the name of that of the run, in the working directory
   * @param replace whether files and checkpoints in {@code to} may be replaced by those of the cluster
   * @throws ControlException if the destination has another network, or files that would be lost
   */
  public Fetched fetch(String run, @Nullable Path to, boolean replace) {
    JsonNode view = client.get(ControlClient.runPath(run));
    String remote = view.path("directory").asText();
    Path target = to == null ? FileTree.resolve(Path.of("").toAbsolutePath(), lastName(remote)) : to.toAbsolutePath().normalize();
    if (Files.exists(target) && describe(target.toString()).path("exists").asBoolean()) {
      throw new ControlException(Kind.REFUSED, target + ": is in the root of the nodes; choose another directory with --to");
    }
    List<Entry> files = list(run, true);
    try (FetchDestination destination = FetchDestination.open(target, describe(remote), replace, listener)) {
      destination.requireNoLoss(files);
      files = download(run, files, destination.staging());
      destination.publish(files);
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
    Path shown = to == null ? Path.of(lastName(remote)) : to;
    return new Fetched(run, view.path("state").asText(), shown, files.size(), files.stream().mapToLong(Entry::size).sum());
  }

  private JsonNode describe(String directory) {
    return client.get(DirectorySender.DESCRIPTION + ControlClient.value(directory));
  }

  private static String lastName(String directory) {
    return directory.substring(directory.lastIndexOf('/') + 1);
  }

  private List<Entry> list(String run, boolean first) {
    JsonNode listing = client.get(ControlClient.runPath(run) + "/files");
    if (first) {
      listing.path("skipped").forEach(name -> listener.notice(SafeText.printable(name.asText()) + ": is not a plain file; not fetched"));
    }
    List<Entry> files = new ArrayList<>();
    for (JsonNode file : listing.path("files")) {
      files.add(new Entry(file.path("name").asText(), file.path("size").asLong(), file.path("modified").asLong()));
    }
    return files;
  }

  /** Downloads until it has all files of one listing, which it returns. Files that have not changed since an earlier one are kept. */
  private List<Entry> download(String run, List<Entry> first, Path staging) throws IOException {
    Set<Entry> held = new HashSet<>();
    List<Entry> files = first;
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      long total = files.stream().mapToLong(Entry::size).sum();
      long done = 0;
      for (Entry file : files) {
        if (!held.contains(file)) {
          held.removeIf(earlier -> earlier.name().equals(file.name()));
          if (download(run, file, FileTree.resolve(staging, file.name()), done, total)) {
            held.add(file);
          }
        }
        done += file.size();
      }
      if (held.containsAll(files)) {
        return files;
      }
      files = list(run, false);
    }
    throw new ControlException(Kind.REFUSED, "the files of run " + run + " change faster than they can be fetched; pause it first");
  }

  /** Returns false if the file has changed on the cluster. {@code done}, {@code total}: bytes of the files before it, and of all. */
  private boolean download(String run, Entry file, Path path, long done, long total) throws IOException {
    String request =
        ControlClient.runPath(run) + "/file?name=" + ControlClient.value(file.name()) + "&size=" + file.size() + "&modified="
            + file.modified() + "&offset=";
    Files.createDirectories(Directories.of(path));
    Files.deleteIfExists(path);
    try (FileChannel out = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (long offset = 0; offset < file.size(); offset += Parts.BYTES) {
        listener.advanced("fetching", done + offset, total);
        String partRequest = request + offset;
        Optional<byte[]> part = ControlClient.unlessRefused(() -> client.getPart(partRequest));
        if (part.isEmpty()) {
          return false;
        }
        AtomicFile.writeFully(out, ByteBuffer.wrap(part.get()));
      }
      out.force(true);
    }
    Files.setLastModifiedTime(path, FileTime.fromMillis(file.modified()));
    return true;
  }
}
