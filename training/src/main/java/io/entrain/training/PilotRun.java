package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.RandomTrialInputs;
import io.entrain.learning.LearnedRows;
import io.entrain.linalg.RealArray;
import io.entrain.simulation.Backend;
import io.entrain.simulation.LocalNetworkPart;
import io.entrain.simulation.RangeView;
import io.entrain.simulation.TrialKind;
import io.entrain.simulation.TrialObserver.RangeObserver;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A short training in memory, which writes no files, and trials of the network without learning. */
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
   * What a pilot run consists of.
   *
   * @param loops number of training loops for each task
   * @param trials number of trials for each task
   */
  public record Plan(int loops, int trials) {}

  /**
   * Trains a network from its initial weights and returns what it then does.
   *
   * @param threads number of threads that train; does not change the result
   * @param parallel number of trials that run at the same time; does not change the result
   */
  public static List<Spikes> run(Experiment experiment, Plan plan, int threads, int parallel, ProgressListener progress) {
    ExperimentConfig config = experiment.config();
    int tasks = experiment.tasks().size();
    NetworkTrainer trainer = NetworkTrainer.whole(Backend.processors(), experiment, threads);
    TaskChoice choice = TaskChoice.inTurn(trainer.tasks());
    int lastLoop = plan.loops() * trainer.tasks();
    for (int loop = 1; loop <= lastLoop; loop++) {
      trainer.run(0, new PlannedLoop(loop, choice.of(loop), false, 0));
      progress.advanced("pilot run", loop, lastLoop);
    }
    LocalNetworkPart network = TestedNetwork.create(Backend.processors(), experiment.model());
    copy(trainer.state().weights(), network.learned().weights(), config.population().neurons());
    int total = plan.trials() * tasks;
    AtomicInteger done = new AtomicInteger();
    return new ParallelTrials(network, Math.min(parallel, total)).run(total, (copy, trial) -> {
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

  private static void copy(LearnedRows from, LearnedRows to, int neurons) {
    for (int neuron = 0; neuron < neurons; neuron++) {
      RealArray row = RealArray.allocate(from.precision(), from.length(neuron));
      from.copy(neuron, row, 0);
      to.set(neuron, row, 0, row.length());
    }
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
