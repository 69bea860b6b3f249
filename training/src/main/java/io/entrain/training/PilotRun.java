package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SpikeObserver;
import io.entrain.training.metrics.CurrentMeter;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Trials without learning of a network that is being calibrated or ablated, of which only the spikes are kept. */
public final class PilotRun {
  /** The names of the random streams of pilot runs begin with this. */
  public static final String STREAM = "rehearsal";

  private PilotRun() {}

  /**
   * Spikes of all neurons in a trial without learning, in order of time.
   *
   * @param timesMs times after the end of the stimulus
   * @param neurons neuron of each spike, from 0
   */
  public record Spikes(int task, double[] timesMs, int[] neurons) {}

  /**
   * Simulates trials with the newest checkpoint of a data directory, or with its initial weights if it has none.
   *
   * @param stream selects the random numbers
   * @param trials number of trials for each task
   * @param threads does not change the result
   */
  public static List<Spikes> simulate(LocalExperiment experiment, String stream, int trials, int threads, ProgressListener progress) {
    return simulate(TestedNetwork.open(experiment, null, threads, _ -> {}), stream, trials, progress);
  }

  /** The same with any network. */
  public static List<Spikes> simulate(TestedNetwork network, String stream, int trials, ProgressListener progress) {
    return simulate(network, TrialBatch.of(stream, true, trials, network.experiment().tasks().size()), "trials of the pilot run", progress);
  }

  /** Simulates any trials. {@code phase}: their name for the listener. */
  public static List<Spikes> simulate(TestedNetwork network, TrialBatch batch, String phase, ProgressListener progress) {
    AtomicInteger done = new AtomicInteger();
    return network.run(batch, network.meter(CurrentMeter.Request.NONE), (trial, _, simulation) -> {
      int task = batch.trials().get(trial).task();
      Recorder recorder = new Recorder(network.experiment().config());
      TestedNetwork.Outcome _ = simulation.apply(_ -> recorder);
      progress.advanced(phase, done.incrementAndGet(), batch.trials().size());
      return recorder.spikes(task);
    }, _ -> {});
  }

  /** Records the spikes of a network that is simulated by one thread. */
  private static final class Recorder implements SpikeObserver {
    private final int stimOff;
    private final double dtMs;
    private double[] timesMs = new double[1024];
    private int[] neurons = new int[1024];
    private int count;

    Recorder(ExperimentConfig config) {
      stimOff = config.time().stimOffStep();
      dtMs = config.time().dtMs();
    }

    @Override
    public boolean observes(int step) {
      return step > stimOff;
    }

    @Override
    public void stepped(int step, RangeView view) {
      for (int i = 0; i < view.spikeCount(); i++) {
        if (count == neurons.length) {
          timesMs = Arrays.copyOf(timesMs, 2 * count);
          neurons = Arrays.copyOf(neurons, 2 * count);
        }
        timesMs[count] = (step - stimOff - 0.5) * dtMs;
        neurons[count++] = view.spikingNeuron(i);
      }
    }

    Spikes spikes(int task) {
      return new Spikes(task, Arrays.copyOf(timesMs, count), Arrays.copyOf(neurons, count));
    }
  }
}
