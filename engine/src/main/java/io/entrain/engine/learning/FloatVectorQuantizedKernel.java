// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static io.entrain.engine.learning.FloatScalarQuantizedKernel.ROUNDING;
import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.ShortVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorShape;
import jdk.incubator.vector.VectorSpecies;

/** {@link FloatQuantizedKernel} with the Vector API. Products go through pairs of rows, as in {@link FloatVectorPackedKernel}. */
final class FloatVectorQuantizedKernel implements FloatQuantizedKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  /** As many lanes as {@link #SPECIES}, unless these are fewer than any vector of {@code short} has. */
  private static final VectorSpecies<Short> SHORTS =
      VectorShape.forBitSize(Math.max(SPECIES.length(), ShortVector.SPECIES_64.length()) * Short.SIZE).withLanes(short.class);

  @Override
  public void multiply(float[] band, int from, int to, float[] x, float[] y) {
    for (int row = from; row < to; row += PackedTriangle.ROWS) {
      int offset = FloatQuantizedKernel.index(row) - FloatQuantizedKernel.index(from);
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        if (row + 1 < to) {
          multiplyTwoRows(band, offset, x, y, row, lane);
        } else {
          multiplyLastRow(band, offset, x, y, row, lane);
        }
      }
    }
  }

  /** {@code upper} is the distance from an input in a vector to its column in the upper row. */
  private static void multiplyTwoRows(float[] band, int upper, float[] x, float[] y, int row, int lane) {
    int a = BEGIN + row * LANES + lane;
    int lower = upper + (row + 1) * LANES;
    FloatVector x0 = fromArray(SPECIES, x, a);
    FloatVector x1 = fromArray(SPECIES, x, a + LANES);
    FloatVector y0 = FloatVector.zero(SPECIES);
    FloatVector y1 = y0;
    for (int b = BEGIN + lane; b < a; b += LANES) {
      FloatVector other = fromArray(SPECIES, x, b);
      FloatVector p0 = fromArray(SPECIES, band, upper + b);
      FloatVector p1 = fromArray(SPECIES, band, lower + b);
      y0 = p0.fma(other, y0);
      y1 = p1.fma(other, y1);
      p1.fma(x1, p0.fma(x0, fromArray(SPECIES, y, b))).intoArray(y, b);
    }
    FloatVector p10 = fromArray(SPECIES, band, lower + a);
    p10.fma(x1, fromArray(SPECIES, band, upper + a).fma(x0, y0)).intoArray(y, a);
    fromArray(SPECIES, band, lower + a + LANES).fma(x1, p10.fma(x0, y1)).intoArray(y, a + LANES);
  }

  /** The last of an odd number of rows. The loop includes the diagonal, where it writes a value to y that the sum replaces. */
  private static void multiplyLastRow(float[] band, int offset, float[] x, float[] y, int row, int lane) {
    int a = BEGIN + row * LANES + lane;
    FloatVector xa = fromArray(SPECIES, x, a);
    FloatVector ya = FloatVector.zero(SPECIES);
    for (int b = BEGIN + lane; b < a + LANES; b += LANES) {
      FloatVector value = fromArray(SPECIES, band, offset + b);
      ya = value.fma(fromArray(SPECIES, x, b), ya);
      value.fma(xa, fromArray(SPECIES, y, b)).intoArray(y, b);
    }
    ya.intoArray(y, a);
  }

  @Override
  public void findFactors(int n, float[] x, float[] y, float scale, float[] factors) {
    for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
      FloatVector sum = FloatVector.broadcast(SPECIES, 1);
      for (int b = BEGIN + lane; b < BEGIN + n * LANES; b += LANES) {
        FloatVector gain = fromArray(SPECIES, y, b).div(scale);
        gain.intoArray(y, b);
        sum = fromArray(SPECIES, x, b).fma(gain, sum);
      }
      FloatVector.broadcast(SPECIES, -scale).div(sum).intoArray(factors, lane);
    }
  }

  @Override
  public void addOuterProduct(float[] band, int from, int to, float[] x, float[] factors) {
    for (int row = from; row < to; row++) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        addToRow(band, FloatQuantizedKernel.index(row) - FloatQuantizedKernel.index(from), x, factors, row, lane);
      }
    }
  }

  private static void addToRow(float[] band, int offset, float[] x, float[] factors, int row, int lane) {
    int a = BEGIN + row * LANES + lane;
    FloatVector factor = fromArray(SPECIES, factors, lane).mul(fromArray(SPECIES, x, a));
    for (int b = BEGIN + lane; b < a + LANES; b += LANES) {
      factor.fma(fromArray(SPECIES, x, b), fromArray(SPECIES, band, offset + b)).intoArray(band, offset + b);
    }
  }

  @Override
  public int addRoundedOuterProduct(short[] p, int n, float[] x, float[] factors) {
    int saturated = 0;
    for (int row = 0; row < n; row++) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        int column = SHORTS.length() == SPECIES.length() ? applyToRow(p, x, factors, row, lane) : 0;
        for (int i = lane; column <= row && i < lane + SPECIES.length(); i++) {
          saturated += FloatScalarQuantizedKernel.addRounded(p, x, factors, row, column, i);
        }
      }
    }
    return saturated;
  }

  /**
   * Updates a row, and returns the first column that it has not updated. It stops early where a sum may exceed the format or is not a
   * number. The sum of {@code ROUNDING} and a small integer has that integer in its lowest bits.
   */
  private static int applyToRow(short[] p, float[] x, float[] factors, int row, int lane) {
    FloatVector factor = fromArray(SPECIES, factors, lane).mul(fromArray(SPECIES, x, BEGIN + row * LANES + lane));
    int at = FloatQuantizedKernel.index(row);
    for (int b = lane; b < (row + 1) * LANES; b += LANES) {
      FloatVector value = (FloatVector) ShortVector.fromArray(SHORTS, p, at + b).castShape(SPECIES, 0);
      FloatVector sum = factor.mul(fromArray(SPECIES, x, BEGIN + b)).add(ROUNDING).add(value);
      if (!sum.sub(ROUNDING).abs().compare(VectorOperators.LE, Short.MAX_VALUE).allTrue()) {
        return b / LANES;
      }
      ((ShortVector) sum.viewAsIntegralLanes().castShape(SHORTS, 0)).intoArray(p, at + b);
    }
    return row + 1;
  }
}
