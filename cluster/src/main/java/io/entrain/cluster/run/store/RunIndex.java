package io.entrain.cluster.run.store;

import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRequest;
import io.entrain.files.AtomicFile;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.ExclusiveFile;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * All runs submitted under a root: one file per run in {@code ROOT/.entrain/runs/}. The file is named after the submit key and created
 * exclusively. This makes submitting safe: one key gives one run, even if several processes submit it, or submit it again after a restart.
 * The current state of a run is in its data directory; the index holds only the last known state. Not thread-safe.
 */
public final class RunIndex {
  private static final Pattern ENTRY = Pattern.compile("[0-9a-f]{32}-[0-9]{1,3}\\.json");
  private static final int ATTEMPTS = 100;

  private final Path directory;
  private final RandomGenerator random;
  /** The entries that were read, by the names of their files. */
  private final Map<String, ReadEntry> known = new HashMap<>();
  /** Highest position that this object has given to a run; 0: none yet. */
  private long lastOrder;

  /**
   * @param root root directory; must exist
   * @param random used to create run ids
   */
  public RunIndex(Path root, RandomGenerator random) {
    this.directory = root.toAbsolutePath().resolve(".entrain").resolve("runs");
    this.random = random;
  }

  /**
   * Content of the index.
   *
   * @param entries runs in the order of the queue
   * @param problems messages about entries that cannot be used
   */
  public record Listing(List<RunEntry> entries, List<String> problems) {}

  /**
   * Result of submitting a run.
   *
   * @param isNew true if this request created the run, false if an earlier one with the same key did
   */
  public record Submission(RunEntry entry, boolean isNew) {}

  /**
   * Adds a run, unless its key exists already.
   *
   * @param priority runs with a higher priority are trained first
   * @throws SubmitConflictException if the key was used for another request
   * @throws DataFileException if the entry cannot be written. Submitting again with the same key is safe
   */
  public Submission add(RunRequest request, int priority, Instant now) {
    Directories.create(Directories.of(directory));
    Directories.create(directory);
    RunEntry entry = new RunEntry(RunId.create(now, random), request, nextOrder(), now).withPriority(priority);
    // Keys are personal.
    String key = request.owner().isEmpty() ? request.key().value() : request.owner() + " " + request.key().value();
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      Path file = directory.resolve(fileName(key, attempt));
      if (ExclusiveFile.create(file, entry.render())) {
        return new Submission(entry, true);
      }
      Optional<RunEntry> before = unlessDamaged(file);
      if (before.isPresent()) {
        return same(before.get(), request);
      }
    }
    throw new DataFileException(directory, "has " + ATTEMPTS + " damaged entries for one submit key", "delete them, or use another key");
  }

  /**
   * All runs. Half-written and damaged entries are left out and reported.
   *
   * @throws DataFileException if the directory cannot be read
   */
  public Listing list() {
    List<String> problems = new ArrayList<>();
    List<RunEntry> entries = located(problems::add).stream().map(Located::entry).sorted(RunEntry.BY_ORDER).toList();
    return new Listing(entries, List.copyOf(problems));
  }

  public Optional<RunEntry> find(RunId run) {
    return locate(run).map(Located::entry);
  }

  /**
   * Changes the entry of a run, and returns the new one.
   *
   * @throws DataFileException if the run is not in the index, or the entry cannot be written
   */
  public RunEntry change(RunId run, UnaryOperator<RunEntry> change) {
    Located old = locate(run).orElseThrow(() -> new DataFileException(directory, "has no run " + run, "it may have been deleted"));
    RunEntry changed = change.apply(old.entry());
    AtomicFile.writeText(old.file(), changed.render());
    return changed;
  }

  /**
   * Removes runs and their submit keys from the index. Their data directories are kept. Unknown runs are ignored.
   *
   * @throws DataFileException if an entry cannot be deleted. The runs before it are then removed
   */
  public void remove(Collection<RunId> runs) {
    for (RunId run : runs) {
      locate(run).map(Located::file).ifPresent(this::delete);
    }
  }

  /** Deletes temporary files of interrupted writes. Only one process may call this, and no other process may add runs at the same time. */
  public void removeLeftovers() {
    if (Files.isDirectory(directory)) {
      AtomicFile.removeLeftovers(directory, ENTRY.asMatchPredicate());
    }
  }

  private static Submission same(RunEntry before, RunRequest request) {
    List<String> differences = before.request().differences(request);
    if (!differences.isEmpty()) {
      throw new SubmitConflictException(before, differences);
    }
    return new Submission(before, false);
  }

  /** Two processes may give the same position, which does no harm. */
  private long nextOrder() {
    if (lastOrder == 0) {
      lastOrder = list().entries().stream().mapToLong(RunEntry::order).max().orElse(0);
    }
    return ++lastOrder;
  }

  /** A run and the file of its entry. */
  private record Located(Path file, RunEntry entry) {}

  /** An entry and the version of its file. */
  private record ReadEntry(Object version, RunEntry entry) {}

  private Optional<Located> locate(RunId run) {
    return known.entrySet().stream()
        .filter(read -> read.getValue().entry().id().equals(run))
        .findFirst()
        .flatMap(read -> located(read.getKey(), _ -> {}))
        .filter(located -> located.entry().id().equals(run))
        .or(() -> located(_ -> {}).stream().filter(located -> located.entry().id().equals(run)).findFirst());
  }

  private List<Located> located(Consumer<String> problems) {
    List<String> names = Directories.names(directory).stream().filter(ENTRY.asMatchPredicate()).toList();
    known.keySet().retainAll(Set.copyOf(names));
    return names.stream().flatMap(name -> located(name, problems).stream()).toList();
  }

  /** Reads an entry, unless its file has not changed since the last time. */
  private Optional<Located> located(String name, Consumer<String> problems) {
    Path file = directory.resolve(name);
    try {
      Object version = version(file);
      ReadEntry read = known.get(name);
      if (read == null || !read.version().equals(version)) {
        known.remove(name);
        RunEntry.read(file).ifPresent(entry -> known.put(name, new ReadEntry(version, entry)));
      }
      return Optional.ofNullable(known.get(name)).map(ReadEntry::entry).map(entry -> new Located(file, entry));
    } catch (DataFileException e) {
      problems.accept(e.getMessage() + "; this entry is ignored");
      return Optional.empty();
    }
  }

  /** A file is never changed, only replaced by another one. */
  private static Object version(Path file) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return Arrays.asList(now.fileKey(), now.lastModifiedTime(), now.size());
    } catch (IOException _) {
      return new Object(); // reading the file tells why
    }
  }

  private static Optional<RunEntry> unlessDamaged(Path file) {
    try {
      return RunEntry.read(file);
    } catch (DamagedFileException _) {
      return Optional.empty();
    }
  }

  private void delete(Path file) {
    try {
      Files.deleteIfExists(file);
      AtomicFile.forceDirectory(directory);
    } catch (IOException e) {
      throw new DataFileException(file, "cannot be deleted", IoFailures.reason(e), e);
    }
  }

  /** {@code attempt} is greater than 1 only if the earlier files are damaged. */
  private static String fileName(String key, int attempt) {
    return HexFormat.of().formatHex(Sha256.of(key), 0, 16) + "-" + attempt + ".json";
  }
}
