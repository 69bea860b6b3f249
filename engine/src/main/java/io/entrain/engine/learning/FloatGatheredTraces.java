// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import java.util.Arrays;

/** Collects the traces of all inputs anew in each update. Fastest if the batches are asked for in ascending or descending order. */
final class FloatGatheredTraces implements FloatInputTraces {
  /** Batches that are gathered at a time. In between, P passes through the first-level cache and evicts the traces of the network. */
  private static final int TOGETHER = 16;

  private final LaneLayout layout;
  private final int[] sources;
  private final float[][] vectors;
  /** Whether all neurons share one lane. The traces in the other lanes then stay 0. */
  private final boolean single;
  private float[] traces = new float[0];

  /** The batch of the first vector; -1 if there is none in this update. */
  private int first = -1;

  FloatGatheredTraces(FloatPlasticSynapses synapses) {
    this(synapses, TOGETHER);
  }

  /** Gathers the traces of {@code together} batches at a time. */
  FloatGatheredTraces(FloatPlasticSynapses synapses, int together) {
    vectors = new float[together][];
    layout = synapses.layout();
    sources = synapses.sources();
    single = layout.batches() == 1 && layout.members(1) == 0;
    int length = FloatPackedKernel.vectorLength(layout.maxInputs());
    Arrays.setAll(vectors, _ -> new float[length]);
  }

  @Override
  public void begin(float[] ofNetwork) {
    traces = ofNetwork;
    first = -1;
  }

  @Override
  public float[] of(int batch) {
    if (first != batch - batch % vectors.length) {
      first = batch - batch % vectors.length;
      for (int next = first; next < Math.min(first + vectors.length, layout.batches()); next++) {
        gather(next, vectors[next - first]);
      }
    }
    return vectors[batch - first];
  }

  /** A plain loop: gather instructions are no faster, and on some processors much slower. */
  private void gather(int batch, float[] vector) {
    float[] values = traces;
    int[] neurons = sources;
    int at = layout.offset(batch);
    int length = layout.inputs(batch) * LaneLayout.LANES;
    if (single) {
      for (int i = 0; i < length; i += LaneLayout.LANES) {
        vector[FloatPackedKernel.BEGIN + i] = values[neurons[at + i]];
      }
      return;
    }
    for (int i = 0; i < length; i++) {
      vector[FloatPackedKernel.BEGIN + i] = values[neurons[at + i]];
    }
  }
}
