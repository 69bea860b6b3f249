package io.entrain.comparison;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import java.util.function.IntToDoubleFunction;

/** Binned spikes of a network and of a recording, for the neurons and tasks that both have. */
record Responses(BinnedSpikes model, BinnedSpikes recorded, int neurons, int tasks, double binMs) {
  /** Counts the spikes; {@code binMs}: width of the bins, ms. */
  static Responses of(SpikeTrains model, SpikeTrains recorded, double binMs) {
    int neurons = Math.min(model.neurons(), recorded.neurons());
    int tasks = Math.min(model.tasks(), recorded.tasks());
    int bins = bins(model, recorded, binMs);
    BinnedSpikes ofModel = new BinnedSpikes(model, neurons, tasks, bins, binMs);
    for (int task = 0; task < tasks; task++) {
      if (ofModel.trials(task * neurons) < 1) {
        throw new ConfigException("condition %d: must have at least one trial of the network".formatted(task + 1));
      }
    }
    return new Responses(ofModel, new BinnedSpikes(recorded, neurons, tasks, bins, binMs), neurons, tasks, binMs);
  }

  /** Number of bins that fit into the trials of both. */
  static int bins(SpikeTrains model, SpikeTrains recorded, double binMs) {
    int bins = (int) (Math.min(model.periodMs(), recorded.periodMs()) / binMs + 1e-9);
    if (bins < 3) {
      throw new ConfigException("bins of " + binMs + " ms: must fit at least three times into the trials");
    }
    return bins;
  }

  /** The same network, compared with other trials of the recording. */
  Responses with(SpikeTrains trials) {
    return new Responses(model, new BinnedSpikes(trials, neurons, tasks, model.bins(), binMs), neurons, tasks, binMs);
  }

  /** The mean of a measure of each neuron over the tasks in which it is not NaN. */
  double[] meanOverTasks(IntToDoubleFunction ofSeries) {
    return Vectors.of(neurons, neuron -> Estimate.of(Vectors.of(tasks, task -> ofSeries.applyAsDouble(task * neurons + neuron))).mean());
  }

  /**
   * Variance of the recorded response that the network explains, without noise: see {@link io.entrain.training.metrics.ExplainedVariance}.
   */
  double explained(int series) {
    return recorded.signalVariance(series) - model.squaredDistance(recorded, series);
  }
}
