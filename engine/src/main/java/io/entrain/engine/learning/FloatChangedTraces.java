// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import java.util.Arrays;

/**
 * Keeps the traces of the inputs from one update to the next, and finds their changes {@code d = r - decay r_last}. These are zero for
 * inputs that did not fire, so only the synapses of the other neurons are visited. Changes are found by comparing traces, not from spikes:
 * the result is right for any traces, and one that decays by another factor only takes longer.
 */
final class FloatChangedTraces implements FloatInputTraces {
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final int LANES = LaneLayout.LANES;

  /** If more than one input in this number has changed, it is faster to compare them all. */
  private static final int FEWEST_INPUTS_PER_CHANGE = 4;

  final float decay;

  /** The changes in the last batch, a vector of {@link FloatPackedKernel}. Kernels read this field and the next two directly. */
  final float[] changes;

  /** Indices in that vector of the changes that are not zero, ascending, and their number. */
  final int[] places;

  int size;

  private final LaneLayout layout;
  private final int[] sources;
  private final ReachedInputs reached;

  /** Traces of the last update: of all presynaptic neurons, and of the inputs of each batch. */
  private final float[] last;

  private final float[][] vectors;

  /** The neurons whose trace has changed. */
  private final int[] changed;

  /** Whether {@link #reached} has the inputs from these. */
  private boolean listed;

  /** {@code decay}: factor by which a spike trace decays from one update to the next. */
  FloatChangedTraces(FloatPlasticSynapses synapses, float decay) {
    this.decay = decay;
    layout = synapses.layout();
    sources = synapses.sources();
    reached = new ReachedInputs(synapses.inputsBySource(), BEGIN, layout.size(), layout.size() / FEWEST_INPUTS_PER_CHANGE);
    changes = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    places = new int[layout.maxInputs() * LANES];
    changed = new int[synapses.presynaptic()];
    last = new float[changed.length + 1];
    vectors = new float[layout.batches()][];
    Arrays.setAll(vectors, batch -> new float[FloatPackedKernel.vectorLength(layout.inputs(batch))]);
  }

  @Override
  public void begin(float[] traces) {
    int count = 0;
    for (int neuron = 0; neuron < changed.length; neuron++) {
      if (traces[neuron] != last[neuron] * decay) {
        changed[count++] = neuron;
      }
    }
    System.arraycopy(traces, 0, last, 0, last.length);
    listed = reached.find(changed, count);
  }

  @Override
  public float[] of(int batch) {
    float[] r = vectors[batch];
    for (int i = 0; i < size; i++) {
      changes[places[i]] = 0;
    }
    multiply(r, layout.inputs(batch) * LANES, decay);
    size = listed ? setListed(batch, r) : setAll(batch, r);
    return r;
  }

  private static void multiply(float[] r, int length, float factor) {
    for (int i = BEGIN; i < BEGIN + length; i++) {
      r[i] *= factor;
    }
  }

  private int setListed(int batch, float[] r) {
    int first = reached.before(layout.offset(batch));
    int count = reached.before(layout.offset(batch + 1)) - first;
    int shift = BEGIN - layout.offset(batch);
    for (int i = 0; i < count; i++) {
      set(r, reached.input(first + i) + shift, last[reached.source(first + i)], i);
    }
    return count;
  }

  private int setAll(int batch, float[] r) {
    int shift = BEGIN - layout.offset(batch);
    int count = 0;
    for (int input = layout.offset(batch); input < layout.offset(batch + 1); input++) {
      float trace = last[sources[input]];
      if (trace != r[input + shift]) {
        set(r, input + shift, trace, count++);
      }
    }
    return count;
  }

  /** Replaces a decayed trace, and lists its change. */
  private void set(float[] r, int place, float trace, int index) {
    places[index] = place;
    changes[place] = trace - r[place];
    r[place] = trace;
  }
}
