package io.entrain.conversion;

import io.entrain.config.expression.ValueText;
import io.entrain.conversion.PilotRunRefinement.Pilot;
import io.entrain.linalg.RealArray;
import io.entrain.network.SynapseTable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;

/**
 * Chooses the strength of the couplings with which a network begins. Couplings are a linear description around the mean rates. Where rates
 * differ much between tasks, as in an attractor, they can make the network unstable. They are then halved until it follows the recorded
 * responses. Those between areas are halved one step later, because silencing an area probes just these.
 *
 * @param areas the area of each neuron
 * @param loopGain as in {@link io.entrain.coupling.Couplings#loopGain}
 * @param warnings receives a sentence if the couplings are weakened
 */
public record CouplingStrength(List<String> areas, double loopGain, Consumer<String> warnings) {
  /** A network that misses at most this fraction of the variance of the responses keeps its couplings. */
  private static final double MAX_UNEXPLAINED = 0.12;
  /** From this loop gain on, couplings double an error. Corrected targets cannot remove it then, so half as much may be missed. */
  private static final double HIGH_LOOP_GAIN = 0.5;
  /** Weaker couplings must explain this part of the permitted error in addition. */
  private static final double MIN_IMPROVEMENT = 1 / 3.0;
  /** A network that misses more than this fraction may be unstable, so that only much weaker couplings improve it. */
  private static final double UNSTABLE = 0.5;
  private static final double MIN_STRENGTH = 0.125;

  /** Whether a pilot run has followed the responses well enough to keep its couplings. */
  boolean suffices(Pilot pilot) {
    return pilot.unexplained() <= maxUnexplained(pilot);
  }

  private double maxUnexplained(Pilot pilot) {
    return hasHighLoopGain(pilot.strength()) ? MAX_UNEXPLAINED / 2 : MAX_UNEXPLAINED;
  }

  boolean hasHighLoopGain(double strength) {
    return strength * loopGain >= HIGH_LOOP_GAIN;
  }

  /** Halves the couplings for as long as the network misses much of the responses, and this helps. Returns the best pilot run. */
  Pilot choose(Pilot first, DoubleFunction<Pilot> run) {
    Pilot best = first;
    for (double strength = 0.5; strength >= MIN_STRENGTH && !suffices(best); strength /= 2) {
      Pilot weaker = run.apply(strength);
      if (weaker.unexplained() < best.unexplained() - MIN_IMPROVEMENT * maxUnexplained(best)) {
        best = weaker;
      } else if (best.unexplained() < UNSTABLE) {
        break;
      }
    }
    if (best.strength() < 1) {
      warn(best.strength());
    }
    return best;
  }

  private void warn(double strength) {
    String between = areas.stream().distinct().count() == 1
        ? ""
        : " within areas (between areas: %s %%)".formatted(ValueText.plain(100 * betweenAreas(strength)));
    warnings.accept(
        ("the couplings are weakened to %s %% of the estimated ones%s, because the network cannot follow the recorded responses with "
            + "stronger ones; effects of perturbations will tend to be too small").formatted(ValueText.plain(100 * strength), between));
  }

  private static double betweenAreas(double strength) {
    return Math.min(1, 2 * strength);
  }

  /** The plastic synapses of all neurons with weaker couplings. Weights from feed-forward neurons do not change. */
  SynapseTable weakened(SynapseTable plastic, double strength) {
    double[] weights = new double[plastic.synapses()];
    for (int neuron = 0; neuron < areas.size(); neuron++) {
      for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
        weights[synapse] = plastic.weights().get(synapse) * factor(plastic.partners()[synapse], neuron, strength);
      }
    }
    return new SynapseTable(
        plastic.rows(), plastic.offsets(), plastic.partners(), RealArray.copyOf(plastic.weights().precision(), weights, weights.length));
  }

  private double factor(int from, int to, double strength) {
    if (from >= areas.size()) {
      return 1;
    }
    return areas.get(from).equals(areas.get(to)) ? strength : betweenAreas(strength);
  }
}
