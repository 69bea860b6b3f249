package io.entrain.training.experiment;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.hdf5.NumericDataset;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The two files of a synapse table: one with the partner neurons, one with the weights. Both contain the row offsets. The table can be read
 * completely, or only the synapses that a range of neurons needs; then the others are never in memory.
 */
final class SynapseFiles {
  /** Number of synapses that are read at once. */
  private static final int BLOCK = 1 << 18;

  private final Path index;
  private final Path weights;
  private final Precision precision;
  private final int neurons;
  private final int partners;

  /**
   * @param neurons number of neurons, which is the number of rows of the table
   * @param partners number of neurons that can be partners
   */
  SynapseFiles(Path index, Path weights, int neurons, int partners, Precision precision) {
    this.index = index;
    this.weights = weights;
    this.neurons = neurons;
    this.partners = partners;
    this.precision = precision;
  }

  /** Writes both files. */
  void write(SynapseTable table, FileHeader header) {
    write(table, header, _ -> {});
  }

  /** Writes both files. {@code more} adds further datasets to the file with the partner neurons. */
  void write(SynapseTable table, FileHeader header, Consumer<Hdf5Writer> more) {
    Hdf5Writer partnerWriter = new Hdf5Writer(header).ints(offsets(index), table.offsets()).ints(values(index), table.partners());
    more.accept(partnerWriter);
    partnerWriter.write(index);
    Object storedWeights = table.weights().array();
    new Hdf5Writer(header)
        .ints(offsets(weights), table.offsets())
        .blocks(values(weights), ElementType.of(precision), new long[] {table.synapses()}, 1, _ -> storedWeights)
        .unit(values(weights), "ms")
        .write(weights);
  }

  SynapseTable rows(NeuronRange range, String parametersDigest) {
    try (Hdf5File partners = ExperimentFiles.open(index, parametersDigest);
        Hdf5File storedWeights = ExperimentFiles.open(weights, parametersDigest)) {
      int[] all = boundaries(partners, storedWeights);
      int begin = all[range.from()];
      int synapses = all[range.to()] - begin;
      int[] offsets = Arrays.stream(all, range.from(), range.to() + 1).map(offset -> offset - begin).toArray();
      int[] partner = new int[synapses];
      readPartners(partners.dataset(values(index)), begin, partner, synapses);
      RealArray weight = RealArray.allocate(precision, synapses);
      readWeights(storedWeights.dataset(values(weights)), begin, weight, synapses);
      return new SynapseTable(range, offsets, partner, weight);
    }
  }

  /** Reads all rows, but only synapses whose partner is in a range. */
  SynapseTable onto(NeuronRange range, String parametersDigest) {
    if (range.size() == neurons) {
      return rows(range, parametersDigest);
    }
    try (Hdf5File partners = ExperimentFiles.open(index, parametersDigest);
        Hdf5File storedWeights = ExperimentFiles.open(weights, parametersDigest)) {
      int[] all = boundaries(partners, storedWeights);
      NumericDataset partner = partners.dataset(values(index));
      int[] offsets = offsetsOfKept(partner, all, range);
      int[] keptPartners = new int[offsets[neurons]];
      RealArray keptWeights = RealArray.allocate(precision, offsets[neurons]);
      copyKept(partner, storedWeights.dataset(values(weights)), range, keptPartners, keptWeights);
      return new SynapseTable(new NeuronRange(0, neurons), offsets, keptPartners, keptWeights);
    }
  }

  private void readPartners(NumericDataset dataset, long from, int[] target, int count) {
    dataset.read(from, target, 0, count);
    for (int i = 0; i < count; i++) {
      if (target[i] < 0 || target[i] >= partners) {
        throw new DataFileException(
            index,
            "dataset " + values(index) + " contains " + target[i] + " at index " + (from + i) + " (counted from 0)",
            "must be a neuron from 0 to " + (partners - 1) + "; run init again");
      }
    }
  }

  private void readWeights(NumericDataset dataset, long from, RealArray target, int count) {
    RealDatasets.read(dataset, from, target, count);
    int invalid = RealDatasets.notFinite(target, count);
    if (invalid >= 0) {
      throw new DataFileException(
          weights,
          "dataset " + values(weights) + " contains " + target.get(invalid) + " at index " + (from + invalid) + " (counted from 0)",
          "must be a finite number; run init again");
    }
  }

  private int[] boundaries(Hdf5File partners, Hdf5File storedWeights) {
    int[] offsets = partners.ints(offsets(index));
    long synapses = partners.dataset(values(index)).length();
    boolean ascending = offsets.length == neurons + 1 && offsets[0] == 0 && offsets[neurons] == synapses;
    for (int row = 0; ascending && row < neurons; row++) {
      ascending = offsets[row] <= offsets[row + 1];
    }
    if (!ascending || storedWeights.dataset(values(weights)).length() != synapses) {
      throw new DataFileException(
          index,
          "datasets " + offsets(index) + " and " + values(index),
          "must be a table with one row for each of the " + neurons + " neurons, and as many synapses as " + weights.getFileName()
              + "; run init again");
    }
    return offsets;
  }

  /** Computes the row offsets of a table that only contains synapses with a partner in the range. */
  private int[] offsetsOfKept(NumericDataset partners, int[] offsets, NeuronRange range) {
    int[] kept = new int[neurons + 1];
    int[] block = new int[BLOCK];
    int row = 0;
    for (long at = 0; at < offsets[neurons]; at += BLOCK) {
      int count = (int) Math.min(BLOCK, offsets[neurons] - at);
      readPartners(partners, at, block, count);
      for (int i = 0; i < count; i++) {
        while (at + i >= offsets[row + 1]) {
          row++;
        }
        kept[row + 1] += range.contains(block[i]) ? 1 : 0;
      }
    }
    for (int i = 0; i < neurons; i++) {
      kept[i + 1] += kept[i];
    }
    return kept;
  }

  /** Copies the synapses with a partner in the range. */
  private void copyKept(
      NumericDataset partners, NumericDataset storedWeights, NeuronRange range, int[] keptPartners, RealArray keptWeights) {
    int[] block = new int[BLOCK];
    RealArray weightBlock = RealArray.allocate(precision, BLOCK);
    int next = 0;
    long synapses = partners.length();
    for (long at = 0; at < synapses; at += BLOCK) {
      int count = (int) Math.min(BLOCK, synapses - at);
      partners.read(at, block, 0, count);
      readWeights(storedWeights, at, weightBlock, count);
      int i = 0;
      while (i < count) {
        int begin = i;
        while (i < count && range.contains(block[i])) {
          i++;
        }
        if (i > begin) {
          System.arraycopy(block, begin, keptPartners, next, i - begin);
          System.arraycopy(weightBlock.array(), begin, keptWeights.array(), next, i - begin);
          next += i - begin;
        } else {
          i++;
        }
      }
    }
  }

  private static String offsets(Path file) {
    return dataset(file) + "/offsets";
  }

  private static String values(Path file) {
    return dataset(file) + "/values";
  }

  private static String dataset(Path file) {
    return file.getFileName().toString().replace(".h5", "");
  }
}
