package io.entrain.result.table;

import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.result.CsvTable;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.PeristimulusHistogram;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.SmoothedRates;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TrialData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the figures of a test show, as tables. Neurons are given by their {@code positions} in the results, and tasks count from 0. */
public final class TrialTables {
  private TrialTables() {}

  /** Synaptic currents: one row per neuron and target row. */
  public static CsvTable currents(TestResults results, int task, int[] positions) {
    CsvTable table = new CsvTable("neuron", "time_ms", "target", "median", "lower_quartile", "upper_quartile", "first_trial");
    double[] timesMs = TrialData.rowTimesMs(results, task);
    for (int neuron : positions) {
      double[] target = results.tasks().get(task).target(neuron);
      double[] first = results.tasks().get(task).trials().getFirst().current(neuron);
      TrialData.Quartiles over = TrialData.Quartiles.of(results, task, neuron);
      for (int row = 0; row < timesMs.length; row++) {
        table.add(
            results.neurons()[neuron] + 1, timesMs[row], target[row], over.median()[row], over.lower()[row], over.upper()[row], first[row]);
      }
    }
    return table;
  }

  /** Firing rates: one row per neuron and bin; with the smoothed rate of the model if it is known how to smooth it. */
  public static CsvTable psth(TestResults results, int task, int[] positions) {
    String target = results.recordedRates() ? "recorded_hz" : "predicted_hz";
    List<String> names = List.of("neuron", "bin_start_ms", "bin_end_ms", "model_hz", "model_sem_hz", target + "_time_ms", target);
    Optional<SmoothingKernel> kernel = results.overview().recorded().map(RecordedTrials::smoothing);
    List<String> smoothed = kernel.isPresent() ? List.of("model_smooth_hz", "model_smooth_sem_hz") : List.of();
    CsvTable table = new CsvTable(Stream.concat(names.stream(), smoothed.stream()).toArray(String[]::new));
    double[] timesMs = TrialData.rowTimesMs(results, task);
    for (int neuron : positions) {
      double[] rate = results.tasks().get(task).targetRateHz(neuron);
      PeristimulusHistogram model = PeristimulusHistogram.of(results, task, neuron);
      Optional<SmoothedRates> smooth = kernel.map(known -> SmoothedRates.of(results, task, neuron, known));
      for (int bin = 0; bin < model.bins(); bin++) {
        List<Object> row = new ArrayList<>(
            List.of(
                results.neurons()[neuron] + 1, model.edgesMs()[bin], model.edgesMs()[bin + 1], model.meanHz()[bin], model.semHz()[bin],
                timesMs[bin], rate[bin]));
        int number = bin;
        smooth.ifPresent(rates -> row.addAll(List.of(rates.meanHz()[number], rates.semHz()[number])));
        table.add(row.toArray());
      }
    }
    return table;
  }

  /** Spikes: one row per spike. */
  public static CsvTable spikes(TestResults results, int task, int[] positions) {
    CsvTable table = new CsvTable("neuron", "trial", "time_ms");
    List<TestResults.Trial> trials = results.tasks().get(task).trials();
    for (int neuron : positions) {
      for (int trial = 0; trial < results.trials(); trial++) {
        for (int step : trials.get(trial).spikeSteps()[neuron]) {
          table.add(results.neurons()[neuron] + 1, trial + 1, TrialData.timeMs(results, step));
        }
      }
    }
    return table;
  }

  /** Plastic currents by area: one row per neuron, area and target row. */
  public static CsvTable sources(TestResults results, int task, int[] positions) {
    CsvTable table = new CsvTable("neuron", "time_ms", "current", "from");
    double[] timesMs = TrialData.rowTimesMs(results, task);
    for (int neuron : positions) {
      for (Map.Entry<String, float[][]> source : results.tasks().get(task).sources().entrySet()) {
        for (int row = 0; row < timesMs.length; row++) {
          table.add(results.neurons()[neuron] + 1, timesMs[row], source.getValue()[row][neuron], source.getKey());
        }
      }
    }
    return table;
  }

  /** Rates of a sample of the network: one row per task, neuron and target row. Rates of the model are not smoothed. */
  public static CsvTable population(TestResults results, PopulationRates rates) {
    CsvTable table = new CsvTable("task", "neuron", "time_ms", "model_hz", results.recordedRates() ? "recorded_hz" : "predicted_hz");
    for (int task = 0; task < rates.modelHz().length; task++) {
      double[] timesMs = TrialData.rowTimesMs(results, task);
      for (int i = 0; i < rates.neurons().length; i++) {
        for (int row = 0; row < timesMs.length; row++) {
          table.add(task + 1, rates.neurons()[i] + 1, timesMs[row], rates.modelHz()[task][row][i], rates.targetHz()[task][row][i]);
        }
      }
    }
    return table;
  }

  /** Weights between groups: one row per pair of groups. */
  public static CsvTable weights(GroupWeights weights) {
    CsvTable table = new CsvTable("positive", "negative", "onto", "from");
    for (int onto = 0; onto < weights.groups().size(); onto++) {
      for (int from = 0; from < weights.groups().size(); from++) {
        table.add(
            weights.positive()[onto][from], weights.negative()[onto][from], weights.groups().get(onto), weights.groups().get(from));
      }
    }
    return table;
  }
}
