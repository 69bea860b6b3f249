package io.entrain.engine.linalg;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link SparseProductKernel} with the Vector API. Up to eight vectors of sums stay in registers while the entries of a row are added. */
final class VectorSparseProductKernel implements SparseProductKernel {
  private static final VectorSpecies<Double> SPECIES = DoubleLanes.SPECIES;
  private static final int LENGTH = SPECIES.length();
  /** Whether a row of the tile is longer than four vectors. */
  private static final boolean EIGHT = 4 * LENGTH < COLUMNS;

  @Override
  public void add(int[] rows, int[] offsets, int[] indices, double[] values, double[] tile, double[] sums) {
    for (int row = 0; row < rows.length; row++) {
      for (int column = 0; column < COLUMNS; column += (EIGHT ? 8 : 4) * LENGTH) {
        addEntries(offsets, rows[row], indices, values, tile, sums, row * COLUMNS + column);
      }
    }
  }

  private static void addEntries(int[] offsets, int row, int[] indices, double[] values, double[] tile, double[] sums, int at) {
    int column = at % COLUMNS;
    DoubleVector a = DoubleVector.fromArray(SPECIES, sums, at);
    DoubleVector b = DoubleVector.fromArray(SPECIES, sums, at + LENGTH);
    DoubleVector c = DoubleVector.fromArray(SPECIES, sums, at + 2 * LENGTH);
    DoubleVector d = DoubleVector.fromArray(SPECIES, sums, at + 3 * LENGTH);
    DoubleVector e = EIGHT ? DoubleVector.fromArray(SPECIES, sums, at + 4 * LENGTH) : a;
    DoubleVector f = EIGHT ? DoubleVector.fromArray(SPECIES, sums, at + 5 * LENGTH) : a;
    DoubleVector g = EIGHT ? DoubleVector.fromArray(SPECIES, sums, at + 6 * LENGTH) : a;
    DoubleVector h = EIGHT ? DoubleVector.fromArray(SPECIES, sums, at + 7 * LENGTH) : a;
    // The products receive the calls, because the compiler knows their class. For the sums it needs a profile, and without one, as after
    // many empty rows, it makes each vector an object.
    for (int entry = offsets[row], end = offsets[row + 1]; entry < end; entry++) {
      int from = indices[entry] * COLUMNS + column;
      DoubleVector value = DoubleVector.broadcast(SPECIES, values[entry]);
      a = DoubleVector.fromArray(SPECIES, tile, from).mul(value).add(a);
      b = DoubleVector.fromArray(SPECIES, tile, from + LENGTH).mul(value).add(b);
      c = DoubleVector.fromArray(SPECIES, tile, from + 2 * LENGTH).mul(value).add(c);
      d = DoubleVector.fromArray(SPECIES, tile, from + 3 * LENGTH).mul(value).add(d);
      if (EIGHT) {
        e = DoubleVector.fromArray(SPECIES, tile, from + 4 * LENGTH).mul(value).add(e);
        f = DoubleVector.fromArray(SPECIES, tile, from + 5 * LENGTH).mul(value).add(f);
        g = DoubleVector.fromArray(SPECIES, tile, from + 6 * LENGTH).mul(value).add(g);
        h = DoubleVector.fromArray(SPECIES, tile, from + 7 * LENGTH).mul(value).add(h);
      }
    }
    a.intoArray(sums, at);
    b.intoArray(sums, at + LENGTH);
    c.intoArray(sums, at + 2 * LENGTH);
    d.intoArray(sums, at + 3 * LENGTH);
    if (EIGHT) {
      e.intoArray(sums, at + 4 * LENGTH);
      f.intoArray(sums, at + 5 * LENGTH);
      g.intoArray(sums, at + 6 * LENGTH);
      h.intoArray(sums, at + 7 * LENGTH);
    }
  }
}
