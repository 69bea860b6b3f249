// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

/**
 * Ends the decay of synaptic currents and of the state of built-in cells. It would otherwise end in subnormal numbers, where rounding keeps
 * it, and with which processors compute many times more slowly. GPUs follow the same rule, see decay.cuh.
 */
public final class FloatDecay {
  /** A variable with a time constant of 30 steps needs this long from {@link #NEGLIGIBLE} to the subnormal numbers of single precision. */
  private static final int PERIOD_STEPS = 512;

  private static final double NEGLIGIBLE = 0x1p-100;

  private FloatDecay() {}

  /** Whether negligible numbers are set to zero at the beginning of this step. */
  public static boolean endsIn(int step) {
    return step % PERIOD_STEPS == 0;
  }

  /** Sets negligible numbers to zero. */
  public static void end(float[] values) {
    for (int i = 0; i < values.length; i++) {
      if (Math.abs(values[i]) < NEGLIGIBLE) {
        values[i] = 0;
      }
    }
  }
}
