package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cli.output.Screen;
import io.entrain.files.SafeText;
import io.entrain.job.ImportJob;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports a data directory of TrainSpikingNet.jl. */
@Command(
    name = "import",
    description = "Import a data directory of TrainSpikingNet.jl, to continue its training.",
    footer = {
      "  entrain import old-data my-data",
      "  entrain train my-data -n 100 -r latest",
      "Julia is not needed, and SRC is not changed. From a lone param.jl, the plain assignments are taken.",
      "If the new directory has an entrain.conf, its parameters are used instead of the original ones."
    })
public final class ImportCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;

  @Mixin
  private SharedOptions.Output output;

  @Mixin
  private SharedOptions.Settings settings;

  @Parameters(index = "0", paramLabel = "SRC", description = "Data directory of TrainSpikingNet.jl, or its param.jl.")
  private Path source;

  @Parameters(index = "1", paramLabel = "DIR", description = "Data directory to create.")
  private Path directory;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      description = "Checkpoint to import, as in the names of its files: 100 or 37i; 0: only the initial weights (default: the latest).")
  private @Nullable String checkpoint;

  @Option(
      names = "--lower-targets",
      description = "Lower each target by a constant, as for a new network, so that long training does not degrade.")
  private boolean lowerTargets;

  @Override
  public Integer call() {
    Screen screen = screen(output.json());
    ImportJob.Result result;
    try (JobConsole console = new JobConsole(screen)) {
      ImportJob.Request request = new ImportJob.Request(source, directory, checkpoint, settings.given(), lowerTargets);
      result = ImportJob.run(request, console.context(threads.given()));
      screen.result(result);
    }
    if (result.original() != null) {
      screen
          .line("written by " + result.original().description() + "; learning = " + result.original().learning() + " has its weight step");
    }
    int loop = result.loop();
    String named = SafeText.shellWord(directory);
    if (result.initialised()) {
      screen.line("imported " + (loop == 0 ? "the untrained network" : "the network of loop " + loop) + " to " + directory);
      screen.line("to train it: " + Screen.program() + " train " + named + (loop == 0 ? " -n 100" : " -n 100 -r latest"));
    } else {
      screen.line("imported the parameters to " + directory + "; there was no network yet");
      screen.line("to create it: " + Screen.program() + " init " + named);
    }
    return ExitCode.OK;
  }
}
