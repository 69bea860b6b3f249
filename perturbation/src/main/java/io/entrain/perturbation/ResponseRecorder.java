package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.perturbation.TimeBins.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reduces the record of a trial to the response of the whole network, in one or several sets of bins.
 *
 * @param correlated whether the responses have the correlations of the currents with their targets
 */
record ResponseRecorder(TimeConfig time, int neurons, List<TimeBins> binnings, boolean correlated) {
  /** What the responses need of a trial. The periods of the correlations are those of one set of bins after the other. */
  Probes probes() {
    RollingWindow window = RollingWindow.of(time);
    List<int[]> rows = new ArrayList<>();
    for (TimeBins bins : binnings) {
      for (Period period : Period.values()) {
        rows.add(Indices.where(window.rows(), row -> belongs(row, period, window, bins)));
      }
    }
    return correlated ? Probes.SPIKES.withCorrelations(rows.toArray(int[][]::new)) : Probes.SPIKES;
  }

  /** Whether a row of the target lies in a period. Rows before the perturbation whose window reaches into it belong to none. */
  private static boolean belongs(int row, Period period, RollingWindow window, TimeBins bins) {
    int time = (row + 1) * window.learnEvery();
    return bins.period(time) == period && (period != Period.BEFORE || bins.period(time + window.halfWidth()) == period);
  }

  /** The response in each set of bins. */
  @SuppressWarnings("EnumOrdinal") // the probes list the periods of each binning in this order
  List<TrialResponse> responses(SimulatedTrial trial) {
    return IntStream.range(0, binnings.size()).mapToObj(
        set -> new TrialResponse(
            counts(trial.spikes(), binnings.get(set)),
            correlated ? Period.each(period -> trial.correlations()[set * Period.values().length + period.ordinal()]) : Map.of()))
        .toList();
  }

  private short[][] counts(SimulatedSpikes spikes, TimeBins bins) {
    short[][] counts = new short[bins.count()][neurons];
    int[] ofSpike = spikes.neurons();
    int spike = spikes.firstAfter(time.stimOffStep());
    for (int bin = 0; bin < counts.length; bin++) {
      short[] inBin = counts[bin];
      for (int end = spikes.firstAfter(time.stimOffStep() + bins.edges()[bin + 1]); spike < end; spike++) {
        inBin[ofSpike[spike]]++;
      }
    }
    return counts;
  }
}
