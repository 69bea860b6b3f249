package io.entrain.engine.simulation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.input.SimulatedTransfer;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Measures the transfer function of one neuron, by simulating copies of it with constant mean inputs. A search first finds the inputs at
 * which it begins to fire, whatever their unit. Each further run places the inputs where the run before it predicts certain rates.
 */
final class TransferMeasurement {
  /** The free rates at which the function is measured, and the copies for each. Low rates need more time for the same precision. */
  private static final double[] LEVELS_HZ = {0.2, 0.6, 1.4, 3, 6, 11, 19, 32, 55, 90, 150, 250, 420, 750, 1400};
  private static final int[] COPIES_AT_LEVEL = {4, 3, 3, 4, 4, 3, 2, 2, 1, 1, 1, 1, 1, 1, 1};
  private static final int COPIES = Arrays.stream(COPIES_AT_LEVEL).sum();

  /** For rates that no input has given so far, each interval between inputs is so much wider than the one before it. */
  private static final double WIDENING = 1.75;

  /** The search begins with the inputs that suit a threshold of 1. Each round can change their range by a factor of about 8. */
  private static final double FIRST_LOWEST_INPUT = -1;
  private static final double FIRST_HIGHEST_INPUT = 3;
  private static final double SEARCH_FACTOR = 8;
  private static final int MAX_SEARCH_ROUNDS = 20;
  private static final double SEARCH_MS = 200;

  /** If the free rate jumps from 0 to this one within two inputs, they are too far apart. */
  private static final double JUMP_HZ = 400;

  /** A trial is as long as one of the network within these limits, so that slow adaptation has the same effect. */
  private static final double MIN_SETTLING_MS = 100;
  private static final double MAX_SETTLING_MS = 500;
  private static final double MIN_COUNTED_MS = 500;
  private static final double MAX_COUNTED_MS = 2000;

  /** The last run has so many times the trials of the run before it. */
  private static final int LAST_RUN_FACTOR = 8;

  private final NeuronConstants network;
  private final int neuron;
  private final InputNoise noise;
  private final TimeConfig time;
  private final RandomStream stream;

  /** The refractory period, and the half step by which a spike is late on average. */
  private final double deadTimeMs;

  private int usedTrials;

  TransferMeasurement(NeuronConstants network, int neuron, InputNoise noise, TimeConfig time, long seed) {
    this.network = network;
    this.neuron = neuron;
    this.noise = noise;
    this.time = time;
    stream = RandomStream.of(seed, "transfer-" + neuron);
    deadTimeMs = (network.refractorySteps() + 0.5) * time.dtMs();
  }

  /**
   * @param seconds the time in which the last run counts spikes, summed over all copies. It has at least one trial
   * @throws ConfigException if no input makes the neuron fire, or none silences it
   */
  SimulatedTransfer measure(double seconds) {
    double countedMs = Math.clamp(time.trainDurationMs(), MIN_COUNTED_MS, MAX_COUNTED_MS);
    int trials = (int) Math.ceil(1000 * seconds / COPIES / countedMs);
    SimulatedTransfer transfer = refine(search(), 1, countedMs);
    if (trials > LAST_RUN_FACTOR) {
      transfer = refine(transfer, trials / LAST_RUN_FACTOR, countedMs);
    }
    return refine(transfer, trials, countedMs);
  }

  private SimulatedTransfer search() {
    double low = FIRST_LOWEST_INPUT;
    double high = FIRST_HIGHEST_INPUT;
    for (int round = 1;; round++) {
      double lowest = low;
      double span = high - low;
      double[] inputs = Vectors.of(COPIES, i -> lowest + span * i / (COPIES - 1));
      double[] ratesHz = ratesHz(inputs, 1, MIN_SETTLING_MS, SEARCH_MS);
      int silent = silentInputs(ratesHz);
      boolean last = round == MAX_SEARCH_ROUNDS;
      if (last && (silent == 0 || silent == COPIES)) {
        throw unable(silent == 0 ? "always fires" : "never fires", inputs);
      } else if (silent == 0) {
        low -= SEARCH_FACTOR * span;
      } else if (!last && silent > COPIES * 2 / 3) {
        high += (silent == COPIES ? SEARCH_FACTOR : 1) * span;
      } else if (!last && ratesHz[silent + 1] > SimulatedTransfer.rateOfFree(JUMP_HZ, deadTimeMs)) {
        low = inputs[Math.max(0, silent - 2)];
        high = inputs[silent + 2];
      } else {
        return through(inputs, ratesHz, SEARCH_MS);
      }
    }
  }

  private SimulatedTransfer refine(SimulatedTransfer rough, int trials, double countedMs) {
    double[] inputs = new double[LEVELS_HZ.length];
    for (int level = 0; level < inputs.length; level++) {
      double rateHz = SimulatedTransfer.rateOfFree(LEVELS_HZ[level], deadTimeMs);
      inputs[level] = rateHz <= rough.highestHz() || level < 2
          ? rough.meanInput(Math.min(rateHz, rough.highestHz()))
          : inputs[level - 1] + WIDENING * (inputs[level - 1] - inputs[level - 2]);
    }
    int[] levels = IntStream.range(0, inputs.length).flatMap(level -> IntStream.range(0, COPIES_AT_LEVEL[level]).map(_ -> level)).toArray();
    double settlingMs = Math.clamp(time.stimOffMs(), MIN_SETTLING_MS, MAX_SETTLING_MS);
    double[] ofCopiesHz = ratesHz(Vectors.of(COPIES, copy -> inputs[levels[copy]]), trials, settlingMs, countedMs);
    double[] ratesHz = new double[inputs.length];
    for (int copy = 0; copy < COPIES; copy++) {
      ratesHz[levels[copy]] += ofCopiesHz[copy] / COPIES_AT_LEVEL[levels[copy]];
    }
    return through(inputs, ratesHz, COPIES_AT_LEVEL[0] * trials * countedMs);
  }

  /**
   * The highest input without a spike counts as having caused half a spike. A short run would otherwise take low rates for silence, and the
   * next one would not measure them.
   *
   * @param ratesHz modified
   * @param countedMs the time in which the spikes of a low rate were counted
   */
  private SimulatedTransfer through(double[] inputs, double[] ratesHz, double countedMs) {
    int silent = silentInputs(ratesHz);
    if (silent == inputs.length) {
      throw unable("does not keep firing", inputs);
    } else if (silent > 0) {
      ratesHz[silent - 1] = 0.5 * 1000 / countedMs;
    }
    return SimulatedTransfer.through(inputs, ratesHz, deadTimeMs);
  }

  private static int silentInputs(double[] ratesHz) {
    return (int) Arrays.stream(ratesHz).takeWhile(rateHz -> rateHz == 0).count();
  }

  /** The mean rate of a copy with each input, in new trials. */
  private double[] ratesHz(double[] inputs, int trials, double settlingMs, double countedMs) {
    int[] copies = new int[COPIES];
    Arrays.fill(copies, neuron);
    int settlingSteps = (int) Math.ceil(settlingMs / time.dtMs());
    int countedSteps = (int) Math.ceil(countedMs / time.dtMs());
    int first = usedTrials;
    usedTrials += trials;
    List<int[]> counts = Parallel.map(
        trials, trial -> new IsolatedCells(network, copies, noise, stream.normals(0, first + trial, COPIES))
            .spikeCounts(inputs, stream.sequence(1, first + trial), settlingSteps, countedSteps));
    double seconds = trials * (countedSteps * time.dtMs() / 1000);
    // A whole number of spikes can exceed the rate that the refractory period permits.
    double limitHz = 1000 / ((network.refractorySteps() + 1) * time.dtMs());
    return Vectors.of(COPIES, copy -> Math.min(limitHz, counts.stream().mapToLong(ofTrial -> ofTrial[copy]).sum() / seconds));
  }

  private ConfigException unable(String behaviour, double[] inputs) {
    String what = "cell_model: neuron %d %s with constant currents from %.3g to %.3g; to learn rates, its rate must rise with the current";
    return new ConfigException(String.format(Locale.ROOT, what, neuron + 1, behaviour, inputs[0], inputs[inputs.length - 1]));
  }
}
