package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * How well several fits of a recording agree on the effects of a perturbation on single units: the Pearson correlation of these effects,
 * for each pair of fits. An effect is the logarithm of the factor by which a rate changes while the perturbation lasts, so a factor that
 * all units share is no agreement. Fits can agree on an effect that does not exist.
 *
 * @param units the number of recorded units that are not perturbed in any fit
 * @param correlation the mean over the pairs of fits
 */
public record UnitAgreement(String perturbation, int units, double correlation, double lowest, double highest) {
  /** Added to both rates, so that nearly silent units do not dominate. */
  private static final double OFFSET_HZ = 1;
  private static final int MIN_UNITS = 3;

  /** Empty if there are too few fits or unperturbed units, or if a fit has the same effect on all of them. */
  public static Optional<UnitAgreement> of(List<PerturbationResults> fits) {
    int recorded = fits.getFirst().recordedNeurons();
    int[] units = Indices.where(recorded, unit -> fits.stream().allMatch(fit -> Arrays.binarySearch(fit.perturbed().neurons(), unit) < 0));
    if (units.length < MIN_UNITS || fits.stream().anyMatch(fit -> fit.recordedNeurons() != recorded)) {
      return Optional.empty();
    }
    List<double[]> effects =
        fits.stream().map(fit -> logFactors(Vectors.select(fit.ratesHz(), units), Vectors.select(fit.changesHz(), units))).toList();
    return of(fits.getFirst().choice().change().text(), effects);
  }

  static Optional<UnitAgreement> of(String perturbation, List<double[]> effects) {
    List<double[]> standardised = effects.stream().map(UnitAgreement::standardised).toList();
    List<Double> ofPairs = new ArrayList<>();
    for (int first = 0; first < standardised.size(); first++) {
      for (int second = first + 1; second < standardised.size(); second++) {
        ofPairs.add(Vectors.dot(standardised.get(first), standardised.get(second)));
      }
    }
    double[] sorted = ofPairs.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return sorted.length == 0 || Double.isNaN(Vectors.mean(sorted))
        ? Optional.empty()
        : Optional
            .of(new UnitAgreement(perturbation, effects.getFirst().length, Vectors.mean(sorted), sorted[0], sorted[sorted.length - 1]));
  }

  static double[] logFactors(double[] ratesHz, double[] changesHz) {
    return Vectors.of(ratesHz.length, unit -> StrictMath.log1p(changesHz[unit] / (ratesHz[unit] + OFFSET_HZ)));
  }

  /** The deviations from the mean, scaled to a length of 1. */
  private static double[] standardised(double[] values) {
    double[] deviations = Vectors.centred(values);
    return Vectors.divided(deviations, Math.sqrt(Vectors.dot(deviations, deviations)));
  }
}
