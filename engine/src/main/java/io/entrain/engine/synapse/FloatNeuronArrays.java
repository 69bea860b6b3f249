// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.CacheLine;
import io.entrain.network.NeuronRange;
import java.util.function.IntToDoubleFunction;

/**
 * Layout of arrays with one number per neuron of a range. Neuron i of the range is at index {@code BEGIN + i}; the package description
 * shows the layout. Padding neurons, which never fire, fill the range up to a multiple of {@link NeuronRange#LANES}. Arrays may be longer
 * than that to avoid cache conflicts ({@link ArraySpacing}).
 */
public final class FloatNeuronArrays {
  /** Index of the first neuron in each array. It is at the start of a cache line. */
  public static final int BEGIN = CacheLine.BYTES_AFTER_HEADER / Float.BYTES;

  private final NeuronRange range;
  private final int length;

  public FloatNeuronArrays(NeuronRange range) {
    this.range = range;
    length = ArraySpacing.length(BEGIN + range.paddedSize(), Float.BYTES);
  }

  public float[] zeros() {
    return new float[length];
  }

  /** Allocates an array and fills it with {@code value} of the index in the network of each neuron; padding neurons have zero. */
  public float[] of(IntToDoubleFunction value) {
    float[] values = zeros();
    for (int i = 0; i < range.size(); i++) {
      values[BEGIN + i] = (float) value.applyAsDouble(range.from() + i);
    }
    return values;
  }

  /** Whether all neurons of the range have the same number. */
  public boolean isUniform(float[] values) {
    for (int i = 1; i < range.size(); i++) {
      if (values[BEGIN + i] != values[BEGIN]) {
        return false;
      }
    }
    return true;
  }
}
