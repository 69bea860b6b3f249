package io.entrain.fit.calibration;

import io.entrain.comparison.Outliers;
import io.entrain.files.SafeText;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * Gives up couplings with which a network cannot follow the responses of the training trials. It first removes those among the neurons
 * that a pilot run misses most, which opens their loops, then all couplings onto such neurons, and at last all couplings. Couplings stay if
 * a network without them is hardly better.
 *
 * @param outcomes is told if couplings are given up
 * @param firstNeuron the number that the first neuron has in messages, from 0. It is above 0 in a part of a larger network
 */
public record CouplingFallback(CouplingOutcome.Listener outcomes, int firstNeuron) {
  /** A network that misses at most this fraction of the variance of the responses keeps its couplings. */
  private static final double MAX_UNEXPLAINED = 0.08;

  /** Fewer couplings must explain this fraction in addition. */
  private static final double MIN_IMPROVEMENT = 0.04;

  /** The neurons concerned are the fewest that make this fraction of the error, and all whose mean rate is far off. */
  private static final double ERROR_FRACTION = 2 / 3.0;

  private static final int MAX_NAMES = 10;

  /** The fallback for a whole network. */
  public CouplingFallback(CouplingOutcome.Listener outcomes) {
    this(outcomes, 0);
  }

  /** Which couplings are removed. */
  public enum Extent {
    NONE, AMONG, ONTO, ALL
  }

  /** The couplings that are removed: among or onto these neurons, or none or all. */
  public record Removal(Extent extent, BitSet neurons) {
    static final Removal NONE = new Removal(Extent.NONE, new BitSet());

    private boolean removes(int from, int to) {
      return switch (extent) {
        case NONE -> false;
        case AMONG -> neurons.get(from) && neurons.get(to);
        case ONTO -> neurons.get(to);
        case ALL -> true;
      };
    }

    /** The plastic synapses of all neurons, with weights of 0 for these couplings. Weights from feed-forward neurons do not change. */
    SynapseTable applyTo(SynapseTable plastic) {
      if (extent == Extent.NONE) {
        return plastic;
      }
      int count = plastic.rows().size();
      double[] weights = new double[plastic.synapses()];
      for (int to = 0; to < count; to++) {
        for (int synapse = plastic.begin(to); synapse < plastic.end(to); synapse++) {
          int from = plastic.partners()[synapse];
          weights[synapse] = from < count && removes(from, to) ? 0 : plastic.weights().get(synapse);
        }
      }
      return plastic.withWeights(weights);
    }
  }

  /** Calibrates the network without some couplings. */
  @FunctionalInterface
  interface Pilot {
    /** Returns the errors of its pilot runs. */
    List<PilotErrors> run(Removal removal);
  }

  /**
   * A network that was tried.
   *
   * @param corrections the errors of its pilot runs, for all of which its targets are to be corrected
   */
  record Choice(Removal removal, List<PilotErrors> corrections) {
    static Choice of(Removal removal, Pilot pilot) {
      return new Choice(removal, pilot.run(removal));
    }

    double unexplained() {
      return corrections.getLast().unexplained();
    }

    private Removal next(Extent extent) {
      PilotErrors errors = corrections.getFirst();
      BitSet concerned = errors.farOff();
      Outliers.largestParts(errors.missed(), ERROR_FRACTION).forEach(concerned::set);
      concerned.or(removal.neurons);
      return new Removal(extent, concerned);
    }
  }

  /** Returns the choice that keeps the most couplings among those that are good enough. */
  Choice choose(Pilot pilot) {
    List<Choice> choices = new ArrayList<>(List.of(Choice.of(Removal.NONE, pilot)));
    for (Extent extent : List.of(Extent.AMONG, Extent.ONTO, Extent.ALL)) {
      if (choices.getLast().unexplained() > MAX_UNEXPLAINED) {
        choices.add(Choice.of(choices.getLast().next(extent), pilot));
      }
    }
    double least = choices.stream().mapToDouble(Choice::unexplained).min().orElseThrow();
    double permitted = Math.max(MAX_UNEXPLAINED, least + MIN_IMPROVEMENT);
    Choice chosen = choices.stream().filter(choice -> choice.unexplained() <= permitted).findFirst().orElse(choices.getFirst());
    if (chosen.removal.extent != Extent.NONE) {
      CouplingOutcome outcome = chosen.removal.extent == Extent.ALL ? CouplingOutcome.ALL_REMOVED : CouplingOutcome.SOME_REMOVED;
      outcomes.occurred(outcome, message(chosen, choices.getFirst().unexplained()));
    }
    return chosen;
  }

  private String message(Choice chosen, double unexplainedWithAll) {
    List<Integer> neurons = chosen.removal.neurons.stream().boxed().toList();
    boolean all = chosen.removal.extent == Extent.ALL;
    String which = all
        ? "all couplings"
        : "the couplings %s %d of the %d neurons (%s)".formatted(
            chosen.removal.extent == Extent.AMONG ? "among" : "onto", neurons.size(), chosen.corrections.getFirst().missed().length,
            SafeText.list(neurons, MAX_NAMES, neuron -> String.valueOf(firstNeuron + neuron + 1)));
    return String.format(
        Locale.ROOT,
        "%s are given up, because a pilot run missed %.0f %% of the variance of the training responses with them, and %.0f %% without; %s",
        which, 100 * unexplainedWithAll, 100 * Math.max(0, chosen.unexplained()),
        all ? "only mean responses are learned" : "effects of perturbations on these neurons will tend to be too small");
  }
}
