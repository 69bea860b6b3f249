package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.RunText;
import io.entrain.client.ControlClient;
import io.entrain.client.EventFollower;
import java.io.PrintWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prints a run of a cluster and its events: loops as a table like that of {@code train}, the output of a job as its command prints it, and
 * other events as single lines.
 */
final class RunOutput {
  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean json;

  /** The settings of the run; null until its first loop. */
  private @Nullable JsonNode settings;
  private String correlations = "";

  RunOutput(PrintWriter out, PrintWriter err, boolean json) {
    this.out = out;
    this.err = err;
    this.json = json;
  }

  /** Prints the answer to a submission. {@code followed}: whether the events of the run are printed next. */
  void printSubmitted(JsonNode run, boolean followed) {
    String id = run.path("id").asText();
    if (!json) {
      out.println("run " + id + " is " + run.path("state").asText() + (followed ? "" : "; to watch it: entrain watch " + id));
    } else if (!followed) {
      out.println(run);
    }
    out.flush();
  }

  /** Prints the events of a run after the one with the number {@code after} until the run ends. Returns the exit code. */
  int follow(ControlClient client, String run, long after) {
    String state =
        new EventFollower(client, err).follow(run, after, event -> print(event, () -> client.get(ControlClient.runPath(run))));
    if (!correlations.isEmpty()) {
      out.println("correlation with the targets: " + correlations);
      out.flush();
    }
    return state.equals("completed") ? ExitCode.OK : ExitCode.FAILED;
  }

  private void print(JsonNode event, Supplier<JsonNode> run) {
    if (json) {
      out.println(event);
    } else if (event.path("loop").isObject()) {
      printLoop(event.path("loop"), run);
    } else {
      out.println((event.path("kind").asText().equals("output") ? "" : "-- ") + event.path("text").asText());
    }
    out.flush();
  }

  /** A fit prints its own table. */
  private void printLoop(JsonNode loop, Supplier<JsonNode> run) {
    boolean first = settings == null;
    JsonNode known = settings == null ? run.get().path("settings") : settings;
    settings = known;
    if (known.path("job").isObject()) {
      return;
    }
    boolean validated = known.path("validate_every").asInt() > 0;
    if (first) {
      out.println(RunText.loopHeader(validated));
    }
    out.println(RunText.loop(loop, validated));
    correlations = RunText.correlations(loop);
  }
}
