package io.entrain.perturbation;

import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.metrics.CurrentMeter;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.simulation.RangeView;
import io.entrain.simulation.SpikeObserver;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Records the response of a whole network in one trial. */
final class ResponseRecorder implements SpikeObserver {
  private final int stimOff;
  private final TimeBins bins;
  private final short[][] counts;
  private int bin;

  ResponseRecorder(TimeConfig time, int neurons, TimeBins bins) {
    stimOff = time.stimOffStep();
    this.bins = bins;
    counts = new short[bins.count()][neurons];
  }

  /** What a response needs of the currents: their correlations with the targets in each period. */
  static CurrentMeter.Request currents(TimeConfig time, TimeBins bins) {
    RollingWindow window = RollingWindow.of(time);
    return CurrentMeter.Request.ofPeriods(
        Stream.of(Period.values())
            .map(period -> IntStream.range(0, window.rows()).filter(row -> belongs(row, period, window, bins)).toArray())
            .toArray(int[][]::new));
  }

  /** Whether a row of the target lies in a period. Rows before the perturbation whose window reaches into it belong to none. */
  private static boolean belongs(int row, Period period, RollingWindow window, TimeBins bins) {
    int time = (row + 1) * window.learnEvery();
    return bins.period(time) == period && (period != Period.BEFORE || bins.period(time + window.halfWidth()) == period);
  }

  /** The response after the trial. {@code currents}: what was measured for {@link #currents}. */
  TrialResponse response(CurrentMeter.OfTrial currents) {
    Map<Period, double[]> correlations = new EnumMap<>(Period.class);
    Period[] periods = Period.values();
    for (int period = 0; period < periods.length; period++) {
      correlations.put(periods[period], currents.correlations()[period]);
    }
    return new TrialResponse(counts, correlations);
  }

  @Override
  public void stepped(int step, RangeView view) {
    int time = step - stimOff;
    if (time > 0 && time <= bins.edges()[bins.count()]) {
      while (time > bins.edges()[bin + 1]) {
        bin++;
      }
      for (int spike = 0; spike < view.spikeCount(); spike++) {
        counts[bin][view.spikingNeuron(spike)]++;
      }
    }
  }
}
