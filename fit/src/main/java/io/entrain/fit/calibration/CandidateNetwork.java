package io.entrain.fit.calibration;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One of the networks among which a fit with cues chooses. Each is validated by a pilot run with the trials that are learned.
 *
 * @param parameters its parameter file
 * @param coupled whether it begins with couplings
 * @param unexplained the fraction of the variance of the responses that its pilot run has missed
 */
public record CandidateNetwork(String parameters, boolean coupled, double unexplained) {
  /** Couplings are worth this factor in what is missed, and so is the usual network against others: pilot runs differ by chance. */
  private static final double TOLERANCE = 1.1;

  /**
   * Chooses a network with couplings if it is about as good as the best one, and otherwise the first one that is.
   *
   * @param warnings receives a sentence if couplings are given up
   */
  public static CandidateNetwork choose(List<CandidateNetwork> candidates, Consumer<String> warnings) {
    double least = candidates.stream().mapToDouble(CandidateNetwork::unexplained).filter(Double::isFinite).min().orElse(0);
    List<CandidateNetwork> good = candidates.stream().filter(each -> each.unexplained <= Math.max(0, TOLERANCE * least)).toList();
    CandidateNetwork chosen =
        Stream.concat(good.stream().filter(CandidateNetwork::coupled), good.stream()).findFirst().orElse(candidates.getFirst());
    candidates.stream().filter(each -> each.coupled && !chosen.coupled).findFirst().ifPresent(
        coupled -> warnings.accept(
            String.format(
                Locale.ROOT,
                "all couplings are given up, because their synapses are too fast to bridge the cues: a pilot run missed %.0f %% of the "
                    + "variance of"
                    + " the training responses with them, and %.0f %% with slow synapses; only mean responses are learned",
                100 * coupled.unexplained, 100 * Math.max(0, chosen.unexplained))));
    return chosen;
  }
}
