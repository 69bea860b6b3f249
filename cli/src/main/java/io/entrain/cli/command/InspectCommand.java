package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.ReadingArguments;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.InspectOutput;
import io.entrain.job.convert.InspectJob;
import io.entrain.job.convert.ReadingHints;
import java.nio.file.Path;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Says what a file or folder is, and what it contains. */
@Command(
    name = "inspect",
    description = {
      "Show the units, trials and events in a file or folder.",
      "Reads recordings of all formats that 'entrain convert' knows, data directories and their files."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  entrain inspect session.nwb", "  entrain inspect my-data/test.h5"})
public final class InspectCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", description = "A file or folder.")
  private Path path;

  @Mixin
  private SharedOptions.Output output;

  @ArgGroup(validate = false, heading = "%nHow to read the files:%n")
  private ReadingArguments reading = new ReadingArguments();

  @Override
  public Integer call() {
    ReadingHints hints = ReadingArguments.Hints.of(reading);
    try (InspectOutput console = new InspectOutput(screen(output.json()))) {
      console.print(path, InspectJob.run(new InspectJob.Request(path, hints), console.context(null)));
    }
    return ExitCode.OK;
  }
}
