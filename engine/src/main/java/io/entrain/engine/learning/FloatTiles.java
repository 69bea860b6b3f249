// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorSpecies;

/**
 * Transposes tiles of 16 times 16 numbers with the Vector API. A vector that begins 15 i numbers after the top of a column has element i of
 * this column in its lane i, so a column is blended from plain loads. Single numbers and gather instructions take longer.
 */
final class FloatTiles {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int SIZE = LaneLayout.LANES;
  private static final int SKEW = SIZE - 1;

  /** The upper half of each 2, 4, 8 and 16 lanes. */
  private static final VectorMask<Float> OF_TWO = VectorMask.fromLong(SPECIES, 0xAAAA);

  private static final VectorMask<Float> OF_FOUR = VectorMask.fromLong(SPECIES, 0xCCCC);
  private static final VectorMask<Float> OF_EIGHT = VectorMask.fromLong(SPECIES, 0xF0F0);
  private static final VectorMask<Float> OF_SIXTEEN = VectorMask.fromLong(SPECIES, 0xFF00);

  private FloatTiles() {}

  /**
   * Transposes {@code length} numbers from index {@code at}, tile by tile. The tiles of the result are as far apart as these, and their
   * rows {@code stride}.
   */
  static void transpose(float[] from, int at, int length, float[] to, int target, int stride) {
    for (int tile = 0; tile < length; tile += SIZE * SIZE) {
      for (int row = 0; row < SIZE; row += SPECIES.length()) {
        transposeRows(from, at + tile + row * SIZE, to, target + tile + row, stride);
      }
    }
  }

  /** As many rows as a vector has lanes. */
  private static void transposeRows(float[] from, int at, float[] to, int target, int stride) {
    for (int column = 0; column < SIZE; column++) {
      blendSixteen(from, at + column).intoArray(to, target + column * stride);
    }
  }

  private static FloatVector blendSixteen(float[] tile, int at) {
    return SPECIES.length() < 16 ? blendEight(tile, at) : blendEight(tile, at).blend(blendEight(tile, at + 8 * SKEW), OF_SIXTEEN);
  }

  private static FloatVector blendEight(float[] tile, int at) {
    return SPECIES.length() < 8 ? blendFour(tile, at) : blendFour(tile, at).blend(blendFour(tile, at + 4 * SKEW), OF_EIGHT);
  }

  private static FloatVector blendFour(float[] tile, int at) {
    return SPECIES.length() < 4 ? blendTwo(tile, at) : blendTwo(tile, at).blend(blendTwo(tile, at + 2 * SKEW), OF_FOUR);
  }

  private static FloatVector blendTwo(float[] tile, int at) {
    FloatVector first = FloatVector.fromArray(SPECIES, tile, at);
    return SPECIES.length() < 2 ? first : first.blend(FloatVector.fromArray(SPECIES, tile, at + SKEW), OF_TWO);
  }
}
