package io.entrain.job;

import io.entrain.analysis.Agreement;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.PrincipalComponents;
import io.entrain.analysis.Selectivity;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.result.Attachment;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.result.figure.AnalysisFigures;
import io.entrain.result.table.AnalysisTables;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/** The result of {@code analyse}: one for each network, and one for their agreement. */
final class AnalyseDocument {

  private AnalyseDocument() {}

  static Document of(AnalyseJob.Network network) {
    NetworkAnalysis analysis = network.analysis();
    NetworkAnalysis.Neurons neurons = analysis.neurons().recorded();
    double[] inputs = Arrays.stream(neurons.inputs()).filter(count -> count > 0).asDoubleStream().toArray();
    Document document = network.copied()
        ? Document.of("A neuron has " + median("%.0f", inputs) + " inputs, whose weights are those of a teacher.", "medians over neurons")
        : Document.of(
            "The data have fixed %s directions of the weights of a neuron, which has %s plastic inputs."
                .formatted(median("%.1f", neurons.fixedDirections()), median("%.0f", inputs)),
            Words.network(analysis.loop()) + "; medians over neurons");
    document.finding("Dimensions", median("%.0f", neurons.inputDimensions()), Tone.PLAIN, "of the activity of these inputs");
    document.finding("Excitation", median("%.2f", neurons.excitation()), Tone.PLAIN, "mean synaptic current");
    document.finding("Inhibition", median("%.2f", neurons.inhibition()), Tone.PLAIN, "mean synaptic current");
    if (!network.copied()) { // such weights have not followed targets
      addSimilarity("From excitatory neurons", analysis.fromExcitatory(), document);
      addSimilarity("From inhibitory neurons", analysis.fromInhibitory(), document);
    }
    document.finding("Largest eigenvalue", two(analysis.largestEigenvalue()) + " ms", Tone.PLAIN, "of all weights");
    if (analysis.neurons().hidden() > 0) {
      document.note("The medians and correlations leave out the " + analysis.neurons().hidden() + " hidden neurons.");
    }
    Warning.notes(network.warnings()).forEach(document::note);
    addComponents(analysis.components(), document);
    addSelectivity(analysis, document);
    document.attachments().addAll(AnalysisFigures.of(analysis, network.recorded(), network.copied() && network.recorded().isEmpty()));
    return document;
  }

  /** The networks are named by their directories, because this result belongs to none of them, and is not stored. */
  static Document ofAgreement(AnalyseJob.Result result) {
    List<String> names = result.networks().stream().map(network -> network.directory().toString()).toList();
    Document document = Document
        .of(
            "This is how far the " + names.size() + " networks agree.", "", "FIRST", "SECOND", "CORRELATION OF", "",
            "EXPECTED OF EQUAL NETWORKS");
    for (Agreement pair : result.agreement()) {
      document.findings()
          .add(names.get(pair.first()), names.get(pair.second()), pair.what(), two(pair.correlation()), two(pair.expected()));
    }
    List<NetworkAnalysis> analyses = result.networks().stream().map(AnalyseJob.Network::analysis).toList();
    document.attachments().add(Attachment.figure(() -> AnalysisFigures.agreement(analyses, names)));
    document.attachments().add(Attachment.table("agreement", () -> AnalysisTables.agreement(result.agreement(), names)));
    return document;
  }

  private static void addSimilarity(String name, WeightSimilarity measured, Document document) {
    document.finding(
        name, two(measured.correlation()), Tone.PLAIN,
        "rank correlation of weights and similarity of targets; by chance %s to %s"
            .formatted(two(measured.chanceCorrelation().lower()), two(measured.chanceCorrelation().upper())));
  }

  private static void addSelectivity(NetworkAnalysis analysis, Document document) {
    if (!analysis.selectivity().isEmpty()) {
      Table table = document.detail(
          Words
              .format("selectivity: range of the mean rates over conditions, divided by their mean; from %.0f Hz", Selectivity.MIN_RATE_HZ),
          "POPULATION", "MEAN", "NOISE ALONE");
      analysis.selectivity()
          .forEach(each -> table.add(each.population() + " (" + each.neurons().length + ")", two(each.mean()), two(each.chance())));
    }
  }

  static void addComponents(List<PrincipalComponents> populations, Document document) {
    if (populations.isEmpty()) {
      return;
    }
    Table table = document.detail(
        "principal components: correlation with those of the " + populations.getFirst().population() + " neurons (share of variance)",
        "CONDITION", "POPULATION", "PC 1", "PC 2", "PC 3");
    for (PrincipalComponents each : populations) {
      IntFunction<String> cell = k -> two(each.correlations()[k]) + " (" + Words.wholePercent(each.shares()[k]) + ")";
      table.add(
          String.valueOf(each.task() + 1), each.population() + " (" + each.neurons() + ")", cell.apply(0), cell.apply(1), cell.apply(2));
    }
  }

  private static String median(String format, double[] values) {
    return Words.number(format, Quantiles.of(values).median());
  }

  private static String two(double value) {
    return Words.number("%.2f", value);
  }
}
