package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.RunText;
import io.entrain.cli.output.TextTable;
import io.entrain.client.ControlClient;
import io.entrain.cluster.protocol.MissingNode;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists nodes. */
@Command(
    name = "nodes",
    description = "List the nodes of a cluster and their parts of the runs.",
    footer = "  entrain nodes")
public final class NodesCommand extends ClientCommand {
  private static final double GIB = 1L << 30;

  @Override
  public Integer call() {
    print(connect().get("/api/v1/nodes"), this::printTable);
    return ExitCode.OK;
  }

  private void printTable(JsonNode answer) {
    Instant now = Instant.now();
    TextTable table = new TextTable("NODE", "STATUS", "LEADS", "CORES", "GPUS", "HEAP (GiB)", "NEURONS", "API", "AGE", "WAITED FOR", "RUN");
    for (JsonNode node : answer.path("nodes")) {
      table.add(
          node.path("name").asText(),
          node.path("status").asText(),
          node.path("supervises").asBoolean() ? "yes" : "",
          node.path("cores").asText(),
          gpus(node.path("used_gpus").asInt(), node.path("gpus").size()),
          String.format(Locale.ROOT, "%.1f", node.path("heap_bytes").asLong() / GIB),
          words(node.path("shards")),
          node.path("api").asText(),
          RunText.age(node.path("started"), now),
          share(node.path("waited_for")),
          node.path("run").asText());
    }
    table.lines().forEach(out()::println);
    for (JsonNode node : answer.path("missing")) {
      String status = node.path("status").asText();
      String when = status.equals(MissingNode.STOPPED) ? "it left the cluster at " : "no answer since ";
      out().println(node.path("name").asText() + " is " + status + ": " + when + RunText.second(node.path("since")));
    }
    answer.path("problems").forEach(problem -> out().println(problem.asText()));
  }

  private static String share(JsonNode part) {
    return part.isNumber() ? Math.round(100 * part.asDouble()) + " %" : "";
  }

  /** The number of GPUs that simulate, and how many the node may use. */
  private static String gpus(int used, int all) {
    return all == 0 ? Integer.toString(used) : used + " of " + all;
  }

  private static String words(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false).map(JsonNode::asText).collect(Collectors.joining(","));
  }

  /** Removes a node from the cluster without losing work. */
  @Command(
      name = "drain",
      description = {"Shut down a node without losing work.", "The node finishes its loop, and other nodes take over its shards."},
      exitCodeList = {"0:the node will shut down", "1:there is no such node"},
      footer = "  entrain drain node2")
  public static final class Drain extends ClientCommand {
    @Parameters(paramLabel = "NODE", description = "Name of the node, as 'entrain nodes' shows it.")
    private String node;

    @Override
    public Integer call() {
      JsonNode answer = connect().post("/api/v1/nodes/" + ControlClient.segment(node) + "/drain");
      print(answer, _ -> out().println(node + " will shut down when other nodes have taken over its neurons"));
      return ExitCode.OK;
    }
  }
}
