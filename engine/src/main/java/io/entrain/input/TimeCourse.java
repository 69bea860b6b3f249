package io.entrain.input;

/**
 * How a trial current changes within a trial: it is the sum of a constant and of an Ornstein-Uhlenbeck process.
 *
 * @param constantShare the fraction of its variance that the constant has
 * @param tauMs the time constant of the process
 */
public record TimeCourse(double constantShare, double tauMs) {
  /** Currents that do not change within a trial. */
  public static final TimeCourse CONSTANT = new TimeCourse(1, 0);

  public boolean isConstant() {
    return constantShare == 1;
  }

  /** The fraction of the variance that is left in the mean over a window. */
  public double varianceInWindow(double windowMs) {
    double ratio = tauMs / windowMs;
    return constantShare + (1 - constantShare) * 2 * ratio * (1 + ratio * StrictMath.expm1(-1 / ratio));
  }
}
