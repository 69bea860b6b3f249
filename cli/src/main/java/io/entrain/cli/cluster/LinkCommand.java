package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.output.ExitCode;
import io.entrain.client.ControlClient;
import picocli.CommandLine.Command;

/** Prints a link to the page of a cluster. */
@Command(
    name = "link",
    description = {
      "Print a link that opens the page of a cluster in a browser.",
      "It works once, within a minute. The browser then stays logged in to this node for 12 hours."
    },
    footer = "  entrain link")
public final class LinkCommand extends ClientCommand {
  @Override
  public Integer call() {
    ControlClient client = connect();
    JsonNode answer = client.post("/api/v1/codes");
    print(answer, code -> out().println(client.address().resolve("/#code=" + code.path("code").asText())));
    return ExitCode.OK;
  }
}
