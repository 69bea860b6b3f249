package io.entrain.analysis;

import io.entrain.perturbation.ChangedRates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How far two networks agree, for example two with other seeds.
 *
 * @param first index of one network
 * @param second index of the other
 * @param what {@value #WEIGHTS}, or the name of a perturbation whose effects are compared
 * @param correlation correlation between both networks
 * @param expected correlation to be expected if they were samples of the same network
 */
public record Agreement(int first, int second, String what, double correlation, double expected) {
  /** What is compared if no perturbation is. */
  public static final String WEIGHTS = "weights between groups";

  /**
   * Compares all pairs of networks.
   *
   * @param perturbations effects of perturbations on each network, by name
   */
  public static List<Agreement> of(List<NetworkAnalysis> networks, List<Map<String, ChangedRates>> perturbations) {
    List<Agreement> all = new ArrayList<>();
    for (int second = 1; second < networks.size(); second++) {
      for (int first = 0; first < second; first++) {
        TuningWeights one = networks.get(first).tuning();
        TuningWeights other = networks.get(second).tuning();
        all.add(new Agreement(first, second, WEIGHTS, one.correlation(other), expected(one.reliability(), other.reliability())));
        for (Map.Entry<String, ChangedRates> effect : perturbations.get(first).entrySet()) {
          ChangedRates same = perturbations.get(second).get(effect.getKey());
          if (same != null && same.changes().length == effect.getValue().changes().length) {
            all.add(
                new Agreement(
                    first, second, effect.getKey(), Correlations.pearson(effect.getValue().changes(), same.changes()),
                    expected(effect.getValue().reliability(), same.reliability())));
          }
        }
      }
    }
    return all;
  }

  private static double expected(double reliability, double other) {
    return Math.sqrt(Math.max(0, reliability) * Math.max(0, other));
  }
}
