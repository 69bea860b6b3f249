package io.entrain.engine.linalg;

/**
 * Where the data of an array begin, so that vectors do not cross cache lines. The launcher aligns objects to cache lines ({@code
 * -XX:ObjectAlignmentInBytes=64}), and the header of an array takes 16 bytes, so the rest of the first line is left unused. If a JVM aligns
 * objects differently, only the speed changes.
 */
public final class CacheLine {
  public static final int BYTES = 64;
  private static final int ARRAY_HEADER = 16;

  /** Bytes from the first element of an array to the next cache line. */
  public static final int BYTES_AFTER_HEADER = BYTES - ARRAY_HEADER;

  private CacheLine() {}
}
