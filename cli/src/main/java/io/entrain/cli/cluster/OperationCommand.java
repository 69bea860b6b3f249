package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.output.ExitCode;
import io.entrain.client.ControlClient;
import io.entrain.client.OperationFollower;
import io.entrain.request.OptionConverters;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts an operation on a run and waits until it is finished. */
@Command(
    exitCodeList = {
      "1:no such run, not possible in its present state, or not finished in time", "130:interrupted while waiting; the operation continues"
    })
public abstract class OperationCommand extends ClientCommand {
  @Mixin
  private RunArgument run;

  @Option(names = "--no-wait", description = "Return at once instead of waiting until the operation is finished.")
  private boolean noWait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = OptionConverters.Time.class,
      defaultValue = "30m",
      description = "Wait at most this long (default: ${DEFAULT-VALUE}). The operation continues after that.")
  private Duration timeout;

  @Override
  public final Integer call() {
    ControlClient client = connect();
    JsonNode operation = client.post(ControlClient.runPath(run.id(client)) + "/" + spec().name());
    if (!noWait) {
      operation = new OperationFollower(client).follow(operation, timeout);
    }
    print(operation, this::printState);
    return operation.path("state").asText().equals("failed") ? ExitCode.FAILED : ExitCode.OK;
  }

  private void printState(JsonNode operation) {
    String detail = operation.path("detail").asText();
    out().println(spec().name() + " is " + operation.path("state").asText() + (detail.isEmpty() ? "" : ": " + detail));
  }

  /** Pauses a run. */
  @Command(
      name = "pause",
      description = {
        "Pause a run after its current loop, and save a checkpoint.",
        "Other runs can use its nodes until it is resumed."
      },
      footer = "  entrain pause")
  public static final class Pause extends OperationCommand {}

  /** Continues a run. */
  @Command(
      name = "resume",
      description = {"Continue a paused run.", "A run that was stopped, has failed or was lost is queued again."},
      footer = "  entrain resume 20261124-101530-3fa9c2d1")
  public static final class Resume extends OperationCommand {}

  /** Saves a checkpoint. */
  @Command(
      name = "checkpoint",
      description = "Save a checkpoint of a run after its current loop, and continue.",
      footer = "  entrain checkpoint")
  public static final class Checkpoint extends OperationCommand {}

  /** Stops a run. */
  @Command(
      name = "stop",
      description = "Stop a run after its current loop, and save a checkpoint. It can be resumed.",
      footer = "  entrain stop")
  public static final class Stop extends OperationCommand {}

  /** Cancels a run. */
  @Command(
      name = "cancel",
      description = {
        "Stop a run at once, without saving a checkpoint.",
        "Earlier checkpoints are kept. The run cannot be resumed."
      },
      footer = "  entrain cancel 20261124-101530-3fa9c2d1")
  public static final class Cancel extends OperationCommand {}
}
