package io.entrain.recordings;

import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.ConvertedRecording.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Mean rates over the trials of a recording, from the spikes in the window alone. So they can be compared with a network, of which nothing
 * is known before and after this time. The rates that {@code entrain convert} stores are also smoothed with what was recorded around it.
 */
public final class TrialRates {
  /** Column of the neurons with the share of the windows in which each was observed, if that is not all. */
  public static final String OBSERVED = "observed";

  private TrialRates() {}

  /**
   * Reads the spikes of a file that {@code entrain convert} wrote, and computes the rates.
   *
   * @return rates of each task, Hz, {@code [row * neurons + neuron]}; empty if the file has no spikes, or if some neurons
   *     were not observed all the time
   */
  public static Optional<List<double[]>> of(Path recording, Session session) {
    SpikeDatasets.Content spikes;
    try (Hdf5File file = Hdf5File.open(recording)) {
      if (!file.hasAttribute("/", SpikeDatasets.COUNT) || PooledActivity.isIn(file) || session.neurons().has(OBSERVED)) {
        return Optional.empty();
      }
      spikes = SpikeDatasets.read(file);
    }
    SmoothingKernel kernel = TrialEvents.describe(recording, session).smoothing();
    List<double[]> rates = new ArrayList<>();
    for (int task = 0; task < session.tasks().size(); task++) {
      rates.add(smoothed(meanHz(spikes, task, session.timing()), spikes.neurons(), kernel, session.timing().binWidthS()));
    }
    return Optional.of(rates);
  }

  private static double[] meanHz(SpikeDatasets.Content spikes, int task, ConvertedRecording.Timing timing) {
    double[] counts = new double[timing.rows() * spikes.neurons()];
    SpikeDatasets table = spikes.trials();
    int trials = 0;
    for (int trial = 0; trial < table.tasks().length; trial++) {
      if (table.tasks()[trial] == task) {
        trials++;
        for (int spike = (int) table.offsets()[trial]; spike < table.offsets()[trial + 1]; spike++) {
          int row = (int) ((spikes.timesMs()[spike] - table.startMs()[trial] + SpikeDatasets.EDGE_MS) / 1000 / timing.binWidthS());
          if (row < timing.rows()) {
            counts[row * spikes.neurons() + spikes.neuronOfSpike()[spike]]++;
          }
        }
      }
    }
    for (int i = 0; i < counts.length; i++) {
      counts[i] /= trials * timing.binWidthS();
    }
    return counts;
  }

  private static double[] smoothed(double[] hz, int neurons, SmoothingKernel kernel, double binWidthS) {
    double[] series = new double[hz.length / neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int row = 0; row < series.length; row++) {
        series[row] = hz[row * neurons + neuron];
      }
      double[] smooth = kernel.smoothWithin(series, binWidthS);
      for (int row = 0; row < series.length; row++) {
        hz[row * neurons + neuron] = smooth[row];
      }
    }
    return hz;
  }
}
