package io.entrain.analysis;

import java.util.Arrays;
import java.util.Comparator;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.factory.DecompositionFactory_DDRM;
import org.ejml.interfaces.decomposition.EigenDecomposition_F64;

/**
 * How many dimensions the inputs of a neuron have: the smallest number of directions along which their mean activity has nine tenths of its
 * variance. The directions come from one half of the trials. The variance along each is the covariance of both halves, to which the noise
 * of trials adds nothing on average.
 */
public final class InputDimensions {
  private static final double SHARE = 0.9;

  private InputDimensions() {}

  /**
   * @param first mean activity in one half of the trials: a row for each time, a column for each input
   * @param second the same in the other half
   * @return NaN if the activity does not vary more than by chance
   */
  public static double of(double[][] first, double[][] second) {
    DMatrixRMaj one = centred(first);
    DMatrixRMaj two = centred(second);
    if (one.numRows < one.numCols) {
      // Time courses in place of directions give the same variances from a smaller matrix; along the other directions, they are 0.
      CommonOps_DDRM.transpose(one);
      CommonOps_DDRM.transpose(two);
    }
    int directions = one.numCols;
    DMatrixRMaj covariance = new DMatrixRMaj(directions, directions);
    CommonOps_DDRM.multTransA(one, one, covariance);
    EigenDecomposition_F64<DMatrixRMaj> eigen = DecompositionFactory_DDRM.eig(directions, true, true);
    if (!eigen.decompose(covariance)) {
      return Double.NaN;
    }
    double[] variance = new double[directions];
    double total = 0;
    Integer[] order = new Integer[directions];
    for (int i = 0; i < directions; i++) {
      DMatrixRMaj direction = eigen.getEigenVector(i);
      variance[i] = direction == null ? 0 : covarianceAlong(direction, one, two);
      total += variance[i];
      order[i] = i;
    }
    Arrays.sort(order, Comparator.comparingDouble(i -> -eigen.getEigenvalue(i).getReal()));
    double reached = 0;
    for (int count = 0; total > 0 && count < directions; count++) {
      reached += variance[order[count]];
      if (reached >= SHARE * total) {
        return count + 1;
      }
    }
    return Double.NaN;
  }

  private static DMatrixRMaj centred(double[][] activity) {
    DMatrixRMaj matrix = new DMatrixRMaj(activity);
    for (int column = 0; column < matrix.numCols; column++) {
      double mean = 0;
      for (int row = 0; row < matrix.numRows; row++) {
        mean += matrix.unsafe_get(row, column) / matrix.numRows;
      }
      for (int row = 0; row < matrix.numRows; row++) {
        matrix.unsafe_set(row, column, matrix.unsafe_get(row, column) - mean);
      }
    }
    return matrix;
  }

  private static double covarianceAlong(DMatrixRMaj direction, DMatrixRMaj one, DMatrixRMaj two) {
    DMatrixRMaj projectionOne = new DMatrixRMaj(one.numRows, 1);
    DMatrixRMaj projectionTwo = new DMatrixRMaj(one.numRows, 1);
    CommonOps_DDRM.mult(one, direction, projectionOne);
    CommonOps_DDRM.mult(two, direction, projectionTwo);
    return CommonOps_DDRM.dot(projectionOne, projectionTwo);
  }
}
