package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.ToIntBiFunction;
import java.util.stream.IntStream;

/**
 * Which neurons were observed together. The trials of a task are divided into strata in which the same neurons were observed, such as the
 * sessions of a pooled population. Each stratum has its own mean response, so a neuron has no fluctuations where it was not observed.
 * Only the part of the window that nearly all trials cover is used.
 */
final class JointObservation {
  /** The fraction of the observations that may be lost at each end of the window. */
  private static final double MAX_LOST = 0.1;
  /** A shorter stratum rather loses a few neurons than ends, because each stratum costs the fluctuations of one trial. */
  private static final int MIN_STRATUM = 12;
  /** A stratum ends at once if more than this fraction of its neurons changes. */
  private static final double MAX_CHANGE = 0.25;

  private final boolean complete;
  private final int firstBin;
  private final int endBin;
  private final int[] strata;
  /** The neurons that count as observed in each trial, and the trials of each neuron. */
  private final BitSet[] ofTrial;
  private final long[][] ofNeuron;

  JointObservation(SpikeTrains spikes) {
    List<Trial> trials = spikes.trials();
    int bins = (int) (spikes.periodMs() / SpikeCounts.BIN_MS + 1e-6);
    complete = spikes.isComplete();
    firstBin = complete ? 0 : quantile(spikes, 1 - MAX_LOST, (trial, neuron) -> trial.firstBin(neuron, SpikeCounts.BIN_MS));
    endBin = complete
        ? bins
        : Math.max(firstBin + 1, quantile(spikes, MAX_LOST, (trial, neuron) -> trial.endBin(neuron, SpikeCounts.BIN_MS, bins)));
    ofTrial = trials.stream()
        .map(trial -> bits(spikes.neurons(), neuron -> trial.observes(neuron, firstBin * SpikeCounts.BIN_MS, endBin * SpikeCounts.BIN_MS)))
        .toArray(BitSet[]::new);
    strata = trials.stream().mapToInt(Trial::task).toArray();
    if (!complete) {
      stratify(strata.clone(), spikes.tasks());
    }
    ofNeuron =
        IntStream.range(0, spikes.neurons()).mapToObj(neuron -> bits(strata.length, trial -> ofTrial[trial].get(neuron)).toLongArray())
            .toArray(long[][]::new);
  }

  /** The observation of some neurons, which get new numbers. The strata and the window stay. */
  JointObservation(JointObservation all, int[] neurons) {
    complete = all.complete;
    firstBin = all.firstBin;
    endBin = all.endBin;
    strata = all.strata;
    ofTrial = Arrays.stream(all.ofTrial).map(observed -> bits(neurons.length, i -> observed.get(neurons[i]))).toArray(BitSet[]::new);
    ofNeuron = Arrays.stream(neurons).mapToObj(neuron -> all.ofNeuron[neuron]).toArray(long[][]::new);
  }

  private static BitSet bits(int count, IntPredicate set) {
    return BitSets.of(IntStream.range(0, count).filter(set));
  }

  /** A quantile of a bin over all neurons and the trials in which they were observed. */
  private static int quantile(SpikeTrains spikes, double fraction, ToIntBiFunction<Trial, Integer> bin) {
    int[] all = spikes.trials().stream().flatMapToInt(
        trial -> IntStream.range(0, spikes.neurons()).filter(neuron -> trial.observedDurationMs(neuron, spikes.periodMs()) > 0)
            .map(neuron -> bin.applyAsInt(trial, neuron)))
        .sorted().toArray();
    return all.length == 0 ? 0 : all[(int) (fraction * (all.length - 1))];
  }

  /** Trials without any neuron keep the number of their task as their stratum. All trials of a stratum share one set of neurons. */
  private void stratify(int[] tasks, int taskCount) {
    int count = taskCount;
    for (int task = 0; task < taskCount; task++) {
      BitSet common = new BitSet();
      int size = 0;
      for (int trial = 0; trial < tasks.length; trial++) {
        if (tasks[trial] == task && !ofTrial[trial].isEmpty()) {
          BitSet changed = (BitSet) common.clone();
          changed.xor(ofTrial[trial]);
          if (changed.cardinality() > (size < MIN_STRATUM ? MAX_CHANGE * common.cardinality() : 0)) {
            common = ofTrial[trial];
            size = 0;
            count++;
          }
          common.and(ofTrial[trial]);
          ofTrial[trial] = common;
          strata[trial] = count;
          size++;
        }
      }
    }
  }

  /** The stratum of each trial. */
  int[] strata() {
    return strata;
  }

  /** The first bin that is used. Earlier ones have no spikes. */
  int firstBin() {
    return firstBin;
  }

  /** The bin after the last one that is used. */
  int endBin() {
    return endBin;
  }

  boolean observes(int trial, int neuron) {
    return ofTrial[trial].get(neuron);
  }

  /** Number of trials in which both neurons were observed, which may be the same one. */
  int together(int one, int other) {
    int count = complete ? strata.length : 0;
    for (int word = 0; !complete && word < Math.min(ofNeuron[one].length, ofNeuron[other].length); word++) {
      count += Long.bitCount(ofNeuron[one][word] & ofNeuron[other][word]);
    }
    return count;
  }

  /** Rescales a covariance over all bins to those in which the neurons were observed. It stays positive semidefinite. */
  SparseMatrix whileObserved(SparseMatrix covariance) {
    double all = (double) strata.length * endBin / (endBin - firstBin);
    double[] scales = Vectors.of(ofNeuron.length, i -> Math.sqrt(all / Math.max(1, together(i, i))));
    return covariance.map((i, j, value) -> value * scales[i] * scales[j]);
  }
}
