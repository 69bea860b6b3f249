package io.entrain.engine.synapse;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;

/**
 * The synapses of one presynaptic neuron onto a range, in the order in which their charge is added: positive weights before negative ones,
 * equal weights together. The order depends only on the neuron's synapses, so sums do not depend on the range. An instance is reused from
 * row to row.
 */
public final class StaticRow {
  /** Number of postsynaptic neurons that a 16-bit index can distinguish. */
  static final int SECTION = 1 << 16;

  private static final int INDEX_BITS = 20;

  private final SynapseTable table;
  private final NeuronRange range;

  /** The synapses onto the range in the order of the table. They are sorted in runs, of which most rows have very few. */
  private int[] found = {};
  private double[] foundWeights = {};
  /** For the first synapse of each run in {@link #found}: the end of the run. */
  private int[] ends = {};
  private long[] keys = {};

  private int[] postsynaptic = {};
  private double[] weights = {};
  private int[] runEnds = {};
  private int size;

  /** Reads rows of {@code table}; of each, only the synapses onto {@code range}. */
  public StaticRow(SynapseTable table, NeuronRange range) {
    this.table = table;
    this.range = range;
  }

  /** Reads the synapses of {@code neuron}, except those of weight zero. */
  public void read(int neuron) {
    int synapses = table.end(neuron) - table.begin(neuron);
    if (synapses > 1 << INDEX_BITS) {
      throw new IllegalArgumentException("neuron %d has %d static synapses: at most %d".formatted(neuron + 1, synapses, 1 << INDEX_BITS));
    }
    if (keys.length < synapses) {
      allocate(2 * synapses);
    }
    int runs = findRuns(table.begin(neuron), table.end(neuron));
    Arrays.sort(keys, 0, runs);
    size = 0;
    for (int run = 0; run < runs; run++) {
      int first = (int) (keys[run] & (1 << INDEX_BITS) - 1);
      int end = size + ends[first] - first;
      System.arraycopy(found, first, postsynaptic, size, end - size);
      Arrays.fill(weights, size, end, foundWeights[first]);
      runEnds[size] = end;
      size = end;
    }
  }

  private void allocate(int capacity) {
    found = new int[capacity];
    foundWeights = new double[capacity];
    ends = new int[capacity];
    keys = new long[capacity];
    postsynaptic = new int[capacity];
    weights = new double[capacity];
    runEnds = new int[capacity];
  }

  /** Selects the synapses onto the range, and writes a key for each run of them. Returns the number of runs. */
  private int findRuns(int from, int to) {
    int[] partners = table.partners();
    RealArray values = table.weights();
    int lowest = range.from();
    int neurons = range.size();
    int count = 0;
    int runs = 0;
    int first = 0;
    for (int synapse = from; synapse < to; synapse++) {
      int target = partners[synapse] - lowest;
      double weight = target >= 0 && target < neurons ? values.get(synapse) : 0;
      if (weight != 0) {
        if (count == 0 || weight != foundWeights[first] || target / SECTION != found[first] / SECTION) {
          first = count;
          foundWeights[first] = weight;
          keys[runs++] = key((float) weight, target / SECTION, first);
        }
        found[count++] = target;
        ends[first] = count;
      }
    }
    return runs;
  }

  /** Sort key: sign, then absolute weight, then section, then order in the table. */
  private static long key(float weight, int section, int index) {
    long bits = Integer.toUnsignedLong(Float.floatToRawIntBits(weight));
    return (bits << 32 | (long) section << INDEX_BITS | index) ^ Long.MIN_VALUE;
  }

  public int size() {
    return size;
  }

  /** Index in the range of the postsynaptic neuron of synapse {@code i}. */
  public int postsynaptic(int i) {
    return postsynaptic[i];
  }

  public double weight(int i) {
    return weights[i];
  }

  /** End of the run that begins with synapse {@code i}. Its synapses have the same weight and section; those of the next run may, too. */
  int endOfRun(int i) {
    return runEnds[i];
  }

  /** Copies the indices of the postsynaptic neurons within their section. */
  void copyIndices(char[] indices, int at) {
    for (int i = 0; i < size; i++) {
      indices[at + i] = (char) postsynaptic[i];
    }
  }
}
