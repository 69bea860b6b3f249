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
import io.micrometer.core.instrument.MultiGauge;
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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves {@code /metrics}: runs and nodes as currently reported by the scheduler, and memory and threads of this process. */
final class MetricsPage implements AutoCloseable {
  private static final int MAX_RUNS = 1000;
  private static final ContentType TEXT = ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

  private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private final SchedulerClient scheduler;
  private final MultiGauge schedulerUp;
  private final MultiGauge runs;
  private final MultiGauge nodes;
  private final MultiGauge descriptions;
  private final MultiGauge waits;
  private final List<RunGauge> runGauges;

  /** A metric with one value for each run that has not ended, for the first {@value #MAX_RUNS} of them, if it applies. */
  private record RunGauge(MultiGauge gauge, Predicate<RunView> applies, ToDoubleFunction<RunView> value) {
    void show(List<RunView> runs) {
      gauge.register(
          runs.stream().filter(applies)
              .map(run -> MultiGauge.Row.of(Tags.of("run", run.id()), value.applyAsDouble(run)))
              .collect(Collectors.toList()),
          true);
    }
  }

  /** {@code root}: the root of the runs. */
  MetricsPage(SchedulerClient scheduler, LocalNodeStatus localNode, Path root) {
    this.scheduler = scheduler;
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    collections.bindTo(registry);
    Gauge.builder("entrain.node.ready", localNode, each -> each.ready() ? 1 : 0)
        .description("Whether this node is a member of its cluster.")
        .tags("node", localNode.node(), "version", localNode.version())
        .register(registry);
    for (LocalNodeStatus.Gauge gauge : localNode.gauges()) {
      Gauge.builder(gauge.name(), () -> gauge.value().getAsDouble()).description(gauge.description()).register(registry);
    }
    Gauge.builder("entrain.root.free.bytes", () -> root.toFile().getUsableSpace()).description("Free space for the root of the runs.")
        .register(registry);
    schedulerUp = gauge("entrain.scheduler.up", "Whether the scheduler of runs answered.");
    runs = gauge("entrain.runs", "Runs by state.");
    nodes = gauge("entrain.nodes", "Nodes by status.");
    descriptions = gauge("entrain.run.info", "The kind, owner, state and stage of a run, as labels.");
    waits = gauge("entrain.run.waiting.info", "What a run waits for, as a label.");
    runGauges =
        List.of(
            new RunGauge(
                gauge("entrain.run.waiting.seconds", "Time for which the run has waited, in the queue or later; 0 if it does not wait."),
                _ -> true, MetricsPage::waited),
            new RunGauge(
                gauge("entrain.run.since.progress.seconds", "Time since the run last completed a loop, a trial or another step."),
                run -> run.progress().lastProgress() != null, MetricsPage::sinceProgress),
            new RunGauge(gauge("entrain.run.elapsed.seconds", "Time since the run first started."), _ -> true, MetricsPage::elapsed),
            new RunGauge(
                gauge("entrain.run.recoveries", "Number of recoveries of the run."), _ -> true, run -> run.progress().recoveries()),
            ofTasks("entrain.run.tasks", "Number of fits of a cross-validation, or of networks of a sweep.", JobProgress::tasks),
            ofTasks("entrain.run.tasks.done", "Number of these that are complete.", JobProgress::tasksDone),
            ofLoops("entrain.run.loop", "Last completed loop.", RunView.Progress::completedLoop),
            ofLoops("entrain.run.last.loop", "Last loop of the run; 0: not known yet.", RunView.Progress::lastLoop),
            ofLoops("entrain.run.checkpoint.loop", "Loop of the newest checkpoint.", RunView.Progress::checkpointLoop),
            ofLoops("entrain.run.loop.seconds", "Wall time of the last loop.", run -> ofLoop(run, LoopView::elapsedSeconds)),
            ofLoops("entrain.run.rate.hertz", "Mean firing rate in the last loop.", run -> ofLoop(run, LoopView::rateHz)),
            ofLoops(
                "entrain.run.correlation", "Mean correlation with the targets in the last loop.",
                run -> ofLoop(run, LoopView::correlation)));
  }

  CompletionStage<HttpResponse> show() {
    CompletionStage<ControlProtocol.Runs> pendingRuns =
        scheduler.ask(ControlProtocol.Runs.class, replyTo -> new ControlProtocol.ListRuns(null, MAX_RUNS, replyTo));
    CompletionStage<ControlProtocol.Nodes> pendingNodes = scheduler.ask(ControlProtocol.Nodes.class, ControlProtocol.ListNodes::new);
    return pendingRuns.thenCombine(pendingNodes, (reply, nodeViews) -> page(1, reply.runs(), reply.counts(), nodeViews.nodes()))
        .exceptionally(_ -> page(0, List.of(), Map.of(), List.of()))
        .thenApply(page -> HttpResponse.create().withEntity(TEXT, page.getBytes(StandardCharsets.UTF_8)));
  }

  private synchronized String page(int up, List<RunView> runViews, Map<String, Long> counts, List<NodeView> nodeViews) {
    schedulerUp.register(List.of(MultiGauge.Row.of(Tags.empty(), up)), true);
    runs.register(rows("state", counts), true);
    nodes.register(
        rows("status", nodeViews.stream().collect(Collectors.groupingBy(NodeView::status, TreeMap::new, Collectors.counting()))), true);
    List<RunView> unfinished = runViews.stream().filter(run -> run.times().ended() == null).toList();
    descriptions.register(unfinished.stream().<MultiGauge.Row<?>>map(run -> MultiGauge.Row.of(labels(run), 1)).toList(), true);
    waits.register(unfinished.stream().flatMap(MetricsPage::waitRow).toList(), true);
    runGauges.forEach(gauge -> gauge.show(unfinished));
    return registry.scrape();
  }

  private static Iterable<MultiGauge.Row<?>> rows(String tag, Map<String, Long> counts) {
    return counts.entrySet().stream().<MultiGauge.Row<?>>map(entry -> MultiGauge.Row.of(Tags.of(tag, entry.getKey()), entry.getValue()))
        .toList();
  }

  private static double ofLoop(RunView.Progress run, Function<LoopView, Double> value) {
    Double result = run.lastLoopResult() == null ? null : value.apply(run.lastLoopResult());
    return result == null ? Double.NaN : result;
  }

  private static Stream<MultiGauge.Row<?>> waitRow(RunView run) {
    String reason = run.sharing().waitingFor();
    return reason.isEmpty() ? Stream.empty() : Stream.of(MultiGauge.Row.of(Tags.of("run", run.id(), "waiting_for", reason), 1));
  }

  private static Tags labels(RunView run) {
    Job job = run.settings().job();
    return Tags.of(
        "run", run.id(), "kind", job == null ? "train" : job.command(), "owner", run.sharing().owner(), "state", run.state().toString(),
        "stage", run.jobProgress().stage());
  }

  /** Only trainings, fits and embeddings have loops of their own. */
  private RunGauge ofLoops(String name, String description, ToDoubleFunction<RunView.Progress> value) {
    return new RunGauge(
        gauge(name, description), run -> run.settings().job() == null || Set.of("fit", "embed").contains(run.settings().job().command()),
        run -> value.applyAsDouble(run.progress()));
  }

  private RunGauge ofTasks(String name, String description, ToDoubleFunction<JobProgress> value) {
    return new RunGauge(gauge(name, description), run -> run.jobProgress().tasks() > 0, run -> value.applyAsDouble(run.jobProgress()));
  }

  private static double elapsed(RunView run) {
    Instant started = run.times().started();
    return started == null ? 0 : secondsSince(started);
  }

  private static double secondsSince(Instant time) {
    return Math.max(0, Duration.between(time, Instant.now()).toMillis() / 1000.0);
  }

  private static double waited(RunView run) {
    boolean waiting = run.state() == RunState.QUEUED || !run.sharing().waitingFor().isEmpty();
    return waiting ? Math.min(secondsSince(run.times().changed()), sinceProgress(run)) : 0;
  }

  private static double sinceProgress(RunView run) {
    return secondsSince(Objects.requireNonNullElse(run.progress().lastProgress(), run.times().changed()));
  }

  private MultiGauge gauge(String name, String description) {
    return MultiGauge.builder(name).description(description).register(registry);
  }

  @Override
  public void close() {
    collections.close();
    registry.close();
  }
}
