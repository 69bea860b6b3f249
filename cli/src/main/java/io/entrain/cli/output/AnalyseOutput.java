package io.entrain.cli.output;

import io.entrain.analysis.Agreement;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.cli.plot.Format;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.job.AnalyseJob;
import io.entrain.job.JobEvent;
import io.entrain.job.Warning;
import io.entrain.result.Attachment;
import io.entrain.result.Document;
import io.entrain.result.table.AnalysisTables;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints and draws the analyses of networks, and their agreement. */
public final class AnalyseOutput extends JobConsole {
  /** The agreement of two networks as JSON. */
  private record Pair(Path first, Path second, String what, double correlation, double expected) {}

  public AnalyseOutput(Screen screen, Format format) {
    super(screen, format);
    holdWarnings();
  }

  @Override
  public void report(JobEvent event) {
    AnalyseJob.Network network = (AnalyseJob.Network) event;
    Document document = network.document();
    show(document.withSubject(network.directory() + ", " + document.subject()), network.directory(), Map.of());
    printJson(List.of(fields(network)), network.warnings(), document);
    printFiles(drawAnalysis(document, network.directory()));
  }

  /** Prints how far the networks agree, if there are several. */
  public void print(AnalyseJob.Result result) {
    List<Path> directories = result.networks().stream().map(AnalyseJob.Network::directory).toList();
    for (Agreement pair : result.agreement()) {
      screen.result(
          new Pair(directories.get(pair.first()), directories.get(pair.second()), pair.what(), pair.correlation(), pair.expected()));
    }
    result.document().ifPresent(document -> {
      show(document, directories.getFirst(), Map.of());
      printFiles(draw(document.files(), directories.getFirst()));
    });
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
    fields.put("tables", AnalysisTables.of(analysis).stream().map(Attachment.OfTable::name).toList());
    fields.put(
        "warning",
        Warning.first(network.warnings(), Warning.Kind.UNDETERMINED_WEIGHTS).map(Warning::message).map(Screen::withFlags).orElse(null));
    return fields;
  }
}
