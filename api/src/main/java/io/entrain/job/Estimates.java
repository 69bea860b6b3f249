package io.entrain.job;

import io.entrain.comparison.SpikeTrains;
import io.entrain.coupling.CouplingEstimate;
import io.entrain.coupling.CouplingEstimator;
import io.entrain.fit.EstimatedRates;
import io.entrain.recording.Stimulation;
import java.nio.IntBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Estimates from the trials of a converted recording outside of one fold. They do not depend on the seed, so each is computed once for all
 * networks and stages that ask for it. Thread-safe.
 */
final class Estimates {
  private final Path recording;
  private final int heldOutFold;
  private final IntFunction<EstimatedRates> ofFolds;
  private final Map<List<Object>, Object> computed = new HashMap<>();

  /**
   * @param heldOutFold from 1; 0: none
   * @param ofFolds see {@link EstimatedRates#ofFolds}
   */
  Estimates(Path recording, int heldOutFold, IntFunction<EstimatedRates> ofFolds) {
    this.recording = recording;
    this.heldOutFold = heldOutFold;
    this.ofFolds = ofFolds;
  }

  Estimates(Path recording, int heldOutFold) {
    this(recording, heldOutFold, EstimatedRates.ofFolds(recording));
  }

  Path recording() {
    return recording;
  }

  /** The rates in the rows of the recording. */
  EstimatedRates rates() {
    return once(EstimatedRates.class, List.of(), () -> ofFolds.apply(heldOutFold));
  }

  /**
   * The couplings between the neurons.
   *
   * @param signs the known sign of each neuron; 0: none
   * @param predicted the tasks that are left out
   * @param stimulations those of the other tasks
   * @param tauMs the time constant; empty: the best one
   */
  CouplingEstimate couplings(int[] signs, Set<Integer> predicted, List<Stimulation> stimulations, OptionalDouble tauMs) {
    return once(CouplingEstimate.class, List.of(IntBuffer.wrap(signs), predicted, tauMs), () -> {
      SpikeTrains read = (computed.containsKey(List.of()) ? rates().trials() : Optional.<SpikeTrains>empty())
          .orElseGet(() -> SpikeTrains.read(recording));
      SpikeTrains trials = read.select(trial -> trial.fold() != heldOutFold - 1 && !predicted.contains(trial.task()));
      return CouplingEstimator.estimate(trials, signs, stimulations, tauMs);
    });
  }

  private synchronized <T> T once(Class<T> type, List<Object> arguments, Supplier<T> estimate) {
    if (!computed.containsKey(arguments)) {
      computed.put(arguments, estimate.get());
    }
    return type.cast(computed.get(arguments));
  }
}
