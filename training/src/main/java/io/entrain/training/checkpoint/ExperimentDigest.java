package io.entrain.training.checkpoint;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.parallel.Parallel;
import io.entrain.input.SparseRates;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.random.NormalField;
import io.entrain.random.RandomStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Digests of the synapses, stimulus and targets of an experiment, and the version of its noise. Each digest is the sum, modulo 2^64, of a
 * hash of every number and its index. A
 * digest depends on the values only, not on how they are stored. The digests of the parts of a network add up to the digest of the whole
 * network.
 *
 * @param staticSynapses digest of postsynaptic neurons and weights
 * @param plasticSynapses digest of presynaptic neurons, without the weights, which change by learning
 * @param noiseVersion version of the random numbers of the noise, see {@link NormalField#version}; without noise, the first version
 */
public record ExperimentDigest(long stimulus, long targets, long staticSynapses, long plasticSynapses, int noiseVersion) {
  /** The digest of an empty part, neutral for {@link #plus}. */
  public static final ExperimentDigest NONE = new ExperimentDigest(0, 0, 0, 0, NormalField.FIRST_VERSION);

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /**
   * Computes the digest of a network, or of the part that a process simulates.
   *
   * @param stimulus digest of the stimulus, see {@link #ofRow}
   * @param targets one table per task
   * @param staticSynapses static synapses onto the part, by presynaptic neuron; null if there are none
   * @param plasticSynapses plastic synapses onto the part, by postsynaptic neuron
   * @param noiseVersion version of the random numbers of the noise, see {@link NormalField#version}; without noise, the first version
   */
  public static ExperimentDigest of(
      long stimulus,
      List<NeuronTable> targets,
      @Nullable SynapseTable staticSynapses,
      SynapseTable plasticSynapses,
      int noiseVersion) {
    return new ExperimentDigest(
        stimulus, of(targets), staticSynapses == null ? 0 : ofStatic(staticSynapses), ofPlastic(plasticSynapses), noiseVersion);
  }

  /** The digest of two disjoint parts of a network. */
  public ExperimentDigest plus(ExperimentDigest other) {
    return new ExperimentDigest(
        stimulus + other.stimulus,
        targets + other.targets,
        staticSynapses + other.staticSynapses,
        plasticSynapses + other.plasticSynapses,
        Math.max(noiseVersion, other.noiseVersion));
  }

  private static long of(List<NeuronTable> tables) {
    long sum = 0;
    long rowIndex = 0;
    for (NeuronTable table : tables) {
      sum += of(rowIndex, table);
      rowIndex += table.rows().length;
    }
    return sum;
  }

  /** The digest of a table; {@code firstRow} is the number of rows of earlier tasks. */
  public static long of(long firstRow, NeuronTable table) {
    return Parallel.sum(table.rows().length, row -> ofRow(firstRow + row, table.neurons().from(), table.rows()[row]));
  }

  /** The digest of a table of rates with its zeros; {@code firstRow} is the number of rows of earlier tables. */
  public static long of(long firstRow, SparseRates rates) {
    return Parallel.sum(
        rates.rows().length,
        row -> ofRow(firstRow + row, 0, rates.rows()[row].dense(RealArray.allocate(rates.precision(), rates.neurons()))));
  }

  /** The digest of trial currents: that of a table with the group, the private part and the loadings of a neuron in each row. */
  public static long of(long firstRow, TrialCurrents currents) {
    TimeCourse course = currents.timeCourse();
    // Constant currents add nothing, so that networks that were stored without a time course keep their digest.
    long ofCourse = course.isConstant() ? 0 : hash(bits(course.constantShare()), bits(course.tauMs()));
    return ofCourse + Parallel.sum(currents.groups().length, neuron -> {
      double[] first = {currents.groups()[neuron], currents.privateDeviations()[neuron]};
      return ofRow(firstRow + neuron, 0, new RealArray.Float64(first))
          + ofRow(firstRow + neuron, first.length, new RealArray.Float64(currents.loadings()[neuron]));
    });
  }

  /** The digest of the stored elements of a matrix. If it is dense, this is the digest of a table with its rows. */
  public static long of(long firstRow, SparseMatrix matrix) {
    return Parallel.sum(matrix.size(), row -> {
      long sum = 0;
      for (int i = 0; i < matrix.columns()[row].length; i++) {
        sum += hash((firstRow + row) << Integer.SIZE | matrix.columns()[row][i], bits(matrix.values()[row][i]));
      }
      return sum;
    });
  }

  /**
   * The contribution of a row of a table to its digest.
   *
   * @param rowIndex number of the row, counted over all tasks
   * @param firstNeuron neuron of the first value
   */
  public static long ofRow(long rowIndex, int firstNeuron, RealArray row) {
    return sum(rowIndex << Integer.SIZE | firstNeuron, row);
  }

  /** The digest of an array whose first number has the index {@code firstIndex}. */
  private static long sum(long firstIndex, RealArray values) {
    long sum = 0;
    switch (values) {
      case RealArray.Float32(float[] singles) -> {
        for (int i = 0; i < singles.length; i++) {
          sum += hash(firstIndex + i, bits(singles[i]));
        }
      }
      case RealArray.Float64(double[] doubles) -> {
        for (int i = 0; i < doubles.length; i++) {
          sum += hash(firstIndex + i, bits(doubles[i]));
        }
      }
    }
    return sum;
  }

  private static long ofStatic(SynapseTable table) {
    return Parallel.sum(table.rows().size(), row -> ofStatic(table, table.rows().from() + row));
  }

  private static long ofStatic(SynapseTable table, int presynaptic) {
    RealArray weights = table.weights();
    int[] partners = table.partners();
    int end = table.end(presynaptic);
    long sum = 0;
    for (int synapse = table.begin(presynaptic); synapse < end; synapse++) {
      long bits = weights instanceof RealArray.Float32(float[] singles) ? bits(singles[synapse]) : bits(weights.get(synapse));
      sum += hash((long) presynaptic << Integer.SIZE | partners[synapse], bits);
    }
    return sum;
  }

  private static long ofPlastic(SynapseTable table) {
    NeuronRange rows = table.rows();
    long sum = 0;
    for (int neuron = rows.from(); neuron < rows.to(); neuron++) {
      int begin = table.begin(neuron);
      for (int synapse = begin; synapse < table.end(neuron); synapse++) {
        sum += hash((long) neuron << Integer.SIZE | synapse - begin, table.partners()[synapse]);
      }
    }
    return sum;
  }

  /** The same for all NaNs, and for 0 and -0. */
  private static long bits(float value) {
    return Float.floatToIntBits(value + 0f);
  }

  private static long bits(double value) {
    return Double.doubleToLongBits(value + 0d);
  }

  private static long hash(long index, long bits) {
    return RandomStream.mix(RandomStream.mix(index + MULTIPLIER) + bits);
  }
}
