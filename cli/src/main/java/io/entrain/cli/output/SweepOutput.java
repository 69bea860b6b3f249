package io.entrain.cli.output;

import io.entrain.cli.plot.FigureFiles;
import io.entrain.cli.plot.Format;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.sweep.SweepJob;
import io.entrain.job.variant.Combination;
import io.entrain.job.variant.NetworkResult;
import io.entrain.job.variant.NetworkResult.State;
import io.entrain.result.Document;
import io.entrain.training.output.ResultFiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the course and the results of a sweep. */
public final class SweepOutput extends JobConsole {
  /** Number of names that are shown in a line. */
  private static final int MAX_NAMES = 4;

  private int ended;

  /** Names of the networks that an earlier sweep has completed. */
  private List<String> reused = List.of();

  public SweepOutput(Screen screen, Format format) {
    super(screen, format);
    holdWarnings();
  }

  /** A sweep trains without actors, which would have to be started for each network. */
  JobContext sweepContext(@Nullable Integer threads, @Nullable Integer gpus) {
    return new JobContext(threads, gpus, JobContext.Trainer.LOCAL, this);
  }

  /** The result of one network as JSON, with the swept parameters and the seed as written. */
  private static Map<String, Object> fields(NetworkResult result) {
    Map<String, String> settings = new LinkedHashMap<>();
    result.combination().settings().forEach(setting -> settings.put(setting.key(), setting.value()));
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("network", result.directory().toString());
    fields.put("settings", settings);
    fields.put("state", state(result));
    fields.put("reason", result.reason());
    fields.put("loops", result.loops());
    fields.put("trials", result.trials());
    fields.put("rate_hz", result.rateHz());
    fields.put("correlation", result.correlation());
    fields.put("explained", result.explained());
    fields.put("release", result.release());
    return fields;
  }

  @Override
  public synchronized void report(JobEvent event) {
    if (event instanceof SweepJob.NetworkEnded(NetworkResult result, int networks)) {
      printEnd(result, networks);
      return;
    }
    SweepJob.Started started = (SweepJob.Started) event;
    endStep();
    handleSignals(true);
    printStart(started);
  }

  private void printStart(SweepJob.Started started) {
    reused = started.reused().stream().map(Combination::name).toList();
    screen.line("%d networks in %s".formatted(started.networks(), started.folder()));
    if (!reused.isEmpty()) {
      String names = String.join("  ", reused.subList(0, Math.min(reused.size(), MAX_NAMES)));
      screen.line(
          "reused, because an earlier sweep has completed them: " + reused.size() + "  (" + names
              + (reused.size() > MAX_NAMES ? "  ..." : "") + ")");
    }
  }

  /** Prints and draws the results. */
  void print(SweepJob.Result sweep) {
    handleSignals(false);
    List<NetworkResult> results = sweep.networks();
    Document document = sweep.document();
    show(document, sweep.folder(), Map.of());
    printJson(results.stream().map(SweepOutput::fields).toList(), sweep.warnings(), document);
    printFiles(sweep.files());
    FigureFiles.removeEarlier(sweep.folder(), ResultFiles.SWEEP_FIGURE);
    printFiles(draw(document.files(), sweep.folder()));
    if (exitCode(sweep) == ExitCode.INTERRUPTED && !screen.isInBackground()) {
      screen.line("stopped; to continue, run the same command again");
    }
  }

  static int exitCode(SweepJob.Result sweep) {
    List<State> states = sweep.networks().stream().map(NetworkResult::state).toList();
    return states.contains(State.STOPPED) ? ExitCode.INTERRUPTED : states.contains(State.FAILED) ? ExitCode.FAILED : ExitCode.OK;
  }

  private static String state(NetworkResult result) {
    return result.state().name().toLowerCase(Locale.ROOT);
  }

  private void printEnd(NetworkResult result, int networks) {
    ended++;
    String name = result.name();
    if (!reused.contains(result.combination().name())) {
      String what = result.state() == State.COMPLETE ? "" : ": " + result.reason();
      String verb = result.state() == State.FAILED ? "has" : "is";
      screen.line("%s %s %s (%d of %d)%s".formatted(name, verb, state(result), ended, networks, what));
    }
  }
}
