package io.entrain.job;

import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.Directories;
import io.entrain.job.task.Subtasks;
import io.entrain.job.task.TargetTasks;
import io.entrain.job.task.TaskFolder;
import io.entrain.job.task.TaskKind;
import io.entrain.job.task.TrialTasks;
import io.entrain.job.task.Worker;
import io.entrain.recordings.SessionPart;
import io.entrain.training.DividedBatch;
import io.entrain.training.RemoteTrials;
import io.entrain.training.TrialDivision;
import io.entrain.training.checkpoint.VisibilityTimeout;
import io.entrain.training.initialisation.TargetDivision;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has each of some subtasks run once, in this process or on other nodes of a cluster. The results of other processes are taken in while
 * the work goes on. Whatever they leave undone is done here.
 */
public final class DividedWork<R> implements JobTasks {
  /** In a data directory, the folder with the results of sessions. The job that has asked for them removes it when it is complete. */
  public static final String FOLDER = ".tasks";

  private final TaskFolder<R> folder;
  private final int slots;
  private final Local here;
  private final ObjIntConsumer<R> stored;
  /** The tasks, the longest one first, so that none of the long ones is left to the end. */
  private final List<Integer> order;
  private final Set<Integer> begun = ConcurrentHashMap.newKeySet();
  private final Set<Integer> complete = ConcurrentHashMap.newKeySet();
  /** A task cannot be repeated in this process, because it may have added a part of its result. So its failure ends the work. */
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** Runs a task in this process, as one of {@code concurrency} side by side. */
  @FunctionalInterface
  private interface Local {
    void run(int task, int concurrency);
  }

  /** {@code stored}: receives each result that is read from the folder, with the number of its task. */
  private DividedWork(TaskFolder<R> folder, int slots, Local here, ObjIntConsumer<R> stored) {
    this.folder = folder;
    this.slots = slots;
    this.here = here;
    this.stored = stored;
    order = folder.tasks().longestFirst();
  }

  /**
   * Runs one stage for each session, or range of neurons, and returns the results in order. They are stored, so an interrupted job does
   * not repeat them.
   *
   * @param parent the folder in which they are stored
   * @param here runs a task in this process, with the result of {@link Subtasks#run}
   * @param phase the name of the work for the listener of the context
   */
  public static <R> List<R> ofSessions(
      Path parent, Subtasks<R> tasks, BiFunction<Integer, Worker, R> here, String phase, JobContext context) {
    int count = tasks.names().size();
    Map<Integer, R> results = new ConcurrentHashMap<>();
    ProgressListener progress = (_, _, _) -> context.listener().advanced(phase, results.size(), count);
    progress.advanced(phase, 0, count);
    SubtaskWorker worker = new SubtaskWorker(context, progress);
    TaskFolder<R> folder = TaskFolder.create(parent, tasks);
    ObjIntConsumer<R> add = (result, task) -> {
      results.put(task, result);
      progress.advanced(phase, results.size(), count);
    };
    DividedWork<R> work = new DividedWork<>(folder, worker.slots(), (task, concurrency) -> {
      R result = here.apply(task, worker.oneOf(concurrency));
      folder.store(task, result);
      add.accept(result, task);
    }, add);
    work.collect();
    double seconds = IntStream.range(0, count).filter(task -> !results.containsKey(task)).mapToDouble(tasks::seconds).sum();
    if (count - results.size() > 1 && context.otherNodes().isWorthDividing(seconds)) {
      work.distribute(context.otherNodes());
    }
    work.runTheRest();
    return IntStream.range(0, count).mapToObj(results::get).toList();
  }

  /**
   * The same for a step of the evaluation of a fit. Its results are stored only on a cluster, because the step is short otherwise, and
   * also runs outside of fits.
   */
  static <R> List<R> ofEvaluation(Path directory, Subtasks<R> tasks, IntFunction<R> here, String phase, JobContext context) {
    int count = tasks.names().size();
    return count > 1 && context.otherNodes().isCluster()
        ? ofSessions(directory.resolve(FOLDER), tasks, (task, _) -> here.apply(task), phase, context)
        : SessionPart.map(IntStream.range(0, count).boxed().toList(), here::apply, done -> context.listener().advanced(phase, done, count));
  }

  /** Divides the conversion of rates to target currents among the nodes of a cluster. {@code parent}: the folder for the results. */
  static TargetDivision ofTargets(Path parent, JobContext context) {
    return (targets, conditions, rows) -> {
      TargetTasks tasks = TargetTasks.of(targets, conditions, rows);
      return context.otherNodes().isWorthDividing(IntStream.range(0, tasks.ranges().size()).mapToDouble(tasks::seconds).sum())
          ? TargetTasks.join(ofSessions(parent, tasks, tasks::run, "targets", context))
          : targets;
    };
  }

  /** Divides batches of trials among the nodes of a cluster. */
  static TrialDivision ofTrials(OtherNodes nodes) {
    return new TrialDivision() {
      @Override
      public boolean isWorthwhile(double seconds) {
        return nodes.isWorthDividing(seconds);
      }

      @Override
      public void run(DividedBatch batch, IntConsumer here, ObjIntConsumer<DividedBatch.Result> elsewhere) {
        Path parent = batch.network().directory().resolve(RemoteTrials.FOLDER);
        Directories.remove(parent);
        DividedWork<DividedBatch.Result> work =
            new DividedWork<>(TaskFolder.create(parent, new TrialTasks(batch)), 1, (part, _) -> here.accept(part), elsewhere);
        work.distribute(nodes);
        work.runTheRest();
        Directories.remove(parent);
      }
    };
  }

  private void distribute(OtherNodes nodes) {
    Parallel.executor().await(() -> nodes.distribute(this));
    throwFailure();
    VisibilityTimeout.SHARED.waitUntil(() -> {
      collect();
      return Stream.concat(begun.stream(), folder.failed().stream()).distinct().count() == order.size();
    });
  }

  private void runTheRest() {
    int lanes = Math.clamp(order.size() - begun.size(), 1, slots);
    Parallel.forEach(lanes, _ -> order.forEach(task -> unlessFailed(() -> runHere(task, lanes))));
    throwFailure();
  }

  private void runHere(int task, int concurrency) {
    if (begun.add(task)) {
      here.run(task, concurrency);
      complete.add(task);
    }
  }

  /** Takes in the results that other processes have stored since the last call. */
  private synchronized void collect() {
    for (int task : folder.complete()) {
      Optional<R> result = begun.contains(task) ? Optional.empty() : folder.read(task);
      if (result.isPresent() && begun.add(task)) {
        stored.accept(result.get(), task);
        complete.add(task);
      }
    }
  }

  private void unlessFailed(Runnable step) {
    try {
      if (failure.get() == null) {
        step.run();
      }
    } catch (RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    }
  }

  private void throwFailure() {
    switch (failure.get()) {
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      case null, default -> {}
    }
  }

  @Override
  public TaskKind kind() {
    return folder.tasks().kind();
  }

  @Override
  public Path folder() {
    return folder.path();
  }

  @Override
  public List<String> names() {
    return folder.tasks().names();
  }

  @Override
  public List<Integer> order() {
    return order;
  }

  @Override
  public int slots() {
    return slots;
  }

  @Override
  public boolean isComplete(int task) {
    return complete.contains(task);
  }

  @Override
  public void run(int task, int concurrency) {
    unlessFailed(() -> {
      collect(); // a node that was lost may have completed this task
      runHere(task, concurrency);
    });
  }
}
