package io.entrain.result.table;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.MeanRateScore;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.StimulationEffect.Change;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.Variability;
import io.entrain.comparison.VarianceShare;
import io.entrain.files.IoFailures;
import io.entrain.perturbation.Estimate;
import io.entrain.result.CsvTable;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestResults;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The comparison of a network with a recording as CSV files. */
public final class ComparisonTables {
  private ComparisonTables() {}

  /**
   * Writes {@code comparison.csv}, with one row per neuron, and {@code comparison-variance.csv}, with the shares of variance in percent. If
   * several areas or sessions are known, their shares are in {@code comparison-areas.csv} and {@code comparison-sessions.csv}. What
   * stimulations change is in {@code comparison-stimulations.csv}, and for single neurons in {@code comparison-changes.csv}.
   *
   * @return the files written
   */
  public static List<Path> write(ComparisonResults results, Path directory) {
    List<Path> files = new ArrayList<>();
    files.add(neurons(results).write(directory.resolve("comparison.csv")));
    files.add(variance(results.shares()).write(directory.resolve("comparison-variance.csv")));
    if (!results.areas().isEmpty()) {
      files.add(variance(results.areas()).write(directory.resolve("comparison-areas.csv")));
    }
    if (!results.sessions().isEmpty()) {
      files.add(variance(results.sessions()).write(directory.resolve("comparison-sessions.csv")));
    }
    results.variability().ifPresent(found -> files.add(variability(found).write(directory.resolve("comparison-variability.csv"))));
    if (!results.stimulations().isEmpty()) {
      files.add(stimulations(results.stimulations()).write(directory.resolve(StimulationScore.FILE)));
      files.add(changes(results.stimulations(), results.neurons()).write(directory.resolve("comparison-changes.csv")));
    }
    return files;
  }

  /** Whether the table of the variances in a folder has exactly these results. */
  public static boolean hasSameScores(Path directory, ComparisonResults results) {
    Path file = directory.resolve("comparison-variance.csv");
    try {
      return Arrays.equals(Files.readAllBytes(file), variance(results.shares()).toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  private static CsvTable variability(Variability variability) {
    CsvTable table = new CsvTable("neurons", "fano_factor", "noise_correlation_match", "shared_variance", "trials", "window_ms");
    variability.forEach(
        (trials, own) -> table.add(
            variability.neurons(), own.fanoFactor(), own.noiseCorrelationMatch(), own.sharedVariance(), trials, variability.windowMs()));
    return table;
  }

  private static CsvTable variance(List<VarianceShare> shares) {
    CsvTable table = new CsvTable(
        "trials", "neurons", "explainable", "explainable_error", "explained", "explained_error", "group", "psth_explained",
        "psth_explained_error", "denoised_explained", "denoised_explained_error", "name", "denoised_difference",
        "denoised_difference_error", "explained_of_total", "psth_explained_of_total", "denoised_explained_of_total");
    for (VarianceShare share : shares) {
      table.add(
          share.trialCount(), share.neuronCount(), percent(share.explainable()),
          percent(share.explained()),
          share.trials() + " trials, " + share.neurons() + " neurons", percent(share.explainedByMean()),
          percent(share.explainedByDenoised()),
          share.neurons(), percent(share.reportedDifference()),
          100 * share.ofTotal().network(), 100 * share.ofTotal().mean(), 100 * share.ofTotal().denoised());
    }
    return table;
  }

  private static Estimate percent(VarianceShare.Share share) {
    return new Estimate(100 * share.value(), 100 * share.error());
  }

  private static CsvTable neurons(ComparisonResults results) {
    Comparison comparison = results.comparison();
    InputBalance balance = results.balance();
    CsvTable table =
        new CsvTable(
            "neuron", "model_hz", "recorded_hz", "model_cv", "recorded_cv", "model_fano", "recorded_fano", "correlation", "ceiling",
            "bits_per_spike", "explained", "excitation", "inhibition", "id", "area", "psth_explained", "scored_trials", "signal_share");
    SpikeStatistics model = comparison.model();
    SpikeStatistics recorded = comparison.recorded();
    double[] explained = comparison.explained();
    double[] byMean = comparison.variances().sharesOfMean();
    double[] ofSignal = comparison.variances().sharesOfSignal();
    for (int neuron = 0; neuron < comparison.correlation().length; neuron++) {
      table.add(
          RecordedUnits.numberOf(results.neurons(), neuron), model.ratesHz()[neuron], recorded.ratesHz()[neuron],
          model.intervalCv()[neuron], recorded.intervalCv()[neuron],
          model.fano()[neuron], recorded.fano()[neuron], comparison.correlation()[neuron], comparison.ceiling()[neuron],
          comparison.bitsPerSpike()[neuron], explained[neuron], balance.excitation()[neuron], balance.inhibition()[neuron],
          results.neurons().textOr(TestResults.ID, neuron, ""), results.neurons().textOr(TestResults.AREA, neuron, ""), byMean[neuron],
          results.scoredTrials(), ofSignal[neuron]);
    }
    return table;
  }

  /** A row for each stimulation. */
  private static CsvTable stimulations(List<StimulationEffect> effects) {
    CsvTable table =
        new CsvTable(
            "trials", "network_hz", "recorded_hz", "correlation", "ceiling", "chance", "learned", "stimulation", "recorded_error_hz",
            "size_error", "explained", "common_factor_hz", "common_factor_explained", "direction", "intensity", "extrapolated",
            "paradoxical", "current");
    for (StimulationEffect effect : effects) {
      StimulationScore score = effect.score();
      table.add(
          effect.trials(), effect.networkHz(), effect.recordedHz(), effect.correlation(), effect.ceiling(), effect.chance(),
          effect.learned() ? "yes" : "no", effect.name(), score.recordedErrorHz(), score.sizeError(), score.explained(),
          score.commonFactorHz(), score.commonFactorExplained(), Objects.requireNonNullElse(score.direction(), ""), score.intensity(),
          score.extrapolated() ? "yes" : "no", score.paradoxical() ? "yes" : "no", score.current());
    }
    return table;
  }

  /** A row for each neuron that is not stimulated, and each condition. */
  private static CsvTable changes(List<StimulationEffect> effects, AttributeTable neurons) {
    CsvTable table = new CsvTable(
        "task", "neuron", "network_hz", "recorded_hz", "network_error_hz", "recorded_error_hz", "id", "area", "stimulation",
        "common_factor_hz");
    for (StimulationEffect effect : effects) {
      for (Change change : effect.changes()) {
        table.add(
            change.task() + 1, change.neuron() + 1, change.networkHz(), change.recordedHz(), change.networkErrorHz(),
            change.recordedErrorHz(), neurons.textOr(TestResults.ID, change.neuron(), ""),
            neurons.textOr(TestResults.AREA, change.neuron(), ""), effect.name(), change.commonFactorHz());
      }
    }
    return table;
  }

  /** Writes the scores against mean rates of the weights after a loop. */
  public static Path write(List<MeanRateScore> scores, int loop, Path directory) {
    CsvTable table = new CsvTable(
        "checkpoint_loop", "task", "neurons", "network_hz", "recorded_hz", "explained", "explained_around_mean", "correlation", "role");
    scores.forEach(
        score -> table.add(
            loop, score.task() + 1, score.neurons(), score.networkHz(), score.recordedHz(), score.explained(), score.explainedAroundMean(),
            score.correlation(), score.role()));
    return table.write(directory.resolve("comparison-mean-rates.csv"));
  }
}
