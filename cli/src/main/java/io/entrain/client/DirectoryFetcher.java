package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.transfer.DirectoryMerge;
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
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the data directory of a run to this machine. The run may be training meanwhile. Parts that this machine has already, from an
 * earlier transfer or an interrupted one, are not transferred.
 */
public final class DirectoryFetcher {
  private static final int MAX_LISTINGS = 10;
  /** Parts become shorter each time that a connection fails, down to this length. */
  private static final int MIN_PART_BYTES = 32 << 10;

  private final ControlClient client;
  private final TransferListener listener;
  private int partBytes = Parts.BYTES;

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
   * @param replace whether the files of the cluster take the place of local ones that have changed
   * @throws ControlException if the destination has another network, or work that would be lost
   */
  public Fetched fetch(String run, @Nullable Path to, boolean replace) {
    JsonNode view = get(ControlClient.runPath(run));
    String remote = view.path("directory").asText();
    Path shown = to == null ? Path.of(DirectoryMerge.fileName(remote)) : to;
    Path target = to == null ? FileTree.resolve(Path.of("").toAbsolutePath(), shown.toString()) : to.toAbsolutePath().normalize();
    if (Files.exists(target) && describe(target.toString()).path("exists").asBoolean()) {
      throw new ControlException(Kind.REFUSED, target + ": is in the root of the nodes; choose another directory with --to");
    }
    List<Entry> files = list(run, true);
    try (FetchDestination destination = FetchDestination.open(target, describe(remote), listener)) {
      files = download(run, files, destination);
      destination.publish(files.stream().map(Entry::name).toList(), replace);
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
    noticeLaterRun(view);
    return new Fetched(run, view.path("state").asText(), shown, files.size(), files.stream().mapToLong(Entry::size).sum());
  }

  private JsonNode get(String path) {
    return client.retrying(() -> client.get(path));
  }

  private JsonNode describe(String directory) {
    return get(DirectorySender.DESCRIPTION + ControlClient.value(directory));
  }

  /** The files are those of the directory as it is now, which need not be what this run has left. */
  private void noticeLaterRun(JsonNode view) {
    if (!view.path("ended").isTextual()) {
      return;
    }
    Instant ended = Instant.parse(view.path("ended").asText());
    client.retrying(() -> RunList.of(client, "&directory=" + ControlClient.value(view.path("directory").asText()))).path("runs")
        .valueStream()
        .filter(other -> other.path("started").isTextual() && Instant.parse(other.path("changed").asText()).isAfter(ended))
        .max(Comparator.comparing(other -> Instant.parse(other.path("changed").asText())))
        .ifPresent(
            later -> listener.notice(
                "the later run %s%s has changed the directory; the files are not only those of run %s".formatted(
                    later.path("id").asText(), later.path("owner").asText().isEmpty() ? "" : " of " + later.path("owner").asText(),
                    view.path("id").asText())));
  }

  private List<Entry> list(String run, boolean first) {
    JsonNode listing = get(ControlClient.runPath(run) + "/files");
    if (first) {
      listing.path("skipped").forEach(name -> listener.notice(SafeText.printable(name.asText()) + ": is not a plain file; not fetched"));
    }
    return listing.path("files").valueStream()
        .map(file -> new Entry(file.path("name").asText(), file.path("size").asLong(), file.path("modified").asLong())).toList();
  }

  /** Downloads until it has all files of one listing, which it returns. Files that have not changed since an earlier one are kept. */
  private List<Entry> download(String run, List<Entry> first, FetchDestination destination) throws IOException {
    Set<Entry> held = new HashSet<>();
    List<Entry> files = first;
    for (int attempt = 1; attempt <= MAX_LISTINGS; attempt++) {
      long total = files.stream().mapToLong(Entry::size).sum();
      long done = 0;
      for (Entry file : files) {
        if (!held.contains(file)) {
          held.removeIf(earlier -> earlier.name().equals(file.name()));
          long before = done;
          if (download(run, file, destination, offset -> listener.advanced("fetching", before + offset, total))) {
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

  /** Returns false if the file has changed on the cluster. */
  private boolean download(String run, Entry file, FetchDestination destination, LongConsumer progress) throws IOException {
    String request = ControlClient.runPath(run) + "/file?name=" + ControlClient.value(file.name()) + "&size=" + file.size() + "&modified="
        + file.modified() + "&offset=";
    Path staged = destination.staged(file.name());
    Files.createDirectories(Directories.of(staged));
    try (FileChannel out = FileChannel.open(staged, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (out.position() < file.size()) {
        long offset = out.position();
        progress.accept(offset);
        Optional<byte[]> part = ControlClient.unlessRefused(
            () -> client.retrying(() -> part(request, offset, file.size(), List.of(staged, destination.local(file.name())))));
        if (part.isEmpty() || part.get().length == 0) {
          return false;
        }
        AtomicFile.writeFully(out, ByteBuffer.wrap(part.get()));
      }
      out.truncate(file.size()).force(true);
    }
    Files.setLastModifiedTime(staged, FileTime.fromMillis(file.modified()));
    return true;
  }

  /** {@code copies}: files that may have the part, the more probable one first. */
  private byte[] part(String request, long offset, long size, List<Path> copies) {
    int most = (int) Math.min(partBytes, size - offset);
    byte[] known =
        copies.stream().filter(copy -> Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)).map(copy -> Parts.read(copy, offset, most))
            .filter(part -> part.length > 0).findFirst().orElse(new byte[0]);
    // An interrupted file ends anywhere.
    boolean shorter = known.length > 0 && known.length < most && known.length % MIN_PART_BYTES == 0;
    int length = shorter ? known.length : partBytes;
    try {
      return client.getPart(request + offset + "&length=" + length, known);
    } catch (ControlException e) {
      partBytes = e.kind() == Kind.UNREACHABLE ? Math.max(MIN_PART_BYTES, partBytes / 4) : partBytes;
      throw e;
    }
  }
}
