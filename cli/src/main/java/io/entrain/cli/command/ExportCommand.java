package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.export.ExportFormat;
import io.entrain.job.ExportJob;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a trained network for other simulators. */
@Command(
    name = "export",
    description = {
      "Write the trained network for other simulators.",
      "A Python script runs it with the inputs of a trial of 'entrain test'."
    },
    footer = {"  entrain export my-data --to brian2", "  python3 my-data/brian2/run.py"})
public final class ExportCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Output outputFormat;

  @Parameters(paramLabel = "DIR", description = "Data directory.")
  private Path directory;

  @Option(
      names = "--to",
      paramLabel = "F",
      required = true,
      description = "Format: sonata, brian2 or npz (NumPy).")
  private String format;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to export: loop R, 'best' or 'latest' (default: " + SharedOptions.DEFAULT_CHECKPOINT + ").")
  private @Nullable String restore;

  @Option(
      names = "--task",
      paramLabel = "K",
      converter = OptionConverters.Positive.class,
      defaultValue = "1",
      description = "Condition whose stimulus the network receives (default: ${DEFAULT-VALUE}).")
  private int task;

  @Option(
      names = "--trial",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "1",
      description = "Test trial with the same initial potentials and feed-forward spikes (default: ${DEFAULT-VALUE}).")
  private int trial;

  @Option(names = "--into", paramLabel = "FOLDER", description = "Folder for the files (default: DIR/F).")
  private @Nullable Path folder;

  @Override
  public Integer call() {
    ExportJob.Request request =
        new ExportJob.Request(
            directory, ExportFormat.parse(format), task - 1, trial - 1, OptionConverters.Checkpoint.point(restore), folder);
    try (JobConsole console = new JobConsole(screen(outputFormat.json()))) {
      ExportJob.Result result = ExportJob.run(request, console.context(null));
      console.printFiles(result.files());
      console.screen.line("run a trial with: python3 " + result.script());
      console.screen.result(result);
    }
    return ExitCode.OK;
  }
}
