package io.entrain.job;

import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.PrincipalComponents;
import io.entrain.analysis.Selectivity;
import io.entrain.comparison.MeanRateScore;
import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.result.figure.AnalysisFigures;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** The result of {@code embed}. */
final class EmbedDocument {
  /** A network that explains less than this fraction of the learned rates in a condition does not stand for the recording. */
  private static final double MIN_EXPLAINED = 0.5;

  private EmbedDocument() {}

  static Document of(
      CompareRatesJob.Result rates, Optional<CompareJob.Result> heldOut, AnalyseJob.Network analysed, List<Warning> warnings) {
    NetworkAnalysis analysis = analysed.analysis();
    List<MeanRateScore> scores = rates.scores().stream().filter(score -> Double.isFinite(score.explained())).toList();
    String explained = range(scores.stream().mapToDouble(MeanRateScore::explained));
    boolean poor = scores.stream().anyMatch(score -> score.explained() < MIN_EXPLAINED);
    Document document = Document.of(
        heldOut.map(CompareDocument::answer).orElse("The trained neurons explain " + explained + " of the variance of the recorded rates."),
        "%s; %d recorded neurons among %d"
            .formatted(Words.network(rates.loop()), rates.scores().getFirst().neurons(), analysis.neurons().inputs().length));
    heldOut.ifPresent(compared -> CompareDocument.addScore(compared, document));
    document.finding("Learned rates", explained, poor ? Tone.BAD : Tone.PLAIN, "of their variance over time; no cross-validation");
    analysis.components().stream().map(PrincipalComponents::population).distinct().skip(1).forEach(
        population -> document.finding(
            "PC 1, " + population,
            range(
                analysis.components().stream().filter(each -> each.population().equals(population))
                    .mapToDouble(each -> each.correlations()[0])),
            Tone.PLAIN, "correlation with the recorded one"));
    for (Selectivity each : analysis.selectivity()) {
      String noise = Double.isNaN(each.chance()) ? "" : Words.format("; noise alone %.2f", each.chance());
      document.finding(
          "Selectivity, " + each.population(), Words.number("%.2f", each.mean()), Tone.PLAIN,
          "mean of " + Words.counted(each.neurons().length, "neuron") + noise);
    }
    if (poor) {
      document.note("The trained neurons miss much of the recorded rates, so the activity of the others says little about the recording.");
    }
    Warning.notes(warnings).forEach(document::note);
    Table learned = rates.document().findings();
    document.details().add(new Table("learned rates", learned.header(), learned.rows(), learned.text()));
    AnalyseDocument.addComponents(analysis.components(), document);
    if (!analysis.components().isEmpty()) {
      document.figures().add(AnalysisFigures.components(analysis, analysed.recorded(), false));
    }
    if (!analysis.selectivity().isEmpty()) {
      document.figures().add(AnalysisFigures.selectivity(analysis));
    }
    return document;
  }

  /** The lowest and the highest value over the conditions. */
  private static String range(DoubleStream values) {
    DoubleSummaryStatistics all = values.filter(Double::isFinite).summaryStatistics();
    String lowest = Words.number("%.2f", all.getCount() == 0 ? Double.NaN : all.getMin());
    String highest = Words.number("%.2f", all.getCount() == 0 ? Double.NaN : all.getMax());
    return lowest.equals(highest) ? lowest : lowest + " to " + highest;
  }
}
