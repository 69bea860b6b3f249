package io.entrain.cluster.run.store;

import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.files.AtomicFile;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the state of the runs of a data directory. Each state is written under a claim: first to the record of this claim, then to
 * {@code run.json}, whose previous version becomes {@code run.json.previous}. A process may be killed at any moment; the run is then found
 * in the state before or after the write. Records of higher claims are read first, so anything that a supervisor still writes after it has
 * lost its claim is ignored.
 */
public final class RunRecordStore {
  private static final String CURRENT = "run.json";
  private static final String PREVIOUS = "run.json.previous";

  private final Path directory;
  private final EpochDirectory epochs;

  public RunRecordStore(Path dataDirectory) {
    this.directory = dataDirectory;
    this.epochs = new EpochDirectory(dataDirectory);
  }

  /**
   * Writes the state of a run. When this method returns, the state is on disk, and no other process had claimed a higher number.
   *
   * @param claim a claim of this data directory
   * @throws ClaimLostException if another process has taken over the run. Anything already written is ignored by readers
   * @throws DataFileException if the state cannot be written. The old state remains valid, or the new one if only the last file failed
   */
  public void save(RunRecord record, EpochClaim claim) {
    requireOfThisDirectory(claim);
    claim.requireNewest();
    Path file = epochs.recordFile(claim.number(), record.id());
    Optional<StoredRecord> current = intact(directory.resolve(CURRENT));
    long written = Math.max(writeCount(current), writeCount(intact(file)));
    String text = new StoredRecord(claim.number(), written + 1, record).render();
    current.ifPresent(before -> AtomicFile.writeText(directory.resolve(PREVIOUS), before.render()));
    AtomicFile.writeText(file, text);
    AtomicFile.writeText(directory.resolve(CURRENT), text);
    claim.requireNewest();
  }

  /**
   * Reads the last state of a run; empty if none was written. If the newest copy is damaged, the best remaining copy is used.
   *
   * @param warnings receives a message for each damaged copy, saying which copy is used instead
   * @throws DataFileException if all copies are damaged, if a copy cannot be read, or if one was written by another release. An older copy
   *        is not used in these cases, because loops could then be trained twice
   */
  public Optional<RunRecord> load(RunId run, Consumer<String> warnings) {
    return load(run, epochs.list(), warnings);
  }

  /** As the other method, with a listing of the epochs that serves many runs. */
  Optional<RunRecord> load(RunId run, EpochDirectory.Listing listing, Consumer<String> warnings) {
    Copies copies = new Copies(run);
    List<Path> records = listing.epochsOf(run).stream().map(number -> epochs.recordFile(number, run)).toList();
    for (int i = 0; i < records.size() && copies.best == null; i++) {
      copies.consider(records.get(i));
    }
    copies.consider(directory.resolve(CURRENT));
    copies.consider(directory.resolve(PREVIOUS));
    boolean neverWritten = records.isEmpty() && listing.highest().isPresent();
    return copies.choose(neverWritten, warnings).map(StoredRecord::record);
  }

  /** Deletes temporary files of interrupted writes. The caller must hold the {@link RunLock}. */
  public void removeLeftovers() {
    AtomicFile.removeLeftovers(directory, Set.of(CURRENT, PREVIOUS)::contains);
    if (!Directories.names(epochs.path()).isEmpty()) {
      AtomicFile.removeLeftovers(epochs.path(), EpochDirectory.ANY.asMatchPredicate());
    }
  }

  /** The highest epoch in {@code run.json} and its previous version; 0: none. */
  static long highestEpoch(Path dataDirectory) {
    return Stream.of(CURRENT, PREVIOUS)
        .flatMap(name -> intact(dataDirectory.resolve(name)).stream())
        .mapToLong(StoredRecord::epoch)
        .max()
        .orElse(0);
  }

  private void requireOfThisDirectory(EpochClaim claim) {
    Path claimed = claim.dataDirectory().toAbsolutePath().normalize();
    if (!claimed.equals(directory.toAbsolutePath().normalize())) {
      throw new IllegalArgumentException("a claim of " + claimed + " does not belong to " + directory);
    }
  }

  private static long writeCount(Optional<StoredRecord> stored) {
    return stored.map(StoredRecord::writeCount).orElse(0L);
  }

  private static Optional<StoredRecord> intact(Path file) {
    try {
      return StoredRecord.read(file);
    } catch (DamagedFileException _) {
      return Optional.empty();
    }
  }

  /** Collects the copies of a run's state: the best intact one, and the damages of the others. */
  private static final class Copies {
    private final RunId run;
    private final List<DamagedFileException> damages = new ArrayList<>();
    private @Nullable StoredRecord best;
    private @Nullable Path bestFile;

    Copies(RunId run) {
      this.run = run;
    }

    void consider(Path file) {
      try {
        StoredRecord.read(file).filter(stored -> stored.record().id().equals(run)).ifPresent(stored -> compare(file, stored));
      } catch (DamagedFileException e) {
        damages.add(e);
      }
    }

    Optional<StoredRecord> choose(boolean neverWritten, Consumer<String> warnings) {
      if (best == null && !damages.isEmpty() && !neverWritten) {
        DamagedFileException first = damages.getFirst();
        String rule = first.rule() + "; no intact copy of run " + run + " is left: restore one from a backup, or submit the run again";
        throw new DataFileException(first.file(), first.what(), rule, first);
      }
      String instead = best == null ? "; run " + run + " has not started" : "; " + bestFile + " is used instead";
      damages.forEach(damage -> warnings.accept(damage.getMessage() + instead));
      return Optional.ofNullable(best);
    }

    private void compare(Path file, StoredRecord stored) {
      if (best == null || StoredRecord.OLDEST_FIRST.compare(stored, best) > 0) {
        best = stored;
        bestFile = file;
      }
    }
  }
}
