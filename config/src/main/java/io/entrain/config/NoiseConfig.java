package io.entrain.config;

/** White noise: where it enters, its strength {@code sig} (0: none), and how its numbers are drawn. */
public record NoiseConfig(NoiseModel model, NeuronValues sig, NoiseGenerator generator) {
  /** Whether {@code sig} is given as a single 0 for all neurons. */
  public boolean isZero() {
    return sig instanceof NeuronValues.Uniform(double value) && value == 0;
  }
}
