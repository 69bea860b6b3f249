package io.entrain.training.initialisation;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.TableWeights;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialSimulator;
import io.entrain.input.RateTargets;
import io.entrain.input.SimulatedTransfer;
import io.entrain.input.TransferFunction;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Corrects the mean rates of the trained neurons of a balanced network by short trainings. Their plastic synapses add noise, and their new
 * rates change that of the other neurons, so no transfer function of single cells predicts how fast they fire. Each round trains the draft
 * anew, and shifts the functions of each population by one current, which needs few trials.
 *
 * <p>Each condition is learned for 75 s. Between trainings, the curves of each population are shifted by one current (Broyden's method),
 * and a last training with other noise checks the result. The slopes of the curves are set before: if most neurons are trained, the curves
 * are simulated with the noise of the recorded rates. Otherwise, and in an embedding, they are corrected by the inputs and rates that the
 * untrained network has in 20 s.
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
  private final PassHardware hardware;
  private final int threads;
  private final ProgressListener progress;

  private PilotTraining(Function<RateTargets, Experiment> drafts, InitOptions options, ProgressListener progress) {
    this.drafts = drafts;
    hardware = options.hardware();
    threads = options.threads();
    this.progress = progress;
  }

  /**
   * Returns the targets with which the network will fire at its recorded rates.
   *
   * @param assumed with simulated transfer functions
   * @param draft makes the network that learns some targets
   * @throws ConfigException if no targets make it fire at these rates
   */
  static RateTargets correct(RateTargets assumed, Function<RateTargets, Experiment> draft, InitOptions options, ProgressListener progress) {
    PilotTraining pilots = new PilotTraining(draft, options, progress);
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
    int neurons = draft.model().neurons();
    List<TaskTables> tasks = draft.tasks().stream().takeWhile(task -> task.stimulation().isEmpty()).limit(MAX_CONDITIONS).toList();
    int loops = tasks.size() * Math.clamp(Math.round(TRAINED_MS / config.time().trainDurationMs()), MIN_LOOPS, MAX_LOOPS);
    int trials = tasks.size() * (int) Math.ceil(TRIALS_PER_LOOP * loops / tasks.size());
    Pilot pilot = new Pilot(draft, tasks, stream, loops, trials, done -> progress.advanced(phase, done, loops + trials));
    double[] counts = hardware.run(
        NetworkSize.of(config, draft.model().plasticSynapses()),
        backend -> pilot.countSpikes(backend, pilot.learn(backend, threads), threads));
    double[] recordedHz = new double[neurons];
    double[] rowsHz = new double[config.time().targetRows()];
    for (int task = 0; task < tasks.size(); task++) {
      for (int neuron = 0; neuron < neurons; neuron++) {
        targets.rates().draw(task, neuron, rowsHz);
        recordedHz[neuron] += Vectors.mean(rowsHz) / tasks.size();
      }
    }
    double countedS = trials * config.time().trainDurationMs() / 1000;
    return MeasuredTransfers.populations(config, neuron -> draft.isTrained(neuron) && !Double.isNaN(recordedHz[neuron])).stream()
        .map(
            members -> new Population(
                members, config.population().isExcitatory(members[0]), Vectors.mean(Vectors.select(counts, members)) / countedS,
                Vectors.mean(Vectors.select(recordedHz, members))))
        .toList();
  }

  /** Loops in which the tasks take turns, followed by trials with frozen weights. {@code progress}: gets the number of both so far. */
  private record Pilot(Experiment draft, List<TaskTables> tasks, String stream, int loops, int trials, IntConsumer progress) {
    /** Returns the network with the learned weights. */
    NetworkModel learn(Backend backend, int threads) {
      NetworkModel model = draft.model();
      List<NeuronRange> ranges = new NeuronRange(0, model.neurons()).split(backend.partitions(threads));
      LocalNetworkPart network = LocalNetworkPart.forTraining(backend, model, ranges, null);
      for (int loop = 0; loop < loops; loop++) {
        progress.accept(loop);
        TrialInputs inputs = new RandomTrialInputs(draft.config(), model.constants(), stream, loop, tasks.get(loop % tasks.size()), 0);
        network.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
      }
      SynapseTable learned = TableWeights.copyOf(model.plasticSynapses()).table();
      for (int neuron = 0; neuron < model.neurons(); neuron++) {
        network.learned().weights().copy(neuron, learned.weights(), learned.begin(neuron));
      }
      IntStream.range(0, ranges.size()).forEach(network::release);
      return model.with(learned);
    }

    /** Returns the number of spikes of each neuron after stim_off, in all trials together. */
    double[] countSpikes(Backend backend, NetworkModel trained, int threads) {
      List<ProbedTrial> frozen = IntStream.range(loops, loops + trials).mapToObj(trial -> {
        TaskTables task = tasks.get(trial % tasks.size());
        return new ProbedTrial(RandomTrialInputs.definition(draft.config(), stream, trial, task, false), Probes.SPIKES, 0, task.targets());
      }).toList();
      double[] counts = new double[trained.neurons()];
      AtomicInteger done = new AtomicInteger(loops);
      TrialSimulator simulator = backend.trials(trained, threads);
      simulator.run(frozen, (trial, _) -> {
        SimulatedSpikes spikes = trial.spikes();
        synchronized (counts) {
          Arrays.stream(spikes.neurons(), spikes.firstAfter(trained.time().stimOffStep()), spikes.size()).forEach(each -> counts[each]++);
          progress.accept(done.incrementAndGet());
        }
      });
      simulator.release();
      return counts;
    }
  }
}
