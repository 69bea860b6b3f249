package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.CompareOutput;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.config.ConfigException;
import io.entrain.job.CompareJob;
import io.entrain.job.CompareRatesJob;
import io.entrain.plot.Format;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the spikes of a network with a recording. */
@Command(
    name = "compare",
    description = {
      "Compare the spikes of a network with a recording.",
      "Both must have the same neurons and conditions. 'fit' does this itself; for other networks, first run the test below."
    },
    footer = {"  entrain test my-data -n 100 --spikes all", "  entrain compare my-data session.h5 --bin 10"})
public final class CompareCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Figures figures;
  @Mixin
  private SharedOptions.OutputWithProgress output;

  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory with spikes.h5.")
  private Path directory;

  @Parameters(
      index = "1", arity = "0..1", paramLabel = "RECORDING",
      description = "A file that 'entrain convert' wrote, or spikes.h5 of another network "
          + "(default: the mean rates that the network has learned).")
  private @Nullable Path recording;

  @Option(
      names = "--bin",
      paramLabel = "MS",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + CompareJob.DEFAULT_BIN_MS,
      description = "Width of the bins in which responses are compared, ms (default: ${DEFAULT-VALUE}).")
  private int binMs;

  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.NotNegative.class,
      description = "Score the recorded trials of fold K separately; 0: none (default: the fold that the network has not learned). A fold "
          + "that it has learned is refused.")
  private @Nullable Integer fold;

  @Option(
      names = "--perturbation",
      paramLabel = "NAME",
      description = "Compare with the trials of a perturbation, such as shift-go-300-ms: the name of its files, which "
          + "'entrain perturb DIR --shift ... --spikes all' prints.")
  private @Nullable String perturbation;

  @Option(
      names = "--saved-in", paramLabel = "FOLDER",
      description = "Compare the trials that 'entrain test --save-in FOLDER --spikes all' wrote. A fit keeps its own score.")
  private @Nullable Path testFolder;

  @Override
  public Integer call() {
    if (testFolder != null && (recording == null || perturbation != null)) {
      throw new ConfigException("--saved-in: needs a RECORDING, and cannot be combined with --perturbation");
    }
    Format format = Format.parse(figures.name());
    if (recording == null) {
      return compareWithMeanRates();
    }
    CompareJob.Request request = new CompareJob.Request(directory, recording, binMs, fold, perturbation, testFolder);
    try (JobConsole console = new JobConsole(output.screen(out(), err()), format)) {
      CompareJob.Result result = CompareJob.run(request, console.context(null));
      CompareOutput.print(result, console);
      CompareOutput.printDifference(result.results().score(), console.screen);
      CompareOutput.printScores(result.results().stimulationScores(), console.screen);
      CompareOutput.printJson(result, console.screen);
      CompareOutput.draw(result, format, console);
    }
    return ExitCode.OK;
  }

  private int compareWithMeanRates() {
    if (fold != null || perturbation != null) {
      throw new ConfigException("--fold, --perturbation: need a RECORDING with trials");
    }
    try (JobConsole console = new JobConsole(output.screen(out(), err()))) {
      CompareOutput.print(CompareRatesJob.run(directory, binMs, console.context(null)), console.screen);
    }
    return ExitCode.OK;
  }
}
