package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.entrain.cli.output.ExitCode;
import io.entrain.client.ControlClient;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Moves a queued run. */
@Command(
    name = "priority",
    description = {"Move a queued run.", "Runs with a higher priority are trained first; at the same one, their owners take turns."},
    exitCodeList = "1:no such run, or it is not queued",
    footer = "  entrain priority my-data --set 5")
public final class PriorityCommand extends ClientCommand {
  @Mixin
  private RunArgument run;

  @Option(names = "--set", paramLabel = "N", required = true, description = "The new priority. Runs have 0 unless it is set.")
  private int priority;

  @Override
  public Integer call() {
    ControlClient client = connect();
    JsonNode moved =
        client.post(
            ControlClient.runPath(run.id(client)) + "/priority", UUID.randomUUID().toString(),
            JsonNodeFactory.instance.objectNode().put("priority", priority));
    print(moved, _ -> out().println("run " + moved.path("id").asText() + " has the priority " + priority));
    return ExitCode.OK;
  }
}
