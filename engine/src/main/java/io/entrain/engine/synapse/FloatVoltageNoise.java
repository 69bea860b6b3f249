// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

/** The noise that a step adds to the potentials of a block of neurons: {@code v += amplitude * numbers}, rounded once. */
public final class FloatVoltageNoise {
  /** The factor of each neuron, in the layout of {@link FloatNeuronArrays}. */
  public final float[] amplitude;
  public final float[] numbers;

  /** The index in {@link #numbers} of the first neuron of the block. It is set anew for each block and step. */
  public int first;

  private final FloatNoiseKernel kernel = FloatNoiseKernel.create();

  public FloatVoltageNoise(float[] amplitude, float[] numbers) {
    this.amplitude = amplitude;
    this.numbers = numbers;
  }

  /** Adds the noise in a separate pass. */
  public void addTo(float[] potentials, NeuronBlock block) {
    kernel.add(amplitude, numbers, first, potentials, FloatNeuronArrays.BEGIN + block.from(), block.size());
  }
}
