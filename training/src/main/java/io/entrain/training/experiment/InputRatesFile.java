package io.entrain.training.experiment;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.hdf5.NumericDataset;
import io.entrain.input.SparseRates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The dataset with the rates of the feed-forward neurons: conditions, rows and neurons. If most rates are 0, each chunk has a period of one
 * neuron, and those in which it is silent are left out. Readers of HDF5 get zeros for them, so they see the same array in either case.
 */
final class InputRatesFile {
  static final String DATASET = "rateX";
  private static final int MAX_CHUNK_ROWS = 1024;
  /** If a larger fraction of the rates is not 0, few chunks could be left out. */
  private static final double MAX_SPARSE_FRACTION = 0.25;

  private InputRatesFile() {}

  /** {@code tables}: one for each condition, or one for all. */
  static Hdf5Writer add(Hdf5Writer writer, List<SparseRates> tables) {
    SparseRates first = tables.getFirst();
    int rows = first.rows().length;
    long[] shape = {tables.size(), rows, first.neurons()};
    ElementType type = ElementType.of(first.precision());
    long stored = tables.stream().flatMap(table -> Arrays.stream(table.rows())).mapToLong(row -> row.neurons().length).sum();
    if (stored > 0 && stored <= MAX_SPARSE_FRACTION * shape[0] * shape[1] * shape[2]) {
      int chunkRows = Math.ceilDiv(rows, Math.ceilDiv(rows, MAX_CHUNK_ROWS));
      writer.sparse(DATASET, type, shape, new int[] {1, chunkRows, 1}, chunks(tables, chunkRows));
    } else {
      RealArray buffer = RealArray.allocate(first.precision(), first.neurons());
      writer.compressed()
          .blocks(DATASET, type, shape, tables.size() * rows, i -> tables.get(i / rows).rows()[i % rows].dense(buffer).array());
    }
    return writer.unit(DATASET, "Hz");
  }

  private static List<Hdf5Writer.Chunk> chunks(List<SparseRates> tables, int chunkRows) {
    List<Hdf5Writer.Chunk> chunks = new ArrayList<>();
    for (int task = 0; task < tables.size(); task++) {
      for (int first = 0; first < tables.get(task).rows().length; first += chunkRows) {
        for (Map.Entry<Integer, RealArray> column : columns(tables.get(task), first, chunkRows).entrySet()) {
          chunks.add(new Hdf5Writer.Chunk(new long[] {task, first, column.getKey()}, column.getValue().array()));
        }
      }
    }
    return chunks;
  }

  /** The rates in some rows, for each neuron that fires in them. */
  private static SortedMap<Integer, RealArray> columns(SparseRates table, int first, int count) {
    SortedMap<Integer, RealArray> columns = new TreeMap<>();
    for (int row = first; row < Math.min(first + count, table.rows().length); row++) {
      SparseRates.Row rates = table.rows()[row];
      for (int i = 0; i < rates.neurons().length; i++) {
        columns.computeIfAbsent(rates.neurons()[i], _ -> RealArray.allocate(table.precision(), count))
            .set(row - first, rates.ratesHz().get(i));
      }
    }
    return columns;
  }

  /** Reads a table for each condition. The caller must have checked the shape of the dataset. */
  static List<SparseRates> read(NumericDataset dataset, Precision precision) {
    int rows = (int) dataset.shape()[1];
    int neurons = (int) dataset.shape()[2];
    RealArray buffer = RealArray.allocate(precision, neurons);
    List<SparseRates> tables = new ArrayList<>();
    for (int task = 0; task < dataset.shape()[0]; task++) {
      long firstRow = (long) task * rows;
      tables.add(SparseRates.ofRows(neurons, rows, row -> {
        RealDatasets.read(dataset, (firstRow + row) * neurons, buffer, neurons);
        return buffer;
      }));
    }
    return tables;
  }
}
