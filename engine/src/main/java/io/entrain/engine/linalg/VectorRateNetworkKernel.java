package io.entrain.engine.linalg;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link RateNetworkKernel} with the Vector API. The sums of four rows and two vectors stay in registers during a product. */
final class VectorRateNetworkKernel implements RateNetworkKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LENGTH = SPECIES.length();

  @Override
  public void addProduct(DenseRows a, int row, int from, int to, DenseRows b, DenseRows sums, int sumRow) {
    int columns = b.stride();
    for (int column = 0; column < columns; column += 2 * LENGTH) {
      addTile(a.values(), a.at(row) + from, a.stride(), 1, to - from, b, b.at(from) + column, sums.values(), sums.at(sumRow) + column,
          column + LENGTH < columns ? LENGTH : 0);
    }
  }

  @Override
  public void addTransposedProduct(DenseRows a, int first, int end, int from, int to, DenseRows b, DenseRows sums) {
    int columns = b.stride();
    for (int i = first; i < end; i += TRIALS) {
      for (int column = 0; column < columns; column += 2 * LENGTH) {
        addTile(a.values(), a.at(from) + i, 1, a.stride(), to - from, b, b.at(from) + column, sums.values(), sums.at(i) + column,
            column + LENGTH < columns ? LENGTH : 0);
      }
    }
  }

  /** {@code second}: the distance of the second vector. If a row ends after the first one, it is 0, and the first is computed twice. */
  private static void addTile(
      float[] a, int aAt, int rowStep, int depthStep, int depth, DenseRows matrix, int bAt, float[] sums, int at, int second) {
    float[] b = matrix.values();
    int stride = matrix.stride();
    FloatVector s00 = FloatVector.fromArray(SPECIES, sums, at);
    FloatVector s01 = FloatVector.fromArray(SPECIES, sums, at + second);
    FloatVector s10 = FloatVector.fromArray(SPECIES, sums, at + stride);
    FloatVector s11 = FloatVector.fromArray(SPECIES, sums, at + stride + second);
    FloatVector s20 = FloatVector.fromArray(SPECIES, sums, at + 2 * stride);
    FloatVector s21 = FloatVector.fromArray(SPECIES, sums, at + 2 * stride + second);
    FloatVector s30 = FloatVector.fromArray(SPECIES, sums, at + 3 * stride);
    FloatVector s31 = FloatVector.fromArray(SPECIES, sums, at + 3 * stride + second);
    for (int k = 0, i = aAt, j = bAt; k < depth; k++, i += depthStep, j += stride) {
      FloatVector left = FloatVector.fromArray(SPECIES, b, j);
      FloatVector right = FloatVector.fromArray(SPECIES, b, j + second);
      FloatVector factor = FloatVector.broadcast(SPECIES, a[i]);
      s00 = left.fma(factor, s00);
      s01 = right.fma(factor, s01);
      factor = FloatVector.broadcast(SPECIES, a[i + rowStep]);
      s10 = left.fma(factor, s10);
      s11 = right.fma(factor, s11);
      factor = FloatVector.broadcast(SPECIES, a[i + 2 * rowStep]);
      s20 = left.fma(factor, s20);
      s21 = right.fma(factor, s21);
      factor = FloatVector.broadcast(SPECIES, a[i + 3 * rowStep]);
      s30 = left.fma(factor, s30);
      s31 = right.fma(factor, s31);
    }
    s00.intoArray(sums, at);
    s01.intoArray(sums, at + second);
    s10.intoArray(sums, at + stride);
    s11.intoArray(sums, at + stride + second);
    s20.intoArray(sums, at + 2 * stride);
    s21.intoArray(sums, at + 2 * stride + second);
    s30.intoArray(sums, at + 3 * stride);
    s31.intoArray(sums, at + 3 * stride + second);
  }

  @Override
  public void advance(Units units, int normal, DenseRows currents, DenseRows states, DenseRows slopes, int row, DenseRows rateSums) {
    float[] fractions = currents.values();
    float[] rises = slopes.values();
    lookUp(units, fractions, currents.at(0), rises, slopes.at(row));
    float gained = 1 - units.kept();
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int unit = 0; unit < UNITS; unit += LENGTH) {
        int own = currents.at(trial) + unit;
        int slope = slopes.at(row + trial) + unit;
        FloatVector root = FloatVector.fromArray(SPECIES, fractions, own);
        FloatVector noisy = FloatVector.fromArray(SPECIES, units.normals(), normal + trial * UNITS + unit)
            .fma(FloatVector.broadcast(SPECIES, units.noise()), root);
        FloatVector rate = root.mul(noisy);
        FloatVector.fromArray(SPECIES, states.values(), states.at(row + trial) + unit)
            .fma(FloatVector.broadcast(SPECIES, units.kept()), rate.mul(gained))
            .intoArray(states.values(), states.at(row + TRIALS + trial) + unit);
        root.add(noisy).mul(FloatVector.fromArray(SPECIES, rises, slope)).mul(gained * units.scale()).intoArray(rises, slope);
        FloatVector.fromArray(SPECIES, rateSums.values(), own).add(rate).intoArray(rateSums.values(), own);
        FloatVector.zero(SPECIES).intoArray(fractions, own);
      }
    }
  }

  /** Replaces the currents by their roots, and writes the rise of the table at each. */
  private static void lookUp(Units units, float[] currents, int first, float[] rises, int firstRise) {
    float[] roots = units.roots();
    FloatVector last = FloatVector.broadcast(SPECIES, roots.length - 2);
    for (int i = first; i < first + TRIALS * UNITS; i += LENGTH) {
      FloatVector place = FloatVector.fromArray(SPECIES, currents, i).fma(units.scale(), units.shift());
      FloatVector.zero(SPECIES).blend(place.min(last), place.compare(VectorOperators.GT, 0)).intoArray(currents, i);
    }
    for (int i = 0; i < TRIALS * UNITS; i++) {
      float place = currents[first + i];
      int lower = (int) place;
      float rise = roots[lower + 1] - roots[lower];
      currents[first + i] = Math.fma(place - lower, rise, roots[lower]);
      rises[firstRise + i] = rise;
    }
  }

  @Override
  public void retreat(float kept, DenseRows errors, DenseRows pressure, DenseRows slopes, int row) {
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int unit = 0; unit < UNITS; unit += LENGTH) {
        int slope = slopes.at(row + trial) + unit;
        FloatVector error = FloatVector.fromArray(SPECIES, errors.values(), errors.at(trial) + unit);
        error.add(FloatVector.fromArray(SPECIES, pressure.values(), pressure.at(0) + unit))
            .mul(FloatVector.fromArray(SPECIES, slopes.values(), slope)).intoArray(slopes.values(), slope);
        error.mul(kept).intoArray(errors.values(), errors.at(trial) + unit);
      }
    }
  }
}
