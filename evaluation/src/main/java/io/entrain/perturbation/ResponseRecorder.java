package io.entrain.perturbation;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.linalg.RealArray;
import io.entrain.metrics.TargetCorrelation;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.simulation.CurrentObserver;
import io.entrain.simulation.RangeView;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Records the response of a whole network in one trial. */
final class ResponseRecorder extends CurrentObserver {
  private final RollingWindow window;
  private final NeuronTable targets;
  private final TimeBins bins;
  private final double[][] averages;
  private final TrialResponse response;
  private int bin;

  /** @param targets targets of the task */
  ResponseRecorder(RollingWindow window, SynapticCurrent current, NeuronTable targets, TimeBins bins) {
    super(window, current, targets.neurons());
    this.window = window;
    this.targets = targets;
    this.bins = bins;
    int neurons = targets.neurons().size();
    averages = new double[window.rows()][];
    response = new TrialResponse(new short[bins.count()][neurons], new EnumMap<>(Period.class));
    Stream.of(Period.values()).forEach(period -> response.correlations().put(period, new double[neurons]));
  }

  /** Complete after the trial. */
  TrialResponse response() {
    return response;
  }

  @Override
  public boolean observes(int step) {
    return true;
  }

  @Override
  public void stepped(int step, RangeView view) {
    int time = step - window.stimOff();
    if (time > 0 && time <= bins.edges()[bins.count()]) {
      while (time > bins.edges()[bin + 1]) {
        bin++;
      }
      for (int spike = 0; spike < view.spikeCount(); spike++) {
        response.counts()[bin][view.spikingNeuron(spike)]++;
      }
    }
    if (window.samples(step)) {
      super.stepped(step, view);
    }
  }

  @Override
  protected void complete(int row, int samples, double[] values) {
    averages[row] = values.clone();
  }

  @Override
  protected void allComplete(double[] scratch) {
    for (Period period : Period.values()) {
      int[] rows = IntStream.range(0, averages.length).filter(row -> belongs(row, period)).toArray();
      RealArray[] wanted = IntStream.of(rows).mapToObj(row -> targets.rows()[row]).toArray(RealArray[]::new);
      double[][] measured = IntStream.of(rows).mapToObj(row -> averages[row]).toArray(double[][]::new);
      NeuronRange neurons = targets.neurons();
      double[] correlations = Objects.requireNonNull(response.correlations().get(period));
      if (rows.length < 2) {
        Arrays.fill(correlations, Double.NaN);
      } else {
        TargetCorrelation.ofRange(measured, new NeuronTable(neurons, wanted), neurons, correlations);
      }
    }
  }

  /** Whether a row of the target lies in a period. Rows before the perturbation whose window reaches into it belong to none. */
  private boolean belongs(int row, Period period) {
    int time = (row + 1) * window.learnEvery();
    return bins.period(time) == period && (period != Period.BEFORE || bins.period(time + window.halfWidth()) == period);
  }
}
