package io.entrain.request;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the results in a data directory, and says whether each describes the current network. */
@Command(
    name = "results",
    description = {
      "List the stored results, and whether they are current.",
      "A result is stale if training has replaced its weights. The command that renews it is printed."
    },
    footer = "  entrain results my-data")
public final class ResultsRequest extends Request {
  @Parameters(paramLabel = "DIR", description = "Data directory.")
  public Path directory;
}
