package io.entrain.random;

/**
 * Pairs of standard normal numbers from pairs of 32-bit integers, by the Box-Muller transform. Logarithm, sine and cosine are polynomials
 * (error below 1e-11) instead of library functions, so that the result is the same on every machine. There are no branches that depend on
 * the data.
 */
final class BoxMuller {
  static final double TWO_TO_MINUS_32 = 0x1p-32;
  static final double LN2 = 0.6931471805599453;
  static final double HALF_PI = 1.5707963267948966;
  static final double SQRT_HALF = 0.7071067811865476;

  private static final int SIGN_BIT = 63;

  private BoxMuller() {}

  /**
   * Transforms {@code bits[2i], bits[2i+1]} into {@code out[2i], out[2i+1]}.
   *
   * @param bits uniform 32-bit integers; not modified
   * @param count number of values, even
   * @param out standard normal numbers; written from 0 to count-1
   */
  static void transform(int[] bits, int count, double[] out) {
    for (int i = 0; i < count; i += 2) {
      double uniform = ((bits[i] & 0xFFFFFFFFL) + 0.5) * TWO_TO_MINUS_32;
      double radius = Math.sqrt(-2 * ln(uniform));
      double quarterTurns = bits[i + 1] * (4 * TWO_TO_MINUS_32);
      double quadrant = Math.rint(quarterTurns);
      double angle = (quarterTurns - quadrant) * HALF_PI;
      long sine = Double.doubleToRawLongBits(sin(angle));
      long cosine = Double.doubleToRawLongBits(cos(angle));
      long turn = (int) quadrant & 3;
      long exchange = (sine ^ cosine) & -(turn & 1); // odd quadrants exchange both; a processor would mispredict a branch
      out[i] = radius * Double.longBitsToDouble(cosine ^ exchange ^ ((turn ^ turn >>> 1) << SIGN_BIT));
      out[i + 1] = radius * Double.longBitsToDouble(sine ^ exchange ^ (turn >>> 1 << SIGN_BIT));
    }
  }

  /** Natural logarithm of a positive normal number, by the series of artanh. */
  static double ln(double x) {
    long bits = Double.doubleToRawLongBits(x);
    int exponent = (int) (bits >>> 52) - 1022;
    long mantissa = (bits & 0x000FFFFFFFFFFFFFL) | 0x3FE0000000000000L;
    long low = (mantissa - Double.doubleToRawLongBits(SQRT_HALF)) >>> SIGN_BIT; // 1 if the mantissa is doubled
    double m = Double.longBitsToDouble(mantissa + (low << 52));
    int e = exponent - (int) low;
    double s = (m - 1) / (m + 1);
    double z = s * s;
    double series = 1.0 / 15;
    series = Math.fma(series, z, 1.0 / 13);
    series = Math.fma(series, z, 1.0 / 11);
    series = Math.fma(series, z, 1.0 / 9);
    series = Math.fma(series, z, 1.0 / 7);
    series = Math.fma(series, z, 1.0 / 5);
    series = Math.fma(series, z, 1.0 / 3);
    series = Math.fma(series, z, 1.0);
    return Math.fma(e, LN2, 2 * s * series);
  }

  /** Sine of an angle between -pi/4 and pi/4. */
  static double sin(double x) {
    double z = x * x;
    double series = -1.0 / 39916800;
    series = Math.fma(series, z, 1.0 / 362880);
    series = Math.fma(series, z, -1.0 / 5040);
    series = Math.fma(series, z, 1.0 / 120);
    series = Math.fma(series, z, -1.0 / 6);
    return Math.fma(series * z, x, x);
  }

  /** Cosine of an angle between -pi/4 and pi/4. */
  static double cos(double x) {
    double z = x * x;
    double series = 1.0 / 479001600;
    series = Math.fma(series, z, -1.0 / 3628800);
    series = Math.fma(series, z, 1.0 / 40320);
    series = Math.fma(series, z, -1.0 / 720);
    series = Math.fma(series, z, 1.0 / 24);
    series = Math.fma(series, z, -0.5);
    return Math.fma(series, z, 1.0);
  }
}
