package io.entrain.cli;

import io.entrain.AnalysisOptions;
import io.entrain.Entrain;
import io.entrain.analysis.Agreement;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.linalg.Quantiles;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.plot.AgreementFigure;
import io.entrain.plot.AnalysisFigure;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Analyses trained networks. */
@Command(
    name = "analyse",
    description = {
      "Show what a trained network has learned and how it works.",
      "Writes figures and tables to the data directory.",
      "With several directories, also show how far these networks agree."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  entrain analyse my-data", "  entrain analyse seed1 seed2 seed3 --groups layer"})
final class AnalyseCommand extends BaseCommand {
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
      defaultValue = "" + AnalysisOptions.DEFAULT_TRIALS,
      description = "Number of trials of each task in which activity is measured; an even number (default: ${DEFAULT-VALUE}).")
  private int trials;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      defaultValue = "latest",
      description = "Checkpoint to analyse: loop R, 'best' or 'latest' (default: ${DEFAULT-VALUE}).")
  private String restore;

  @Option(
      names = "--groups",
      paramLabel = "COLUMN",
      description = "Column of neurons.csv that names the groups between which currents flow (default: area, or the two populations).")
  private @Nullable String groups;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    AnalysisOptions options = AnalysisOptions.trials(trials).restore(restore);
    if (groups != null) {
      options.groups(groups);
    }
    Screen screen = screen(outputFormat.json());
    new Report(screen).run(directories, options, threads, format);
    return ExitCode.OK;
  }

  /** The agreement of two networks as JSON. */
  private record Pair(String first, String second, String what, double correlation, double expected) {}

  /** Analyses and prints. Separate from the command, because {@code --help} must not load classes of the engine. */
  private record Report(Screen screen) {
    void run(List<Path> directories, AnalysisOptions options, SharedOptions.Threads threads, Format format) {
      List<NetworkAnalysis> networks = new ArrayList<>();
      for (Path directory : directories) {
        Entrain experiment = Entrain.open(directory);
        int count = threads.count(experiment.config().population().neurons());
        try (ProgressDisplay progress = new ProgressDisplay(screen)) {
          networks.add(experiment.withThreads(count).withProgress(progress).analyse(options));
        }
        print(directory, networks.getLast());
        screen.result(fields(directory, networks.getLast()));
        DeterminedWeights.warn(directory, networks.getLast().loop(), screen);
        AnalysisFigure.write(networks.getLast(), directory, format).forEach(file -> screen.line("wrote " + file));
      }
      if (networks.size() > 1) {
        List<String> names = directories.stream().map(Path::toString).toList();
        List<Agreement> agreement = Agreement.of(networks, directories.stream().map(PerturbationResultsFile::changedRates).toList());
        TextTable table = new TextTable("FIRST", "SECOND", "CORRELATION OF", "", "EXPECTED OF EQUAL NETWORKS");
        for (Agreement pair : agreement) {
          screen.result(new Pair(names.get(pair.first()), names.get(pair.second()), pair.what(), pair.correlation(), pair.expected()));
          table.add(
              names.get(pair.first()), names.get(pair.second()), pair.what(), RunText.number("%.2f", pair.correlation()),
              RunText.number("%.2f", pair.expected()));
        }
        table.lines().forEach(screen::line);
        AgreementFigure.write(networks, names, agreement, directories.getFirst(), format).forEach(file -> screen.line("wrote " + file));
      }
    }

    /** The result as JSON. Numbers that each neuron has are medians over neurons. */
    private static Map<String, @Nullable Object> fields(Path directory, NetworkAnalysis analysis) {
      NetworkAnalysis.Neurons neurons = analysis.neurons();
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      fields.put("directory", directory.toString());
      fields.put("checkpoint_loop", analysis.loop());
      fields.put("excitation", Quantiles.of(neurons.excitation()).median());
      fields.put("inhibition", Quantiles.of(neurons.inhibition()).median());
      fields.put("fixed_directions", Quantiles.of(neurons.fixedDirections()).median());
      fields.put("input_dimensions", Quantiles.of(neurons.inputDimensions()).median());
      fields.put("correlation_excitatory", analysis.fromExcitatory().correlation());
      fields.put("correlation_inhibitory", analysis.fromInhibitory().correlation());
      fields.put("largest_eigenvalue", analysis.largestEigenvalue());
      fields.put("warning", DeterminedWeights.warning(directory, analysis.loop()).orElse(null));
      return fields;
    }

    private void print(Path directory, NetworkAnalysis analysis) {
      NetworkAnalysis.Neurons neurons = analysis.neurons();
      screen.line(directory + ", " + (analysis.loop() == 0 ? "untrained" : "loop " + analysis.loop()) + "; medians over neurons:");
      screen.line("  excitation " + median("%.2f", neurons.excitation()) + ", inhibition " + median("%.2f", neurons.inhibition()));
      double[] inputs = Arrays.stream(neurons.inputs()).filter(count -> count > 0).asDoubleStream().toArray();
      screen.line(
          "  plastic inputs " + median("%.0f", inputs) + ", dimensions of their activity " + median("%.0f", neurons.inputDimensions())
              + ", directions of their weights that the data have fixed " + median("%.1f", neurons.fixedDirections()));
      screen.line("  weights and similarity of targets, rank correlation (and its range by chance):");
      screen.line(
          "    from excitatory neurons " + text(analysis.fromExcitatory()) + ", from inhibitory ones " + text(analysis.fromInhibitory()));
      screen.line("  largest eigenvalue of all weights " + RunText.number("%.2f", analysis.largestEigenvalue()) + " ms");
    }

    private static String text(WeightSimilarity measured) {
      return RunText.number("%.2f", measured.correlation()) + " (" + RunText.number("%.2f", measured.chanceCorrelation().lower()) + " to "
          + RunText.number("%.2f", measured.chanceCorrelation().upper()) + ")";
    }

    private static String median(String format, double[] values) {
      return RunText.number(format, Quantiles.of(values).median());
    }
  }
}
