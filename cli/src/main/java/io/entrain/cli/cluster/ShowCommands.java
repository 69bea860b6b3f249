package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.RunText;
import io.entrain.cli.output.TextTable;
import io.entrain.client.ControlClient;
import io.entrain.client.EventFollower;
import io.entrain.client.RunList;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands that show the runs of a cluster. */
public final class ShowCommands {
  private ShowCommands() {}

  /** Lists the runs. */
  @Command(
      name = "list",
      description = "List the runs of a cluster, by priority and then in the order of submission.",
      footer = "  entrain list --output json")
  public static final class ListRuns extends ClientCommand {
    @Override
    public Integer call() {
      print(RunList.of(connect(), ""), this::printTable);
      return ExitCode.OK;
    }

    private void printTable(JsonNode answer) {
      answer.path("problems").forEach(problem -> err().println("entrain: " + problem.asText()));
      TextTable table = new TextTable("RUN", "STATE", "LOOPS", "CORRELATION", "LEFT", "AGE", "OWNER", "DIRECTORY");
      Instant now = Instant.now();
      for (JsonNode run : answer.path("runs")) {
        table.add(
            run.path("id").asText(),
            run.path("state").asText(),
            RunText.loops(run),
            RunText.correlation(run.path("last_loop_result")),
            RunText.timeLeft(run, now),
            RunText.age(run.path("submitted"), now),
            RunText.owner(run),
            run.path("directory").asText());
      }
      table.omitIfEmpty("OWNER");
      table.lines().forEach(out()::println);
      out().flush();
      for (JsonNode run : answer.path("runs")) {
        if (!run.path("waiting_for").asText().isEmpty()) {
          err().println("entrain: " + run.path("directory").asText() + " " + run.path("waiting_for").asText());
        } else if (!RunText.activity(run, now).isEmpty()) {
          err().println("entrain: " + run.path("directory").asText() + ": " + RunText.activity(run, now));
        }
        if (run.path("last_progress").isTextual() && !run.path("state").asText().equals("paused")) {
          err().println("entrain: " + run.path("directory").asText() + ": last progress " + RunText.ago(run.path("last_progress"), now));
        }
      }
    }
  }

  /** Shows the state of a run. */
  @Command(
      name = "status",
      description = "Show the state and progress of a run.",
      exitCodeList = "1:there is no such run",
      footer = "  entrain status")
  public static final class Status extends ClientCommand {
    @Mixin
    private RunArgument run;

    @Override
    public Integer call() {
      ControlClient client = connect();
      print(client.get(ControlClient.runPath(run.id(client))), this::printLines);
      return ExitCode.OK;
    }

    private void printLines(JsonNode view) {
      Instant now = Instant.now();
      JsonNode loop = view.path("last_loop_result");
      line("run", view.path("id").asText());
      line("directory", view.path("directory").asText());
      line("owner", RunText.owner(view));
      line("state", view.path("state").asText() + " for " + RunText.age(view.path("changed"), now));
      line("changed by", view.path("changed_by").asText());
      line("reason", view.path("reason").asText());
      line("waiting", view.path("waiting_for").equals(view.path("reason")) ? "" : view.path("waiting_for").asText());
      line("progress", RunText.ago(view.path("last_progress"), now));
      line("nodes", view.path("nodes").asInt() > 0 ? view.path("nodes").asText() : "");
      line("job", RunText.job(view));
      line("stage", view.path("stage").asText());
      line("tasks", RunText.tasks(view));
      line("loops", RunText.job(view).isEmpty() || loop.isObject() ? RunText.loops(view) : "");
      line("worked", RunText.worked(view));
      line("time left", RunText.timeLeft(view, now));
      if (loop.isObject()) {
        line(
            "last loop", String.format(
                Locale.ROOT, "%.3f s, %.3f Hz", loop.path("elapsed_seconds").asDouble(),
                loop.path("rate_hz").asDouble()));
        line("correlation", RunText.correlation(loop));
        line("by condition", RunText.correlations(loop));
        line("validation", RunText.validation(loop, "single_trials"));
        line("  mean", RunText.validation(loop, "mean_of_trials"));
        line("  explained", RunText.validation(loop, "explained"));
        line("digest", loop.path("digest").asText());
      }
      int checkpoint = view.path("checkpoint_loop").asInt();
      line("checkpoint", !RunText.job(view).isEmpty() ? "" : checkpoint == 0 ? "none yet" : "loop " + checkpoint);
      line("recoveries", view.path("recoveries").asText());
      for (String time : RunText.job(view).isEmpty() ? List.of("submitted") : List.of("submitted", "started", "ended")) {
        line(time, RunText.ago(view.path(time), now));
      }
    }

    private void line(String what, String value) {
      if (!value.isEmpty()) {
        out().printf("%-12s %s%n", what, value);
      }
    }
  }

  /** Shows the progress of a run. */
  @Command(
      name = "watch",
      description = {"Show the progress of a run until it ends.", "Ctrl-C ends this command, but not the run."},
      exitCodeList = {
        "0:the run is completed", "1:the run failed, was stopped or cancelled, or there is no such run",
        "130:interrupted; the run continues"
      },
      footer = "  entrain watch --address http://127.0.0.1:25580,http://127.0.0.1:25581")
  public static final class Watch extends ClientCommand {
    @Mixin
    private RunArgument run;

    @Override
    public Integer call() {
      ControlClient client = connect();
      String id = run.id(client);
      return runOutput().follow(client, id, new EventFollower(client, err()).last(id));
    }
  }

  /** Prints the past events of a run. */
  @Command(
      name = "logs",
      description = "Print the events of a run so far: epochs, loops, checkpoints, lost nodes.",
      exitCodeList = "1:there is no such run",
      footer = "  entrain logs --output json | jq .text")
  public static final class Logs extends ClientCommand {
    @Mixin
    private RunArgument run;

    @Override
    public Integer call() {
      ControlClient client = connect();
      String path = ControlClient.runPath(run.id(client)) + "/events?after=";
      JsonNode events = client.get(path + 0).path("events");
      while (!events.isEmpty()) {
        long last = 0;
        for (JsonNode event : events) {
          last = event.path("number").asLong();
          print(event, one -> out().println(RunText.second(one.path("time")) + "  " + one.path("text").asText()));
        }
        events = client.get(path + last).path("events");
      }
      return ExitCode.OK;
    }
  }
}
