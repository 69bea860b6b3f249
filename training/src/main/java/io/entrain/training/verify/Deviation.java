package io.entrain.training.verify;

/**
 * Deviation of an array from the expected one: the largest difference relative to the largest expected magnitude.
 *
 * @param relative {@code max |a - b| / max |b|}; infinite if the arrays cannot be compared
 * @param place dataset and index of the largest difference
 * @param detail the two values there, or why the arrays cannot be compared; for messages
 */
record Deviation(double relative, String place, String detail) {
  /** Nothing compared yet. */
  static final Deviation NONE = new Deviation(Double.NaN, "", "");

  /**
   * Compares two arrays of the same shape. NaN equals only NaN, and an infinity equals only itself. If all expected values are 0, all
   * computed values must be 0.
   */
  static Deviation of(double[] actual, CaseArray expected) {
    double[] reference = expected.values();
    if (actual.length != reference.length) {
      return new Deviation(Double.POSITIVE_INFINITY, expected.path(), actual.length + " values instead of " + reference.length);
    }
    double scale = largestMagnitude(reference);
    double largest = 0;
    int at = 0;
    for (int i = 0; i < reference.length; i++) {
      double relative = relative(actual[i], reference[i], scale);
      if (relative > largest) {
        largest = relative;
        at = i;
      }
    }
    String detail = reference.length == 0 ? "" : actual[at] + " instead of " + reference[at];
    return new Deviation(largest, reference.length == 0 ? expected.path() : expected.place(at), detail);
  }

  Deviation larger(Deviation other) {
    return this == NONE || other.relative > relative ? other : this;
  }

  private static double relative(double actual, double expected, double scale) {
    if (actual == expected || Double.isNaN(actual) && Double.isNaN(expected)) {
      return 0;
    }
    double difference = Math.abs(actual - expected);
    return Double.isFinite(difference) && scale > 0 ? difference / scale : Double.POSITIVE_INFINITY;
  }

  private static double largestMagnitude(double[] values) {
    double largest = 0;
    for (double value : values) {
      if (Double.isFinite(value)) {
        largest = Math.max(largest, Math.abs(value));
      }
    }
    return largest;
  }
}
