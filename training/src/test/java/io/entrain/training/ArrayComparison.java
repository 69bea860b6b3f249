package io.entrain.training;

import java.util.Arrays;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;

/** Lets a recursive comparison take arrays of numbers as a whole. Visiting each element takes minutes for the arrays of a network. */
final class ArrayComparison {
  private ArrayComparison() {}

  static RecursiveComparisonConfiguration wholeArrays() {
    return RecursiveComparisonConfiguration.builder()
        .withEqualsForType(Arrays::equals, float[].class)
        .withEqualsForType(Arrays::equals, double[].class)
        .withEqualsForType(Arrays::equals, int[].class)
        .build();
  }
}
