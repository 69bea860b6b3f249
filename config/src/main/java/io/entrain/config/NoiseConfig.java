package io.entrain.config;

/** White noise: where it enters and its strength {@code sig} (0: none). */
public record NoiseConfig(NoiseModel model, NeuronValues sig) {
  /** Whether {@code sig} is given as a single 0 for all neurons. */
  public boolean isZero() {
    return sig instanceof NeuronValues.Uniform(double value) && value == 0;
  }
}
