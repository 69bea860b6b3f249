package io.entrain.comparison;

import io.entrain.config.ConfigException;

/** Binned spikes of a network and of a recording, for the neurons and tasks that both have. */
record Responses(BinnedSpikes model, BinnedSpikes recorded, int neurons, int tasks) {
  /** Counts the spikes; {@code binMs}: width of the bins, ms. */
  static Responses of(SpikeTrains model, SpikeTrains recorded, double binMs) {
    int neurons = Math.min(model.neurons(), recorded.neurons());
    int tasks = Math.min(model.tasks(), recorded.tasks());
    int bins = bins(model, recorded, binMs);
    BinnedSpikes ofModel = new BinnedSpikes(model, neurons, tasks, bins, binMs);
    BinnedSpikes ofRecording = new BinnedSpikes(recorded, neurons, tasks, bins, binMs);
    for (int series = 0; series < ofRecording.series(); series += neurons) {
      if (ofModel.trials(series) < 1) {
        throw new ConfigException("task %d: must have at least one trial of the network".formatted(series / neurons + 1));
      }
    }
    return new Responses(ofModel, ofRecording, neurons, tasks);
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
  Responses with(SpikeTrains trials, double binMs) {
    return new Responses(model, new BinnedSpikes(trials, neurons, tasks, model.sum(0).length, binMs), neurons, tasks);
  }

  /** Variance of the recorded response that the network explains, without noise: see {@link io.entrain.metrics.ExplainedVariance}. */
  double explained(int series) {
    return recorded.signalVariance(series) - model.squaredDistance(recorded, series);
  }
}
