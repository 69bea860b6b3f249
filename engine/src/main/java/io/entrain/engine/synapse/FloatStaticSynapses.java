// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.CacheLine;
import io.entrain.engine.linalg.VectorSupport;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The static synapses onto a range of neurons, in order of presynaptic neuron: first those of positive weight, which add to the excitatory
 * current, then those of negative weight, which add to the inhibitory current (to
 * the same one if both decay equally). Memory bandwidth limits the delivery of spikes. Synapses are
 * therefore stored in runs of equal weight, with 16-bit indices or, if they are dense, as {@link FloatSynapseBits}. If there are too many
 * different weights for this, each synapse has its own weight. Parallel trials may share an instance.
 */
public final class FloatStaticSynapses {
  private static final int MIN_MEAN_RUN_LENGTH = 4;
  private static final int INDICES_PER_CACHE_LINE = CacheLine.BYTES / Character.BYTES;

  private final int[] firstRun;
  private final int[] firstNegativeRun;

  /** Empty if there are {@link #bits}. */
  private final char[] postsynaptic;

  private final @Nullable FloatSynapseBits bits;

  /** Weight of each synapse; null if every synapse has the weight of its run. */
  private final float @Nullable [] weight;

  private int[] runBegin = {};
  private int[] runOffset = {};
  private float[] runWeight = {};
  private int runs;

  /** Selects the synapses onto {@code range} from a table with one row per presynaptic neuron. */
  public FloatStaticSynapses(SynapseTable table, NeuronRange range) {
    int neurons = table.rows().size();
    int capacity = countOnto(table.partners(), range.from(), range.to());
    firstRun = new int[neurons + 1];
    firstNegativeRun = new int[neurons];
    char[] targets = new char[capacity];
    int size = buildRuns(table, range, targets, null);
    boolean uniform = (long) runs * MIN_MEAN_RUN_LENGTH <= size;
    weight = uniform ? null : new float[size];
    if (!uniform) {
      buildRuns(table, range, targets, weight);
    }
    runBegin = Arrays.copyOf(runBegin, runs + 1);
    runBegin[runs] = size;
    runOffset = Arrays.copyOf(runOffset, runs);
    runWeight = Arrays.copyOf(runWeight, runs);
    boolean finite = IntStream.range(0, runs).allMatch(run -> Float.isFinite(runWeight[run]));
    bits = uniform && finite && VectorSupport.available() ? FloatSynapseBits.of(targets, runBegin, runOffset) : null;
    postsynaptic = bits == null ? targets : new char[0];
  }

  private static int countOnto(int[] partners, int from, int to) {
    int count = 0;
    for (int partner : partners) {
      count += partner >= from && partner < to ? 1 : 0;
    }
    return count;
  }

  /**
   * Fills in all synapses, divides them into runs, and returns their number.
   *
   * @param weights null: synapses in one run have the same weight; otherwise only the same sign, and their weights are written here
   */
  private int buildRuns(SynapseTable table, NeuronRange range, char[] targets, float @Nullable [] weights) {
    StaticRow row = new StaticRow(table, range);
    runs = 0;
    runBegin = new int[1 << 10];
    runOffset = new int[1 << 10];
    runWeight = new float[1 << 10];
    int next = 0;
    for (int neuron = 0; neuron < firstNegativeRun.length; neuron++) {
      row.read(neuron);
      firstRun[neuron] = runs;
      firstNegativeRun[neuron] = -1;
      for (int i = 0; i < row.size(); i = row.endOfRun(i)) {
        float value = (float) row.weight(i);
        int offset = row.postsynaptic(i) / StaticRow.SECTION * StaticRow.SECTION;
        if (value < 0 && firstNegativeRun[neuron] < 0) {
          firstNegativeRun[neuron] = runs;
        }
        if (runs == firstRun[neuron] || startsRun(value, offset, weights == null)) {
          startRun(next + i, value, offset);
        }
        if (weights != null) {
          Arrays.fill(weights, next + i, next + row.endOfRun(i), value);
        }
      }
      row.copyIndices(targets, next);
      next += row.size();
      if (firstNegativeRun[neuron] < 0) {
        firstNegativeRun[neuron] = runs;
      }
    }
    firstRun[firstNegativeRun.length] = runs;
    return next;
  }

  private boolean startsRun(float value, int offset, boolean byWeight) {
    float last = runWeight[runs - 1];
    return offset != runOffset[runs - 1] || (byWeight ? value != last : value < 0 != last < 0);
  }

  private void startRun(int synapse, float value, int offset) {
    if (runs + 1 == runBegin.length) {
      runBegin = Arrays.copyOf(runBegin, 2 * runBegin.length);
      runOffset = Arrays.copyOf(runOffset, runBegin.length);
      runWeight = Arrays.copyOf(runWeight, runBegin.length);
    }
    runBegin[runs] = synapse;
    runOffset[runs] = offset;
    runWeight[runs++] = value;
  }

  /** Adds the charge of the spikes to the arriving charge of {@code slot} in {@code currents}. */
  public void deliver(SpikeList spikes, FloatSynapticCurrents currents, int slot) {
    float[] inE = currents.inE[slot];
    float[] inI = currents.sharedBalancedDecay ? inE : currents.inI[slot];
    currents.balanced |= spikes.size() > 0;
    for (int i = 0; i < spikes.size(); i++) {
      int neuron = spikes.neuron(i);
      addRuns(inE, firstRun[neuron], firstNegativeRun[neuron]);
      addRuns(inI, firstNegativeRun[neuron], firstRun[neuron + 1]);
    }
  }

  /**
   * Reads from each cache line that the delivery will need, so that these lines are loaded in parallel. The delivery itself would
   * wait for them one by one. Returns a value that the caller must store, so that the compiler does not remove the reads.
   */
  public int prefetch(SpikeList spikes) {
    char[] targets = postsynaptic;
    int sum = 0;
    for (int i = 0; i < spikes.size(); i++) {
      int neuron = spikes.neuron(i);
      if (bits != null) {
        sum += bits.prefetch(firstRun[neuron], firstRun[neuron + 1]) + firstNegativeRun[neuron];
        continue;
      }
      int end = runBegin[firstRun[neuron + 1]];
      for (int synapse = runBegin[firstRun[neuron]]; synapse < end; synapse += INDICES_PER_CACHE_LINE) {
        sum += targets[synapse];
      }
    }
    return sum;
  }

  private void addRuns(float[] charge, int from, int to) {
    float[] weights = weight;
    for (int run = from; run < to; run++) {
      if (bits != null) {
        bits.add(charge, run, runWeight[run]);
      } else if (weights == null) {
        addEqual(charge, FloatNeuronArrays.BEGIN + runOffset[run], runWeight[run], runBegin[run], runBegin[run + 1]);
      } else {
        addEach(charge, FloatNeuronArrays.BEGIN + runOffset[run], weights, runBegin[run], runBegin[run + 1]);
      }
    }
  }

  private void addEqual(float[] charge, int offset, float value, int from, int to) {
    char[] targets = postsynaptic;
    for (int synapse = from; synapse < to; synapse++) {
      charge[offset + targets[synapse]] += value;
    }
  }

  private void addEach(float[] charge, int offset, float[] weights, int from, int to) {
    char[] targets = postsynaptic;
    for (int synapse = from; synapse < to; synapse++) {
      charge[offset + targets[synapse]] += weights[synapse];
    }
  }
}
