package io.entrain.engine.synapse;

import io.entrain.engine.linalg.CacheLine;

/**
 * Lengths of arrays that are allocated one after another and read together. A cache selects the place of a value by the low twelve bits of
 * its address. Arrays that start at the same low bits therefore evict each other, and loads from one wait for stores to another. This
 * happens if the size of the arrays is a multiple of 4 KiB: 2048 neurons in single precision then take longer than 3000.
 */
final class ArraySpacing {
  private static final int PAGE = 4096;
  private static final int HEADER = 16;

  /**
   * Distance from the start of one array to the start of the next, modulo the page size. Ten arrays then start in different cache lines.
   */
  private static final int DISTANCE = 6 * CacheLine.BYTES;

  private ArraySpacing() {}

  /** Smallest length, at least {@code size}, with which arrays of elements of {@code bytes} bytes keep this distance. */
  static int length(int size, int bytes) {
    int beyondPage = (size * bytes + HEADER) % PAGE;
    return size + Math.floorMod(DISTANCE - beyondPage, PAGE) / bytes;
  }
}
