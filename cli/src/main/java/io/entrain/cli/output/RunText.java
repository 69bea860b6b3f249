package io.entrain.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.result.Words;
import io.entrain.training.LoopSummary;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.Validation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats the table of loops that {@code train} and {@code watch} print, and runs, which the API returns as JSON. */
public final class RunText {
  private RunText() {}

  /** The command of the job of a run; empty if the run is a training. */
  public static String job(JsonNode run) {
    return run.path("settings").path("job").path("kind").asText();
  }

  /** Completed and total loops, such as {@code 37/100}; for a job, its command and its loops or tasks, such as {@code fit:37}. */
  public static String loops(JsonNode run) {
    if (run.path("tasks_done").asInt() < run.path("tasks").asInt()) {
      return job(run) + ":" + run.path("tasks_done").asInt() + "/" + run.path("tasks").asInt();
    }
    if (!job(run).isEmpty()) {
      return job(run) + (run.path("completed_loop").asInt() > 0 ? ":" + run.path("completed_loop").asInt() : "");
    }
    int last = run.path("last_loop").asInt();
    return last > 0
        ? run.path("completed_loop").asInt() + "/" + last
        : "0/" + run.path("settings").path("loops").asInt();
  }

  /** The tasks of a cross-validation or a sweep, such as {@code 3 of 10 done}; empty if none are known. */
  public static String tasks(JsonNode run) {
    return run.path("tasks").asInt() > 0 ? run.path("tasks_done").asInt() + " of " + run.path("tasks").asInt() + " done" : "";
  }

  /** What a running job does, such as {@code running tasks, 3 of 10 done; started 2m05s ago}; empty for other runs. */
  public static String activity(JsonNode run, Instant now) {
    String stage = run.path("stage").asText();
    return stage.isEmpty() ? "" : stage + (tasks(run).isEmpty() ? "" : ", " + tasks(run)) + "; started " + ago(run.path("started"), now);
  }

  /** Such as {@code 3m12s ago}; empty if there is no instant. */
  public static String ago(JsonNode instant, Instant now) {
    return instant.isTextual() ? age(instant, now) + " ago" : "";
  }

  /** Who submitted a run, and who stopped or cancelled it if that was somebody else; empty if no personal token was used. */
  public static String owner(JsonNode run) {
    String owner = run.path("owner").asText();
    String state = run.path("state").asText();
    String other = run.path("changed_by").asText();
    if (other.equals(owner) || !(state.equals("cancelled") || state.equals("stopped"))) {
      return owner;
    }
    return (owner.isEmpty() ? "-" : owner) + " (" + state + (other.isEmpty() ? " with the cluster's token" : " by " + other) + ")";
  }

  public static String correlation(JsonNode loop) {
    return correlation(loop.path("correlation").asDouble(Double.NaN));
  }

  /** Remaining time, estimated from the last loop; empty if the run is not being trained, or does not progress. */
  public static String timeLeft(JsonNode run, Instant now) {
    JsonNode loop = run.path("last_loop_result");
    if (!run.path("state").asText().equals("running") || loop.isMissingNode() || loop.isNull() || !job(run).isEmpty()) {
      return "";
    }
    if (!run.path("waiting_for").asText().isEmpty()) {
      return "";
    }
    if (run.path("completed_loop").asInt() <= 1) {
      return ""; // the first loop is slow, because code is compiled in it
    }
    Instant progress = Instant.parse(run.path("last_progress").asText());
    Duration step = Duration.ofMillis(Math.round(1000 * loop.path("elapsed_seconds").asDouble()));
    if (TimeLeft.isStalled(Duration.between(progress, now), step)) {
      return "";
    }
    int left = run.path("last_loop").asInt() - run.path("completed_loop").asInt();
    return time(Duration.ofMillis(Math.round(1000 * left * loop.path("elapsed_seconds").asDouble())));
  }

  /** The time in which a run has worked, such as {@code 3m12s}; empty if it is not known. */
  public static String worked(JsonNode run) {
    JsonNode seconds = run.path("worked_seconds");
    return seconds.isNumber() ? time(Duration.ofSeconds(Math.round(seconds.asDouble()))) : "";
  }

  /** Time since an instant, such as {@code 3m12s}; "-" if there is none. */
  public static String age(JsonNode instant, Instant now) {
    return instant.isTextual() ? time(Duration.between(Instant.parse(instant.asText()), now)) : "-";
  }

  /** An instant without fractions of a second, such as {@code 2026-11-25T13:15:46Z}. */
  public static String second(JsonNode instant) {
    return Instant.parse(instant.asText()).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** As {@code 42s}, {@code 3m12s}, {@code 5h04m}, {@code 2d03h}. */
  static String time(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 60) {
      return seconds + "s";
    }
    if (seconds < 3600) {
      return String.format(Locale.ROOT, "%dm%02ds", seconds / 60, seconds % 60);
    }
    if (seconds < 86_400) {
      return String.format(Locale.ROOT, "%dh%02dm", seconds / 3600, seconds / 60 % 60);
    }
    return String.format(Locale.ROOT, "%dd%02dh", seconds / 86_400, seconds / 3600 % 24);
  }

  /** The last correlation of each task and their mean, such as {@code condition 1: 0.52000, condition 2: 0.34000, mean: 0.43000}. */
  public static String correlations(TaskCorrelations correlations) {
    String tasks =
        IntStream.range(0, correlations.tasks())
            .mapToObj(task -> "condition " + (task + 1) + ": " + correlation(correlations.of(task)))
            .collect(Collectors.joining(", "));
    return tasks + ", mean: " + correlation(correlations.mean());
  }

  /** As {@link #correlations(TaskCorrelations)}, for a loop as the API of a cluster returns it; empty if there is only one task. */
  public static String correlations(JsonNode loop) {
    JsonNode tasks = loop.path("task_correlations");
    return tasks.size() < 2
        ? ""
        : correlations(new TaskCorrelations(tasks.valueStream().map(each -> each.isNumber() ? each.asDouble() : Double.NaN).toList()));
  }

  private static String correlation(double value) {
    return Words.number("%.5f", value);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.5f", value);
  }

  /** Header of the table that training prints. Its lines are those of {@link #loop}. {@code validated}: with columns for validation. */
  public static String loopHeader(boolean validated) {
    return "loop #   condition   elapsed time (s)   firing rate (Hz)   correlation"
        + (validated ? "   validation   mean of trials   explained" : "")
        + "   digest of weights";
  }

  /** The correlation is {@code -} if it was not measured, and {@code NaN} if no neuron has one. */
  public static String loop(LoopSummary loop, boolean validated) {
    String digest = HexFormat.of().toHexDigits(loop.digest());
    Validation validation = loop.validation();
    String columns = "";
    if (validated) {
      columns =
          validation == null
              ? validation(Double.NaN, Double.NaN, Double.NaN)
              : validation(validation.singleTrials().mean(), validation.meanOfTrials().mean(), validation.explained().mean());
    }
    String measures = padded(loop.measured() ? number(loop.correlation()) : "-") + columns;
    return loop(loop.loop(), loop.task() + 1, loop.elapsedSeconds(), loop.rateHz(), measures, digest);
  }

  /** As wide as the column of the correlation. */
  private static String padded(String correlation) {
    return String.format(Locale.ROOT, "%11s", correlation);
  }

  private static String validation(double singleTrials, double meanOfTrials, double explained) {
    return String.format(Locale.ROOT, "   %10s   %14s   %9s", correlation(singleTrials), correlation(meanOfTrials), correlation(explained));
  }

  /** {@code loop}: a loop as the API of a cluster returns it. */
  public static String loop(JsonNode loop, boolean validated) {
    JsonNode validation = loop.path("validation");
    return loop(
        loop.path("loop").asInt(),
        loop.path("task").asInt(),
        loop.path("elapsed_seconds").asDouble(),
        loop.path("rate_hz").asDouble(),
        padded(correlation(loop))
            + (validated
                ? validation(mean(validation, "single_trials"), mean(validation, "mean_of_trials"), mean(validation, "explained"))
                : ""),
        loop.path("digest").asText());
  }

  private static double mean(JsonNode validation, String measure) {
    return validation.path(measure).path("mean").asDouble(Double.NaN);
  }

  /** A measure of the validation: mean and quartiles over neurons; empty if it was not measured. */
  public static String validation(JsonNode loop, String measure) {
    JsonNode validation = loop.path("validation");
    JsonNode values = validation.path(measure);
    return values.path("mean").isNumber()
        ? String.format(
            Locale.ROOT, "%.3f, quartiles %.3f, %.3f, %.3f (loop %d)", values.path("mean").asDouble(),
            values.path("lower_quartile").asDouble(), values.path("median").asDouble(), values.path("upper_quartile").asDouble(),
            validation.path("loop").asInt())
        : "";
  }

  private static String loop(int loop, int task, double elapsedSeconds, double rateHz, String measures, String digest) {
    return String.format(
        Locale.ROOT, "%6d   %9d   %16.5f   %16.5f   %s   %s", loop, task, elapsedSeconds, rateHz, measures, digest);
  }
}
