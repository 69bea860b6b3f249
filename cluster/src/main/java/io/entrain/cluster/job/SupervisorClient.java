package io.entrain.cluster.job;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.RunOptions;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.RangeRecord;
import io.entrain.job.JobContext;
import io.entrain.job.JobTasks;
import io.entrain.job.OtherNodes;
import io.entrain.job.SubtaskWorker;
import io.entrain.job.TrainJob;
import io.entrain.job.task.TrialFolder;
import io.entrain.training.LoopSummary;
import io.entrain.training.RemoteTrials;
import io.entrain.training.TrainingListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a job call its supervisor, and decides what the job leaves to other nodes. Training goes to the shards. But the networks of a
 * cross-validation or a sweep, and all trials without learning, stay in one process if they fit, because several of them side by side are
 * faster than one after the other on shards. Thread-safe; calls are made one at a time.
 */
final class SupervisorClient implements JobContext.Trainer, OtherNodes {
  /** Tests set this property to true, so that shards simulate the trials of small networks, too. */
  static final String SHARDED_TRIALS = "entrain.job.sharded-trials";

  /** Reading a network takes memory besides the network, and so do the other stages of a job. */
  private static final int MEMORY_FACTOR = 2;

  private final JobOrder order;
  private final Consumer<JobProtocol.Report> reports;
  private final BlockingQueue<JobProtocol.Command> answers = new LinkedBlockingQueue<>();
  private final DivisionRule division;
  private volatile boolean stopRequested;
  /** Whether this process is to store how far the tasks are, although the job is stopped. */
  private volatile boolean summarising;

  /** Whether the job runs tasks, whose processes have the nodes that shards would need. */
  private volatile boolean runningTasks;

  /** The second in which the last step was reported, by a monotonic clock. */
  private final AtomicLong reportedSecond = new AtomicLong(Long.MIN_VALUE);
  private final AtomicReference<String> stage = new AtomicReference<>("");

  SupervisorClient(JobOrder order, Consumer<JobProtocol.Report> reports) {
    this.order = order;
    this.reports = reports;
    division = new DivisionRule(
        order.nodes(), Objects.requireNonNullElse(order.hardware().threads(), Runtime.getRuntime().availableProcessors()));
  }

  void receive(JobProtocol.Command command) {
    if (command instanceof JobProtocol.StopTasks) {
      summarising = true;
    }
    if (summarising || command instanceof JobProtocol.Stop) {
      stopRequested = true;
    }
    answers.add(command);
  }

  JobOrder order() {
    return order;
  }

  boolean stopRequested() {
    return stopRequested;
  }

  void report(JobProtocol.Report report) {
    reports.accept(report);
  }

  /** Tells the supervisor the stage of the job, if it has changed. */
  void reportStage(String current) {
    if (!stage.getAndSet(current).equals(current)) {
      reports.accept(new JobProtocol.StageBegan(order.attempt(), current));
    }
  }

  /** Tells the supervisor that the job still advances. */
  void reportStep() {
    long second = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
    if (reportedSecond.getAndSet(second) != second) {
      reports.accept(new JobProtocol.StepCompleted(order.attempt()));
    }
  }

  void print(String line) {
    reports.accept(new JobProtocol.Printed(order.attempt(), line));
  }

  @Override
  public List<LoopSummary> train(TrainJob.Request request, Backend backend, int threads, TrainingListener listener) {
    Path directory = request.directory();
    Footprint network = Footprint.of(ConfigLoader.load(directory), directory);
    if (order.job().hasTasks() && fits(network)) {
      IntConsumer saved = loop -> report(new JobProtocol.CheckpointSaved(order.attempt(), directory.toString(), loop));
      return LOCAL.train(request, backend, threads, new CheckpointListener(listener, saved));
    }
    List<LoopSummary> loops = new ArrayList<>();
    RunOptions options = new RunOptions(request.options(), 0, request.until());
    boolean shown = directory.equals(order.directory());
    callShards(new JobProtocol.Train(order.attempt(), directory.toString(), options, shown, network.bytes()), answer -> {
      switch (answer) {
        case JobProtocol.LoopTrained(LoopSummary summary) -> {
          loops.add(summary);
          listener.loopCompleted(summary);
        }
        case JobProtocol.TrainingWarned(String message) -> listener.warn(message);
        case JobProtocol.StoppedEarly(String why) -> listener.stoppedEarly(why);
        default -> throw new IllegalStateException(answer + ": is no answer to a training");
      }
    });
    return loops;
  }

  @Override
  public @Nullable RemoteTrials shardsFor(Path directory, boolean fitsDevice) {
    Footprint network = Footprint.of(ConfigLoader.loadOrDrawSeed(directory), directory, false);
    boolean wanted = !order.job().hasTasks() && order.nodes() != 1 && (!fitsDevice || Boolean.getBoolean(SHARDED_TRIALS));
    return !wanted && fits(network) ? null : (trials, recorded) -> simulate(directory.toAbsolutePath(), trials, recorded);
  }

  private void simulate(Path directory, RemoteTrials.Order trials, Consumer<List<RangeRecord>> recorded) {
    TrialFolder folder = TrialFolder.create(directory, trials);
    AtomicInteger next = new AtomicInteger();
    callShards(
        new JobProtocol.Simulate(order.attempt(), directory.toString(), folder.name(), trials.batch().trials().size()),
        answer -> recorded.accept(folder.take(next.getAndIncrement(), ((JobProtocol.TrialRecorded) answer).shards())));
    folder.remove();
  }

  /** The networks of a cross-validation or a sweep have the nodes already. */
  @Override
  public boolean isWorthDividing(double seconds) {
    return !order.job().hasTasks() && division.divides(seconds);
  }

  private static boolean fits(Footprint network) {
    return MEMORY_FACTOR * network.bytes() <= Runtime.getRuntime().maxMemory();
  }

  /** A heap without the margin, which is a factor of two, is still worth trying. */
  @Override
  public String memoryAdvice(long neededBytes) {
    return order.hardware().heaps().jobAdvice(order.node(), neededBytes / 2);
  }

  @Override
  public boolean haveBegunJob() {
    return order.joining();
  }

  @Override
  public void distribute(JobTasks tasks) {
    JobProtocol.Ready ready = order.joining()
        ? JobProtocol.Ready.joining(order.attempt(), tasks.slots())
        : new JobProtocol.Ready(
            order.attempt(), tasks.kind(), tasks.folder().toString(), tasks.names().size(),
            tasks.order().stream().filter(task -> !tasks.isComplete(task)).toList(), tasks.groupSize(), tasks.slots());
    if (!runTasks(ready, _ -> tasks) && (!summarising || tasks.kind().isStep())) {
      throw new CancellationException("the job was stopped, or goes on without this process");
    }
  }

  /** Runs subtasks for the first process of the job, until this one is stopped. */
  void work(SubtaskWorker worker) {
    runTasks(JobProtocol.Ready.joining(order.attempt(), worker.slots()), task -> worker.tasksIn(Path.of(task.folder())));
  }

  /** Returns false if the job was stopped before all tasks had ended. */
  private boolean runTasks(JobProtocol.Ready ready, Function<JobProtocol.RunTask, JobTasks> tasksOf) {
    TaskRunner runner = new TaskRunner(order, this);
    runningTasks = true;
    boolean done = call(ready, command -> runner.start(tasksOf.apply((JobProtocol.RunTask) command), (JobProtocol.RunTask) command));
    runner.awaitEnd();
    runningTasks = false;
    return done;
  }

  private void callShards(JobProtocol.ShardCall call, Consumer<JobProtocol.Command> progress) {
    if (runningTasks) {
      throw new CancellationException("a network that needs shards is left until the other processes have ended");
    }
    if (!call(call, progress)) {
      throw new CancellationException("the job was stopped while other nodes worked for it");
    }
  }

  /** Returns false if the job was stopped before the call had ended. */
  private synchronized boolean call(JobProtocol.Call call, Consumer<JobProtocol.Command> progress) {
    reports.accept(call);
    try {
      while (!stopRequested) {
        switch (answers.take()) {
          case JobProtocol.Done _ -> {
            return true;
          }
          case JobProtocol.Stop _, JobProtocol.StopTasks _ -> {}
          case JobProtocol.Command answer -> progress.accept(answer);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
