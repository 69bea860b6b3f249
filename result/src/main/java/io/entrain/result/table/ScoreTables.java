package io.entrain.result.table;

import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import io.entrain.training.metrics.ExplainedVariance;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tables of how well the neurons follow their targets in a test. */
public final class ScoreTables {
  private ScoreTables() {}

  /** {@code test-explained.csv} needs several trials. */
  public static List<Attachment> of(TestResults results) {
    List<Attachment> tables = new ArrayList<>(List.of(Attachment.table("test-correlation", () -> correlations(results))));
    if (results.correlations().getFirst().explained().isPresent()) {
      tables.add(Attachment.table("test-explained", () -> explained(results)));
    }
    tables.add(Attachment.table("test-neurons", () -> neurons(results)));
    return tables;
  }

  /** For each task, a row for single trials and one for the mean over all trials; then the same for each area, if there are several. */
  private static CsvTable correlations(TestResults results) {
    CsvTable table = new CsvTable("task", "averaged_trials", "neurons", "mean", "lower_quartile", "median", "upper_quartile", "area");
    for (int task = 0; task < results.correlations().size(); task++) {
      TestCorrelations correlations = results.correlations().get(task);
      add(table, task, 1, correlations.singleTrials(), "");
      if (results.trials() > 1) {
        add(table, task, results.trials(), correlations.meanOfTrials(), "");
      }
      for (Map.Entry<String, int[]> area : results.areas().entrySet()) {
        add(table, task, 1, Vectors.select(correlations.singleTrials(), area.getValue()), area.getKey());
        if (results.trials() > 1) {
          add(table, task, results.trials(), Vectors.select(correlations.meanOfTrials(), area.getValue()), area.getKey());
        }
      }
    }
    return table;
  }

  /** For each task, a row for all neurons; then for each area, if there are several. */
  private static CsvTable explained(TestResults results) {
    CsvTable table = new CsvTable("task", "neurons", "explained", "lower_quartile", "median", "upper_quartile", "area");
    for (int task = 0; task < results.correlations().size(); task++) {
      int number = task + 1;
      results.correlations().get(task).explained().ifPresent(explained -> {
        add(table, number, explained, "");
        results.areas().forEach((area, neurons) -> add(table, number, explained.select(neurons), area));
      });
    }
    return table;
  }

  private static void add(CsvTable table, int task, ExplainedVariance explained, String area) {
    TestCorrelations.Summary neurons = TestCorrelations.Summary.of(explained.shares());
    table.add(task, neurons.neurons(), explained.share(), neurons.lowerQuartile(), neurons.median(), neurons.upperQuartile(), area);
  }

  private static void add(CsvTable table, int task, int averagedTrials, double[] correlations, String area) {
    TestCorrelations.Summary summary = TestCorrelations.Summary.of(correlations);
    table.add(
        task + 1, averagedTrials, summary.neurons(), summary.mean(), summary.lowerQuartile(), summary.median(), summary.upperQuartile(),
        area);
  }

  /** One row for each task and neuron, except hidden ones. */
  private static CsvTable neurons(TestResults results) {
    CsvTable table = new CsvTable(
        "task", "neuron", "correlation_trial", "correlation_mean", "explained", "excitation", "inhibition", "id", "area");
    for (int task = 0; task < results.correlations().size(); task++) {
      TestCorrelations correlations = results.correlations().get(task);
      double[] explained = correlations.explained().map(ExplainedVariance::shares).orElse(new double[0]);
      int neurons = correlations.singleTrials().length;
      InputBalance balance = InputBalance.mean(results.balances().stream().skip(task).limit(1).toList(), neurons);
      for (int neuron : RecordedUnits.of(results.attributes(), neurons).neurons()) {
        table.add(
            task + 1, neuron + 1, correlations.singleTrials()[neuron], correlations.meanOfTrials()[neuron],
            neuron < explained.length ? explained[neuron] : Double.NaN, balance.excitation()[neuron], balance.inhibition()[neuron],
            results.attributes().textOr(TestResults.ID, neuron, ""), results.attributes().textOr(TestResults.AREA, neuron, ""));
      }
    }
    return table;
  }
}
