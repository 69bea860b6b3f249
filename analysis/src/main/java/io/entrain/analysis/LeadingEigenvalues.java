package io.entrain.analysis;

import io.entrain.engine.linalg.Vectors;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.ejml.data.Complex_F64;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;
import org.ejml.interfaces.decomposition.EigenDecomposition_F64;

/**
 * The eigenvalues of largest magnitude of a matrix that need not be symmetric, by the method of Arnoldi: those of its restriction to a
 * subspace of {@value #DIMENSIONS} dimensions. An eigenvalue is returned only if it changes by less than a hundredth when the subspace is
 * smaller by a tenth. Of a small matrix, all are exact.
 */
public final class LeadingEigenvalues {
  private static final int DIMENSIONS = 300;
  private static final double TOLERANCE = 0.01;
  private static final double NOTHING_LEFT = 1e-10;

  private LeadingEigenvalues() {}

  /** An eigenvalue; two with opposite imaginary parts belong together. */
  public record Eigenvalue(double real, double imaginary) {
    public double magnitude() {
      return Math.sqrt(real * real + imaginary * imaginary);
    }

    private double distance(Eigenvalue other) {
      return new Eigenvalue(real - other.real, imaginary - other.imaginary).magnitude();
    }
  }

  /**
   * Computes them, largest first.
   *
   * @param size rows of the matrix
   * @param multiply returns the product of the matrix and a vector, as a new array
   */
  public static List<Eigenvalue> of(int size, UnaryOperator<double[]> multiply) {
    int dimensions = Math.min(size, DIMENSIONS);
    double[][] basis = new double[dimensions + 1][];
    DMatrixRMaj restricted = new DMatrixRMaj(dimensions, dimensions);
    basis[0] = Arrays.copyOf(RandomStream.of(size, "eigenvalues").normals(0, 0, size), size);
    scale(basis[0], 1 / norm(basis[0]));
    for (int column = 0; column < dimensions; column++) {
      double[] next = multiply.apply(basis[column]);
      double length = norm(next);
      for (int pass = 0; pass < 2; pass++) { // the second pass removes what rounding left
        for (int row = 0; row <= column; row++) {
          double product = Vectors.dot(basis[row], next);
          Vectors.addScaled(next, basis[row], -product);
          restricted.add(row, column, product);
        }
      }
      double left = norm(next);
      if (left <= NOTHING_LEFT * length) { // the subspace contains all that the matrix makes of it
        return eigenvalues(restricted, column + 1);
      }
      if (column + 1 < dimensions) {
        restricted.set(column + 1, column, left);
        scale(next, 1 / left);
        basis[column + 1] = next;
      }
    }
    List<Eigenvalue> found = eigenvalues(restricted, dimensions);
    if (dimensions == size) {
      return found;
    }
    List<Eigenvalue> before = eigenvalues(restricted, dimensions - dimensions / 10);
    return found.stream()
        .filter(value -> before.stream().anyMatch(other -> value.distance(other) <= TOLERANCE * value.magnitude()))
        .toList();
  }

  /** The eigenvalues of the upper left part of a matrix, largest first. */
  private static List<Eigenvalue> eigenvalues(DMatrixRMaj matrix, int size) {
    DMatrixRMaj part = CommonOps_DDRM.extract(matrix, 0, size, 0, size);
    EigenDecomposition_F64<DMatrixRMaj> decomposition = DecompositionFactory_DDRM.eig(size, false);
    if (!decomposition.decompose(part)) {
      return List.of();
    }
    return IntStream.range(0, decomposition.getNumberOfEigenvalues()).mapToObj(decomposition::getEigenvalue)
        .map((Complex_F64 value) -> new Eigenvalue(value.real, value.imaginary))
        .sorted(
            Comparator.comparingDouble(Eigenvalue::magnitude).reversed().thenComparing(Comparator.comparingDouble(Eigenvalue::imaginary)))
        .toList();
  }

  private static double norm(double[] vector) {
    return Math.sqrt(Vectors.dot(vector, vector));
  }

  private static void scale(double[] vector, double factor) {
    for (int i = 0; i < vector.length; i++) {
      vector[i] *= factor;
    }
  }
}
