package io.entrain.engine.simulation;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;

/** Measures the correlation of the synaptic current of each neuron with its target in one trial. */
public final class CorrelationMeter implements TrialObserver {
  private final RollingWindow window;
  private final SynapticCurrent kind;
  private final NeuronTable targets;
  private final double[] correlations;

  public CorrelationMeter(RollingWindow window, SynapticCurrent kind, NeuronTable targets, int neurons) {
    this.window = window;
    this.kind = kind;
    this.targets = targets;
    correlations = new double[neurons];
  }

  @Override
  public RangeObserver observe(NeuronRange range) {
    return new OfRange(range);
  }

  /** Correlation of each neuron, NaN if it has none; complete after the trial. */
  public double[] correlations() {
    return correlations;
  }

  /**
   * Measures the neurons of a range. A partition that keeps its state on a device need not copy currents for this: it can recognise this
   * type, compute the correlations itself and pass them to {@link #complete}.
   */
  public final class OfRange extends CurrentObserver {
    private final NeuronRange range;
    private final RunningCorrelation correlation;

    private OfRange(NeuronRange range) {
      super(window, kind, range);
      this.range = range;
      correlation = new RunningCorrelation(targets, range);
    }

    /** Targets, with a row for each row of the window. */
    public NeuronTable targets() {
      return targets;
    }

    /**
     * Takes the correlation of each neuron of the range, NaN if it has none, in place of all calls of {@link #stepped} and {@link #ended}.
     */
    public void complete(double[] measured) {
      System.arraycopy(measured, 0, correlations, range.from(), range.size());
    }

    @Override
    protected void complete(int row, int samples, double[] averages) {
      correlation.complete(row, samples, averages);
    }

    @Override
    protected void allComplete(double[] scratch) {
      correlation.copyTo(scratch);
      complete(scratch);
    }
  }
}
