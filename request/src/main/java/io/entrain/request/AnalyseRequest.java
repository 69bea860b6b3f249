package io.entrain.request;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures what trained networks have learned and how they work, and how far they agree. */
@Command(
    name = "analyse",
    aliases = "analyze",
    description = {
      "Show what a trained network has learned and how it works.",
      "Writes figures and tables to the data directory.",
      "With several directories, also show how far these networks agree."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  entrain analyse my-data", "  entrain analyse seed1 seed2 seed3 --groups layer"})
public final class AnalyseRequest extends Request {
  public static final int DEFAULT_TRIALS = 20;

  @Parameters(paramLabel = "DIR", arity = "1..*", description = "Data directories.")
  public List<Path> directories = List.of();

  @Option(
      names = {"-n", "--ntrials"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of trials of each condition in which activity is measured; an even number (default: ${DEFAULT-VALUE}).")
  public int trials = DEFAULT_TRIALS;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to analyse: loop R, 'best' or 'latest' (default: " + DEFAULT_CHECKPOINT + ").")
  public @Nullable String restore;

  @Option(
      names = "--groups",
      paramLabel = "COLUMN",
      description = "Column of neurons.csv that names the groups between which currents flow (default: area, or the two populations).")
  public String groups = "area";

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  @Override
  public String figureFormat() {
    return format;
  }

  @Override
  void checkTogether() {
    requireEven(trials);
  }

  static void requireEven(int trials) {
    if (trials % 2 != 0) {
      throw new ConfigException("trials = " + trials + ": must be an even number, at least 2, because halves of the trials are compared");
    }
  }
}
