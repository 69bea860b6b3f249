// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.CacheLine;
import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;
import org.jspecify.annotations.Nullable;

/**
 * Runs of static synapses of equal weight as bits: one for each neuron from the first to the last that a run reaches. A byte selects eight
 * factors, 0 or 1, by which vector instructions multiply the weight. The charge has the same bits as if it were added synapse by synapse.
 * Needs the Vector API.
 */
final class FloatSynapseBits {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  /** A synapse in a list takes as long as this number of vectors. */
  private static final int VECTORS_PER_SYNAPSE = 2;

  /** The factors of all values of a byte, one after another. */
  private static final float[] FACTORS = new float[BEGIN + (Byte.SIZE << Byte.SIZE)];

  static {
    for (int i = 0; i < Byte.SIZE << Byte.SIZE; i++) {
      FACTORS[BEGIN + i] = ((i / Byte.SIZE) >> (i % Byte.SIZE)) & 1;
    }
  }

  private final byte[] bytes;

  /** For each run: index of its first byte, and index in the range of the neuron of its first bit. */
  private final int[] begin;

  private final int[] firstNeuron;

  private FloatSynapseBits(byte[] bytes, int[] begin, int[] firstNeuron) {
    this.bytes = bytes;
    this.begin = begin;
    this.firstNeuron = firstNeuron;
  }

  /**
   * Converts lists to bits. Returns null if a run reaches a neuron twice, if bits would take longer, or if vectors have more lanes than
   * a byte has bits. Otherwise, they need no more memory than the lists.
   *
   * @param runBegin index in {@code postsynaptic} of the first synapse of each run, and of the end of the last one
   * @param runOffset what is added to the numbers in {@code postsynaptic}, for each run
   */
  static @Nullable FloatSynapseBits of(char[] postsynaptic, int[] runBegin, int[] runOffset) {
    if (SPECIES.length() > Byte.SIZE) {
      return null;
    }
    int runs = runOffset.length;
    long mostBytes = Math.min((long) runBegin[runs] * VECTORS_PER_SYNAPSE * SPECIES.length() / Byte.SIZE, Integer.MAX_VALUE / 2);
    int[] begin = new int[runs + 1];
    int[] firstNeuron = new int[runs];
    for (int run = 0; run < runs; run++) {
      int lowest = Character.MAX_VALUE;
      int highest = 0;
      for (int synapse = runBegin[run]; synapse < runBegin[run + 1]; synapse++) {
        lowest = Math.min(lowest, postsynaptic[synapse]);
        highest = Math.max(highest, postsynaptic[synapse]);
      }
      firstNeuron[run] = runOffset[run] + lowest / Byte.SIZE * Byte.SIZE;
      begin[run + 1] = begin[run] + highest / Byte.SIZE - lowest / Byte.SIZE + 1;
      if (begin[run + 1] > mostBytes) {
        return null;
      }
    }
    byte[] bytes = new byte[begin[runs]];
    for (int run = 0; run < runs; run++) {
      for (int synapse = runBegin[run]; synapse < runBegin[run + 1]; synapse++) {
        int bit = runOffset[run] + postsynaptic[synapse] - firstNeuron[run];
        int at = begin[run] + bit / Byte.SIZE;
        if (((bytes[at] >> (bit % Byte.SIZE)) & 1) != 0) {
          return null;
        }
        bytes[at] |= (byte) (1 << (bit % Byte.SIZE));
      }
    }
    return new FloatSynapseBits(bytes, begin, firstNeuron);
  }

  /** Reads one byte from each cache line of the runs from {@code from} to the one before {@code to}. Returns their sum. */
  int prefetch(int from, int to) {
    int last = begin[to] - 1;
    int sum = 0;
    for (int i = begin[from]; from < to && i < last + CacheLine.BYTES; i += CacheLine.BYTES) {
      sum += bytes[Math.min(i, last)];
    }
    return sum;
  }

  /** Adds a finite weight to the charge of the neurons of a run. {@code charge} has the layout of {@link FloatNeuronArrays}. */
  void add(float[] charge, int run, float weight) {
    byte[] selected = bytes;
    FloatVector value = FloatVector.broadcast(SPECIES, weight);
    int from = begin[run];
    int size = begin[run + 1] - from;
    int first = BEGIN + firstNeuron[run];
    for (int part = 0; part < Byte.SIZE; part += SPECIES.length()) {
      for (int i = 0; i < size; i++) {
        int at = first + part + i * Byte.SIZE;
        FloatVector.fromArray(SPECIES, FACTORS, BEGIN + part + Byte.toUnsignedInt(selected[from + i]) * Byte.SIZE)
            .fma(value, FloatVector.fromArray(SPECIES, charge, at))
            .intoArray(charge, at);
      }
    }
  }
}
