package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.AnalyseOutput;
import io.entrain.cli.output.ExitCode;
import io.entrain.job.AnalyseJob;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Analyses trained networks. */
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
public final class AnalyseCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Figures figures;
  @Mixin
  private SharedOptions.Output outputFormat;

  @Parameters(paramLabel = "DIR", arity = "1..*", description = "Data directories.")
  private List<Path> directories;

  @Option(
      names = {"-n", "--ntrials"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + AnalyseJob.DEFAULT_TRIALS,
      description = "Number of trials of each condition in which activity is measured; an even number (default: ${DEFAULT-VALUE}).")
  private int trials;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to analyse: loop R, 'best' or 'latest' (default: " + SharedOptions.DEFAULT_CHECKPOINT + ").")
  private @Nullable String restore;

  @Option(
      names = "--groups",
      paramLabel = "COLUMN",
      defaultValue = AnalyseJob.DEFAULT_GROUPS,
      description = "Column of neurons.csv that names the groups between which currents flow (default: area, or the two populations).")
  private String groups;

  @Override
  public Integer call() {
    AnalyseJob.Request request = new AnalyseJob.Request(directories, trials, groups, OptionConverters.Checkpoint.point(restore));
    try (AnalyseOutput console = new AnalyseOutput(screen(outputFormat.json()), Format.parse(figures.name()))) {
      console.print(AnalyseJob.run(request, console.context(threads.given())));
    }
    return ExitCode.OK;
  }
}
