// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.engine.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatPackedKernel} with the Vector API. Products go through pairs of rows: a vector of x or y is loaded once for two vectors of
 * P, and the sums of both rows stay in registers from the first column to the diagonal. If the vectors of the machine are shorter than a
 * batch, two parts of it are computed side by side, so that one sum need not wait for its last addition, and whole cache lines are used.
 *
 * <p>Indices a and b of inputs include the lane. Three details make the compiled code fast: {@code fromArray} is called directly, because
 * the compiler inlines it even into large methods, but not a wrapper around it; where registers run out, a vector multiplied by -1 is kept
 * in memory, whereas {@code neg} would be repeated in every iteration; and loops with a separate bound, not {@code b <= a}, contain no
 * bounds checks.
 */
final class FloatVectorPackedKernel implements FloatPackedKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;

  /** Distance to the second part of a batch that is computed in the same pass; 0 if one vector has all lanes. */
  static final int NEXT = SPECIES.length() % LANES;

  @Override
  public void multiply(float[] p, int shift, int n, float[] x, float[] y) {
    int paired = PackedTriangle.pairedRows(n);
    for (int a = 0; a < paired; a += PackedTriangle.ROWS) {
      for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
        multiplyTwoRows(p, shift, n, x, y, a * LANES + lane, lane);
      }
    }
    if (paired < n) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        multiplyLastRow(p, shift, n, x, y, paired * LANES + lane, lane);
      }
    }
  }

  /** Rows a and a+1, a pair. */
  private static void multiplyTwoRows(float[] p, int shift, int n, float[] x, float[] y, int a, int lane) {
    FloatVector x0 = fromArray(SPECIES, x, BEGIN + a);
    FloatVector x1 = fromArray(SPECIES, x, BEGIN + a + LANES);
    FloatVector x2 = fromArray(SPECIES, x, BEGIN + NEXT + a);
    FloatVector x3 = fromArray(SPECIES, x, BEGIN + NEXT + a + LANES);
    FloatVector y0 = FloatVector.zero(SPECIES);
    FloatVector y1 = y0;
    FloatVector y2 = y0;
    FloatVector y3 = y0;
    int upper = shift + FloatPackedKernel.index(n, a / LANES, 0) + lane;
    int lower = shift + FloatPackedKernel.index(n, a / LANES + 1, 0) + lane;
    int upperOdd = shift + FloatPackedKernel.index(n, a / LANES, 1) + lane;
    int lowerOdd = shift + FloatPackedKernel.index(n, a / LANES + 1, 1) + lane;
    int length = (a - lane) / 2;
    for (int i = 0; i < length; i += LANES) {
      int b = BEGIN + lane + 2 * i;
      FloatVector left = fromArray(SPECIES, x, b);
      FloatVector right = fromArray(SPECIES, x, b + LANES);
      FloatVector p00 = fromArray(SPECIES, p, upper + i);
      FloatVector p10 = fromArray(SPECIES, p, lower + i);
      FloatVector p01 = fromArray(SPECIES, p, upperOdd + i);
      FloatVector p11 = fromArray(SPECIES, p, lowerOdd + i);
      y0 = p01.fma(right, p00.fma(left, y0));
      y1 = p11.fma(right, p10.fma(left, y1));
      p10.fma(x1, p00.fma(x0, fromArray(SPECIES, y, b))).intoArray(y, b);
      p11.fma(x1, p01.fma(x0, fromArray(SPECIES, y, b + LANES))).intoArray(y, b + LANES);
      if (NEXT > 0) {
        left = fromArray(SPECIES, x, b + NEXT);
        right = fromArray(SPECIES, x, b + LANES + NEXT);
        p00 = fromArray(SPECIES, p, upper + i + NEXT);
        p10 = fromArray(SPECIES, p, lower + i + NEXT);
        p01 = fromArray(SPECIES, p, upperOdd + i + NEXT);
        p11 = fromArray(SPECIES, p, lowerOdd + i + NEXT);
        y2 = p01.fma(right, p00.fma(left, y2));
        y3 = p11.fma(right, p10.fma(left, y3));
        p10.fma(x3, p00.fma(x2, fromArray(SPECIES, y, b + NEXT))).intoArray(y, b + NEXT);
        p11.fma(x3, p01.fma(x2, fromArray(SPECIES, y, b + LANES + NEXT))).intoArray(y, b + LANES + NEXT);
      }
    }
    upper += length;
    lower += length;
    lowerOdd += length;
    FloatVector p10 = fromArray(SPECIES, p, lower);
    p10.fma(x1, fromArray(SPECIES, p, upper).fma(x0, y0)).intoArray(y, BEGIN + a);
    fromArray(SPECIES, p, lowerOdd).fma(x1, p10.fma(x0, y1)).intoArray(y, BEGIN + a + LANES);
    if (NEXT > 0) {
      p10 = fromArray(SPECIES, p, lower + NEXT);
      p10.fma(x3, fromArray(SPECIES, p, upper + NEXT).fma(x2, y2)).intoArray(y, BEGIN + NEXT + a);
      fromArray(SPECIES, p, lowerOdd + NEXT).fma(x3, p10.fma(x2, y3)).intoArray(y, BEGIN + NEXT + a + LANES);
    }
  }

  /** Row a, the last of an odd number of rows. The loop includes column a, where it writes a value to y that the sum replaces. */
  private static void multiplyLastRow(float[] p, int shift, int n, float[] x, float[] y, int a, int lane) {
    FloatVector xa = fromArray(SPECIES, x, BEGIN + a);
    FloatVector ya = FloatVector.zero(SPECIES);
    int element = shift + FloatPackedKernel.index(n, a / LANES, 0) + lane;
    int step = PackedTriangle.toOddColumn(n, a / LANES) * LANES;
    for (int b = lane; b < a + LANES; b += LANES) {
      FloatVector value = fromArray(SPECIES, p, element);
      ya = value.fma(fromArray(SPECIES, x, BEGIN + b), ya);
      value.fma(xa, fromArray(SPECIES, y, BEGIN + b)).intoArray(y, BEGIN + b);
      element += step;
      step = LANES - step;
    }
    ya.intoArray(y, BEGIN + a);
  }

  @Override
  public void subtractPending(int n, float[] pending, int at, int steps, float[] x, float[] y) {
    int length = n * LANES;
    for (int q = at; q < at + steps * length; q += length) {
      for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
        FloatVector sum = FloatVector.zero(SPECIES);
        FloatVector next = sum;
        for (int b = lane; b < length; b += LANES) {
          sum = fromArray(SPECIES, pending, q + b).fma(fromArray(SPECIES, x, BEGIN + b), sum);
          next = fromArray(SPECIES, pending, q + b + NEXT).fma(fromArray(SPECIES, x, BEGIN + NEXT + b), next);
        }
        sum = sum.neg();
        next = next.neg();
        for (int b = lane; b < length; b += LANES) {
          sum.fma(fromArray(SPECIES, pending, q + b), fromArray(SPECIES, y, BEGIN + b)).intoArray(y, BEGIN + b);
          if (NEXT > 0) {
            next.fma(fromArray(SPECIES, pending, q + b + NEXT), fromArray(SPECIES, y, BEGIN + NEXT + b)).intoArray(y, BEGIN + NEXT + b);
          }
        }
      }
    }
  }

  @Override
  public void applyPendingAndMultiply(float[] p, int shift, int n, float[] pending, int at, float[] x, float[] y) {
    int paired = PackedTriangle.pairedRows(n);
    for (int row = 0; row < paired; row += PackedTriangle.ROWS) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        applyToTwoRows(p, shift, n, pending, at, x, y, row, lane);
      }
    }
    if (paired < n) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        applyToLastRow(p, shift, n, pending, at, paired, lane);
        multiplyLastRow(p, shift, n, x, y, paired * LANES + lane, lane);
      }
    }
  }

  /**
   * A pair of rows, so that each vector of the pending updates is loaded once for both; registers suffice for only one part of the batch.
   * The loop includes the diagonal of the upper row, where it writes a value to y that the sum replaces.
   */
  private static void applyToTwoRows(float[] p, int shift, int n, float[] pending, int q, float[] x, float[] y, int row, int lane) {
    int r = q + n * LANES;
    int s = r + n * LANES;
    int t = s + n * LANES;
    int a = row * LANES + lane;
    FloatVector minus = FloatVector.broadcast(SPECIES, -1);
    FloatVector q0 = fromArray(SPECIES, pending, q + a).mul(minus);
    FloatVector q1 = fromArray(SPECIES, pending, q + a + LANES).mul(minus);
    FloatVector r0 = fromArray(SPECIES, pending, r + a).mul(minus);
    FloatVector r1 = fromArray(SPECIES, pending, r + a + LANES).mul(minus);
    FloatVector s0 = fromArray(SPECIES, pending, s + a).mul(minus);
    FloatVector s1 = fromArray(SPECIES, pending, s + a + LANES).mul(minus);
    FloatVector t0 = fromArray(SPECIES, pending, t + a).mul(minus);
    FloatVector t1 = fromArray(SPECIES, pending, t + a + LANES).mul(minus);
    FloatVector x0 = fromArray(SPECIES, x, BEGIN + a);
    FloatVector x1 = fromArray(SPECIES, x, BEGIN + a + LANES);
    FloatVector y0 = FloatVector.zero(SPECIES);
    FloatVector y1 = y0;
    int upper = shift + FloatPackedKernel.index(n, row, 0) + lane;
    int lower = shift + FloatPackedKernel.index(n, row + 1, 0) + lane;
    int upperStep = PackedTriangle.toOddColumn(n, row) * LANES;
    int lowerStep = PackedTriangle.toOddColumn(n, row + 1) * LANES;
    for (int b = lane; b < a + LANES; b += LANES) {
      FloatVector other = fromArray(SPECIES, pending, q + b);
      FloatVector p0 = q0.fma(other, fromArray(SPECIES, p, upper));
      FloatVector p1 = q1.fma(other, fromArray(SPECIES, p, lower));
      other = fromArray(SPECIES, pending, r + b);
      p0 = r0.fma(other, p0);
      p1 = r1.fma(other, p1);
      other = fromArray(SPECIES, pending, s + b);
      p0 = s0.fma(other, p0);
      p1 = s1.fma(other, p1);
      other = fromArray(SPECIES, pending, t + b);
      p0 = t0.fma(other, p0);
      p1 = t1.fma(other, p1);
      p0.intoArray(p, upper);
      p1.intoArray(p, lower);
      other = fromArray(SPECIES, x, BEGIN + b);
      y0 = p0.fma(other, y0);
      y1 = p1.fma(other, y1);
      p1.fma(x1, p0.fma(x0, fromArray(SPECIES, y, BEGIN + b))).intoArray(y, BEGIN + b);
      upper += upperStep;
      lower += lowerStep;
      upperStep = LANES - upperStep;
      lowerStep = LANES - lowerStep;
    }
    fromArray(SPECIES, p, lower - (LANES - lowerStep)).fma(x1, y0).intoArray(y, BEGIN + a);
    FloatVector last = t1.fma(t1.neg(), s1.fma(s1.neg(), r1.fma(r1.neg(), q1.fma(q1.neg(), fromArray(SPECIES, p, lower)))));
    last.intoArray(p, lower);
    last.fma(x1, y1).intoArray(y, BEGIN + a + LANES);
  }

  /** The last of an odd number of rows. */
  private static void applyToLastRow(float[] p, int shift, int n, float[] pending, int at, int row, int lane) {
    int element = shift + FloatPackedKernel.index(n, row, 0) + lane;
    int step = PackedTriangle.toOddColumn(n, row) * LANES;
    for (int b = lane; b < n * LANES; b += LANES) {
      FloatVector value = fromArray(SPECIES, p, element);
      for (int q = at; q < at + PENDING_STEPS * n * LANES; q += n * LANES) {
        value = fromArray(SPECIES, pending, q + row * LANES + lane).neg().fma(fromArray(SPECIES, pending, q + b), value);
      }
      value.intoArray(p, element);
      element += step;
      step = LANES - step;
    }
  }

  @Override
  public void columns(float[] p, int shift, int n, float[] pending, int at, int first, int row, int end, float[] columns) {
    if (first + COLUMNS > n) {
      Arrays.fill(columns, 0, (end - row) * WIDTH, 0);
    }
    for (int column = first; column < Math.min(first + COLUMNS, n); column += PackedTriangle.ROWS) {
      if (column == PackedTriangle.pairedRows(n)) {
        copyElements(p, shift, n, pending, at, column, row, end, columns);
      } else {
        for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
          copyTwoColumns(p, shift + lane, n, pending, at + lane, column, row, end, columns);
        }
        if (row <= column && column < end) {
          copyElements(p, shift, n, pending, at, column, row, end, columns);
          copyElements(p, shift, n, pending, at, column + 1, row, end, columns);
        }
      }
    }
  }

  /** Copies two columns whose rows are a pair, except for the elements of this pair at the diagonal. Shift and q include the lane. */
  private static void copyTwoColumns(float[] p, int shift, int n, float[] pending, int q, int column, int row, int end, float[] columns) {
    int r = q + n * LANES;
    int s = r + n * LANES;
    int t = s + n * LANES;
    int own = column * LANES;
    FloatVector minus = FloatVector.broadcast(SPECIES, -1);
    FloatVector q0 = fromArray(SPECIES, pending, q + own).mul(minus);
    FloatVector q1 = fromArray(SPECIES, pending, q + own + LANES).mul(minus);
    FloatVector r0 = fromArray(SPECIES, pending, r + own).mul(minus);
    FloatVector r1 = fromArray(SPECIES, pending, r + own + LANES).mul(minus);
    FloatVector s0 = fromArray(SPECIES, pending, s + own).mul(minus);
    FloatVector s1 = fromArray(SPECIES, pending, s + own + LANES).mul(minus);
    FloatVector t0 = fromArray(SPECIES, pending, t + own).mul(minus);
    FloatVector t1 = fromArray(SPECIES, pending, t + own + LANES).mul(minus);
    int target = column % COLUMNS * LANES - row * WIDTH + shift % LANES;
    for (int a = row; a < Math.min(end, column); a++) {
      int left = shift + FloatPackedKernel.index(n, column, a);
      int right = shift + FloatPackedKernel.index(n, column + 1, a);
      FloatVector qa = fromArray(SPECIES, pending, q + a * LANES);
      FloatVector ra = fromArray(SPECIES, pending, r + a * LANES);
      FloatVector sa = fromArray(SPECIES, pending, s + a * LANES);
      FloatVector ta = fromArray(SPECIES, pending, t + a * LANES);
      t0.fma(ta, s0.fma(sa, r0.fma(ra, q0.fma(qa, fromArray(SPECIES, p, left))))).intoArray(columns, target + a * WIDTH);
      t1.fma(ta, s1.fma(sa, r1.fma(ra, q1.fma(qa, fromArray(SPECIES, p, right))))).intoArray(columns, target + a * WIDTH + LANES);
    }
    for (int a = Math.max(row, column + PackedTriangle.ROWS); a < end; a++) {
      int element = shift + FloatPackedKernel.index(n, a, column);
      int next = element + PackedTriangle.toOddColumn(n, a) * LANES;
      FloatVector qa = fromArray(SPECIES, pending, q + a * LANES);
      FloatVector ra = fromArray(SPECIES, pending, r + a * LANES);
      FloatVector sa = fromArray(SPECIES, pending, s + a * LANES);
      FloatVector ta = fromArray(SPECIES, pending, t + a * LANES);
      t0.fma(ta, s0.fma(sa, r0.fma(ra, q0.fma(qa, fromArray(SPECIES, p, element))))).intoArray(columns, target + a * WIDTH);
      t1.fma(ta, s1.fma(sa, r1.fma(ra, q1.fma(qa, fromArray(SPECIES, p, next))))).intoArray(columns, target + a * WIDTH + LANES);
    }
  }

  /** Copies what {@link #copyTwoColumns} leaves of a column: its two elements at the diagonal, or all if it belongs to no pair. */
  private static void copyElements(float[] p, int shift, int n, float[] pending, int at, int column, int row, int end, float[] columns) {
    boolean paired = column < PackedTriangle.pairedRows(n);
    int from = paired ? column - column % PackedTriangle.ROWS : row;
    int to = paired ? from + PackedTriangle.ROWS : end;
    for (int a = from; a < to; a++) {
      int element = shift + FloatPackedKernel.index(n, Math.max(a, column), Math.min(a, column));
      int target = (a - row) * WIDTH + column % COLUMNS * LANES;
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        FloatVector value = fromArray(SPECIES, p, element + lane);
        for (int q = at + lane; q < at + PENDING_STEPS * n * LANES; q += n * LANES) {
          value = fromArray(SPECIES, pending, q + column * LANES).neg().fma(fromArray(SPECIES, pending, q + a * LANES), value);
        }
        value.intoArray(columns, target + lane);
      }
    }
  }

  @Override
  public void defer(int n, float[] x, float[] y, float[] pending, int at, float[] scales) {
    FloatVector one = FloatVector.broadcast(SPECIES, 1);
    for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
      FloatVector sum = one;
      FloatVector next = one;
      for (int b = lane; b < n * LANES; b += LANES) {
        sum = fromArray(SPECIES, x, BEGIN + b).fma(fromArray(SPECIES, y, BEGIN + b), sum);
        next = fromArray(SPECIES, x, BEGIN + NEXT + b).fma(fromArray(SPECIES, y, BEGIN + NEXT + b), next);
      }
      FloatVector scale = one.div(sum).sqrt();
      FloatVector nextScale = one.div(next).sqrt();
      nextScale.intoArray(scales, lane + NEXT);
      scale.intoArray(scales, lane);
      for (int b = lane; b < n * LANES; b += LANES) {
        fromArray(SPECIES, y, BEGIN + b).mul(scale).intoArray(pending, at + b);
        if (NEXT > 0) {
          fromArray(SPECIES, y, BEGIN + NEXT + b).mul(nextScale).intoArray(pending, at + b + NEXT);
        }
      }
    }
  }
}
