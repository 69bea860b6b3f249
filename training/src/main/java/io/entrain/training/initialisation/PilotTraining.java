package io.entrain.training.initialisation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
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
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Corrects the mean rates of the trained neurons of a balanced network by short trainings. Their plastic synapses add noise, and their new
 * rates change that of the other neurons, so no transfer function of single cells predicts how fast they fire. Each round trains the draft
 * anew, and shifts the functions of each population by one current, which needs few trials.
 */
final class PilotTraining {
  private static final String STREAM = "embedding pilot";
  /** Each condition is trained for this time, within these numbers of loops. After 30 s, rates would still be a tenth too high. */
  private static final double TRAINED_MS = 75_000;
  private static final int MIN_LOOPS = 25;
  private static final int MAX_LOOPS = 150;
  private static final int MAX_CONDITIONS = 4;
  /** So many trials of each condition follow with frozen weights, for each of its loops. */
  private static final double TRIALS_PER_LOOP = 0.3;
  /** Trainings with the same targets differ by about this factor in their rates, so the search ends there. */
  private static final double WANTED_FACTOR = 1.1;
  /** The training that checks the result was not chosen for its rates, so it may miss them by more. */
  private static final double MAX_REPEATED_FACTOR = 1.15;
  private static final int MAX_ROUNDS = 10;
  /** Both rates are raised by this one, so that the few spikes of nearly silent neurons give no large factor. */
  private static final double NEGLIGIBLE_HZ = 0.2;

  /** The trained neurons of a population, and their mean rates in the pilot and in the recording. */
  private record Population(int[] neurons, boolean excitatory, double networkHz, double recordedHz) {
    /** The error in the square root of the rate, which is about linear in the current. */
    double error() {
      return Math.sqrt(networkHz + NEGLIGIBLE_HZ) - Math.sqrt(recordedHz + NEGLIGIBLE_HZ);
    }

    double factor() {
      return (Math.max(networkHz, recordedHz) + NEGLIGIBLE_HZ) / (Math.min(networkHz, recordedHz) + NEGLIGIBLE_HZ);
    }

    /** Returns the function with which a neuron is to have a square root of its mean rate that is higher by {@code step}. */
    SimulatedTransfer raised(SimulatedTransfer curve, double step) {
      double rateHz = Math.min(recordedHz + NEGLIGIBLE_HZ, curve.highestHz());
      double currentPerRoot = (curve.meanInput(rateHz) - curve.meanInput(rateHz / 4)) / (Math.sqrt(rateHz) / 2);
      return curve.shifted(step * currentPerRoot);
    }
  }

  private final Function<RateTargets, Experiment> drafts;
  private final int threads;
  private final ProgressListener progress;

  private PilotTraining(Function<RateTargets, Experiment> drafts, int threads, ProgressListener progress) {
    this.drafts = drafts;
    this.threads = threads;
    this.progress = progress;
  }

  /**
   * Returns the targets with which the network will fire at its recorded rates.
   *
   * @param assumed with simulated transfer functions
   * @param draft makes the network that learns some targets
   * @throws ConfigException if no targets make it fire at these rates
   */
  static RateTargets correct(RateTargets assumed, Function<RateTargets, Experiment> draft, int threads, ProgressListener progress) {
    PilotTraining pilots = new PilotTraining(draft, threads, progress);
    try {
      return pilots.search(assumed);
    } catch (OutOfMemoryError _) {
      throw new ConfigException(
          assumed.origin() + ": the pilot training of this balanced network does not fit into the memory of one process; give it a"
              + " larger heap, or give `sigma` for targets whose rates are not checked");
    }
  }

  private RateTargets search(RateTargets assumed) {
    BroydenSearch search = new BroydenSearch();
    RateTargets targets = assumed;
    for (int round = 1;; round++) {
      List<Population> populations = train(targets, STREAM, "pilot training " + round);
      if (populations.isEmpty()) {
        return targets;
      }
      RateTargets next = shifted(targets, populations, search);
      Population worst = Collections.max(populations, Comparator.comparingDouble(Population::factor));
      if (worst.factor() <= WANTED_FACTOR) {
        requireRepeatable(targets, populations);
        // Two populations amplify a difference between their steps, so only a single one gets a step that is not tried.
        return populations.size() == 1 ? next : targets;
      } else if (round == MAX_ROUNDS) {
        throw refusal(targets, worst, String.format(Locale.ROOT, "still fire at %.3g Hz after %d pilot trainings", worst.networkHz, round));
      }
      targets = next;
    }
  }

  private static RateTargets shifted(RateTargets targets, List<Population> populations, BroydenSearch search) {
    double[] steps = search.step(populations.stream().mapToDouble(Population::error).toArray());
    TransferFunction[] transfers = targets.transfers().clone();
    for (int i = 0; i < steps.length; i++) {
      for (int neuron : populations.get(i).neurons) {
        transfers[neuron] = populations.get(i).raised((SimulatedTransfer) transfers[neuron], steps[i]);
      }
    }
    return targets.with(transfers);
  }

  /** An unstable network can hit its rates by chance, so it is trained once more, with the same targets and other noise. */
  private void requireRepeatable(RateTargets targets, List<Population> first) {
    List<Population> second = train(targets, STREAM + " repeated", "pilot training with other noise");
    for (int i = 0; i < first.size(); i++) {
      Population again = second.get(i);
      if (again.factor() > MAX_REPEATED_FACTOR) {
        String rates = "fire at %.3g Hz after one pilot training and at %.3g Hz after another one with the same targets";
        throw refusal(targets, again, String.format(Locale.ROOT, rates, first.get(i).networkHz, again.networkHz));
      }
    }
  }

  private static ConfigException refusal(RateTargets targets, Population missed, String finding) {
    String message = "%s: the %s neurons have %.3g Hz, but %s; give them more plastic inputs (L), or change the static synapses (g) or"
        + " the external input (X_bale, X_bali)";
    String kind = missed.excitatory ? "excitatory" : "inhibitory";
    return new ConfigException(String.format(Locale.ROOT, message, targets.origin(), kind, missed.recordedHz, finding));
  }

  /** Trains the first conditions without a stimulation, and returns the populations that have trained neurons. */
  private List<Population> train(RateTargets targets, String stream, String phase) {
    Experiment draft = drafts.apply(targets);
    ExperimentConfig config = draft.config();
    NeuronConstants constants = draft.model().constants();
    NeuronRange all = new NeuronRange(0, constants.neurons());
    NetworkPart network = LocalNetworkPart.forTraining(Backend.processors(), draft.model(), all.split(threads), null);
    List<TaskTables> tasks = draft.tasks().stream().takeWhile(task -> task.stimulation().isEmpty()).limit(MAX_CONDITIONS).toList();
    int loops = tasks.size() * Math.clamp(Math.round(TRAINED_MS / config.time().trainDurationMs()), MIN_LOOPS, MAX_LOOPS);
    int trials = tasks.size() * (int) Math.ceil(TRIALS_PER_LOOP * loops / tasks.size());
    SpikeCounter counter = new SpikeCounter(config.time().stimOffStep(), new double[all.size()]);
    for (int trial = 0; trial < loops + trials; trial++) {
      progress.advanced(phase, trial, loops + trials);
      TaskTables tables = tasks.get(trial % tasks.size());
      if (trial < loops) {
        network.run(TrialKind.TRAINING, new RandomTrialInputs(config, constants, stream, trial, tables, 0), TrialObserver.NONE);
      } else {
        network.run(TrialKind.TEST, new RandomTrialInputs(config, constants, stream, trial, tables), _ -> counter);
      }
    }
    double[] recordedHz = new double[all.size()];
    double[] rowsHz = new double[config.time().targetRows()];
    for (int task = 0; task < tasks.size(); task++) {
      for (int neuron = 0; neuron < all.size(); neuron++) {
        targets.rates().draw(task, neuron, rowsHz);
        recordedHz[neuron] += Vectors.mean(rowsHz) / tasks.size();
      }
    }
    double countedS = trials * config.time().trainDurationMs() / 1000;
    return MeasuredTransfers.populations(config, neuron -> draft.isTrained(neuron) && !Double.isNaN(recordedHz[neuron])).stream()
        .map(
            neurons -> new Population(
                neurons, config.population().isExcitatory(neurons[0]), Vectors.mean(Vectors.select(counter.counts, neurons)) / countedS,
                Vectors.mean(Vectors.select(recordedHz, neurons))))
        .toList();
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
