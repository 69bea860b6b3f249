package io.entrain.cli.cluster;

import io.entrain.cli.output.ExitCode;
import io.entrain.client.ControlClient;
import io.entrain.client.DirectoryFetcher;
import io.entrain.client.DirectorySender;
import io.entrain.files.Json;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Copies the results of a run to this machine. */
@Command(
    name = "fetch",
    description = {
      "Copy the data directory of a run from a cluster to this machine.",
      "No local file changes until all files have arrived with the right checksums. The run need not have ended. If the connection is "
          + "lost, the same command continues."
    },
    exitCodeList = "1:there is no such run, or local files are in the way",
    footerHeading = "%nExamples:%n",
    footer = {"  entrain fetch my-data", "  entrain fetch my-data --to results/monday"})
public final class FetchCommand extends ClientCommand {
  @Mixin
  private RunArgument run;

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "A new directory, or one with the same network, such as the one that was sent (default: the name of the data "
          + "directory of the run, in the working directory).")
  private @Nullable Path to;

  @Option(
      names = "--replace",
      description = "Replace local files that have changed on both sides, and displace a local training. Checkpoints are never deleted: "
          + "they move to a folder earlier-N.")
  private boolean replace;

  @Mixin
  private TransferProgress.Options progressOption;

  @Override
  public Integer call() {
    ControlClient client = connect();
    DirectoryFetcher.Fetched fetched;
    try (TransferProgress progress = progressOption.on(screen(json()))) {
      fetched = new DirectoryFetcher(client, progress).fetch(run.idOfDirectory(client), to, replace);
    }
    String amount = DirectorySender.amount(fetched.files(), fetched.bytes());
    print(Json.of(fetched), _ -> out().println("fetched " + fetched.directory() + " (" + amount + "); the run is " + fetched.state()));
    return ExitCode.OK;
  }
}
