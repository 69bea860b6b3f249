package io.entrain.training;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.SimulatedSpikes;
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
    TimeConfig time = network.experiment().config().time();
    return network.results(batch, (index, trial) -> {
      progress.advanced(phase, done.incrementAndGet(), batch.trials().size());
      return afterStimulus(batch.trials().get(index).task(), trial.spikes(), time);
    });
  }

  private static Spikes afterStimulus(int task, SimulatedSpikes spikes, TimeConfig time) {
    int stimOff = time.stimOffStep();
    int first = spikes.firstAfter(stimOff);
    double[] timesMs = Vectors.of(spikes.size() - first, spike -> (spikes.steps()[first + spike] - stimOff - 0.5) * time.dtMs());
    return new Spikes(task, timesMs, Arrays.copyOfRange(spikes.neurons(), first, spikes.size()));
  }
}
