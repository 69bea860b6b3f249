package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.NodeView;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunState;
import io.entrain.training.LoopView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves {@code /metrics}: runs and nodes as currently reported by the scheduler, and memory and threads of this process. */
final class MetricsPage implements AutoCloseable {
  /** Maximum number of runs that have values of their own. */
  private static final int MAX_RUNS = 1000;
  private static final Set<String> KINDS_WITH_LOOPS = Set.of("train", "fit", "embed");
  private static final ContentType TEXT = ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

  private final PrometheusMeterRegistry process = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private final SchedulerClient scheduler;
  private final LocalNodeStatus localNode;
  private final Path root;

  /** Adds values with the same labels to a page. Each page has a new registry, so that the values of ended runs disappear. */
  private record Gauges(PrometheusMeterRegistry page, Tags labels) {
    Gauges with(String... namesAndValues) {
      return new Gauges(page, labels.and(namesAndValues));
    }

    /** {@code value}: null is shown as NaN. */
    void add(String name, String description, @Nullable Number value) {
      Gauge.builder(name, () -> value).description(description).tags(labels).register(page);
    }
  }

  /** {@code root}: the root of the runs. */
  MetricsPage(SchedulerClient scheduler, LocalNodeStatus localNode, Path root) {
    this.scheduler = scheduler;
    this.localNode = localNode;
    this.root = root;
    List.of(new JvmMemoryMetrics(), new JvmThreadMetrics(), new ProcessorMetrics(), collections).forEach(each -> each.bindTo(process));
  }

  CompletionStage<HttpResponse> show() {
    Gauges gauges = new Gauges(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), Tags.empty());
    return scheduler.ask(ControlProtocol.Runs.class, replyTo -> new ControlProtocol.ListRuns(null, MAX_RUNS, replyTo))
        .thenAcceptBoth(
            scheduler.ask(ControlProtocol.Nodes.class, ControlProtocol.ListNodes::new), (runs, nodes) -> addCluster(gauges, runs, nodes))
        .handle((_, failure) -> {
          gauges.add("entrain.scheduler.up", "Whether the scheduler of runs answered.", failure == null ? 1 : 0);
          gauges.add("entrain.root.free.bytes", "Free space for the root of the runs.", root.toFile().getUsableSpace());
          gauges.with("node", localNode.node(), "version", localNode.version())
              .add("entrain.node.ready", "Whether this node is a member of its cluster.", localNode.ready().getAsBoolean() ? 1 : 0);
          return HttpResponse.create().withEntity(TEXT, (gauges.page.scrape() + process.scrape()).getBytes(StandardCharsets.UTF_8));
        });
  }

  private static void addCluster(Gauges gauges, ControlProtocol.Runs runs, ControlProtocol.Nodes nodes) {
    runs.counts().forEach((state, count) -> gauges.with("state", state).add("entrain.runs", "Runs by state.", count));
    nodes.nodes().stream().collect(Collectors.groupingBy(NodeView::status, Collectors.counting()))
        .forEach((status, count) -> gauges.with("status", status).add("entrain.nodes", "Nodes by status.", count));
    runs.runs().stream().filter(run -> run.times().ended() == null).forEach(run -> addRun(gauges.with("run", run.id()), run));
  }

  private static void addRun(Gauges gauges, RunView run) {
    Job job = run.settings().job();
    String kind = job == null ? "train" : job.command();
    JobProgress tasks = run.jobProgress();
    gauges.with("kind", kind, "owner", run.sharing().owner(), "state", run.state().toString(), "stage", tasks.stage())
        .add("entrain.run.info", "The kind, owner, state and stage of a run, as labels.", 1);
    gauges.add("entrain.run.recoveries", "Number of recoveries of the run.", run.progress().recoveries());
    addTimes(gauges, run);
    if (tasks.tasks() > 0) {
      gauges.add("entrain.run.tasks", "Number of fits of a cross-validation, or of networks of a sweep.", tasks.tasks());
      gauges.add("entrain.run.tasks.done", "Number of these that are complete.", tasks.tasksDone());
    }
    if (KINDS_WITH_LOOPS.contains(kind)) {
      addLoops(gauges, run.progress());
    }
  }

  private static void addTimes(Gauges gauges, RunView run) {
    String reason = run.sharing().waitingFor();
    if (!reason.isEmpty()) {
      gauges.with("waiting_for", reason).add("entrain.run.waiting.info", "What a run waits for, as a label.", 1);
    }
    double waited = secondsSince(run.times().changed());
    Instant progress = run.progress().lastProgress();
    if (progress != null) {
      waited = Math.min(waited, secondsSince(progress));
      gauges.add(
          "entrain.run.since.progress.seconds", "Time since the run last completed a loop, a trial or another step.",
          secondsSince(progress));
    }
    gauges.add(
        "entrain.run.waiting.seconds", "Time for which the run has waited, in the queue or later; 0 if it does not wait.",
        run.state() == RunState.QUEUED || !reason.isEmpty() ? waited : 0);
    Instant started = run.times().started();
    gauges.add("entrain.run.elapsed.seconds", "Time since the run first started.", started == null ? 0 : secondsSince(started));
  }

  private static void addLoops(Gauges gauges, RunView.Progress progress) {
    gauges.add("entrain.run.loop", "Last completed loop.", progress.completedLoop());
    gauges.add("entrain.run.last.loop", "Last loop of the run; 0: not known yet.", progress.lastLoop());
    gauges.add("entrain.run.checkpoint.loop", "Loop of the newest checkpoint.", progress.checkpointLoop());
    LoopView loop = progress.lastLoopResult();
    gauges.add("entrain.run.loop.seconds", "Wall time of the last loop.", loop == null ? null : loop.elapsedSeconds());
    gauges.add("entrain.run.rate.hertz", "Mean firing rate in the last loop.", loop == null ? null : loop.rateHz());
    gauges.add("entrain.run.correlation", "Mean correlation with the targets in the last loop.", loop == null ? null : loop.correlation());
  }

  private static double secondsSince(Instant time) {
    return Math.max(0, Duration.between(time, Instant.now()).toMillis() / 1000.0);
  }

  @Override
  public void close() {
    collections.close();
    process.close();
  }
}
