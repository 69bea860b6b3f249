package io.entrain.request;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
public final class ExportRequest extends Request {
  @Parameters(paramLabel = "DIR", description = "Data directory.")
  public Path directory;

  @Option(
      names = "--to",
      paramLabel = "F",
      required = true,
      description = "Format: sonata, brian2 or npz (NumPy); or stimulus, for the values of the stimulus alone, as X_stim.h5.")
  public String to;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to export: loop R, 'best' or 'latest' (default: " + DEFAULT_CHECKPOINT + ").")
  public @Nullable String restore;

  @Option(
      names = "--task",
      paramLabel = "K",
      converter = OptionConverters.Positive.class,
      description = "Condition whose stimulus the network receives (default: ${DEFAULT-VALUE}).")
  public int task = 1;

  @Option(
      names = "--trial",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Test trial with the same initial potentials and feed-forward spikes (default: ${DEFAULT-VALUE}).")
  public int trial = 1;

  @Option(names = "--into", paramLabel = "FOLDER", description = "Folder for the files (default: DIR/F).")
  public @Nullable Path into;
}
