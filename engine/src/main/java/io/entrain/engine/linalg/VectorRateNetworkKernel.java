package io.entrain.engine.linalg;

import static io.entrain.engine.linalg.DenseRows.PANEL;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link RateNetworkKernel} with the Vector API. The sums of four rows and two vectors stay in registers during a product. */
final class VectorRateNetworkKernel implements RateNetworkKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LENGTH = SPECIES.length();

  /** For each unit of each trial: its interval in the table, and the roots at both ends. */
  private final int[] intervals = new int[TRIALS * UNITS];
  private final float[] lowerRoots = new float[TRIALS * UNITS];
  private final float[] upperRoots = new float[TRIALS * UNITS];

  @Override
  public void addProduct(DenseRows a, int row, int from, int to, DenseRows b, DenseRows sums, int sumRow) {
    for (int k = from, end; k < to; k = end) {
      end = Math.min(to, (k & -PANEL) + PANEL);
      for (int column = 0; column < b.columns(); column += 2 * LENGTH) {
        addTile(a.values(), a.at(row, k), b.values(), b.at(k, column), end - k, sums.values(), sums.at(sumRow, column));
      }
    }
  }

  @Override
  public void addTransposedProduct(DenseRows a, int first, int end, int from, int to, DenseRows b, DenseRows sums) {
    for (int column = 0; column < b.columns(); column += 2 * LENGTH) {
      for (int i = first; i < end; i += TRIALS) {
        addTransposedTile(a.values(), a.at(from, i), b.values(), b.at(from, column), to - from, sums.values(), sums.at(i, column));
      }
    }
  }

  private static void addTile(float[] a, int aAt, float[] b, int bAt, int depth, float[] sums, int at) {
    FloatVector s00 = FloatVector.fromArray(SPECIES, sums, at);
    FloatVector s01 = FloatVector.fromArray(SPECIES, sums, at + LENGTH);
    FloatVector s10 = FloatVector.fromArray(SPECIES, sums, at + PANEL);
    FloatVector s11 = FloatVector.fromArray(SPECIES, sums, at + PANEL + LENGTH);
    FloatVector s20 = FloatVector.fromArray(SPECIES, sums, at + 2 * PANEL);
    FloatVector s21 = FloatVector.fromArray(SPECIES, sums, at + 2 * PANEL + LENGTH);
    FloatVector s30 = FloatVector.fromArray(SPECIES, sums, at + 3 * PANEL);
    FloatVector s31 = FloatVector.fromArray(SPECIES, sums, at + 3 * PANEL + LENGTH);
    for (int k = 0; k < depth; k++) {
      FloatVector left = FloatVector.fromArray(SPECIES, b, bAt + k * PANEL);
      FloatVector right = FloatVector.fromArray(SPECIES, b, bAt + k * PANEL + LENGTH);
      FloatVector factor = FloatVector.broadcast(SPECIES, a[aAt + k]);
      s00 = left.fma(factor, s00);
      s01 = right.fma(factor, s01);
      factor = FloatVector.broadcast(SPECIES, a[aAt + k + PANEL]);
      s10 = left.fma(factor, s10);
      s11 = right.fma(factor, s11);
      factor = FloatVector.broadcast(SPECIES, a[aAt + k + 2 * PANEL]);
      s20 = left.fma(factor, s20);
      s21 = right.fma(factor, s21);
      factor = FloatVector.broadcast(SPECIES, a[aAt + k + 3 * PANEL]);
      s30 = left.fma(factor, s30);
      s31 = right.fma(factor, s31);
    }
    s00.intoArray(sums, at);
    s01.intoArray(sums, at + LENGTH);
    s10.intoArray(sums, at + PANEL);
    s11.intoArray(sums, at + PANEL + LENGTH);
    s20.intoArray(sums, at + 2 * PANEL);
    s21.intoArray(sums, at + 2 * PANEL + LENGTH);
    s30.intoArray(sums, at + 3 * PANEL);
    s31.intoArray(sums, at + 3 * PANEL + LENGTH);
  }

  /** The twin of {@link #addTile}. With the distances in {@code a} as arguments, one method for both takes 1.7 times as long. */
  private static void addTransposedTile(float[] a, int aAt, float[] b, int bAt, int depth, float[] sums, int at) {
    FloatVector s00 = FloatVector.fromArray(SPECIES, sums, at);
    FloatVector s01 = FloatVector.fromArray(SPECIES, sums, at + LENGTH);
    FloatVector s10 = FloatVector.fromArray(SPECIES, sums, at + PANEL);
    FloatVector s11 = FloatVector.fromArray(SPECIES, sums, at + PANEL + LENGTH);
    FloatVector s20 = FloatVector.fromArray(SPECIES, sums, at + 2 * PANEL);
    FloatVector s21 = FloatVector.fromArray(SPECIES, sums, at + 2 * PANEL + LENGTH);
    FloatVector s30 = FloatVector.fromArray(SPECIES, sums, at + 3 * PANEL);
    FloatVector s31 = FloatVector.fromArray(SPECIES, sums, at + 3 * PANEL + LENGTH);
    for (int k = 0; k < depth; k++) {
      FloatVector left = FloatVector.fromArray(SPECIES, b, bAt + k * PANEL);
      FloatVector right = FloatVector.fromArray(SPECIES, b, bAt + k * PANEL + LENGTH);
      FloatVector factor = FloatVector.broadcast(SPECIES, a[aAt + k * PANEL]);
      s00 = left.fma(factor, s00);
      s01 = right.fma(factor, s01);
      factor = FloatVector.broadcast(SPECIES, a[aAt + k * PANEL + 1]);
      s10 = left.fma(factor, s10);
      s11 = right.fma(factor, s11);
      factor = FloatVector.broadcast(SPECIES, a[aAt + k * PANEL + 2]);
      s20 = left.fma(factor, s20);
      s21 = right.fma(factor, s21);
      factor = FloatVector.broadcast(SPECIES, a[aAt + k * PANEL + 3]);
      s30 = left.fma(factor, s30);
      s31 = right.fma(factor, s31);
    }
    s00.intoArray(sums, at);
    s01.intoArray(sums, at + LENGTH);
    s10.intoArray(sums, at + PANEL);
    s11.intoArray(sums, at + PANEL + LENGTH);
    s20.intoArray(sums, at + 2 * PANEL);
    s21.intoArray(sums, at + 2 * PANEL + LENGTH);
    s30.intoArray(sums, at + 3 * PANEL);
    s31.intoArray(sums, at + 3 * PANEL + LENGTH);
  }

  @Override
  public void advance(Units units, int normal, DenseRows currents, DenseRows states, DenseRows slopes, int row, DenseRows rateSums) {
    findIntervals(units, currents.values(), currents.at(0, 0));
    lookUp(units.roots());
    advanceTraces(units, normal, currents, states, slopes, row, rateSums);
  }

  /** Replaces each current by its share of its interval. */
  private void findIntervals(Units units, float[] currents, int first) {
    FloatVector scale = FloatVector.broadcast(SPECIES, units.scale());
    FloatVector shift = FloatVector.broadcast(SPECIES, units.shift());
    FloatVector lowest = FloatVector.broadcast(SPECIES, 1);
    FloatVector highest = FloatVector.broadcast(SPECIES, units.roots().length - 2);
    for (int i = 0; i < TRIALS * UNITS; i += LENGTH) {
      FloatVector place = FloatVector.fromArray(SPECIES, currents, first + i).fma(scale, shift);
      place = lowest.blend(place, place.compare(VectorOperators.GT, lowest));
      place = highest.blend(place, place.compare(VectorOperators.LT, highest));
      FloatVector rounded = place.sub(0.5f).add(ROUNDER);
      rounded.reinterpretAsInts().sub(Float.floatToRawIntBits(ROUNDER)).intoArray(intervals, i);
      place.sub(rounded.sub(ROUNDER)).intoArray(currents, first + i);
    }
  }

  /** Gathering vectors is no faster. */
  private void lookUp(float[] roots) {
    for (int i = 0; i < intervals.length; i++) {
      lowerRoots[i] = roots[intervals[i]];
      upperRoots[i] = roots[intervals[i] + 1];
    }
  }

  private void advanceTraces(Units units, int normal, DenseRows shares, DenseRows states, DenseRows slopes, int row, DenseRows rateSums) {
    FloatVector noise = FloatVector.broadcast(SPECIES, units.noise());
    FloatVector kept = FloatVector.broadcast(SPECIES, units.kept());
    float gained = 1 - units.kept();
    float steepness = gained * units.scale();
    int own = shares.at(0, 0);
    int at = states.at(row, 0);
    for (int i = 0; i < TRIALS * UNITS; i += LENGTH) {
      FloatVector lower = FloatVector.fromArray(SPECIES, lowerRoots, i);
      FloatVector rise = FloatVector.fromArray(SPECIES, upperRoots, i).sub(lower);
      FloatVector root = FloatVector.fromArray(SPECIES, shares.values(), own + i).fma(rise, lower);
      FloatVector noisy = FloatVector.fromArray(SPECIES, units.normals(), normal + i).fma(noise, root);
      FloatVector rate = root.mul(noisy);
      FloatVector.fromArray(SPECIES, states.values(), at + i).fma(kept, rate.mul(gained))
          .intoArray(states.values(), at + TRIALS * UNITS + i);
      root.add(noisy).mul(rise).mul(steepness).intoArray(slopes.values(), at + i);
      FloatVector.fromArray(SPECIES, rateSums.values(), own + i).add(rate).intoArray(rateSums.values(), own + i);
      FloatVector.zero(SPECIES).intoArray(shares.values(), own + i);
    }
  }

  @Override
  public void retreat(float kept, DenseRows errors, DenseRows pressure, DenseRows slopes, int row) {
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int unit = 0; unit < UNITS; unit += LENGTH) {
        int slope = slopes.at(row + trial, 0) + unit;
        FloatVector error = FloatVector.fromArray(SPECIES, errors.values(), errors.at(trial, 0) + unit);
        error.add(FloatVector.fromArray(SPECIES, pressure.values(), pressure.at(0, 0) + unit))
            .mul(FloatVector.fromArray(SPECIES, slopes.values(), slope)).intoArray(slopes.values(), slope);
        error.mul(kept).intoArray(errors.values(), errors.at(trial, 0) + unit);
      }
    }
  }
}
