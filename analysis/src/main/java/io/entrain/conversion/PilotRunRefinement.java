package io.entrain.conversion;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.TargetPlan;
import io.entrain.initialisation.TargetRefinement;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronTable;
import io.entrain.training.PilotRun;
import java.util.ArrayList;
import java.util.List;

/**
 * Corrects targets for what a network makes of them. A trained network misses the recorded rates in a systematic way: penalties blunt sharp
 * responses, and fluctuating currents make neurons fire more than Ricciardi's formula says. So the network is trained for a short time, and
 * each target moves by half of the difference between the current that the recorded rate needs and the one that the network's own rate
 * needs. Networks with static synapses keep their targets: their noise is not known well enough to compare currents.
 */
public final class PilotRunRefinement implements TargetRefinement {
  private static final int MAX_LOOPS = 20;

  /** Number of trials of all tasks together. */
  private static final int TRIALS = 100;

  private static final int MIN_TRIALS_PER_TASK = 20;
  private static final double STEP_SIZE = 0.5;

  /** Largest change of a target, in units of the threshold. */
  private static final double MAX_CHANGE = 0.25;

  /** Differences between lower rates do not count, Hz. */
  private static final double MIN_RATE_HZ = 0.5;

  private final double afterMs;
  private final int loops;
  private final int parallel;

  /**
   * @param afterMs time of the rates to be learned after the centres of their rows
   * @param loops number of loops of each task that the network will be trained; the pilot run has no more
   * @param parallel number of trials without learning that run at the same time; does not change the result
   */
  public PilotRunRefinement(double afterMs, int loops, int parallel) {
    this.afterMs = afterMs;
    this.loops = Math.clamp(loops, 1, MAX_LOOPS);
    this.parallel = parallel;
  }

  @Override
  public List<NeuronTable> refine(Experiment draft, int threads, ProgressListener progress) {
    ExperimentConfig config = draft.config();
    if (config.dynamics().synapses().k() > 0) {
      return TargetRefinement.NONE.refine(draft, threads, progress);
    }
    RicciardiTransfer[] transfers = TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config));
    double[] external = draft.model().constants().synapses().externalInput();
    List<NeuronTable> targets = draft.tasks().stream().map(task -> task.targets()).toList();
    List<float[]> targetHz = targets.stream().map(table -> ratesHz(table, transfers, external)).toList();
    List<SpikeTrains.Trial> trials =
        PilotRun.run(draft, loops, Math.max(MIN_TRIALS_PER_TASK, TRIALS / draft.tasks().size()), threads, parallel, progress).stream()
            .map(spikes -> new SpikeTrains.Trial(spikes.task(), 0, spikes.timesMs(), spikes.neurons())).toList();
    SpikeTrains spikes = new SpikeTrains(transfers.length, config.time().trainDurationMs(), trials);
    List<float[]> excess = ResponseEstimate.excess(spikes, targetHz, config.time().learnEveryMs(), afterMs);
    List<NeuronTable> refined = new ArrayList<>();
    for (int task = 0; task < targets.size(); task++) {
      refined.add(refined(targets.get(task), targetHz.get(task), excess.get(task), transfers));
    }
    return refined;
  }

  private static float[] ratesHz(NeuronTable targets, RicciardiTransfer[] transfers, double[] external) {
    int neurons = transfers.length;
    float[] rates = new float[targets.rows().length * neurons];
    for (int i = 0; i < rates.length; i++) {
      double target = targets.get(i / neurons, i % neurons);
      rates[i] = Double.isNaN(target) ? 0 : (float) transfers[i % neurons].rate(target + external[i % neurons]);
    }
    return rates;
  }

  private static NeuronTable refined(NeuronTable targets, float[] targetHz, float[] excess, RicciardiTransfer[] transfers) {
    int neurons = transfers.length;
    RealArray[] rows = new RealArray[targets.rows().length];
    for (int row = 0; row < rows.length; row++) {
      double[] values = new double[neurons];
      for (int neuron = 0; neuron < neurons; neuron++) {
        int i = row * neurons + neuron;
        values[neuron] = targets.get(row, neuron) + change(transfers[neuron], targetHz[i], targetHz[i] + excess[i]);
      }
      rows[row] = RealArray.copyOf(targets.rows()[row].precision(), values, neurons);
    }
    return new NeuronTable(targets.neurons(), rows);
  }

  private static double change(RicciardiTransfer transfer, double targetHz, double modelHz) {
    double needed = transfer.meanInput(Math.max(MIN_RATE_HZ, targetHz));
    double reached = transfer.meanInput(Math.max(MIN_RATE_HZ, modelHz));
    return Math.clamp(STEP_SIZE * (needed - reached), -MAX_CHANGE, MAX_CHANGE);
  }
}
