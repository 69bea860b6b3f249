// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatPackedKernel} with the Vector API. Rows are processed in pairs, as they are stored, so that P is read as one contiguous
 * stream, which the hardware prefetches. A vector of x, of y or of a pending update is loaded once for two vectors of P, and the sums of
 * both rows stay in registers from the first column to the diagonal. If the vectors of the machine are shorter than a batch, a pair of rows
 * is processed once for each part of the batch, while it is in the first-level cache.
 *
 * <p>Indices a and b of inputs include the lane. Three details make the compiled code fast: {@code fromArray} is called directly, because
 * the compiler inlines it even into large methods, but not a wrapper around it; where registers run out, a vector multiplied by -1 is kept
 * in memory, whereas {@code neg} would be repeated in every iteration; and loops with a separate bound, not {@code b <= a}, contain no
 * bounds checks.
 */
final class FloatVectorPackedKernel implements FloatPackedKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;

  @Override
  public void multiply(float[] p, int n, float[] x, float[] y) {
    int paired = PackedTriangle.pairedRows(n);
    for (int a = 0; a < paired; a += PackedTriangle.ROWS) {
      int first = FloatPackedKernel.index(n, a, 0);
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        multiplyTwoRows(p, first - lane, x, y, a * LANES + lane, lane);
      }
    }
    if (paired < n) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        multiplyLastRow(p, FloatPackedKernel.index(n, paired, 0), x, y, paired * LANES + lane, lane);
      }
    }
  }

  /** Rows a and a+1, a pair; column b is at {@code first + 2 b}. */
  private static void multiplyTwoRows(float[] p, int first, float[] x, float[] y, int a, int lane) {
    FloatVector x0 = fromArray(SPECIES, x, BEGIN + a);
    FloatVector x1 = fromArray(SPECIES, x, BEGIN + a + LANES);
    FloatVector y0 = FloatVector.zero(SPECIES);
    FloatVector y1 = y0;
    for (int b = lane; b < a; b += LANES) {
      int element = first + PackedTriangle.ROWS * b;
      FloatVector xb = fromArray(SPECIES, x, BEGIN + b);
      FloatVector p0 = fromArray(SPECIES, p, element);
      FloatVector p1 = fromArray(SPECIES, p, element + LANES);
      y0 = p0.fma(xb, y0);
      y1 = p1.fma(xb, y1);
      p1.fma(x1, p0.fma(x0, fromArray(SPECIES, y, BEGIN + b))).intoArray(y, BEGIN + b);
    }
    int corner = first + PackedTriangle.ROWS * a;
    FloatVector p10 = fromArray(SPECIES, p, corner + LANES);
    p10.fma(x1, fromArray(SPECIES, p, corner).fma(x0, y0)).intoArray(y, BEGIN + a);
    fromArray(SPECIES, p, corner + 2 * LANES).fma(x1, p10.fma(x0, y1)).intoArray(y, BEGIN + a + LANES);
  }

  /** Row a, the last of an odd number of rows; column b is at {@code row + b}. The loop includes column a, see {@link #applyToTwoRows}. */
  private static void multiplyLastRow(float[] p, int row, float[] x, float[] y, int a, int lane) {
    FloatVector xa = fromArray(SPECIES, x, BEGIN + a);
    FloatVector ya = FloatVector.zero(SPECIES);
    for (int b = lane; b < a + LANES; b += LANES) {
      FloatVector value = fromArray(SPECIES, p, row + b);
      ya = value.fma(fromArray(SPECIES, x, BEGIN + b), ya);
      value.fma(xa, fromArray(SPECIES, y, BEGIN + b)).intoArray(y, BEGIN + b);
    }
    ya.intoArray(y, BEGIN + a);
  }

  @Override
  public void subtractPending(int n, float[] pending, int at, int steps, float[] x, float[] y) {
    int length = n * LANES;
    for (int step = 0; step + 1 < steps; step += 2) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        subtractTwo(pending, at + step * length, length, x, y, lane);
      }
    }
    for (int lane = 0; steps % 2 == 1 && lane < LANES; lane += SPECIES.length()) {
      subtractOne(pending, at + (steps - 1) * length, length, x, y, lane);
    }
  }

  private static void subtractOne(float[] pending, int q, int length, float[] x, float[] y, int lane) {
    FloatVector sum = FloatVector.zero(SPECIES);
    for (int b = lane; b < length; b += LANES) {
      sum = fromArray(SPECIES, pending, q + b).fma(fromArray(SPECIES, x, BEGIN + b), sum);
    }
    sum = sum.neg();
    for (int b = lane; b < length; b += LANES) {
      sum.fma(fromArray(SPECIES, pending, q + b), fromArray(SPECIES, y, BEGIN + b)).intoArray(y, BEGIN + b);
    }
  }

  private static void subtractTwo(float[] pending, int q, int length, float[] x, float[] y, int lane) {
    FloatVector first = FloatVector.zero(SPECIES);
    FloatVector second = first;
    for (int b = lane; b < length; b += LANES) {
      FloatVector xb = fromArray(SPECIES, x, BEGIN + b);
      first = fromArray(SPECIES, pending, q + b).fma(xb, first);
      second = fromArray(SPECIES, pending, q + length + b).fma(xb, second);
    }
    first = first.neg();
    second = second.neg();
    for (int b = lane; b < length; b += LANES) {
      second
          .fma(
              fromArray(SPECIES, pending, q + length + b),
              first.fma(fromArray(SPECIES, pending, q + b), fromArray(SPECIES, y, BEGIN + b)))
          .intoArray(y, BEGIN + b);
    }
  }

  @Override
  public void applyPendingAndMultiply(float[] p, int n, float[] pending, int at, float[] x, float[] y) {
    int length = n * LANES;
    int paired = PackedTriangle.pairedRows(n);
    for (int a = 0; a < paired; a += PackedTriangle.ROWS) {
      int first = FloatPackedKernel.index(n, a, 0);
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        applyToTwoRows(p, first - lane, pending, at, length, x, y, a * LANES + lane, lane);
      }
    }
    if (paired < n) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        applyToLastRow(p, FloatPackedKernel.index(n, paired, 0), pending, at, length, x, y, paired * LANES + lane, lane);
      }
    }
  }

  /**
   * Rows a and a+1, a pair; column b is at {@code first + 2 b}. The loop includes column a of both rows, which also writes an intermediate
   * value to y[a]; the sum of row a replaces it.
   */
  private static void applyToTwoRows(
      float[] p, int first, float[] pending, int q, int length, float[] x, float[] y, int a, int lane) {
    int r = q + length;
    int s = r + length;
    int t = s + length;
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
    for (int b = lane; b < a + LANES; b += LANES) {
      int element = first + PackedTriangle.ROWS * b;
      FloatVector qb = fromArray(SPECIES, pending, q + b);
      FloatVector rb = fromArray(SPECIES, pending, r + b);
      FloatVector sb = fromArray(SPECIES, pending, s + b);
      FloatVector tb = fromArray(SPECIES, pending, t + b);
      FloatVector xb = fromArray(SPECIES, x, BEGIN + b);
      FloatVector p0 = t0.fma(tb, s0.fma(sb, r0.fma(rb, q0.fma(qb, fromArray(SPECIES, p, element)))));
      FloatVector p1 = t1.fma(tb, s1.fma(sb, r1.fma(rb, q1.fma(qb, fromArray(SPECIES, p, element + LANES)))));
      p0.intoArray(p, element);
      p1.intoArray(p, element + LANES);
      y0 = p0.fma(xb, y0);
      y1 = p1.fma(xb, y1);
      p1.fma(x1, p0.fma(x0, fromArray(SPECIES, y, BEGIN + b))).intoArray(y, BEGIN + b);
    }
    int corner = first + PackedTriangle.ROWS * a + LANES;
    FloatVector two = r1.fma(
        fromArray(SPECIES, pending, r + a + LANES),
        q1.fma(fromArray(SPECIES, pending, q + a + LANES), fromArray(SPECIES, p, corner + LANES)));
    FloatVector p11 =
        t1.fma(fromArray(SPECIES, pending, t + a + LANES), s1.fma(fromArray(SPECIES, pending, s + a + LANES), two));
    p11.intoArray(p, corner + LANES);
    fromArray(SPECIES, p, corner).fma(x1, y0).intoArray(y, BEGIN + a);
    p11.fma(x1, y1).intoArray(y, BEGIN + a + LANES);
  }

  /** Row a, the last of an odd number of rows; column b is at {@code row + b}. The loop includes column a, see {@link #applyToTwoRows}. */
  private static void applyToLastRow(
      float[] p, int row, float[] pending, int q, int length, float[] x, float[] y, int a, int lane) {
    int r = q + length;
    int s = r + length;
    int t = s + length;
    FloatVector minus = FloatVector.broadcast(SPECIES, -1);
    FloatVector qa = fromArray(SPECIES, pending, q + a).mul(minus);
    FloatVector ra = fromArray(SPECIES, pending, r + a).mul(minus);
    FloatVector sa = fromArray(SPECIES, pending, s + a).mul(minus);
    FloatVector ta = fromArray(SPECIES, pending, t + a).mul(minus);
    FloatVector xa = fromArray(SPECIES, x, BEGIN + a);
    FloatVector ya = FloatVector.zero(SPECIES);
    for (int b = lane; b < a + LANES; b += LANES) {
      FloatVector two = ra.fma(
          fromArray(SPECIES, pending, r + b),
          qa.fma(fromArray(SPECIES, pending, q + b), fromArray(SPECIES, p, row + b)));
      FloatVector value =
          ta.fma(fromArray(SPECIES, pending, t + b), sa.fma(fromArray(SPECIES, pending, s + b), two));
      value.intoArray(p, row + b);
      ya = value.fma(fromArray(SPECIES, x, BEGIN + b), ya);
      value.fma(xa, fromArray(SPECIES, y, BEGIN + b)).intoArray(y, BEGIN + b);
    }
    ya.intoArray(y, BEGIN + a);
  }

  @Override
  public void addOuterProduct(float[] p, int n, float[] x, float[] factors) {
    int paired = PackedTriangle.pairedRows(n);
    for (int a = 0; a < paired; a += PackedTriangle.ROWS) {
      int first = FloatPackedKernel.index(n, a, 0);
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        addToTwoRows(p, first - lane, x, factors, a * LANES + lane, lane);
      }
    }
    if (paired < n) {
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        addToLastRow(p, FloatPackedKernel.index(n, paired, 0), x, factors, paired * LANES + lane, lane);
      }
    }
  }

  /** Rows a and a+1, a pair; column b is at {@code first + 2 b}. The loop includes column a of both rows. */
  private static void addToTwoRows(float[] p, int first, float[] x, float[] factors, int a, int lane) {
    FloatVector factor = fromArray(SPECIES, factors, lane);
    FloatVector x1 = fromArray(SPECIES, x, BEGIN + a + LANES);
    FloatVector f0 = factor.mul(fromArray(SPECIES, x, BEGIN + a));
    FloatVector f1 = factor.mul(x1);
    for (int b = lane; b < a + LANES; b += LANES) {
      int element = first + PackedTriangle.ROWS * b;
      FloatVector xb = fromArray(SPECIES, x, BEGIN + b);
      f0.fma(xb, fromArray(SPECIES, p, element)).intoArray(p, element);
      f1.fma(xb, fromArray(SPECIES, p, element + LANES)).intoArray(p, element + LANES);
    }
    int corner = first + PackedTriangle.ROWS * (a + LANES);
    f1.fma(x1, fromArray(SPECIES, p, corner)).intoArray(p, corner);
  }

  /** Row a, the last of an odd number of rows; column b is at {@code row + b}. The loop includes column a. */
  private static void addToLastRow(float[] p, int row, float[] x, float[] factors, int a, int lane) {
    FloatVector factor = fromArray(SPECIES, factors, lane).mul(fromArray(SPECIES, x, BEGIN + a));
    for (int b = lane; b < a + LANES; b += LANES) {
      factor.fma(fromArray(SPECIES, x, BEGIN + b), fromArray(SPECIES, p, row + b)).intoArray(p, row + b);
    }
  }

  @Override
  public void columns(float[] p, int n, float[] pending, int at, int first, int row, int end, float[] columns) {
    if (first + COLUMNS > n) {
      Arrays.fill(columns, 0, (end - row) * WIDTH, 0);
    }
    for (int column = first; column < Math.min(first + COLUMNS, n); column += PackedTriangle.ROWS) {
      if (column == PackedTriangle.pairedRows(n)) {
        copyElements(p, n, pending, at, column, row, end, columns, row);
      } else {
        for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
          copyTwoColumns(p, n, pending, at + lane, column, row, end, columns, lane);
        }
        if (row <= column && column < end) {
          copyElements(p, n, pending, at, column, column, column + PackedTriangle.ROWS, columns, row);
          copyElements(p, n, pending, at, column + 1, column, column + PackedTriangle.ROWS, columns, row);
        }
      }
    }
  }

  /** Copies two columns whose rows are a pair, except for the elements of this pair at the diagonal. Above it, both alternate. */
  private static void copyTwoColumns(
      float[] p, int n, float[] pending, int q, int column, int row, int end, float[] columns, int lane) {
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
    int target = column % COLUMNS * LANES - row * WIDTH + lane;
    int above = FloatPackedKernel.index(n, column, 0) + lane;
    for (int a = row; a < Math.min(end, column); a++) {
      int pair = above + a * PackedTriangle.ROWS * LANES;
      FloatVector qa = fromArray(SPECIES, pending, q + a * LANES);
      FloatVector ra = fromArray(SPECIES, pending, r + a * LANES);
      FloatVector sa = fromArray(SPECIES, pending, s + a * LANES);
      FloatVector ta = fromArray(SPECIES, pending, t + a * LANES);
      t0.fma(ta, s0.fma(sa, r0.fma(ra, q0.fma(qa, fromArray(SPECIES, p, pair))))).intoArray(columns, target + a * WIDTH);
      t1.fma(ta, s1.fma(sa, r1.fma(ra, q1.fma(qa, fromArray(SPECIES, p, pair + LANES))))).intoArray(columns, target + a * WIDTH + LANES);
    }
    int paired = PackedTriangle.pairedRows(n);
    for (int a = Math.max(row, column + PackedTriangle.ROWS); a < end; a++) {
      int element = FloatPackedKernel.index(n, a, column) + lane;
      int next = element + (a < paired ? PackedTriangle.ROWS : 1) * LANES;
      FloatVector qa = fromArray(SPECIES, pending, q + a * LANES);
      FloatVector ra = fromArray(SPECIES, pending, r + a * LANES);
      FloatVector sa = fromArray(SPECIES, pending, s + a * LANES);
      FloatVector ta = fromArray(SPECIES, pending, t + a * LANES);
      t0.fma(ta, s0.fma(sa, r0.fma(ra, q0.fma(qa, fromArray(SPECIES, p, element))))).intoArray(columns, target + a * WIDTH);
      t1.fma(ta, s1.fma(sa, r1.fma(ra, q1.fma(qa, fromArray(SPECIES, p, next))))).intoArray(columns, target + a * WIDTH + LANES);
    }
  }

  /** Copies the elements of a column from one row to another. {@code row}: first row in {@code columns}. */
  private static void copyElements(
      float[] p, int n, float[] pending, int at, int column, int from, int to, float[] columns, int row) {
    for (int a = from; a < to; a++) {
      int element = FloatPackedKernel.index(n, Math.max(a, column), Math.min(a, column));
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
  public void defer(int n, float[] x, float[] y, float[] pending, int at) {
    for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
      FloatVector sum = FloatVector.broadcast(SPECIES, 1);
      for (int b = lane; b < n * LANES; b += LANES) {
        sum = fromArray(SPECIES, x, BEGIN + b).fma(fromArray(SPECIES, y, BEGIN + b), sum);
      }
      FloatVector scale = FloatVector.broadcast(SPECIES, 1).div(sum).sqrt();
      for (int b = lane; b < n * LANES; b += LANES) {
        fromArray(SPECIES, y, BEGIN + b).mul(scale).intoArray(pending, at + b);
      }
    }
  }
}
