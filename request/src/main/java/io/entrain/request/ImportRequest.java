package io.entrain.request;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
public final class ImportRequest extends Request {
  @Parameters(index = "0", paramLabel = "SRC", description = "Data directory of TrainSpikingNet.jl, or its param.jl.")
  public Path source;

  @Parameters(index = "1", paramLabel = "DIR", description = "Data directory to create.")
  public Path directory;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      description = "Checkpoint to import, as in the names of its files: 100 or 37i; 0: only the initial weights (default: the latest).")
  public @Nullable String restore;

  @Option(
      names = "--lower-targets",
      description = "Lower each target by a constant, as for a new network, so that long training does not degrade.")
  public boolean lowerTargets;

  @Option(names = "--set", paramLabel = "KEY=VALUE", description = SET_HELP)
  public List<String> set = List.of();
}
