package io.entrain.engine.simulation;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.network.NeuronRange;
import java.util.Optional;

/**
 * Averages a current of a range of neurons over the window of each row of the target, during one trial. Subclasses may also observe spikes,
 * but no other state.
 */
public abstract class CurrentObserver implements RangeObserver {
  private final RollingWindow window;
  private final SynapticCurrent kind;
  private final RollingAverage average;
  private final double[] sample;
  private boolean delegated;

  /** Measures the given current of the neurons of {@code range}. */
  @SuppressWarnings("this-escape") // rows are complete only after the constructor
  protected CurrentObserver(RollingWindow window, SynapticCurrent kind, NeuronRange range) {
    this.window = window;
    this.kind = kind;
    average = new RollingAverage(window, range.size(), (row, samples, averages) -> complete(row, samples, averages));
    sample = new double[range.size()];
  }

  /** Called for each row, as {@link RollingAverage.RowListener#complete}. */
  protected abstract void complete(int row, int samples, double[] averages);

  /** Called after the last row. {@code scratch} has a value for each neuron of the range and may be modified. */
  protected abstract void allComplete(double[] scratch);

  /** Steps that are sampled, and rows of the target that each sample belongs to. */
  public final RollingWindow window() {
    return window;
  }

  /** The current that is averaged. */
  public final SynapticCurrent current() {
    return kind;
  }

  /** Leaves the sampling to the caller, who must add all samples to the returned average before the trial ends. */
  public final RollingAverage delegateSampling() {
    delegated = true;
    return average;
  }

  @Override
  public final Optional<CurrentObserver> currentObserver() {
    return Optional.of(this);
  }

  @Override
  public boolean observes(int step) {
    return readsState(step);
  }

  @Override
  public final boolean readsState(int step) {
    return !delegated && window.samples(step);
  }

  @Override
  public void stepped(int step, RangeView view) {
    if (!delegated) {
      view.addCurrents(kind, average.sumsFor(step, 1), sample);
    }
  }

  @Override
  public final void ended(RangeView view) {
    average.end();
    allComplete(sample);
  }
}
