package io.entrain.training.initialisation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkPart;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SpikeObserver;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.input.RateTargets;
import io.entrain.input.SimulatedTransfer;
import io.entrain.input.TransferFunction;
import io.entrain.network.NeuronRange;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Corrects the mean rate of embedded neurons by a short training. Their plastic synapses add noise, and their new rates change that of the
 * other neurons, so they fire more or less than the untrained network has shown. One factor for all of them needs few trials.
 */
final class PilotTraining {
  private static final String STREAM = "embedding pilot";

  /** Each condition is trained for this time, within these numbers of loops. After 30 s, rates would still be a tenth too high. */
  private static final double TRAINED_MS = 75_000;
  private static final int MIN_LOOPS = 25;
  private static final int MAX_LOOPS = 150;

  /** So many trials of each condition follow with frozen weights, for each of its loops. */
  private static final double TRIALS_PER_LOOP = 0.3;

  /** Faster neurons make more noise for each other, so a change of their targets changes their rate about so many times as much. */
  private static final double AMPLIFICATION = 1.8;

  /** A larger error has another cause than the noise, which other targets would not remove. */
  private static final double MAX_FACTOR = 2;

  private PilotTraining() {}

  /** Returns the transfer functions with which the draft will fire at its recorded rates. {@code assumed}: those of its targets. */
  static TransferFunction[] correct(RateTargets assumed, Experiment draft, int threads, ProgressListener progress) {
    double measured = Math.clamp(rateFactor(assumed, draft, threads, progress), 1 / MAX_FACTOR, MAX_FACTOR);
    double factor = StrictMath.pow(measured, 1 / AMPLIFICATION);
    IdentityHashMap<TransferFunction, TransferFunction> scaled = new IdentityHashMap<>();
    return Arrays.stream(assumed.transfers())
        .map(each -> each instanceof SimulatedTransfer curve ? scaled.computeIfAbsent(curve, _ -> curve.withFreeRates(factor)) : each)
        .toArray(TransferFunction[]::new);
  }

  /** The spikes of the trained neurons in the conditions without a stimulation, as a multiple of the recorded ones. */
  private static double rateFactor(RateTargets targets, Experiment draft, int threads, ProgressListener progress) {
    ExperimentConfig config = draft.config();
    NeuronConstants constants = draft.model().constants();
    NeuronRange all = new NeuronRange(0, constants.neurons());
    NetworkPart network = LocalNetworkPart.forTraining(Backend.processors(), draft.model(), all.split(threads), null);
    List<TaskTables> trained = draft.trainedTasks();
    int loopsPerTask = Math.clamp(Math.round(TRAINED_MS / config.time().trainDurationMs()), MIN_LOOPS, MAX_LOOPS);
    int loops = loopsPerTask * trained.size();
    for (int loop = 0; loop < loops; loop++) {
      progress.advanced("pilot training", loop, loops);
      TaskTables tables = trained.get(loop % trained.size());
      network.run(TrialKind.TRAINING, new RandomTrialInputs(config, constants, STREAM, loop, tables, 0), TrialObserver.NONE);
    }
    int trials = (int) Math.ceil(TRIALS_PER_LOOP * loopsPerTask);
    int[] neurons = IntStream.range(0, all.size()).filter(draft::isTrained).toArray();
    SpikeCounter counter = new SpikeCounter(config.time().stimOffStep(), new double[all.size()]);
    double[] ratesHz = new double[config.time().targetRows()];
    double recordedSpikes = 0;
    for (int task = 0; task < draft.tasks().size(); task++) {
      TaskTables tables = draft.tasks().get(task);
      if (tables.stimulation().isEmpty()) {
        for (int trial = 0; trial < trials; trial++) {
          progress.advanced("pilot training", loops, loops);
          network
              .run(TrialKind.TEST, new RandomTrialInputs(config, constants, STREAM, loops + task * trials + trial, tables), _ -> counter);
        }
        for (int neuron : neurons) {
          targets.rates().draw(task, neuron, ratesHz);
          recordedSpikes += trials * Vectors.mean(ratesHz) * config.time().trainDurationMs() / 1000;
        }
      }
    }
    return recordedSpikes > 0 ? Vectors.sum(Vectors.select(counter.counts, neurons)) / recordedSpikes : 1;
  }

  /** Counts the spikes after a step. Threads can share it, because each has other neurons. */
  private record SpikeCounter(int lastSkippedStep, double[] counts) implements SpikeObserver {
    @Override
    public boolean observes(int step) {
      return step > lastSkippedStep;
    }

    @Override
    public void stepped(int step, RangeView view) {
      for (int spike = 0; spike < view.spikeCount(); spike++) {
        counts[view.spikingNeuron(spike)]++;
      }
    }
  }
}
