package io.entrain.request;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the spikes of a network with a recording. */
@Command(
    name = "compare",
    description = {
      "Compare the spikes of a network with a recording.",
      "Both must have the same neurons and conditions. 'fit' does this itself; for other networks, first run the test below.",
      "Given the directories of two cross-validations, compare their scores fold by fold."
    },
    footer = {"  entrain test my-data -n 100 --spikes all", "  entrain compare my-data session.h5 --bin 10"})
public final class CompareRequest extends Request {
  public static final int DEFAULT_BIN_MS = 50;

  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory with spikes.h5.")
  public Path directory;

  @Parameters(
      index = "1", arity = "0..1", paramLabel = "RECORDING",
      description = "A file that 'entrain convert' wrote, or spikes.h5 of another network "
          + "(default: the mean rates that the network has learned).")
  public @Nullable Path recording;

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  @Section(Section.MAIN)
  @Option(
      names = "--bin",
      paramLabel = "MS",
      converter = OptionConverters.Positive.class,
      description = "Width of the bins in which responses are compared, ms (default: ${DEFAULT-VALUE}).")
  public int binMs = DEFAULT_BIN_MS;

  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.NotNegative.class,
      description = "Score the recorded trials of fold K separately; 0: none (default: the fold that the network has not learned). A fold "
          + "that it has learned is refused.")
  public @Nullable Integer fold;

  @Section("Other simulated trials")
  @Option(
      names = "--perturbation",
      paramLabel = "NAME",
      description = "Compare with the trials of a perturbation, such as shift-go-300-ms: the name of its files, which "
          + "'entrain perturb DIR --shift ... --spikes all' prints.")
  public @Nullable String perturbation;

  @Option(
      names = "--saved-in", paramLabel = "FOLDER",
      description = "Compare the trials that 'entrain test --save-in FOLDER --spikes all' wrote. A fit keeps its own score.")
  public @Nullable Path savedIn;

  /** A comparison of the last test in a data directory. */
  public static CompareRequest of(Path directory, Path recording) {
    CompareRequest request = new CompareRequest();
    request.directory = directory;
    request.recording = recording;
    return request;
  }

  @Override
  public @Nullable String figureFormat() {
    return recording == null ? null : format;
  }

  @Override
  void checkTogether() {
    if (savedIn != null && (recording == null || perturbation != null)) {
      throw new ConfigException("`saved_in`: needs a RECORDING, and cannot be combined with `perturbation`");
    } else if (recording == null && (fold != null || perturbation != null)) {
      throw new ConfigException("`fold`, `perturbation`: need a RECORDING with trials");
    } else if (fold != null && perturbation != null) {
      throw new ConfigException("`fold`: cannot be combined with `perturbation`; the network has learned none of these trials");
    }
  }
}
