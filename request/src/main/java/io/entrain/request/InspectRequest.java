package io.entrain.request;

import java.nio.file.Path;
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
public final class InspectRequest extends Request {
  @Parameters(paramLabel = "FILE", description = "A file or folder.")
  public Path path;

  @Mixin
  public ReadingArguments reading = new ReadingArguments();
}
