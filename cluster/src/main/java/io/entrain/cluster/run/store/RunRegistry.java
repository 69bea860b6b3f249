package io.entrain.cluster.run.store;

import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunStateException;
import io.entrain.cluster.run.store.RunIndex.Submission;
import io.entrain.config.ConfigException;
import io.entrain.config.upgrade.EarlierRuns;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.SafeText;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All runs under a root, with their current state. It combines the index with the run records in the data directories. A run in the index
 * without a run record is queued, so submitting is a single atomic step.
 *
 * <p>Users may remove a data directory and create another one with the same name. A run belongs to one experiment at one path. It is lost
 * if its directory does not exist, holds another experiment, or has no run record although the run has started. The index stores the last
 * known state of each run, so a run that has ended or is lost stays so, whatever is later created at its path.
 */
public final class RunRegistry {
  private static final int STATES_PER_LIST = 500;
  private static final Logger LOG = LoggerFactory.getLogger(RunRegistry.class);

  private final Path root;
  private final RunIndex index;
  private final Function<Path, EpochDirectory.Listing> listEpochs;
  private final ReadStates states = new ReadStates(STATES_PER_LIST);
  /** Runs that have failed and could not be written. They are removed when the index has their state, or when they are resumed. */
  private final Map<RunId, RunRecord> unwrittenFailures = new HashMap<>();

  /**
   * @param root root directory; must exist
   * @param queue the directory that has the index; usually the root
   * @param random used to create run ids
   */
  public RunRegistry(Path root, Path queue, RandomGenerator random) {
    this(root, queue, random, directory -> new EpochDirectory(directory).list());
  }

  RunRegistry(Path root, Path queue, RandomGenerator random, Function<Path, EpochDirectory.Listing> listEpochs) {
    this.root = root;
    this.listEpochs = listEpochs;
    this.index = new RunIndex(queue, random);
  }

  /**
   * A run and its current state.
   *
   * @param entry the run as submitted
   * @param record current state
   */
  public record RunStatus(RunEntry entry, RunRecord record) {}

  /**
   * All runs.
   *
   * @param runs in the order of the queue
   * @param problems messages about files that cannot be read, or only from an older copy. Runs that cannot be read at all are missing in
   *        {@code runs}
   */
  public record Overview(List<RunStatus> runs, List<String> problems) {}

  /** The index, for changes to the queue. */
  public RunIndex index() {
    return index;
  }

  /**
   * Submits a run. A directory can have several runs; they are trained one after the other.
   *
   * @param priority runs with a higher priority are trained first
   * @throws ConfigException if the data directory of a training does not exist
   * @throws SubmitConflictException if the key was used for another request
   * @throws DataFileException if the run cannot be written. Submitting again with the same key is safe
   */
  public Submission submit(RunRequest request, int priority, Instant now) {
    Path directory = request.recordDirectory(directoryOf(request));
    if (request.options().job() != null) {
      Directories.create(directory);
    }
    if (!Files.isDirectory(directory)) {
      throw new ConfigException("directory = " + SafeText.quoted(request.directory()) + ": there is no directory " + directory);
    }
    return index.add(request.withExperiment(ExperimentIdentity.readOrCreate(directory)), priority, now);
  }

  public Path directoryOf(RunRequest request) {
    return root.resolve(request.directory()).normalize();
  }

  /**
   * All runs with their current state. If there are very many, it takes several calls until the loss of a directory is noticed.
   *
   * @throws DataFileException if the index cannot be read
   */
  public Overview overview() {
    RunIndex.Listing listing = index.list();
    List<String> problems = new ArrayList<>(listing.problems());
    List<RunStatus> runs = new ArrayList<>();
    Map<Path, EpochDirectory.Listing> epochs = new HashMap<>();
    states.beginList();
    for (RunEntry entry : listing.entries()) {
      try {
        ReadStates.State state = states.of(entry, _ -> read(entry, epochs));
        problems.addAll(state.problems());
        runs.add(new RunStatus(entry, unwrittenFailures.getOrDefault(entry.id(), state.record())));
      } catch (DataFileException e) {
        problems.add("run " + entry.id() + ": " + e.getMessage());
      }
    }
    return new Overview(List.copyOf(runs), List.copyOf(problems));
  }

  private ReadStates.State read(RunEntry entry, Map<Path, EpochDirectory.Listing> epochs) {
    List<String> problems = new ArrayList<>();
    RunRecord record = record(entry, epochs, problems::add);
    return new ReadStates.State(entry, record, List.copyOf(problems));
  }

  /**
   * The current state of a run.
   *
   * @param warnings receives a message for each damaged copy of its record
   * @throws DataFileException if the state cannot be read
   */
  public RunRecord record(RunEntry entry, Consumer<String> warnings) {
    return record(entry, new HashMap<>(), warnings);
  }

  /** {@code epochs}: the folders of epochs that were listed so far, by their data directories. Each may serve thousands of runs. */
  private RunRecord record(RunEntry entry, Map<Path, EpochDirectory.Listing> epochs, Consumer<String> warnings) {
    RunRecord failed = unwrittenFailures.get(entry.id());
    if (failed != null) {
      return failed;
    }
    RunRecord lastKnown = entry.lastKnown();
    if (lastKnown.state() == RunState.LOST) {
      return lastKnown;
    }
    RunRecord found = found(entry, epochs, warnings);
    return lastKnown.state().ended() && !found.state().ended() ? lastKnown : found;
  }

  /** The state according to the data directory alone, even if the run had ended or was lost before. */
  private RunRecord found(RunEntry entry, Map<Path, EpochDirectory.Listing> epochs, Consumer<String> warnings) {
    Path directory = directoryOf(entry.request());
    Optional<String> loss = entry.whyLost(directory);
    if (loss.isEmpty()) {
      Path records = entry.request().recordDirectory(directory);
      EpochDirectory.Listing listing = epochs.computeIfAbsent(records, listEpochs);
      Optional<RunRecord> stored = new RunRecordStore(records).load(entry.id(), listing, warnings);
      if (stored.isPresent()) {
        return stored.get();
      }
      boolean replaced = entry.request().experiment() == null && EarlierRuns.hasLostItsDirectory(directory, entry.submitted());
      if (!entry.lastKnown().progress().hasBegun() && !replaced) {
        return entry.queued();
      }
    }
    String why = loss.orElseGet(() -> directory + " has no data of the run; it was created again or emptied");
    return entry.lastKnown().lost(why, entry.lastKnown().times().changed());
  }

  /**
   * Checks that a run that is not active has its data directory and can carry out a command. A lost run can be resumed when the directory
   * is back.
   *
   * @throws RunStateException if the run is lost, or if the command is not allowed in its state
   */
  public void requirePossible(RunEntry entry, RunCommand command) {
    RunRecord run = command == RunCommand.RESUME ? found(entry, new HashMap<>(), _ -> {}) : record(entry, _ -> {});
    if (run.state() == RunState.LOST) {
      throw new RunStateException(command, run.reason());
    }
    run.state().require(command);
  }

  /**
   * Stores the current state of a run in the index if it has changed. Only the leading node may call this.
   *
   * @return the stored state
   * @throws DataFileException if it cannot be written
   */
  public RunRecord recordStatus(RunStatus run, Instant now) {
    RunRecord lastKnown = run.entry().lastKnown();
    RunRecord found = run.record();
    boolean isLost = found.state() == RunState.LOST;
    if (found.equals(lastKnown) || isLost && lastKnown.state().ended()) {
      return found;
    }
    RunRecord changed = isLost ? lastKnown.lost(found.reason(), now) : found;
    recordChange(changed);
    return changed;
  }

  /**
   * Stores a new state of a run in the index.
   *
   * @throws DataFileException if it cannot be written
   */
  public void recordChange(RunRecord changed) {
    index.change(changed.id(), entry -> entry.withLastKnown(changed));
    unwrittenFailures.remove(changed.id());
  }

  /**
   * Records in memory that a run has failed whose data directory cannot be written. {@link #recordStatus} then stores it in the index,
   * which is enough: a run that has ended there stays so until it is resumed.
   */
  public void recordFailure(RunEntry entry, String reason, Instant now) {
    RunRecord last;
    try {
      last = record(entry, _ -> {});
    } catch (DataFileException _) {
      last = entry.lastKnown();
    }
    if (!last.state().ended()) {
      unwrittenFailures.put(entry.id(), last.after(RunCommand.FAIL, reason, now));
    }
  }

  /**
   * Removes the runs that ended first from the index and from the epochs of their directories, until at most {@code kept} ended runs are
   * left. Runs that have not ended or cannot be read are kept.
   *
   * @return the removed runs
   * @throws DataFileException if an entry cannot be deleted
   */
  public List<RunId> prune(int kept) {
    List<RunEntry> old =
        overview().runs().stream()
            .filter(run -> run.record().state().ended())
            .sorted(Comparator.comparing((RunStatus run) -> run.record().times().changed()).reversed())
            .skip(kept)
            .map(RunStatus::entry)
            .toList();
    List<RunId> ids = old.stream().map(RunEntry::id).toList();
    index.remove(ids);
    for (RunEntry run : old) {
      try {
        new EpochDirectory(run.request().recordDirectory(directoryOf(run.request()))).forget(run.id());
      } catch (DataFileException e) {
        LOG.warn("run {} has left the list of runs, but its epochs stay: {}", run.id(), e.getMessage());
      }
    }
    return ids;
  }
}
