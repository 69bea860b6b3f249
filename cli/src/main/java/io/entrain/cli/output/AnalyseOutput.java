package io.entrain.cli.output;

import io.entrain.analysis.Agreement;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.PrincipalComponents;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.figure.AnalysisFigures;
import io.entrain.job.AnalyseJob;
import io.entrain.job.JobEvent;
import io.entrain.job.Warning;
import io.entrain.linalg.Quantiles;
import io.entrain.plot.FigureFiles;
import io.entrain.plot.Format;
import io.entrain.result.Attachment;
import io.entrain.table.AnalysisTables;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Prints and draws the analyses of networks, and their agreement. */
public final class AnalyseOutput extends JobConsole {
  /** The agreement of two networks as JSON. */
  private record Pair(String first, String second, String what, double correlation, double expected) {}

  private final Format format;

  public AnalyseOutput(Screen screen, Format format) {
    super(screen, format);
    this.format = format;
  }

  @Override
  public void report(JobEvent event) {
    AnalyseJob.Network network = (AnalyseJob.Network) event;
    print(network.directory(), network.analysis());
    screen.result(json(fields(network), network.doubt().stream().toList()));
    endStep();
    printFiles(FigureFiles.write(AnalysisFigures.of(network.analysis(), network.recorded()), network.directory(), format));
  }

  /** Prints how far the networks agree, if there are several. */
  public void print(AnalyseJob.Result result) {
    if (result.networks().size() < 2) {
      return;
    }
    List<String> names = result.networks().stream().map(network -> network.directory().toString()).toList();
    TextTable table = new TextTable("FIRST", "SECOND", "CORRELATION OF", "", "EXPECTED OF EQUAL NETWORKS");
    for (Agreement pair : result.agreement()) {
      screen.result(new Pair(names.get(pair.first()), names.get(pair.second()), pair.what(), pair.correlation(), pair.expected()));
      table.add(
          names.get(pair.first()), names.get(pair.second()), pair.what(), RunText.number("%.2f", pair.correlation()),
          RunText.number("%.2f", pair.expected()));
    }
    table.lines().forEach(screen::line);
    List<NetworkAnalysis> analyses = result.networks().stream().map(AnalyseJob.Network::analysis).toList();
    List<Attachment> files = List.of(
        Attachment.figure(() -> AnalysisFigures.agreement(analyses, names)),
        Attachment.table("agreement", () -> AnalysisTables.agreement(result.agreement(), names)));
    printFiles(FigureFiles.write(files, result.networks().getFirst().directory(), format));
  }

  /** The result as JSON. Numbers that each neuron has are medians over neurons. */
  private static Map<String, @Nullable Object> fields(AnalyseJob.Network network) {
    NetworkAnalysis analysis = network.analysis();
    NetworkAnalysis.Neurons neurons = analysis.neurons().recorded();
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("directory", network.directory().toString());
    fields.put("checkpoint_loop", analysis.loop());
    fields.put("excitation", Quantiles.of(neurons.excitation()).median());
    fields.put("inhibition", Quantiles.of(neurons.inhibition()).median());
    fields.put("fixed_directions", Quantiles.of(neurons.fixedDirections()).median());
    fields.put("input_dimensions", Quantiles.of(neurons.inputDimensions()).median());
    fields.put("correlation_excitatory", analysis.fromExcitatory().correlation());
    fields.put("correlation_inhibitory", analysis.fromInhibitory().correlation());
    fields.put("largest_eigenvalue", analysis.largestEigenvalue());
    fields.put("warning", network.doubt().map(Warning::message).map(Screen::withFlags).orElse(null));
    return fields;
  }

  private void print(Path directory, NetworkAnalysis analysis) {
    NetworkAnalysis.Neurons neurons = analysis.neurons().recorded();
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
    if (analysis.neurons().hidden() > 0) {
      screen.line("  the medians and correlations leave out the " + analysis.neurons().hidden() + " hidden neurons");
    }
    if (!analysis.components().isEmpty()) {
      printComponents(analysis.components());
    }
  }

  private void printComponents(List<PrincipalComponents> populations) {
    screen.line(
        "principal components: correlation with those of the " + populations.getFirst().population() + " neurons (share of variance)");
    TextTable table = new TextTable("TASK", "POPULATION", "PC 1", "PC 2", "PC 3");
    for (PrincipalComponents each : populations) {
      IntFunction<String> cell =
          k -> RunText.number("%.2f", each.correlations()[k]) + " (" + RunText.number("%.0f %%", 100 * each.shares()[k]) + ")";
      table.add(
          String.valueOf(each.task() + 1), each.population() + " (" + each.neurons() + ")", cell.apply(0), cell.apply(1), cell.apply(2));
    }
    table.lines().forEach(screen::line);
  }

  private static String text(WeightSimilarity measured) {
    return RunText.number("%.2f", measured.correlation()) + " (" + RunText.number("%.2f", measured.chanceCorrelation().lower()) + " to "
        + RunText.number("%.2f", measured.chanceCorrelation().upper()) + ")";
  }

  private static String median(String format, double[] values) {
    return RunText.number(format, Quantiles.of(values).median());
  }
}
