package io.entrain.training.checkpoint;

import io.entrain.files.AtomicFile;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.FileInUseException;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of all checkpoints in a data directory. Methods that delete files take the effective epoch of the caller, and keep the files of
 * later epochs.
 */
final class CheckpointDirectory {
  /** Data files without a manifest are abandoned after this time: normally, the manifest follows within minutes. */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  private final Path path;

  CheckpointDirectory(Path path) {
    this.path = path;
  }

  Path path() {
    return path;
  }

  List<CheckpointId> ids() {
    return names().stream().flatMap(name -> CheckpointNames.manifestOf(name).stream()).toList();
  }

  boolean holds(CheckpointId id) {
    return Files.exists(manifestFile(id));
  }

  Path manifestFile(CheckpointId id) {
    return path.resolve(CheckpointNames.manifest(id));
  }

  /** When the manifest was written; empty if it does not exist (any more). */
  Optional<Instant> saved(CheckpointId id) {
    try {
      return Optional.of(Files.getLastModifiedTime(manifestFile(id)).toInstant());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Reads a manifest.
   *
   * @throws DamagedFileException if it is missing or damaged
   */
  Manifest manifest(CheckpointId id) {
    return manifestIfThere(id)
        .orElseThrow(() -> new DamagedFileException(manifestFile(id), "is missing", "the checkpoint needs it"));
  }

  /**
   * Empty if the file does not exist (any more).
   *
   * @throws DamagedFileException if it is damaged
   */
  Optional<Manifest> manifestIfThere(CheckpointId id) {
    Path file = manifestFile(id);
    return readIfThere(file).map(text -> parse(file, id, text));
  }

  private static Manifest parse(Path file, CheckpointId id, String text) {
    Manifest manifest = ManifestJson.parse(file, text);
    if (!manifest.id().equals(id) || manifest.weights().isEmpty()) {
      throw new DamagedFileException(file, "is the manifest of loop " + manifest.loop(), "it was renamed or changed");
    }
    return manifest;
  }

  /** Writes the manifest, which makes the checkpoint valid. All data files must be on disk. */
  void publish(Manifest manifest) {
    AtomicFile.writeText(manifestFile(manifest.id()), ManifestJson.render(manifest));
  }

  /** Waits for a file that is not visible yet. Returns after the timeout even if it does not exist: opening it will then fail. */
  void await(String name, VisibilityTimeout timeout) {
    Path file = path.resolve(name);
    if (!Files.exists(file)) {
      timeout.waitUntil(() -> names().contains(name) && Files.exists(file));
    }
  }

  /**
   * The current mark of the best checkpoint; empty if there is none.
   *
   * @param damages called for each damaged mark
   */
  Optional<BestMark> best(Consumer<DataFileException> damages) {
    return markNames().flatMap(name -> mark(name, damages).stream()).max(BestMark.BY_EPOCH);
  }

  /** Writes a mark, and deletes those of the same or earlier epochs. For a damaged mark, the epoch in its file name counts. */
  void markBest(BestMark mark) {
    AtomicFile.writeText(path.resolve(mark.fileName()), mark.render());
    List<String> replaced =
        markNames().filter(name -> !name.equals(mark.fileName()) && effectiveEpochOfMark(name) <= mark.effectiveEpoch()).toList();
    deleteAll(replaced::contains);
  }

  /** Deletes a checkpoint. The manifest is deleted first, so that it never exists without its data. */
  void delete(CheckpointId id) {
    deleteAll(CheckpointNames.manifest(id)::equals);
    deleteAll(name -> CheckpointNames.dataOf(name).equals(Optional.of(id)));
  }

  /**
   * Moves the files of the checkpoints after a loop to a new folder in the directory. Manifests come last, so that none loses its data if
   * this fails. The mark of the best checkpoint stays only if that stays.
   */
  Path setAsideAfter(int loop) {
    Path folder = path;
    try {
      folder = newFolder(path);
      List<String> files = names().stream().filter(name -> CheckpointNames.epochOf(name).isPresent() && loopOf(name) > loop)
          .sorted(Comparator.comparing(name -> CheckpointNames.dataOf(name).isEmpty())).toList();
      for (String file : files) {
        RetryingFiles.move(path.resolve(file), folder.resolve(file));
      }
      AtomicFile.forceDirectory(folder);
      AtomicFile.forceDirectory(path);
      return folder;
    } catch (IOException e) {
      throw new DataFileException(folder, "cannot take the earlier checkpoints", IoFailures.reason(e), e);
    }
  }

  /** The loop of a manifest or a data file, or the one that a mark names. A damaged mark counts as later than all. */
  private int loopOf(String name) {
    return CheckpointNames.manifestOf(name).or(() -> CheckpointNames.dataOf(name)).or(() -> mark(name, _ -> {}).map(BestMark::id))
        .map(CheckpointId::loop).orElse(Integer.MAX_VALUE);
  }

  /** The data files of loops without a manifest, and the manifests of loops without data. */
  List<Path> unpaired() {
    List<String> names = names();
    Set<Integer> withData =
        names.stream().flatMap(name -> CheckpointNames.dataOf(name).stream()).map(CheckpointId::loop).collect(Collectors.toSet());
    Set<Integer> paired = ids().stream().map(CheckpointId::loop).filter(withData::contains).collect(Collectors.toSet());
    return names.stream()
        .filter(
            name -> CheckpointNames.manifestOf(name).or(() -> CheckpointNames.dataOf(name)).filter(id -> !paired.contains(id.loop()))
                .isPresent())
        .map(path::resolve).toList();
  }

  static Path newFolder(Path path) throws IOException {
    for (int number = 1;; number++) {
      try {
        return Files.createDirectory(path.resolve(CheckpointNames.earlierFolder(number)));
      } catch (FileAlreadyExistsException _) {
        // That of another training.
      }
    }
  }

  /** Deletes all checkpoint files of all writers. Only to be called if there are no manifests and no training is running. */
  void removeAll() {
    Predicate<String> any = name -> CheckpointNames.epochOf(name).isPresent();
    AtomicFile.removeLeftovers(path, any);
    deleteAll(any);
  }

  /**
   * Deletes the remains of failed, interrupted and replaced writes: temporary files, and data files that no manifest lists. Files of later
   * epochs are only deleted if they are so old that their writer must have given up.
   */
  void deleteUnfinished(long effectiveEpoch) {
    Set<String> listed = new HashSet<>();
    Set<CheckpointId> damaged = new HashSet<>();
    long highest = 0;
    for (CheckpointId id : ids()) {
      highest = Math.max(highest, id.epoch());
      try {
        Optional<Manifest> manifest = manifestIfThere(id);
        manifest.ifPresent(known -> known.files().all().map(NeuronFile::name).forEach(listed::add));
        highest = Math.max(highest, manifest.map(Manifest::effectiveEpoch).orElse(0L));
      } catch (DataFileException _) {
        damaged.add(id);
      }
    }
    Predicate<String> own = mayDelete(effectiveEpoch, highest);
    AtomicFile.removeLeftovers(path, own);
    deleteAll(
        name -> !listed.contains(name)
            && CheckpointNames.dataOf(name).filter(id -> !damaged.contains(id)).isPresent()
            && (own.test(name) || isAbandoned(name)));
  }

  private boolean isAbandoned(String name) {
    try {
      return Files.getLastModifiedTime(path.resolve(name)).toInstant().isBefore(Instant.now().minus(ABANDONED_AFTER));
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Accepts files of epochs up to {@code effectiveEpoch}. The effective epoch of files without an epoch in their name is unknown; only the
   * latest epoch in the directory may delete them.
   *
   * @param highest latest epoch in the directory
   */
  private static Predicate<String> mayDelete(long effectiveEpoch, long highest) {
    return name -> {
      OptionalLong epoch = CheckpointNames.epochOf(name);
      return epoch.isPresent() && epoch.getAsLong() <= effectiveEpoch && (epoch.getAsLong() > 0 || highest <= effectiveEpoch);
    };
  }

  private Stream<String> markNames() {
    return names().stream().filter(name -> CheckpointNames.bestOf(name).isPresent());
  }

  private Optional<BestMark> mark(String name, Consumer<DataFileException> damages) {
    try {
      return readIfThere(path.resolve(name)).map(text -> BestMark.parse(path.resolve(name), text));
    } catch (DamagedFileException e) {
      damages.accept(e);
      return Optional.empty();
    }
  }

  private long effectiveEpochOfMark(String name) {
    return mark(name, _ -> {}).map(BestMark::effectiveEpoch).orElseGet(() -> CheckpointNames.bestOf(name).orElseThrow());
  }

  private void deleteAll(Predicate<String> condition) {
    List<String> names = names().stream().filter(condition).toList();
    for (String name : names) {
      try {
        RetryingFiles.deleteIfExists(path.resolve(name));
      } catch (FileInUseException e) {
        // Data without a manifest is never read, and the next checkpoint tries again to delete it.
        if (CheckpointNames.dataOf(name).isEmpty()) {
          throw IoFailures.writing(path.resolve(name), "cannot be deleted", e);
        }
      } catch (IOException e) {
        throw new DataFileException(path.resolve(name), "cannot be deleted", IoFailures.reason(e), e);
      }
    }
    if (!names.isEmpty()) {
      try {
        AtomicFile.forceDirectory(path);
      } catch (IOException e) {
        throw new DataFileException(path, "cannot be forced to disk", IoFailures.reason(e), e);
      }
    }
  }

  private List<String> names() {
    return Directories.names(path);
  }

  /** Empty if the file does not exist (any more). */
  private static Optional<String> readIfThere(Path file) {
    try {
      return Optional.of(Files.readString(file));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (CharacterCodingException e) {
      throw new DamagedFileException(file, "is not a manifest", "it is damaged", e);
    } catch (IOException e) {
      throw new DamagedFileException(file, "cannot be read", IoFailures.reason(e), e);
    }
  }
}
