package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.TextTable;
import io.entrain.client.ControlClient;
import io.entrain.cluster.run.RunOptions;
import io.entrain.config.ConfigException;
import io.entrain.files.PortablePaths;
import io.entrain.files.Sha256;
import io.entrain.job.variant.NetworkResult;
import io.entrain.training.TrainOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives the networks of a sweep to the queue of a cluster. Each takes one node, so that several are trained at once.
 *
 * @param root root directory of the nodes, as this machine sees it
 */
public record SweepSubmission(ControlClient client, Path root, Screen screen) {
  public SweepSubmission {
    requireRootOfNodes(root);
  }

  /** Submits the networks that could be initialised. To submit one again has no effect but to show its state. Returns the exit code. */
  public int submit(List<NetworkResult> all, int loops) {
    all.stream().filter(network -> network.state() == NetworkResult.State.FAILED)
        .forEach(network -> screen.notice(network.directory() + ": " + network.reason()));
    List<NetworkResult> networks = all.stream().filter(network -> network.state() != NetworkResult.State.FAILED).toList();
    TextTable table = new TextTable("network", "run", "state");
    for (NetworkResult network : networks) {
      JsonNode run = submit(relative(network.directory()), loops);
      screen.result(run);
      table.add(network.name(), run.path("id").asText(), run.path("state").asText());
    }
    table.lines().forEach(screen::line);
    return networks.size() == all.size() ? ExitCode.OK : ExitCode.FAILED;
  }

  /** Nodes keep the folder {@code .entrain} in their root directory. A home directory has one, too, but with a token. */
  public static boolean isRootOfNodes(Path root) {
    Path folder = root.toAbsolutePath().resolve(".entrain");
    return Files.isDirectory(folder) && (Files.exists(folder.resolve("logs")) || !Files.exists(folder.resolve("token")));
  }

  /** Elsewhere, the nodes would not find the networks. */
  static void requireRootOfNodes(Path root) {
    Path directory = root.toAbsolutePath().normalize();
    if (!Files.isDirectory(directory.resolve(".entrain"))) {
      throw new ConfigException(
          "--root " + directory + ": must be the root directory of the nodes ('entrain node --root'), which has the folder .entrain");
    }
  }

  private JsonNode submit(String directory, int loops) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("directory", directory);
    body.set("settings", new RunOptions(TrainOptions.ofLoops(loops), 0, true).toJson());
    String key = "sweep-" + Sha256.fingerprint(body.toString());
    return client.post("/api/v1/runs", key, body.put("nodes", 1));
  }

  /** The directory as the nodes name it. */
  private String relative(Path directory) {
    Path top = root.toAbsolutePath().normalize();
    Path absolute = directory.toAbsolutePath().normalize();
    if (!absolute.startsWith(top)) {
      throw new ConfigException(directory + ": must be in the root directory of the nodes; name it with --root");
    }
    return PortablePaths.text(top.relativize(absolute));
  }
}
