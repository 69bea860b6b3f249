package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cli.plot.DirectoryFigures;
import io.entrain.cli.plot.Format;
import io.entrain.config.ConfigException;
import io.entrain.files.HeldResults;
import io.entrain.request.NeuronList;
import io.entrain.request.OptionConverters;
import io.entrain.result.provenance.StoredResult;
import io.entrain.training.metrics.TestResultsFile;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Draws figures from saved results. */
@Command(
    name = "plot",
    description = {
      "Draw figures of test trials, the learning curve and measured resources.",
      "For those of a comparison or a perturbation, repeat its command with --format."
    },
    footer = "  entrain plot my-data/test.h5 -i 1,5,9,13 --format svg")
public final class PlotCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Figures figures;

  @Parameters(paramLabel = "DIR/test.h5", description = "Results of 'entrain test', or the data directory that contains them.")
  private Path file;

  @Option(
      names = {"-i", "--neurons"},
      paramLabel = "I",
      converter = OptionConverters.Neurons.class,
      description = "Neurons to draw, counted from 1; they must have been tested (default: those that the test has chosen).")
  private @Nullable String neurons;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    PrintWriter out = out();
    boolean whole = Files.isDirectory(file);
    Path results = whole ? file.resolve(TestResultsFile.NAME) : file;
    Path directory = whole ? file : file.resolveSibling("");
    if (!whole && !Files.exists(results)) {
      throw missing(results);
    }
    List<Path> written;
    try (JobConsole console = new JobConsole(screen())) {
      console.hold(HeldResults.Name.resultsIn(directory));
      DirectoryFigures.lastTest(directory, results).map(StoredResult::message).filter(message -> !message.isEmpty())
          .ifPresent(console.screen::notice);
      written = DirectoryFigures.draw(directory, results, format, neurons == null ? null : NeuronList.parse("", neurons));
    }
    if (written.isEmpty()) {
      throw missing(results);
    }
    written.forEach(path -> out.println("wrote " + path));
    return ExitCode.OK;
  }

  private static ConfigException missing(Path results) {
    return new ConfigException(results + ": there is no such file; 'entrain test' creates it");
  }
}
