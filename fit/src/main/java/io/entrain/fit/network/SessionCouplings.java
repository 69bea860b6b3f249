package io.entrain.fit.network;

import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.coupling.Couplings;
import io.entrain.recordings.SessionPart;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The couplings of a recording. They exist only within its sessions, and all have the same time constant.
 *
 * @param parts all sessions, of which at least one has couplings
 * @param signs of each neuron: 1 excites, -1 inhibits, 0 not known
 */
public record SessionCouplings(List<Part> parts, int[] signs) {
  /**
   * A session.
   *
   * @param couplings empty if it does not determine them
   * @param controls reads its training trials without a stimulation
   */
  public record Part(SessionPart session, Optional<Couplings> couplings, Supplier<SpikeTrains> controls) {}

  /** {@code knownSigns}: those that the user has given. Empty if no session has couplings. */
  public static Optional<SessionCouplings> of(List<Part> parts, int[] knownSigns) {
    int[] signs = knownSigns.clone();
    for (Part part : parts) {
      int[] neurons = part.session.neurons();
      part.couplings.ifPresent(found -> IntStream.range(0, neurons.length).forEach(i -> signs[neurons[i]] = found.signs()[i]));
    }
    return Optional.of(new SessionCouplings(parts, signs)).filter(_ -> parts.stream().anyMatch(part -> part.couplings.isPresent()));
  }

  public double tauMs() {
    return parts.stream().flatMap(part -> part.couplings.stream()).findFirst().orElseThrow().tauMs();
  }

  /** The number of neurons in the largest session. */
  public int simultaneous() {
    return parts.stream().mapToInt(part -> part.session.neurons().length).max().orElseThrow();
  }

  /** The sum of the couplings from each neuron. */
  double[] outgoingSums() {
    double[] sums = new double[signs.length];
    for (Part part : parts) {
      double[] own = part.couplings.map(found -> found.incoming().columnSums()).orElse(new double[0]);
      IntStream.range(0, own.length).forEach(i -> sums[part.session.neurons()[i]] = own[i]);
    }
    return sums;
  }
}
