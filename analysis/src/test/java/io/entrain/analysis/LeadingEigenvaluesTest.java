package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.analysis.LeadingEigenvalues.Eigenvalue;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LeadingEigenvaluesTest {
  private static double dot(double[] a, double[] b) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) {
      sum += a[i] * b[i];
    }
    return sum;
  }

  @Test
  void shouldFindTheOneEigenvalueOfARankOneMatrix() {
    double[] left = new Random(1).doubles(1000, -1, 2).toArray();
    double[] right = new Random(2).doubles(1000, -1, 2).toArray();
    List<Eigenvalue> found = LeadingEigenvalues.of(1000, vector -> Arrays.stream(left).map(value -> value * dot(right, vector)).toArray());
    assertThat(found.getFirst().real()).isCloseTo(dot(left, right), within(1e-6));
    assertThat(found.subList(1, found.size())).allMatch(value -> value.magnitude() < 1e-6);
  }

  @Test
  void shouldFindComplexEigenvaluesOfARotation() {
    List<Eigenvalue> found = LeadingEigenvalues.of(2, vector -> new double[] {-3 * vector[1], 3 * vector[0]});
    assertThat(found.stream().mapToDouble(Eigenvalue::imaginary).sorted()).hasSize(2);
    assertThat(found.getFirst().imaginary() * found.getLast().imaginary()).isCloseTo(-9, within(1e-9));
  }

  /** The random part has eigenvalues up to about 1 in magnitude. */
  @Test
  void shouldFindAnEigenvalueOutsideOfThoseOfARandomMatrix() {
    int size = 500;
    Random random = new Random(3);
    double[][] matrix = new double[size][];
    for (int row = 0; row < size; row++) {
      matrix[row] = random.doubles(size).map(_ -> random.nextGaussian() / Math.sqrt(size) + 5.0 / size).toArray();
    }
    List<Eigenvalue> found = LeadingEigenvalues.of(size, vector -> Arrays.stream(matrix).mapToDouble(row -> dot(row, vector)).toArray());
    assertThat(found.getFirst().real()).isBetween(4.5, 5.5);
    assertThat(found.get(1).magnitude()).isBetween(0.9, 1.2);
  }

  @Test
  void shouldAcceptAMatrixOfZeros() {
    assertThat(LeadingEigenvalues.of(5, vector -> new double[vector.length])).allMatch(value -> value.magnitude() == 0);
  }
}
