package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.SubmitKey;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Submits a job to a cluster, and first sends the files that only this machine has. */
public final class JobSubmitter {
  private final ControlClient client;
  private final DirectorySender sender;

  /**
   * How a job is submitted.
   *
   * @param as name of the data directory on the cluster; null: its own name
   * @param priority runs with a higher priority go first
   * @param key submissions with the same key start only one run; null: a new key
   * @param nodes fixed number of nodes; 0: none
   */
  public record Options(@Nullable String as, int priority, @Nullable String key, int nodes) {
    public static final Options DEFAULT = new Options(null, 0, null, 0);
  }

  public JobSubmitter(ControlClient client, TransferListener listener) {
    this.client = client;
    sender = new DirectorySender(client, listener);
  }

  /**
   * Submits a job, and returns its run as the control API describes it.
   *
   * @param directory data directory, below the root of the nodes or on this machine; a fit creates it
   * @param job its files are on this machine, or below the root
   * @throws ControlException if the cluster refuses the job or its files
   */
  public JsonNode submit(String directory, Job job, Options options) {
    String given = options.key();
    String key = given == null ? UUID.randomUUID().toString() : new SubmitKey(given).value();
    String name = job instanceof Job.OfRecording fit
        ? sender.provideForFit(directory, options.as(), fit.recording())
        : sender.provide(directory, options.as(), job instanceof Job.Init || job instanceof Job.Sweep);
    ObjectNode body =
        JsonNodeFactory.instance.objectNode().put("directory", name).put("priority", options.priority()).put("nodes", options.nodes());
    body.set("settings", RunOptions.of(job.withFiles(file -> sender.provideFile(file, name))).toJson());
    return client.post("/api/v1/runs", key, body);
  }
}
