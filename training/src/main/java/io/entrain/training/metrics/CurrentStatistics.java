package io.entrain.training.metrics;

import io.entrain.config.SynapticCurrent;
import io.entrain.engine.simulation.MeanCurrentObserver;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * Mean current of each neuron over the steps after {@code skip}, and the sample standard deviation over these steps for the first {@code
 * recorded} neurons.
 */
public final class CurrentStatistics implements TrialObserver {
  /** Currents are rounded to multiples of this before they are added, so that their sum does not depend on the order. */
  private static final double RESOLUTION = 0x1p-20;

  private final int skip;
  private final int recorded;
  private final double[] mean;
  private final double[] deviation;
  private double[] populationSums = {};

  public CurrentStatistics(int skip, int recorded, int neurons) {
    this.skip = skip;
    this.recorded = Math.min(recorded, neurons);
    mean = new double[neurons];
    deviation = new double[this.recorded];
  }

  @Override
  public RangeObserver observe(NeuronRange range) {
    return new Accumulator(range);
  }

  /** Mean current of each neuron; complete after the trial. */
  public double[] mean() {
    return mean;
  }

  /** Standard deviation over time of the current of each recorded neuron; complete after the trial. */
  public double[] deviation() {
    return deviation;
  }

  /** For each step, the sum of the currents of the recorded neurons that were observed; complete after the trial. */
  public synchronized double[] populationSums() {
    return populationSums;
  }

  /** Adds the sums of other neurons, such as those of another process. */
  public synchronized void addPopulationSums(double[] sums) {
    double[] all = Arrays.copyOf(populationSums, Math.max(populationSums.length, sums.length));
    for (int step = 0; step < sums.length; step++) {
      all[step] += sums[step];
    }
    populationSums = all;
  }

  private final class Accumulator implements MeanCurrentObserver {
    private final DoubleStream.Builder ofSteps = DoubleStream.builder();
    private final NeuronRange range;
    private final int spread;
    private final double[] sample;
    private final double[] origin;
    private final double[] sum;
    private final double[] squares;
    private int samples;

    private Accumulator(NeuronRange range) {
      this.range = range;
      spread = Math.clamp((long) recorded - range.from(), 0, range.size());
      sample = new double[range.size()];
      origin = new double[range.size()];
      sum = new double[range.size()];
      squares = new double[spread];
    }

    @Override
    public boolean observes(int step) {
      return step > skip;
    }

    @Override
    public int skippedSteps() {
      return skip;
    }

    @Override
    public int recordedNeurons() {
      return spread;
    }

    @Override
    public void stepped(int step, RangeView view) {
      view.copyCurrents(SynapticCurrent.TOTAL, sample);
      if (samples == 0) {
        System.arraycopy(sample, 0, origin, 0, sample.length);
      }
      for (int i = 0; i < sample.length; i++) {
        sum[i] += sample[i] - origin[i];
      }
      addRecorded(sample, 0);
    }

    @Override
    public void addRecorded(double[] currents, int at) {
      if (samples++ == 0) {
        System.arraycopy(currents, at, origin, 0, spread);
      }
      double ofStep = 0;
      for (int i = 0; i < spread; i++) {
        double distance = currents[at + i] - origin[i];
        squares[i] += distance * distance;
        ofStep += Math.rint(currents[at + i] / RESOLUTION) * RESOLUTION;
      }
      ofSteps.add(ofStep);
    }

    @Override
    public void ended(RangeView view) {
      complete(origin, sum);
    }

    @Override
    public void complete(double[] firstSamples, double[] sums) {
      addPopulationSums(ofSteps.build().toArray());
      for (int i = 0; i < range.size(); i++) {
        mean[range.from() + i] = firstSamples[i] + sums[i] / samples;
      }
      for (int i = 0; i < spread; i++) {
        double variance = (squares[i] - sums[i] * sums[i] / samples) / (samples - 1);
        deviation[range.from() + i] = Math.sqrt(Math.max(0, variance));
      }
    }
  }
}
