package io.entrain.training.checkpoint;

import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists and orders the checkpoints of a directory, and decides which ones can be deleted. Most methods only consider checkpoints that were
 * saved with the given parameters.
 */
final class CheckpointCatalog {
  private static final int NEWEST_KEPT = 2;

  private final CheckpointDirectory directory;
  private final String parametersDigest;
  private long highestAtStart = -1;

  CheckpointCatalog(CheckpointDirectory directory, String parametersDigest) {
    this.directory = directory;
    this.parametersDigest = parametersDigest;
  }

  /** Highest loop of all checkpoints, including damaged ones and those of other parameters; empty if there are none. */
  OptionalInt highestLoop() {
    initialise();
    return directory.ids().stream().mapToInt(CheckpointId::loop).max();
  }

  /**
   * The effective epoch of a writer (see {@link Manifest}). For epoch 0, it is the highest epoch that was in the directory when this object
   * first read it. So the only writer of a directory comes after all existing checkpoints, but before those that a later epoch saves, even
   * if it was suspended in the meantime.
   */
  long effectiveEpoch(long epoch) {
    initialise();
    return epoch == 0 ? highestAtStart : epoch;
  }

  long nextSequence() {
    return readable().stream().mapToLong(Manifest::sequence).max().orElse(0) + 1;
  }

  /** Checkpoints of these parameters with an intact manifest, newest first; one per loop. */
  List<Manifest> ownLoops() {
    initialise();
    Set<Integer> loops = new HashSet<>();
    return own().stream().filter(manifest -> loops.add(manifest.loop())).toList();
  }

  /**
   * The checkpoints that match a restore point, best candidate first. If the first one was saved with other parameters, it is included so
   * that the caller can report this.
   *
   * @param damages called for each damaged manifest
   * @throws DataFileException if there is none; the message lists the existing checkpoints
   */
  List<Manifest> named(RestorePoint point, Consumer<DataFileException> damages) {
    initialise();
    List<DataFileException> damaged = new ArrayList<>();
    List<Manifest> named =
        switch (point) {
          case RestorePoint.Latest _ -> newestFirst(directory.ids(), damaged::add);
          case RestorePoint.Loop(int loop) -> ofLoop(loop, damaged);
          case RestorePoint.Best _ -> best(damaged);
        };
    damaged.forEach(damages);
    if (named.isEmpty()) {
      throw noUsableCheckpoint(point, damaged);
    }
    return isOwn(named.getFirst()) ? named.stream().filter(this::isOwn).toList() : named;
  }

  /**
   * The checkpoint at a location, for any parameters.
   *
   * @throws DataFileException if there is none, or if a manifest that could be the right one is damaged
   */
  Manifest located(CheckpointLocation location) {
    return switch (location) {
      case CheckpointLocation.OfManifest(Path _, String name) -> directory.manifest(CheckpointNames.manifestOf(name).orElseThrow());
      case CheckpointLocation.InDirectory(Path _, RestorePoint point) -> named(point, damage -> {
        throw damage;
      }).getFirst();
    };
  }

  /** The exception for a restore point whose checkpoints are all damaged. */
  DataFileException noUsableCheckpoint(RestorePoint point, List<DataFileException> damages) {
    if (damages.isEmpty() || point instanceof RestorePoint.Latest) {
      String all = damages.stream().map(Throwable::getMessage).collect(Collectors.joining("; "));
      return new DataFileException(
          directory.path(), "no usable checkpoint",
          all.isEmpty() ? "there is none yet; '--until L' trains up to loop L with or without one" : all);
    }
    DataFileException first = damages.getFirst();
    String loop = point instanceof RestorePoint.Loop(int number) ? "of loop " + number : "marked as the best";
    String rule = first.rule() + "; the checkpoint " + loop + " cannot be used; " + describeOthers(point);
    return new DamagedFileException(first.file(), first.what(), rule, first);
  }

  /**
   * The checkpoint that was marked as the best. If a mark is damaged, the one with the highest correlation.
   *
   * @param damages called for each damaged mark
   */
  Optional<CheckpointId> best(Consumer<DataFileException> damages) {
    List<DataFileException> damaged = new ArrayList<>();
    Optional<CheckpointId> marked = directory.best(damaged::add).map(BestMark::id);
    damaged.forEach(damages);
    return damaged.isEmpty()
        ? marked
        : own().stream()
            .filter(manifest -> !Double.isNaN(manifest.checkpoint().correlations().mean()))
            .max(Comparator.comparingDouble(manifest -> manifest.checkpoint().correlations().mean()))
            .map(Manifest::id);
  }

  /**
   * Deletes old checkpoints of these parameters. Keeps the best one, the newest two, and those of later epochs. A checkpoint with missing
   * files does not count as one of the newest two, and is only deleted if there are two newer complete ones.
   */
  void prune(long effectiveEpoch) {
    Optional<Integer> best = best(_ -> {}).map(CheckpointId::loop);
    Set<Integer> kept = new HashSet<>();
    for (Manifest manifest : own()) {
      boolean again = kept.contains(manifest.loop());
      boolean isBest = best.equals(Optional.of(manifest.loop()));
      boolean surplus = kept.size() >= NEWEST_KEPT && (again || !isBest);
      if (surplus && manifest.effectiveEpoch() <= effectiveEpoch) {
        directory.delete(manifest.id());
      } else if (!surplus && !again && isComplete(manifest)) {
        kept.add(manifest.loop());
      }
    }
  }

  /** See {@link CheckpointStore#keepOnly}. The mark moves first, so that it never names a checkpoint that is missing. */
  void keepOnly(int loop) {
    List<Manifest> all = own();
    Manifest kept = named(new RestorePoint.Loop(loop), _ -> {}).getFirst();
    if (best(_ -> {}).filter(best -> best.loop() != loop).isPresent()) {
      directory.markBest(new BestMark(kept.id(), effectiveEpoch(0)));
    }
    for (Manifest manifest : all) {
      if (manifest.loop() != loop && manifest.loop() != all.getFirst().loop()) {
        directory.delete(manifest.id());
      }
    }
  }

  /** Text for messages that lists the checkpoints that do not match a restore point. */
  String describeOthers(RestorePoint point) {
    Optional<Integer> named =
        switch (point) {
          case RestorePoint.Latest _ -> Optional.empty();
          case RestorePoint.Loop(int loop) -> Optional.of(loop);
          case RestorePoint.Best _ -> best(_ -> {}).map(CheckpointId::loop);
        };
    return describe(loops().filter(loop -> !named.equals(Optional.of(loop))).toList(), "there is no other");
  }

  private String existing() {
    return describe(loops().toList(), "there is none yet");
  }

  private Stream<Integer> loops() {
    return directory.ids().stream().map(CheckpointId::loop).distinct().sorted();
  }

  private static String describe(List<Integer> loops, String none) {
    if (loops.isEmpty()) {
      return none;
    }
    String list = loops.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return "there " + (loops.size() == 1 ? "is one of loop " : "are those of loops ") + list;
  }

  private List<Manifest> ofLoop(int loop, List<DataFileException> damaged) {
    List<CheckpointId> ids = directory.ids().stream().filter(id -> id.loop() == loop).toList();
    if (ids.isEmpty()) {
      throw new DataFileException(directory.path(), "no checkpoint of loop " + loop, existing());
    }
    return newestFirst(ids, damaged::add);
  }

  /** The marked checkpoint, then others of the same loop. */
  private List<Manifest> best(List<DataFileException> damaged) {
    CheckpointId best =
        best(damaged::add)
            .orElseThrow(
                () -> damaged.isEmpty()
                    ? new DataFileException(directory.path(), "no checkpoint was marked as the best", existing())
                    : noUsableCheckpoint(new RestorePoint.Best(), damaged));
    return ofLoop(best.loop(), damaged).stream()
        .sorted(Comparator.comparing(manifest -> !manifest.id().equals(best)))
        .toList();
  }

  private boolean isOwn(Manifest manifest) {
    return manifest.parametersDigest().equals(parametersDigest);
  }

  private List<Manifest> own() {
    return readable().stream().filter(this::isOwn).toList();
  }

  private List<Manifest> readable() {
    return newestFirst(directory.ids(), _ -> {});
  }

  private List<Manifest> newestFirst(List<CheckpointId> ids, Consumer<DataFileException> damages) {
    List<Manifest> manifests = new ArrayList<>();
    for (CheckpointId id : ids) {
      try {
        directory.manifestIfThere(id).ifPresent(manifests::add);
      } catch (DataFileException e) {
        damages.accept(e);
      }
    }
    manifests.sort(Manifest.NEWEST_FIRST);
    return manifests;
  }

  private boolean isComplete(Manifest manifest) {
    try {
      manifest.files().all().forEach(file -> file.file().requireSize(directory.path()));
      return true;
    } catch (DamagedFileException _) {
      return false;
    }
  }

  private void initialise() {
    if (highestAtStart < 0) {
      Stream<Long> epochs = directory.ids().stream().map(CheckpointId::epoch);
      Stream<Long> effectiveEpochs = readable().stream().map(Manifest::effectiveEpoch);
      highestAtStart = Stream.concat(epochs, effectiveEpochs).mapToLong(Long::longValue).max().orElse(0);
    }
  }
}
