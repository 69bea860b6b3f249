package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.entrain.config.ConfigException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Trains networks that differ from that of a data directory in seeds and parameters. */
@Command(
    name = "sweep",
    description = {
      "Train networks that differ in seeds and parameters, and compare them.",
      "Each network starts from the parameters of DIR, is stored in DIR/sweep/NAME, and trains on one thread. As many train at the same "
          + "time as there are threads, and as the memory allows. If one fails, the "
          + "others continue. If the sweep is interrupted, run the same command again to continue."
    },
    exitCodeList = {"0:all networks are complete", "1:some networks have failed, or another failure", Request.INTERRUPTED_HELP},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain sweep my-data --seeds 10 -n 100",
      "  entrain sweep my-data --seeds 10 --set \"penlambda = 0.01, 0.04\" -n 100",
      "  entrain sweep my-data --set \"K = 50, 100\" --set \"stim_off = 1 s, 2 s\"       all four combinations",
      "Commas separate values, unless they are in quotes, brackets or braces: --set \"tau_Ij = [10, 20], [10, 50]\" gives two lists."
    })
public final class SweepRequest extends Submittable {
  /** The folder in the data directory that gets the networks. */
  public static final String FOLDER = "sweep";

  public static final int DEFAULT_TRIALS = 40;

  @Section(Section.MAIN)
  @Option(
      names = "--seeds",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train N networks for each combination of values, with the seeds 1 to N (default: 1).")
  public @Nullable Integer seeds;

  @Option(
      names = "--set", paramLabel = "KEY=V,...",
      description = "Values of a parameter, separated by commas and written as in entrain.conf. Repeat the option for more parameters.")
  public List<String> set = List.of();

  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train each network up to loop N (default: ${DEFAULT-VALUE}).")
  public int loops = 100;

  @Option(
      names = "--ntrials",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of test trials of each condition, at least 2 (default: ${DEFAULT-VALUE}).")
  public int trials = DEFAULT_TRIALS;

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  /** What the networks are initialised from; null: what the directory was made from. Only the Java API gives them. */
  @JsonIgnore
  public @Nullable InitSources sources;

  @Override
  public String figureFormat() {
    return format;
  }

  @Override
  void checkTogether() {
    ConfigException.requireAtLeast(2, "trials", trials);
  }
}
