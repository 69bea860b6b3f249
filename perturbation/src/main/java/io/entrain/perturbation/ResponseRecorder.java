package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.perturbation.TimeBins.Period;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Records the response of a whole network in one trial, in one or several sets of bins. */
final class ResponseRecorder {
  private final int stimOff;
  private final TimeBins[] binnings;

  /** The number of spikes, [set of bins][bin][neuron], and the bin of the latest spike in each set. */
  private final short[][][] counts;
  private final int[] currentBins;

  ResponseRecorder(TimeConfig time, int neurons, List<TimeBins> binnings) {
    stimOff = time.stimOffStep();
    this.binnings = binnings.toArray(TimeBins[]::new);
    counts = binnings.stream().map(bins -> new short[bins.count()][neurons]).toArray(short[][][]::new);
    currentBins = new int[counts.length];
  }

  /** What the responses need of the currents: their correlations with the targets in each period, for one set of bins after the other. */
  static Probes probes(TimeConfig time, List<TimeBins> binnings) {
    RollingWindow window = RollingWindow.of(time);
    List<int[]> rows = new ArrayList<>();
    for (TimeBins bins : binnings) {
      for (Period period : Period.values()) {
        rows.add(Indices.where(window.rows(), row -> belongs(row, period, window, bins)));
      }
    }
    return Probes.SPIKES.withCorrelations(rows.toArray(int[][]::new));
  }

  /** Whether a row of the target lies in a period. Rows before the perturbation whose window reaches into it belong to none. */
  private static boolean belongs(int row, Period period, RollingWindow window, TimeBins bins) {
    int time = (row + 1) * window.learnEvery();
    return bins.period(time) == period && (period != Period.BEFORE || bins.period(time + window.halfWidth()) == period);
  }

  /** The response in each set of bins, in a trial with the {@link #probes}. */
  List<TrialResponse> responses(SimulatedTrial trial) {
    SimulatedSpikes spikes = trial.spikes();
    for (int spike = spikes.firstAfter(stimOff); spike < spikes.size(); spike++) {
      count(spikes.steps()[spike] - stimOff, spikes.neurons()[spike]);
    }
    List<TrialResponse> responses = new ArrayList<>();
    int measured = 0;
    for (short[][] binned : counts) {
      Map<Period, double[]> correlations = new EnumMap<>(Period.class);
      for (Period period : Period.values()) {
        correlations.put(period, trial.correlations()[measured++]);
      }
      responses.add(new TrialResponse(binned, correlations));
    }
    return responses;
  }

  private void count(int time, int neuron) {
    for (int set = 0; set < binnings.length; set++) {
      int[] edges = binnings[set].edges();
      if (time <= edges[edges.length - 1]) {
        while (time > edges[currentBins[set] + 1]) {
          currentBins[set]++;
        }
        counts[set][currentBins[set]][neuron]++;
      }
    }
  }
}
