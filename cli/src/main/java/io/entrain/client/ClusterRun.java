package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.job.JobResult;
import io.entrain.files.Json;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** A run on a cluster. It continues if this process ends. All methods block. Not thread-safe. */
public final class ClusterRun {
  private static final Duration OPERATION_LIMIT = Duration.ofMinutes(10);

  private final ControlClient client;
  private final TransferListener listener;
  private final String id;

  ClusterRun(ControlClient client, TransferListener listener, String id) {
    this.client = client;
    this.listener = listener;
    this.id = id;
  }

  public String id() {
    return id;
  }

  /** The state as the control API names it, such as {@code queued}, {@code running} or {@code completed}. */
  public String state() {
    return client.get(ControlClient.runPath(id)).path("state").asText();
  }

  /**
   * Waits until the run has completed.
   *
   * @param lines receives the text of each of its events, from the first one
   * @throws ControlException if it has ended in another way
   */
  public void await(Consumer<String> lines) {
    String state =
        new EventFollower(client, new PrintWriter(Writer.nullWriter())).follow(id, 0, event -> lines.accept(event.path("text").asText()));
    if (!state.equals("completed")) {
      String reason = client.get(ControlClient.runPath(id)).path("reason").asText();
      throw new ControlException(Kind.REFUSED, "run " + id + " is " + state + (reason.isEmpty() ? "" : ": " + reason));
    }
  }

  /**
   * Waits until a job has completed, and returns its main numbers.
   *
   * @throws ControlException if it has ended in another way, or if the run is a training
   */
  public JobResult awaitResult() {
    await(_ -> {});
    return Json.read(client.get(ControlClient.runPath(id) + "/outcome"), JobResult.class);
  }

  /** Copies the data directory of the run into a new directory, or one with the same network. Refuses if local work would be lost. */
  public void fetch(Path directory) {
    new DirectoryFetcher(client, listener).fetch(id, directory, false);
  }

  /** Ends the run at once, without saving. */
  public void cancel() {
    JsonNode operation = new OperationFollower(client).follow(client.post(ControlClient.runPath(id) + "/cancel"), OPERATION_LIMIT);
    if (!operation.path("state").asText().equals("done")) {
      throw new ControlException(Kind.REFUSED, "cancel of run " + id + ": " + operation.path("detail").asText());
    }
  }
}
