package io.entrain.cell;

/** The exponential function of many numbers, with the same bits on every machine. */
final class ExponentialKernel {
  private static final float LOG2_E = 1.442695f;

  /** ln 2 is the sum of both. The first has few digits, so that its multiples are exact. */
  private static final float LN2_HIGH = 0.693359375f;

  private static final float LN2_LOW = -2.1219444e-4f;

  /** Adding 1.5 times 2^23 rounds to a whole number, which is then in the last bits of the sum. */
  private static final float ROUNDER = 0x1.8p23f;

  private static final int EXPONENT_BIAS = 127;
  private static final int FRACTION_BITS = 23;

  private ExponentialKernel() {}

  /**
   * exp(x) = 2^k exp(r), with the whole number k that is nearest to x / ln 2, and the Taylor series of exp(r). The result is 0 below -87.7,
   * and infinite above 88.4. The JIT compiler vectorises the first two loops, but no loop that reads the bits of a number.
   *
   * @param x is overwritten; must be neither of the other arrays, which can be the same
   */
  static void exp(float[] argument, float[] x, float[] result, int count) {
    for (int i = 0; i < count; i++) {
      x[i] = Math.min(Math.max(argument[i], -88f), 89f);
    }
    for (int i = 0; i < count; i++) {
      float k = Math.fma(x[i], LOG2_E, ROUNDER) - ROUNDER;
      float r = Math.fma(k, -LN2_LOW, Math.fma(k, -LN2_HIGH, x[i]));
      float series = Math.fma(r, Math.fma(r, Math.fma(r, Math.fma(r, 1f / 5040, 1f / 720), 1f / 120), 1f / 24), 1f / 6);
      result[i] = Math.fma(r, Math.fma(r, Math.fma(r, series, 0.5f), 1f), 1f);
    }
    for (int i = 0; i < count; i++) {
      result[i] *= Float.intBitsToFloat((Float.floatToRawIntBits(Math.fma(x[i], LOG2_E, ROUNDER)) + EXPONENT_BIAS) << FRACTION_BITS);
    }
  }

  /** The same in double precision, where accuracy matters more than speed. */
  static void exp(double[] argument, double[] x, double[] result, int count) {
    for (int i = 0; i < count; i++) {
      result[i] = StrictMath.exp(argument[i]);
    }
  }
}
