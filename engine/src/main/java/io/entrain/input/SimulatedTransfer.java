package io.entrain.input;

import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.Locale;

/**
 * A transfer function through the points of a simulation. Between them, the square root of the free rate is linear in the input. The free
 * rate leaves out the dead time after each spike, so it keeps growing where the rate saturates:
 *
 * <pre>1 / rate = dead time + 1 / free rate</pre>
 *
 * <p>The rate is constant below the first point and above the last one.
 *
 * @param inputs mean inputs, strictly ascending, at least two
 * @param ratesHz the rate at each of them, strictly ascending from 0
 */
public record SimulatedTransfer(double[] inputs, double[] ratesHz, double deadTimeMs) implements TransferFunction {
  /** The default cell of a fit has about these rates with the inputs 0 and 1. */
  private static final double RESTING_HZ = 4;
  private static final double THRESHOLD_HZ = 50;

  /** A point must have a higher rate than the one before it by this factor. Smaller increases are noise, or saturation. */
  private static final double MIN_INCREASE = 1.05;

  /**
   * Returns the function through those measurements at which the rate rises. A point with the rate 0 is extrapolated from the first one
   * above 0, and the first one with four times its rate.
   *
   * @param inputs ascending
   * @param measuredHz not all 0
   */
  public static SimulatedTransfer through(double[] inputs, double[] measuredHz, double deadTimeMs) {
    double[] keptInputs = new double[inputs.length + 1];
    double[] keptHz = new double[inputs.length + 1];
    keptInputs[0] = Double.NEGATIVE_INFINITY;
    int last = 0;
    for (int i = 0; i < inputs.length; i++) {
      if (measuredHz[i] > MIN_INCREASE * keptHz[last] && inputs[i] > keptInputs[last]) {
        last++;
        keptInputs[last] = inputs[i];
        keptHz[last] = measuredHz[i];
      }
    }
    int higher = 1;
    while (higher < last && keptHz[higher] < 4 * keptHz[1]) {
      higher++;
    }
    keptInputs[0] = keptInputs[1] - (last == 1
        ? inputs[inputs.length - 1] - inputs[0]
        : (keptInputs[higher] - keptInputs[1]) / (Math.sqrt(keptHz[higher] / keptHz[1]) - 1));
    return new SimulatedTransfer(Arrays.copyOf(keptInputs, last + 1), Arrays.copyOf(keptHz, last + 1), deadTimeMs);
  }

  /** The function of a neuron that needs this much more input for each rate. */
  public SimulatedTransfer shifted(double current) {
    return new SimulatedTransfer(Arrays.stream(inputs).map(input -> input + current).toArray(), ratesHz, deadTimeMs);
  }

  public double highestHz() {
    return ratesHz[ratesHz.length - 1];
  }

  @Override
  public double rate(double mu) {
    int i = interval(inputs, mu);
    double fraction = Math.clamp((mu - inputs[i]) / (inputs[i + 1] - inputs[i]), 0, 1);
    double root = (1 - fraction) * root(ratesHz[i]) + fraction * root(ratesHz[i + 1]);
    return Math.min(highestHz(), rateOfFree(root * root, deadTimeMs));
  }

  @Override
  public double meanInput(double rateHz) {
    if (!(rateHz >= 0 && rateHz <= highestHz())) {
      String rule = "rate = %.5g Hz: must be from 0 to %.5g Hz, the highest rate of this cell in a simulation with constant currents";
      throw new ConfigException(String.format(Locale.ROOT, rule, rateHz, highestHz()));
    }
    double wantedHz = rateHz == 0 ? ZERO_RATE_FLOOR_HZ : rateHz;
    int i = interval(ratesHz, wantedHz);
    double fraction = (root(wantedHz) - root(ratesHz[i])) / (root(ratesHz[i + 1]) - root(ratesHz[i]));
    return inputs[i] + fraction * (inputs[i + 1] - inputs[i]);
  }

  @Override
  public double unit() {
    return meanInput(Math.min(THRESHOLD_HZ, highestHz())) - restingInput();
  }

  @Override
  public double rateAboveRest(double units) {
    return rate(restingInput() + units * unit());
  }

  private double restingInput() {
    return meanInput(Math.min(RESTING_HZ, highestHz() * RESTING_HZ / THRESHOLD_HZ));
  }

  /** The rate of a neuron that has this free rate, Hz. */
  public static double rateOfFree(double freeHz, double deadTimeMs) {
    return freeHz / (1 + freeHz * deadTimeMs / 1000);
  }

  /** The square root of the free rate. */
  private double root(double rateHz) {
    return Math.sqrt(rateHz / (1 - rateHz * deadTimeMs / 1000));
  }

  /** The index of the beginning of the interval that contains a value, or is nearest to it. */
  private static int interval(double[] ascending, double value) {
    int found = Arrays.binarySearch(ascending, value);
    return Math.clamp(found >= 0 ? found : -found - 2, 0, ascending.length - 2);
  }
}
