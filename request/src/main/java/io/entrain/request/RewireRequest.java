package io.entrain.request;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a new network from another one and changed weights. */
@Command(
    name = "rewire",
    description = {
      "Make a new network from a trained one, with other weights.",
      "It can be tested, perturbed and trained further. It has none of the results of the original, which stays as it is."
    },
    footer = {"  entrain rewire my-network shuffled --wiring shuffled.csv"})
public final class RewireRequest extends Request {
  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of the original.")
  public Path original;

  @Parameters(index = "1", paramLabel = "NEW", description = "Data directory of the new network; it is never replaced.")
  public Path directory;

  @Option(
      names = "--wiring",
      paramLabel = "FILE",
      description = "The plastic weights, in a file as for 'entrain init'. Synapses that it leaves out get the weight 0, but those from "
          + "feed-forward neurons keep theirs unless it lists one of them (default: the learned weights).")
  public @Nullable Path wiring;

  @Option(names = "--wiring-columns", paramLabel = "NAMES", description = InitSources.COLUMNS_HELP)
  public List<String> wiringColumns = List.of();

  @Option(names = "--wiring-axes", paramLabel = "AXES", description = InitSources.AXES_HELP)
  public @Nullable String wiringAxes;

  @Option(names = "--static-wiring", paramLabel = "FILE", description = "The static synapses, in such a file (default: the same ones).")
  public @Nullable Path staticWiring;

  @Option(names = "--static-wiring-columns", paramLabel = "NAMES", description = InitSources.STATIC_COLUMNS_HELP)
  public List<String> staticWiringColumns = List.of();

  @Option(names = "--static-wiring-axes", paramLabel = "AXES", description = InitSources.STATIC_AXES_HELP)
  public @Nullable String staticWiringAxes;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint with the weights that are kept: loop R, 'best' or 'latest' (default: " + DEFAULT_CHECKPOINT + ").")
  public @Nullable String restore;

  @Override
  void checkTogether() {
    if (wiring == null && staticWiring == null) {
      throw new ConfigException("the new weights are missing: give `wiring`, `static_wiring` or both");
    }
  }
}
