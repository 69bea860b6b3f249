package io.entrain.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.client.ControlClient;
import io.entrain.client.DirectorySender;
import io.entrain.cluster.run.SubmitKey;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Submits a run. */
@Command(
    name = "submit",
    description = {
      "Submit a run to a cluster.",
      "It is queued, and trained by the cluster even after this command has ended.",
      "If only this machine has DIR, it is sent to the cluster first: up to 16 GiB, without links and plugins. 'entrain fetch' brings "
          + "the results back."
    },
    exitCodeList = {
      "0:submitted; with --wait: completed", "1:rejected; with --wait: failed, stopped or cancelled",
      "130:interrupted while waiting; the run continues"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain submit my-data -n 1000",
      "  entrain submit my-data --until 1000                 the same for the first start and after an interruption",
      "  entrain submit my-data -n 1000 --as my-data-2       if the cluster has another my-data",
      "  entrain submit large-data -n 100 --init",
      "  entrain submit my-data -n 1000 -r latest --wait --address http://n1:25580,http://n2:25580"
    })
final class SubmitCommand extends ClientCommand {
  @Mixin
  private SharedOptions.Training training;

  @Parameters(
      paramLabel = "DIR",
      description = "Data directory, relative to the root directory of the nodes, or else on this machine. It must be initialised, unless "
          + "--init is given.")
  private String directory;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "Send the local DIR under this name (default: its own name, and only if the nodes do not have DIR).")
  private @Nullable String as;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Submitting twice with the same key starts only one run (default: a new key for each command).")
  private @Nullable String key;

  @Option(
      names = "--priority",
      paramLabel = "N",
      defaultValue = "0",
      description = "Runs with a higher priority are trained first (default: ${DEFAULT-VALUE}).")
  private int priority;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train on exactly N nodes (default: on the free nodes that make the run faster, some of which it gives up when "
          + "others wait).")
  private @Nullable Integer nodes;

  @Option(
      names = "--init",
      description = {
        "Let the nodes initialise DIR first, if necessary. Each node creates only its part, so the network can be too large for one "
            + "machine.",
        "The result is the same as with 'entrain init', but the network is not saved to files."
      })
  private boolean init;

  @Option(
      names = "--tasks",
      paramLabel = "T",
      converter = OptionConverters.Positive.class,
      description = "With --init: number of tasks (default: 1).")
  private @Nullable Integer tasks;

  @Option(names = "--wait", description = "Show the progress until the run ends. Ctrl-C ends this command, but not the run.")
  private boolean wait;

  @Override
  public Integer call() {
    ObjectNode body = body();
    String idempotencyKey = key == null ? UUID.randomUUID().toString() : new SubmitKey(key).value();
    ControlClient client = connect();
    try (TransferProgress progress = new TransferProgress(screen(json()))) {
      body.put("directory", new DirectorySender(client, progress).provide(directory, as, init));
    }
    JsonNode run = client.post("/api/v1/runs", idempotencyKey, body);
    runOutput().printSubmitted(run, wait);
    return wait ? runOutput().follow(client, run.path("id").asText(), 0) : ExitCode.OK;
  }

  private int initTasks() {
    if (tasks != null && !init) {
      throw new ParameterException(spec().commandLine(), "--tasks: only with --init; an initialised directory has its tasks already");
    }
    return init ? tasks == null ? 1 : tasks : 0;
  }

  private ObjectNode body() {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("priority", priority);
    body.set("settings", SharedOptions.runOptions(training, initTasks()).toJson());
    return nodes == null ? body : body.put("nodes", nodes);
  }
}
