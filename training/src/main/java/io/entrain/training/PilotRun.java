package io.entrain.training;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.RandomTrialInputs;
import io.entrain.simulation.Backend;
import io.entrain.simulation.LocalNetworkPart;
import io.entrain.simulation.RangeView;
import io.entrain.simulation.TrialKind;
import io.entrain.simulation.TrialObserver.RangeObserver;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Trials without learning of a network that was trained for a short time. */
public final class PilotRun {
  private PilotRun() {}

  /**
   * Spikes of all neurons in a trial without learning, in order of time.
   *
   * @param timesMs times after the end of the stimulus
   * @param neurons neuron of each spike, from 0
   */
  public record Spikes(int task, double[] timesMs, int[] neurons) {}

  /**
   * Simulates trials with the newest checkpoint of a data directory.
   *
   * @param experiment the experiment in this directory
   * @param trials number of trials for each task
   * @param threads does not change the result
   */
  public static List<Spikes> simulate(
      Backend backend, Path directory, Experiment experiment, int trials, int threads, ProgressListener progress) {
    ExperimentConfig config = experiment.config();
    int tasks = experiment.tasks().size();
    experiment.requireSimulated(backend);
    LocalNetworkPart network = TestedNetwork.create(backend, experiment.model());
    TestedNetwork.load(directory, experiment, new RestorePoint.Latest(), network, progress::warn);
    int total = trials * tasks;
    AtomicInteger done = new AtomicInteger();
    return new ParallelTrials(network, Math.clamp(backend.partitions(threads), 1, total)).run(total, (copy, trial) -> {
      int task = trial % tasks;
      Recorder recorder = new Recorder(config);
      copy.run(
          TrialKind.TEST,
          new RandomTrialInputs(config, experiment.model().constants(), "rehearsal", trial, experiment.tasks().get(task)),
          _ -> recorder);
      progress.advanced("trials of the pilot run", done.incrementAndGet(), total);
      return recorder.spikes(task);
    }, _ -> {});
  }

  /** Records the spikes of a network that is simulated by one thread. */
  private static final class Recorder implements RangeObserver {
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
