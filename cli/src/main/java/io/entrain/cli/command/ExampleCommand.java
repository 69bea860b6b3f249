package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cli.output.Screen;
import io.entrain.files.HeldResults;
import io.entrain.files.SafeText;
import io.entrain.job.Examples;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the recording of the quickstart, without fitting it. */
@Command(
    name = "example",
    description = {
      "Write the synthetic recording of the quickstart.",
      "It has 100 units in the areas A and B, and 190 trials with a tone on the left or the right, and a go cue 1 s later. "
          + "In 40 of them, light silences A."
    },
    footer = {"  entrain example example.h5", "  entrain fit my-network example.h5"})
public final class ExampleCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Output outputFormat;

  @Parameters(paramLabel = "FILE", description = "The converted recording to create. It must not exist, unless you give --renew.")
  private Path file;

  @Option(names = "--renew", description = "Replace FILE if it is a converted recording that no trained network needs.")
  private boolean renew;

  @Override
  public Integer call() {
    Screen screen = screen(outputFormat.json());
    try (JobConsole console = new JobConsole(screen)) {
      console.hold(HeldResults.Name.of(file));
      if (renew) {
        Examples.renewRecording(file);
      } else {
        Examples.writeRecording(file);
      }
    }
    screen.line("wrote " + file);
    screen.line("Next: " + Screen.program() + " fit my-network " + SafeText.shellWord(file));
    screen.result(Map.of("file", file));
    return ExitCode.OK;
  }
}
