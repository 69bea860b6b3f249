package io.entrain.engine.linalg;

/** Numbers in half precision (IEEE 754 binary16), as their 16 bits. */
public final class HalfPrecision {
  private HalfPrecision() {}

  public static float value(short half) {
    return Float.float16ToFloat(half);
  }

  /** Rounds to the nearest number, ties to even. */
  public static short round(float value) {
    return Float.floatToFloat16(value);
  }

  /**
   * Rounds to the nearest number, ties to even. The intermediate single-precision number is rounded to odd, which keeps the second rounding
   * correct.
   */
  public static short round(double value) {
    float single = (float) value;
    int bits = Float.floatToRawIntBits(single);
    if (single != value && (bits & 1) == 0 && Float.isFinite(single)) {
      boolean tooSmall = Math.abs((double) single) < Math.abs(value);
      single = Float.intBitsToFloat(tooSmall ? bits + 1 : bits - 1);
    }
    return Float.floatToFloat16(single);
  }
}
