package io.entrain.metrics;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.network.NeuronRange;
import io.entrain.simulation.CurrentObserver;
import io.entrain.simulation.RangeView;
import io.entrain.simulation.TrialObserver;
import java.util.Arrays;

/** Records the spike times and the averaged current of chosen neurons in one trial, and the correlations of all neurons. */
public final class TrialRecorder implements TrialObserver {
  private final RollingWindow window;
  private final SynapticCurrent kind;
  private final int[] chosen;
  private final TestCorrelations.Sums correlations;
  private final float[][] currents;
  private final int[][] spikeSteps;

  /**
   * Creates a recorder for one trial.
   *
   * @param chosen distinct neurons, in any order
   * @param correlations sums of the task, to which the trial is added when it ends
   */
  public TrialRecorder(RollingWindow window, SynapticCurrent kind, int[] chosen, TestCorrelations.Sums correlations) {
    this.window = window;
    this.kind = kind;
    this.chosen = chosen;
    this.correlations = correlations;
    currents = new float[window.rows()][chosen.length];
    spikeSteps = new int[chosen.length][];
  }

  @Override
  public RangeObserver observe(NeuronRange range) {
    return new Recorder(range);
  }

  /** Averaged current, [row][chosen neuron]; complete after the trial. */
  public float[][] currents() {
    return currents;
  }

  /** Spike times as 1-based steps, [chosen neuron][spike]; complete after the trial. */
  public int[][] spikeSteps() {
    return spikeSteps;
  }

  private final class Recorder extends CurrentObserver {
    private final NeuronRange range;
    private final int[] columns;
    private final double[][] averages = new double[window.rows()][];
    private final int[] localIndex;
    private final int[][] steps;
    private final int[] counts;

    private Recorder(NeuronRange range) {
      super(window, kind, range);
      this.range = range;
      localIndex = new int[range.size()];
      Arrays.fill(localIndex, -1);
      int[] inRange = new int[chosen.length];
      int size = 0;
      for (int index = 0; index < chosen.length; index++) {
        if (range.contains(chosen[index])) {
          localIndex[chosen[index] - range.from()] = size;
          inRange[size++] = index;
        }
      }
      columns = Arrays.copyOf(inRange, size);
      steps = new int[size][16];
      counts = new int[size];
    }

    @Override
    public boolean observes(int step) {
      return true;
    }

    @Override
    public void stepped(int step, RangeView view) {
      for (int spike = 0; spike < view.spikeCount(); spike++) {
        int index = localIndex[view.spikingNeuron(spike) - range.from()];
        if (index >= 0) {
          record(index, step);
        }
      }
      if (window.samples(step)) {
        super.stepped(step, view);
      }
    }

    private void record(int index, int step) {
      if (counts[index] == steps[index].length) {
        steps[index] = Arrays.copyOf(steps[index], 2 * counts[index]);
      }
      steps[index][counts[index]++] = step;
    }

    @Override
    protected void complete(int row, int samples, double[] values) {
      averages[row] = values.clone();
    }

    @Override
    protected void allComplete(double[] scratch) {
      for (int i = 0; i < columns.length; i++) {
        spikeSteps[columns[i]] = Arrays.copyOf(steps[i], counts[i]);
        for (int row = 0; row < averages.length; row++) {
          currents[row][columns[i]] = (float) averages[row][chosen[columns[i]] - range.from()];
        }
      }
      correlations.add(averages, range);
    }
  }
}
