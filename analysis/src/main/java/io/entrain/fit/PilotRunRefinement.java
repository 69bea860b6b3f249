package io.entrain.fit;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.TargetPlan;
import io.entrain.experiment.TaskTables;
import io.entrain.initialisation.TargetRefinement;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import io.entrain.training.PilotRun;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects targets for what a network makes of them. A trained network misses the recorded rates in a systematic way: penalties blunt sharp
 * responses, and fluctuating currents make neurons fire more than Ricciardi's formula says. So the network is trained for a short time, and
 * each target moves by half of the difference between the current that the recorded rate needs and the one that the network's own rate
 * needs. Networks with static synapses keep their targets: their noise is not known well enough to compare currents.
 *
 * <p>The pilot run also validates the couplings, with the trials that are learned. It is repeated only for a {@link CouplingFallback}.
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
  private final @Nullable CouplingFallback fallback;

  /**
   * @param afterMs time of the rates to be learned after the centres of their rows
   * @param loops number of loops of each task that the network will be trained; the pilot run has no more
   * @param parallel number of trials without learning that run at the same time; does not change the result
   * @param fallback null if the couplings must stay as they are
   */
  public PilotRunRefinement(double afterMs, int loops, int parallel, @Nullable CouplingFallback fallback) {
    this.afterMs = afterMs;
    this.loops = Math.max(loops, 1);
    this.parallel = parallel;
    this.fallback = fallback;
  }

  @Override
  public List<NeuronTable> refine(Experiment draft, int threads, ProgressListener progress) {
    return new PilotRunRefinement(afterMs, loops, parallel, null).refineWithCouplings(draft, threads, progress).targets();
  }

  @Override
  public Refined refineWithCouplings(Experiment draft, int threads, ProgressListener progress) {
    ExperimentConfig config = draft.config();
    if (config.dynamics().synapses().k() > 0) {
      return TargetRefinement.NONE.refineWithCouplings(draft, threads, progress);
    }
    RicciardiTransfer[] transfers = TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config));
    double[] external = draft.model().constants().synapses().externalInput();
    List<NeuronTable> targets = draft.tasks().stream().map(task -> task.targets()).toList();
    List<float[]> targetHz = targets.stream().map(table -> ratesHz(table, transfers, external)).toList();
    SynapseTable estimated = draft.model().plasticSynapses();
    if (fallback == null || draft.model().changePenalty() == null) {
      return new Refined(corrected(targets, targetHz, run(draft, targetHz, threads, progress), transfers), estimated);
    }
    CouplingFallback.Choice choice = fallback.choose((removal, correction) -> {
      Experiment network = draft.withPlasticSynapses(removal.applyTo(estimated));
      return run(
          correction == null ? network : withTargets(network, corrected(targets, targetHz, correction, transfers)), targetHz, threads,
          progress);
    });
    return new Refined(corrected(targets, targetHz, choice.errors(), transfers), choice.removal().applyTo(estimated));
  }

  private static Experiment withTargets(Experiment draft, List<NeuronTable> targets) {
    return new Experiment(draft.config(), draft.model(), IntStream.range(0, targets.size()).mapToObj(task -> {
      TaskTables tables = draft.tasks().get(task);
      return new TaskTables(tables.stimulus(), targets.get(task), tables.feedForwardRates(), tables.stimulation());
    }).toList());
  }

  private PilotErrors run(Experiment draft, List<float[]> targetHz, int threads, ProgressListener progress) {
    ExperimentConfig config = draft.config();
    PilotRun.Plan plan = new PilotRun.Plan(Math.min(loops, MAX_LOOPS), Math.max(MIN_TRIALS_PER_TASK, TRIALS / draft.tasks().size()));
    List<SpikeTrains.Trial> trials = PilotRun.run(draft, plan, threads, parallel, progress)
        .stream().map(spikes -> new SpikeTrains.Trial(spikes.task(), 0, spikes.timesMs(), spikes.neurons())).toList();
    SpikeTrains spikes = new SpikeTrains(config.population().neurons(), config.time().trainDurationMs(), trials);
    return PilotErrors.of(spikes, targetHz, draft.undisturbed().tasks().size(), config.time().learnEveryMs(), afterMs);
  }

  private static List<NeuronTable> corrected(
      List<NeuronTable> targets, List<float[]> targetHz, PilotErrors errors, RicciardiTransfer[] transfers) {
    double[] biases = errors.biases();
    return IntStream.range(0, targets.size()).mapToObj(task -> {
      float[] excessHz = withWholeBias(errors.excessHz().get(task), targetHz.get(task), biases);
      return refined(targets.get(task), targetHz.get(task), excessHz, transfers);
    }).toList();
  }

  /**
   * Enlarges an excess, so that one step removes all of the bias of each neuron. The step is small because the excess in a single row is
   * noisy, but the bias is known from all rows.
   */
  static float[] withWholeBias(float[] excessHz, float[] targetHz, double[] biases) {
    float[] enlarged = excessHz.clone();
    for (int i = 0; i < enlarged.length; i++) {
      enlarged[i] += (float) ((1 / STEP_SIZE - 1) * biases[i % biases.length] * targetHz[i]);
    }
    return enlarged;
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
    RealArray[] rows = Parallel.map(targets.rows().length, row -> {
      double[] values = new double[neurons];
      for (int neuron = 0; neuron < neurons; neuron++) {
        int i = row * neurons + neuron;
        values[neuron] = targets.get(row, neuron) + change(transfers[neuron], targetHz[i], targetHz[i] + excess[i]);
      }
      return RealArray.copyOf(targets.rows()[row].precision(), values, neurons);
    }).toArray(RealArray[]::new);
    return new NeuronTable(targets.neurons(), rows);
  }

  private static double change(RicciardiTransfer transfer, double targetHz, double modelHz) {
    double needed = transfer.meanInput(Math.max(MIN_RATE_HZ, targetHz));
    double reached = transfer.meanInput(Math.max(MIN_RATE_HZ, modelHz));
    return Math.clamp(STEP_SIZE * (needed - reached), -MAX_CHANGE, MAX_CHANGE);
  }
}
