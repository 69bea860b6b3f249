package io.entrain.training;

import io.entrain.attributes.AttributeTable;
import io.entrain.random.RandomStream;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Chooses neurons for figures: the best, average and worst fitted ones, and random ones of as many areas as possible. */
final class ShownNeurons {
  static final int COUNT = 12;

  private static final int OF_EACH_KIND = COUNT / 4;

  private ShownNeurons() {}

  /**
   * Returns {@value #COUNT} neurons, or all if there are fewer, the best first.
   *
   * @param fit how well each neuron follows its target; NaN: it is not shown
   * @param seed random neurons depend on it only
   */
  static int[] choose(double[] fit, AttributeTable neurons, long seed) {
    List<Integer> ranked = new ArrayList<>(
        IntStream.range(0, fit.length).filter(neuron -> !Double.isNaN(fit[neuron])).boxed()
            .sorted(Comparator.comparingDouble(neuron -> -fit[neuron])).toList());
    Set<Integer> chosen = new LinkedHashSet<>();
    if (ranked.size() > COUNT) {
      int middle = (ranked.size() - OF_EACH_KIND) / 2;
      chosen.addAll(ranked.subList(0, OF_EACH_KIND));
      chosen.addAll(ranked.subList(middle, middle + OF_EACH_KIND));
      chosen.addAll(ranked.subList(ranked.size() - OF_EACH_KIND, ranked.size()));
      addRandom(chosen, ranked, neurons, seed);
    }
    return ranked.stream().filter(neuron -> chosen.isEmpty() || chosen.contains(neuron)).mapToInt(Integer::intValue).toArray();
  }

  /** Adds random neurons, each of the area that has the fewest so far. */
  private static void addRandom(Set<Integer> chosen, List<Integer> candidates, AttributeTable neurons, long seed) {
    RandomStream random = RandomStream.of(seed, "shown-neurons");
    Map<Integer, Double> order = new HashMap<>();
    candidates.forEach(neuron -> order.put(neuron, random.sequence(neuron, 0).nextNormal()));
    Map<String, Integer> ofArea = new HashMap<>();
    chosen.forEach(neuron -> ofArea.merge(area(neurons, neuron), 1, Integer::sum));
    while (chosen.size() < COUNT) {
      int next = candidates.stream().filter(neuron -> !chosen.contains(neuron))
          .min(
              Comparator.comparingInt((Integer neuron) -> ofArea.getOrDefault(area(neurons, neuron), 0))
                  .thenComparingDouble(neuron -> order.getOrDefault(neuron, 0.0)))
          .orElseThrow();
      chosen.add(next);
      ofArea.merge(area(neurons, next), 1, Integer::sum);
    }
  }

  private static String area(AttributeTable neurons, int neuron) {
    return neurons.textOr(TestResults.AREA, neuron, "");
  }
}
