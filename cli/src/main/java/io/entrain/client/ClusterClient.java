package io.entrain.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.Job;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Submits trainings and jobs to a cluster, as the commands do. Files that only this machine has are sent. All methods block, and throw a
 * {@link ControlException} if the cluster cannot be reached or refuses. Not thread-safe.
 *
 * {@snippet :
 * ClusterClient cluster = ClusterClient.connect(List.of(URI.create("http://127.0.0.1:25580")), Path.of("my.token"), null);
 * ClusterRun run = cluster.submit("study", Job.Fit.of("session.h5"), Submission.DEFAULT);
 * JobResult scores = run.awaitResult();
 * run.fetch(Path.of("study"));
 * }
 */
public final class ClusterClient {
  private final ControlClient client;
  private final TransferListener listener;

  private ClusterClient(ControlClient client, Consumer<String> notices) {
    this.client = client;
    listener = new TransferListener() {
      @Override
      public void advanced(String phase, long done, long total) {}

      @Override
      public void notice(String text) {
        notices.accept(text);
      }
    };
  }

  /**
   * Connects to a cluster. Notices, such as that the cluster has a newer checkpoint than a local directory, are logged.
   *
   * @param addresses API addresses of nodes, in the order in which they are tried
   * @param token file with the access token
   * @param authority file {@code ca.pem} of the cluster, for https addresses; otherwise null
   * @throws io.entrain.config.ConfigException if an address has {@code http://} and is not a loopback address
   */
  public static ClusterClient connect(List<URI> addresses, Path token, @Nullable Path authority) {
    TokenTransport.requireConfidential(addresses, "call ClusterClient.connectInsecure");
    return of(ControlClient.of(addresses, token, authority));
  }

  /** Connects to nodes that run with {@code --insecure}. Everybody in the network can then read the token and the data. */
  public static ClusterClient connectInsecure(List<URI> addresses, Path token) {
    return of(ControlClient.of(addresses, token, null));
  }

  private static ClusterClient of(ControlClient client) {
    client.get("/api/v1/nodes"); // reports a wrong address or token here
    return new ClusterClient(client, text -> System.getLogger(ClusterClient.class.getName()).log(System.Logger.Level.INFO, text));
  }

  /** The same client with another receiver of its notices. */
  public ClusterClient withNotices(Consumer<String> notices) {
    return new ClusterClient(client, notices);
  }

  /** Submits a job. {@code directory}: a data directory on this machine or on the cluster; a fit creates it. */
  public ClusterRun submit(String directory, Job job, Submission submission) {
    return run(new JobSubmitter(client, listener).submit(directory, job, submission).path("id").asText());
  }

  /** Submits the training of an initialised directory up to a loop, from its latest checkpoint if it has one. */
  public ClusterRun trainUntil(String directory, int loop, Submission submission) {
    ObjectNode settings = JsonNodeFactory.instance.objectNode().put("loops", loop).put("total", true);
    return run(new JobSubmitter(client, listener).submit(directory, settings, submission).path("id").asText());
  }

  /** The run with this id. */
  public ClusterRun run(String id) {
    return new ClusterRun(client, listener, id);
  }
}
