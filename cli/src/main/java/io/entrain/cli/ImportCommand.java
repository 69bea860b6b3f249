package io.entrain.cli;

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
      "  julia tools/export-jld2.jl old-data exported     save the objects of Julia as plain arrays",
      "  entrain import exported my-data",
      "  entrain train my-data -n 100 -r latest",
      "If the new directory has an entrain.conf, its parameters are used instead of the original ones."
    })
final class ImportCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;

  @Mixin
  private SharedOptions.Output output;

  @Parameters(index = "0", paramLabel = "SRC", description = "Data directory of TrainSpikingNet.jl with plain arrays.")
  private Path source;

  @Parameters(index = "1", paramLabel = "DIR", description = "Data directory to create.")
  private Path directory;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      description = "Checkpoint to import, as in the names of its files: 100 or 37i; 0: only the initial weights (default: the latest).")
  private @Nullable String checkpoint;

  @Override
  public Integer call() {
    Screen screen = screen(output.json());
    int loop;
    try (JobConsole console = new JobConsole(screen)) {
      ImportJob.Result result = ImportJob.run(new ImportJob.Request(source, directory, checkpoint), console.context(threads.given()));
      screen.result(result);
      loop = result.loop();
    }
    String options = loop == 0 ? " -n 100" : " -n 100 -r latest";
    screen.line("imported " + (loop == 0 ? "the untrained network" : "the network of loop " + loop) + " to " + directory);
    screen.line("to train it: " + Screen.program() + " train " + SafeText.shellWord(directory) + options);
    return ExitCode.OK;
  }
}
