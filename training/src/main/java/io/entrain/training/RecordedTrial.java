package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.RollingWindow;
import io.entrain.engine.simulation.CurrentObserver;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.RecordedView;
import io.entrain.engine.simulation.RollingAverage;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.RemoteTrials.Part;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A trial that other processes have simulated. Its observers see the same as if this one had simulated it on one thread. */
final class RecordedTrial implements RecordedView {
  private final NeuronRange range;
  private final int steps;
  private final List<Part> parts;
  private final long[] spikes;
  /** The spikes of the present step are those from {@code first} to {@code end - 1}. */
  private int first;
  private int end;

  /** {@code parts}: those of all partitions, in any order. */
  RecordedTrial(ExperimentConfig config, List<Part> parts) {
    this(config, parts, parts.stream().flatMapToLong(part -> Arrays.stream(part.spikes())).sorted().toArray());
  }

  /** A trial for observers that need nothing but its spikes. */
  RecordedTrial(ExperimentConfig config, TrialSpikes spikes) {
    this(config, List.of(), spikes.withSteps());
  }

  private RecordedTrial(ExperimentConfig config, List<Part> parts, long[] spikes) {
    range = new NeuronRange(0, config.population().neurons());
    steps = config.time().steps();
    this.parts = parts;
    this.spikes = spikes;
  }

  /** Passes the trial to an observer, and returns the number of spikes of each neuron. */
  int[] replay(TrialObserver observer) {
    TrialObserver.RangeObserver whole = observer.observe(range);
    int[] counts = new int[range.size()];
    end = 0;
    for (int step = 1; step <= steps; step++) {
      for (first = end; end < spikes.length && spikes[end] >>> Integer.SIZE == step; end++) {
        counts[(int) spikes[end]]++;
      }
      if (whole.observes(step)) {
        whole.stepped(step, this);
      }
    }
    whole.ended(this);
    return counts;
  }

  @Override
  public int spikeCount() {
    return end - first;
  }

  @Override
  public int spikingNeuron(int index) {
    return (int) spikes[first + index];
  }

  @Override
  public void replayAverages(RollingAverage.RowListener listener) {
    long[] samples = parts.getFirst().samples();
    double[] values = new double[range.size()];
    for (int row = 0; row < samples.length; row++) {
      for (Part part : parts) {
        System.arraycopy(part.averages()[row], 0, values, part.firstNeuron(), part.averages()[row].length);
      }
      listener.complete(row, (int) samples[row], values);
    }
  }

  /** Records one partition in one trial. */
  static final class Recorder extends CurrentObserver {
    private final RollingWindow window;
    private final int firstNeuron;
    private final Consumer<Part> result;
    private final LongStream.Builder fired = LongStream.builder();
    private final long[] samples;
    private final double[][] averages;

    /** {@code result}: receives the part at the end of the trial. */
    Recorder(ExperimentConfig config, NeuronRange range, Consumer<Part> result) {
      super(RollingWindow.of(config.time()), config.dynamics().learning().correlatedCurrent(), range);
      window = RollingWindow.of(config.time());
      firstNeuron = range.from();
      this.result = result;
      samples = new long[window.rows()];
      averages = new double[window.rows()][];
    }

    @Override
    public boolean observes(int step) {
      return true;
    }

    @Override
    public void stepped(int step, RangeView view) {
      for (int spike = 0; spike < view.spikeCount(); spike++) {
        fired.add((long) step << Integer.SIZE | view.spikingNeuron(spike));
      }
      if (window.samples(step)) {
        super.stepped(step, view);
      }
    }

    @Override
    protected void complete(int row, int count, double[] values) {
      samples[row] = count;
      averages[row] = values.clone();
    }

    @Override
    protected void allComplete(double[] scratch) {
      result.accept(new Part(firstNeuron, fired.build().toArray(), samples, averages));
    }
  }
}
