package io.entrain.linalg;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link SparseProductKernel} with the Vector API. Four vectors of sums stay in registers while the entries of a row are added. */
final class VectorSparseProductKernel implements SparseProductKernel {
  private static final VectorSpecies<Double> SPECIES = DoubleLanes.SPECIES;
  private static final int LENGTH = SPECIES.length();

  @Override
  public void add(int[] offsets, int[] indices, double[] values, double[] tile, double[] sums) {
    for (int row = 0; row < offsets.length - 1; row++) {
      for (int column = 0; column < COLUMNS; column += 4 * LENGTH) {
        addEntries(offsets, row, indices, values, tile, sums, column);
      }
    }
  }

  private static void addEntries(int[] offsets, int row, int[] indices, double[] values, double[] tile, double[] sums, int column) {
    int at = row * COLUMNS + column;
    DoubleVector a = DoubleVector.fromArray(SPECIES, sums, at);
    DoubleVector b = DoubleVector.fromArray(SPECIES, sums, at + LENGTH);
    DoubleVector c = DoubleVector.fromArray(SPECIES, sums, at + 2 * LENGTH);
    DoubleVector d = DoubleVector.fromArray(SPECIES, sums, at + 3 * LENGTH);
    for (int entry = offsets[row], end = offsets[row + 1]; entry < end; entry++) {
      int from = indices[entry] * COLUMNS + column;
      DoubleVector value = DoubleVector.broadcast(SPECIES, values[entry]);
      a = a.add(DoubleVector.fromArray(SPECIES, tile, from).mul(value));
      b = b.add(DoubleVector.fromArray(SPECIES, tile, from + LENGTH).mul(value));
      c = c.add(DoubleVector.fromArray(SPECIES, tile, from + 2 * LENGTH).mul(value));
      d = d.add(DoubleVector.fromArray(SPECIES, tile, from + 3 * LENGTH).mul(value));
    }
    a.intoArray(sums, at);
    b.intoArray(sums, at + LENGTH);
    c.intoArray(sums, at + 2 * LENGTH);
    d.intoArray(sums, at + 3 * LENGTH);
  }
}
