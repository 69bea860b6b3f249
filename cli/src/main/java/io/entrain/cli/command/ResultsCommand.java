package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cli.output.TextTable;
import io.entrain.files.SafeText;
import io.entrain.job.fit.ListedResult;
import io.entrain.job.fit.ResultsJob;
import io.entrain.provenance.StoredResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code entrain results}: which stored results describe the current network. */
@Command(
    name = "results",
    description = {
      "List the stored results, and whether they are current.",
      "A result is stale if training has replaced its weights. The command that renews it is printed."
    },
    footer = "  entrain results my-data")
public final class ResultsCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Output outputFormat;

  @Parameters(paramLabel = "DIR", description = "Data directory.")
  private Path directory;

  @Override
  public Integer call() {
    try (JobConsole console = new JobConsole(screen(outputFormat.json()))) {
      List<ListedResult> results = ResultsJob.run(new ResultsJob.Request(directory), console.context(null)).results();
      TextTable table = new TextTable("FILE", "LOOP", "STATE");
      for (ListedResult listed : results) {
        StoredResult result = listed.result();
        String state = result.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        table.add(SafeText.printable(result.file().toString()), String.valueOf(result.checkpointLoop()), state);
        console.screen.result(listed);
      }
      table.lines().forEach(console.screen::line);
      results.stream().map(ListedResult::result).map(StoredResult::message).filter(message -> !message.isEmpty())
          .forEach(console.screen::line);
    }
    return ExitCode.OK;
  }
}
