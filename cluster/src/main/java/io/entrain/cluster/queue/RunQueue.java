package io.entrain.cluster.queue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.entrain.cluster.job.JobInputs;
import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunIndex.Submission;
import io.entrain.cluster.run.store.RunRegistry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.supervisor.JobSupervisor;
import io.entrain.cluster.supervisor.RunSetup;
import io.entrain.cluster.supervisor.SubmittedRun;
import io.entrain.cluster.supervisor.TrainingEvent;
import io.entrain.cluster.supervisor.TrainingSupervisor;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.PortablePaths;
import io.entrain.files.RetryingFiles;
import io.entrain.files.RunLock;
import io.entrain.files.SafeText;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs under the root, as the scheduler uses them. Does blocking I/O. Not thread-safe. */
final class RunQueue {
  private static final Duration POSTPONE_TIME = Duration.ofMinutes(1);
  /** Below the root: directories that were removed, until their files are deleted. */
  private static final String TRASH = ".entrain/removed";
  private static final Logger LOG = LoggerFactory.getLogger(RunQueue.class);

  private final SchedulerSettings settings;
  private final ConfinedRoots roots;
  private final RunRegistry registry;
  private final ObservedRuns observed;
  private final RunWaits waits = new RunWaits();
  /** The problems of the index that were logged. */
  private Set<String> problems = Set.of();
  /** Runs that could not be started, with the time (of a monotonic clock) when this happened. */
  private final Map<String, Long> postponed = new HashMap<>();

  private Map<RunEntry, String> broken = Map.of();

  RunQueue(SchedulerSettings settings) {
    this.settings = settings;
    roots = ConfinedRoots.of("root", List.of(settings.root()));
    registry = new RunRegistry(roots.roots().getFirst(), settings.queue(), ThreadLocalRandom.current());
    registry.index().removeLeftovers();
    observed = new ObservedRuns(registry);
  }

  RunRegistry.Overview overview() {
    return registry.overview();
  }

  RunWaits waits() {
    return waits;
  }

  /**
   * The runs that may be trained now. Also updates the last known state of all runs in the index.
   *
   * @param supervised the runs that have a supervisor; they keep their place even if their state cannot be read
   */
  Candidates candidates(Collection<RunEntry> supervised) {
    RunRegistry.Overview overview = registry.overview();
    overview.problems().stream().filter(problem -> !problems.contains(problem)).forEach(LOG::warn);
    problems = Set.copyOf(overview.problems());
    Map<RunId, RunStatus> runs = new HashMap<>();
    supervised.forEach(entry -> runs.put(entry.id(), new RunStatus(entry, entry.queued())));
    overview.runs().forEach(run -> runs.put(run.entry().id(), new RunStatus(run.entry(), recordStatus(run))));
    broken = RunDependencies.broken(List.copyOf(runs.values()));
    postponed.values().removeIf(since -> System.nanoTime() - since >= POSTPONE_TIME.toNanos());
    return Candidates.of(
        runs.values().stream().sorted(Comparator.comparing(RunStatus::entry, RunEntry.BY_ORDER)).toList(),
        supervised.stream().map(entry -> entry.id().value()).collect(Collectors.toSet()),
        postponed.keySet());
  }

  /**
   * Updates the last known state of a run in the index, and returns its current state. If this cannot be read, the last known state is
   * returned.
   */
  RunRecord recordStatus(RunEntry entry) {
    try {
      return recordStatus(status(registry.index().find(entry.id()).orElse(entry)));
    } catch (DataFileException e) {
      LOG.warn("run {}: its state cannot be read", entry.id(), e);
      return entry.lastKnown();
    }
  }

  private RunRecord recordStatus(RunStatus run) {
    try {
      return registry.recordStatus(run, Instant.now());
    } catch (DataFileException e) {
      LOG.warn("run {} is {}, but this cannot be written to the index", run.entry().id(), run.record().state(), e);
      return run.record();
    }
  }

  /** The runs that must not start, as of the last call of {@link #candidates}, with the reasons. */
  Map<RunEntry, String> broken() {
    return broken;
  }

  /** Moves a directory to the trash and forgets its runs, unless it is in use. {@code supervised}: the runs that have a supervisor. */
  ControlProtocol.Reply remove(String name, Set<RunId> supervised) {
    String directory = relative(name);
    Path root = roots.roots().getFirst();
    List<RunStatus> runs = registry.overview().runs();
    Optional<RunStatus> user =
        runs.stream().filter(run -> !run.record().state().ended() || supervised.contains(run.entry().id()))
            .filter(run -> RunDependencies.uses(run.entry(), root, directory)).findFirst();
    if (user.isPresent()) {
      return new ControlProtocol.Refused(
          ControlProtocol.Reason.CONFLICT,
          "%s: is in use by run %s; wait for its end, or cancel it".formatted(name, user.get().entry().id()));
    }
    String trash = TRASH + "/" + UUID.randomUUID();
    RunLock.withoutWriting(root.resolve(directory), () -> moveToTrash(root.resolve(directory), root.resolve(trash)));
    List<RunId> ended =
        runs.stream().map(RunStatus::entry).filter(run -> RunDependencies.isIn(run, directory)).map(RunEntry::id).toList();
    registry.index().remove(ended);
    ended.forEach(observed::forget);
    return new ControlProtocol.Removed(ended.size(), trash);
  }

  /** On a full disk, there may be no room for the entry in the trash. The files are then deleted at once. */
  private static void moveToTrash(Path directory, Path trash) {
    try {
      Files.createDirectories(Directories.of(trash));
      RetryingFiles.move(directory, trash);
    } catch (IOException e) {
      if (FailureKind.of(e) != FailureKind.STORAGE_FULL) {
        throw IoFailures.writing(directory, e);
      }
      Directories.remove(directory);
    }
  }

  /** Records that a run has failed, although this cannot be written to its data directory. */
  void recordFailure(RunEntry entry, String reason) {
    registry.recordFailure(entry, reason, Instant.now());
    recordStatus(entry);
  }

  /** Skips a run for a while, because it cannot be started at the moment. */
  void postpone(RunEntry entry) {
    postponed.put(entry.id().value(), System.nanoTime());
  }

  /**
   * Cleans up after a run: removes old ended runs from the index. If the end of this run could not be written, the run is skipped for a
   * while.
   */
  void finish(RunEntry entry) {
    try {
      if (recordStatus(entry).state().ended()) {
        registry.prune(settings.endedRuns()).forEach(observed::forget);
      } else {
        postpone(entry);
      }
    } catch (DataFileException e) {
      LOG.warn("run {} has ended, but the runs under the root cannot be read", entry.id(), e);
      postpone(entry);
    }
  }

  /**
   * Checks that the data directory of a new run is below the root, with valid parameters.
   *
   * @throws io.entrain.config.ConfigException if the directory, or its parameters cannot be used
   */
  void check(ControlProtocol.Submit submit) {
    Path resolved = roots.resolve(submit.directory());
    Job job = submit.settings().job();
    if (job != null) {
      JobInputs.resolve(job, resolved, roots);
      return;
    }
    if (!Files.isDirectory(resolved)) {
      throw new ConfigException(
          "directory = %s: the nodes have no such directory below %s; 'entrain submit' sends one that is on your machine and has an %s"
              .formatted(SafeText.quoted(submit.directory()), roots.roots().getFirst(), ConfigLoader.FILE_NAME));
    }
    ConfigException.requireAtMost(InitOptions.MAX_TASKS, "--tasks", submit.settings().initTasks());
    LoadedConfig _ = submit.settings().initTasks() > 0 ? ConfigLoader.loadOrDrawSeed(resolved) : ConfigLoader.load(resolved);
  }

  /**
   * Adds a run, after {@link #check}.
   *
   * @throws io.entrain.cluster.run.store.SubmitConflictException if the key was used for another request
   */
  Submission submit(ControlProtocol.Submit submit) {
    RunRequest request = new RunRequest(
        new SubmitKey(submit.key()), relative(submit.directory()), null, submit.settings(), submit.nodes(), submit.requester().name());
    if (submit.settings().job() != null) {
      new DirectoryOwners(roots).createForJob(request.directory());
    }
    return registry.submit(request, submit.priority(), Instant.now());
  }

  /**
   * Converts the path of a data directory to the form used in the index, relative to the root.
   *
   * @throws io.entrain.cluster.security.PathRefusedException if it is outside the root
   */
  String relative(String directory) {
    return PortablePaths.text(roots.roots().getFirst().relativize(roots.resolve(directory)));
  }

  Optional<RunEntry> find(String run) {
    return registry.index().find(new RunId(run));
  }

  /** The data directory of a run. Checks again that it is below the root, because links may have changed. */
  Path directory(RunEntry entry) {
    return roots.recheck(registry.directoryOf(entry.request()));
  }

  Set<Path> directories() {
    try {
      return registry.index().list().entries().stream().map(entry -> registry.directoryOf(entry.request())).collect(Collectors.toSet());
    } catch (DataFileException e) {
      LOG.warn("the runs under the root cannot be read", e);
      return Set.of();
    }
  }

  ObservedRun observed(RunEntry entry) {
    return observed.of(entry);
  }

  /** Adds a new event to the history of its run. */
  void observe(RunEntry entry, RunEvent event) {
    observed.add(entry, event);
  }

  /**
   * Changes the priority of a queued run.
   *
   * @throws ConfigException if the run is not queued
   */
  RunEntry prioritise(RunEntry entry, int priority, String person) {
    RunState state = status(entry).record().state();
    if (state != RunState.QUEUED) {
      throw new ConfigException("priority: the run is " + state + "; only a queued run can be moved");
    }
    return registry.index().change(entry.id(), old -> old.withPriority(priority).withChangedBy(person));
  }

  /** Records who asks for a command, if it changes the state of the run. The command is carried out even if this cannot be written. */
  void recordRequester(RunEntry entry, RunCommand command, String person) {
    try {
      RunState state = status(entry).record().state();
      if (!person.equals(entry.changedBy()) && state.after(command).orElse(state) != state) {
        registry.index().change(entry.id(), old -> old.withChangedBy(person));
      }
    } catch (DataFileException e) {
      LOG.warn("run {}: who has changed it cannot be written to the index", entry.id(), e);
    }
  }

  /** What is added to the text of an event to name the person who has last changed a run. */
  String changedBy(RunEntry entry) {
    try {
      return by(registry.index().find(entry.id()).orElse(entry).changedBy());
    } catch (DataFileException _) {
      return "";
    }
  }

  /** What is added to the text of an event to name the person who caused it; empty if the name is. */
  static String by(String person) {
    return person.isEmpty() ? "" : " (by " + person + ")";
  }

  /** Remembers how far the job of a run is. */
  void advanced(RunEntry entry, JobProgress progress) {
    observed(entry).job = progress;
    if (progress.tasks() > 0) {
      try {
        registry.index().change(entry.id(), old -> old.withTasks(new RunEntry.Tasks(progress.tasksDone(), progress.tasks())));
      } catch (DataFileException e) {
        LOG.warn("run {}: the counts of its tasks cannot be written to the index", entry.id(), e);
      }
    }
  }

  RunView view(RunEntry entry) {
    return view(status(entry));
  }

  private RunStatus status(RunEntry entry) {
    return new RunStatus(entry, registry.record(entry, LOG::warn));
  }

  RunView view(RunStatus run) {
    RunEntry entry = run.entry();
    return observed(entry).view(entry, run.record(), registry.directoryOf(entry.request()), waits.of(entry.id().value()));
  }

  /** The size of the network of a run. If its parameters cannot be read, this is reported when the run is started. */
  Footprint footprint(RunEntry entry) {
    try {
      return entry.request().options().job() == null
          ? Footprint.withInitialisation(ConfigLoader.load(directory(entry)), directory(entry), entry.request().options().initTasks())
          : Footprint.UNKNOWN;
    } catch (RuntimeException _) {
      return Footprint.UNKNOWN;
    }
  }

  /**
   * Creates the supervisor of a run, which passes its events to {@code observer}.
   *
   * @throws io.entrain.config.ConfigException if the data directory or its parameters cannot be used
   */
  Behavior<TrainingSupervisor.Command> supervisor(RunEntry entry, ActorRef<NodeProtocol.FromRun> nodes, Consumer<TrainingEvent> observer) {
    String id = entry.id().value();
    Path directory = directory(entry);
    RunSetup.RunOpener opener =
        warnings -> new SubmittedRun(directory, entry, settings.node(), settings.missing()::wasDowned, warnings);
    Job job = entry.request().options().job();
    if (job != null) {
      JobSupervisor.Setup setup =
          new JobSupervisor.Setup(
              id, entry.request().owner(), directory, job, entry.request().nodes(), settings.retries(), opener, settings.node());
      return JobSupervisor.create(setup, nodes, observer);
    }
    LoadedConfig loaded = ConfigLoader.load(directory);
    RunSetup setup = new RunSetup(
        id, directory, loaded, CheckpointStore.shared(directory, loaded.experiment().digest()), settings.retries(), opener,
        PluginLoader.ofSourcesIn(settings.plugins()), () -> EventLog.digests(directory, id),
        Footprint.withInitialisation(loaded, directory, entry.request().options().initTasks()));
    return TrainingSupervisor.create(setup, nodes, observer);
  }

  /**
   * Changes the state of a run that is not active.
   *
   * @throws io.entrain.cluster.run.RunStateException if the command is not allowed in the current state, or the run is lost
   */
  RunRecord change(RunEntry entry, RunCommand command, String why) {
    registry.requirePossible(entry, command);
    try (SubmittedRun run = new SubmittedRun(directory(entry), entry, settings.node(), settings.missing()::wasDowned, LOG::warn)) {
      run.beginEpoch();
      run.change(command, why);
      registry.recordChange(run.record());
      return run.record();
    }
  }
}
