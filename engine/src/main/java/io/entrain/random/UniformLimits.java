package io.entrain.random;

import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;

/** A limit for the uniform number of each neuron, for {@link UniformField#drawBelow}: its rate times a common factor. */
public final class UniformLimits {
  /** Exceeds the rounding errors of a product in single precision. */
  private static final double ROUNDING_MARGIN = 1 + 0x1p-20;

  private final int neurons;
  private final double factor;

  /** The rates in single precision, padded with -1 to whole vectors. */
  private final float[] roundedRates;

  private RealArray rates;

  /** All neurons have the rate 0. The factor must be positive. */
  public UniformLimits(int neurons, double factor) {
    this.neurons = neurons;
    this.factor = factor;
    rates = new RealArray.Float32(new float[neurons]);
    roundedRates = new float[2 * NormalChunk.padded((neurons + 1) / 2)];
    Arrays.fill(roundedRates, neurons, roundedRates.length, -1);
  }

  /** Sets the rates of all neurons. They must not be modified while they are in use. */
  public void setRates(RealArray values) {
    rates = values;
    if (values instanceof RealArray.Float32(float[] floats)) {
      System.arraycopy(floats, 0, roundedRates, 0, neurons);
      return;
    }
    for (int neuron = 0; neuron < neurons; neuron++) {
      roundedRates[neuron] = (float) values.get(neuron);
    }
  }

  int neurons() {
    return neurons;
  }

  double of(int neuron) {
    return rates.get(neuron) * factor;
  }

  float[] roundedRates() {
    return roundedRates;
  }

  /** If a number is below its limit, its upper 24 bits, as an integer, are at most the rounded rate times this scale. */
  float scale() {
    return (float) (factor * 0x1p24 * ROUNDING_MARGIN);
  }
}
