// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

/** The spike traces r of the plastic inputs of a range of neurons, batch by batch. Not thread-safe. */
public sealed interface FloatInputTraces permits FloatGatheredTraces, FloatChangedTraces {
  /**
   * Begins an update, in which {@link #of} must be called once for each batch.
   *
   * @param traces spike traces of all neurons, and a zero; must not change during the update
   */
  void begin(float[] traces);

  /** The traces of the inputs of a batch, a vector of {@link FloatPackedKernel}. Valid until the next call; must not be modified. */
  float[] of(int batch);
}
