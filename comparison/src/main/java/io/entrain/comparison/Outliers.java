package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the neurons that a network reproduces worst. */
public final class Outliers {
  private Outliers() {}

  /** The fewest neurons whose errors make a fraction of the sum of all errors; counted from 0, the worst one first. */
  public static List<Integer> largestParts(double[] errors, double fraction) {
    List<Integer> order = IntStream.range(0, errors.length).boxed().sorted(Comparator.comparingDouble(neuron -> -errors[neuron])).toList();
    double left = fraction * Vectors.sum(errors);
    int count = 0;
    while (count < order.size() && left > 0) {
      left -= errors[order.get(count++)];
    }
    return order.subList(0, count);
  }
}
