package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.job.fit.ReportJob;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code entrain report}: one page with all results. */
@Command(
    name = "report",
    description = {
      "Write the results to one HTML file.",
      "It shows held-out scores and responses, perturbations with their verdicts, parameters, and a paragraph for a methods section. "
          + "Of a cross-validation, it shows where the folds disagree. Browsers open it offline."
    },
    footer = {"  entrain report my-data", "  entrain report new-data --compare-with old-data -o comparison.html"})
public final class ReportCommand extends BaseCommand {
  @Parameters(paramLabel = "DIR", description = "Data directory, or directory of a cross-validation.")
  private Path directory;

  @Option(names = "-o", paramLabel = "FILE", description = "File to write (default: report.html in DIR).")
  private @Nullable Path file;

  @Option(names = "--output", paramLabel = "FILE|json", description = "As -o; but with the word json, print the result as JSON.")
  private @Nullable String output;

  @Option(
      names = "--compare-with",
      paramLabel = "DIR",
      description = "Another data directory: show which parameters differ, and its learning curve.")
  private @Nullable Path other;

  @Override
  public Integer call() {
    boolean json = "json".equals(output);
    ReportJob.Request request = new ReportJob.Request(directory, output == null || json ? file : Path.of(output), other);
    try (JobConsole console = new JobConsole(screen(json))) {
      ReportJob.Result result = ReportJob.run(request, console.context(null));
      console.printFiles(List.of(result.file()));
      console.screen.result(result);
    }
    return ExitCode.OK;
  }
}
