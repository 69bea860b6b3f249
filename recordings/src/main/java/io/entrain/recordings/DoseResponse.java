package io.entrain.recordings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Predicts an effect of a stimulation as a weighted sum of those of learned ones. The effect is 0 without light, linear in the dose between
 * learned doses, and proportional to it beyond them. Stimulations whose intensities are not known count as equally strong.
 *
 * @param terms empty if no stimulation was learned
 * @param extrapolated whether the dose is outside of the range of the learned ones
 */
public record DoseResponse(List<Term> terms, boolean extrapolated) {
  /** The weight of the mean effect of the learned stimulations with one dose. */
  public record Term(List<Stimulation> stimulations, double weight) {}

  /** The prediction from the same stimulation if it was learned, or else from those of the same neurons, or else from all. */
  public static DoseResponse of(Stimulation wanted, List<Stimulation> learned) {
    List<Stimulation> nearest = Stream
        .<Predicate<Stimulation>>of(each -> each.name().equals(wanted.name()), each -> each.neurons().equals(wanted.neurons()))
        .map(similar -> learned.stream().filter(similar).toList()).filter(found -> !found.isEmpty()).findFirst().orElse(learned);
    NavigableMap<Double, List<Stimulation>> byDose = new TreeMap<>();
    for (Stimulation each : nearest) {
      byDose.computeIfAbsent(relativeDose(each, wanted), _ -> new ArrayList<>()).add(each);
    }
    Map.Entry<Double, List<Stimulation>> weaker = byDose.floorEntry(1.0);
    Map.Entry<Double, List<Stimulation>> stronger = byDose.higherEntry(1.0);
    if (weaker == null && stronger == null) {
      return new DoseResponse(List.of(), false);
    }
    if (stronger != null && (weaker == null || weaker.getKey() < 0)) {
      return proportionalTo(stronger);
    }
    if (stronger == null || weaker.getKey() == 1) {
      return proportionalTo(weaker);
    }
    double share = (1 - weaker.getKey()) / (stronger.getKey() - weaker.getKey());
    return new DoseResponse(List.of(new Term(weaker.getValue(), 1 - share), new Term(stronger.getValue(), share)), false);
  }

  private static DoseResponse proportionalTo(Map.Entry<Double, List<Stimulation>> learned) {
    return new DoseResponse(List.of(new Term(learned.getValue(), 1 / learned.getKey())), learned.getKey() != 1);
  }

  /**
   * The dose of a learned stimulation as a multiple of the wanted one. It is negative if the two push the same neurons in opposite
   * directions. The directions of other neurons are not compared, since exciting one cell type can act like inhibiting another.
   */
  private static double relativeDose(Stimulation learned, Stimulation wanted) {
    OptionalDouble own = learned.dose().intensity();
    OptionalDouble other = wanted.dose().intensity();
    double ratio = own.isPresent() && other.isPresent() ? own.getAsDouble() / other.getAsDouble() : 1;
    boolean opposite = learned.dose().sign() * wanted.dose().sign() < 0 && learned.neurons().equals(wanted.neurons());
    return opposite ? -ratio : ratio;
  }
}
