package io.entrain.training.experiment;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;

/** Fills tables, whose rows are times and whose columns are neurons, with values from generators that work neuron by neuron. */
final class TableWriter {
  /** Number of neurons that are generated together, so that contiguous parts of rows are written. */
  private static final int BLOCK = 64;

  private TableWriter() {}

  /** Writes all values of one neuron in one task to {@code rows}. Called from several threads. */
  @FunctionalInterface
  interface Generator {
    void draw(int task, int neuron, double[] rows);
  }

  /**
   * Generates the table of one task for a range of neurons, with several threads.
   *
   * @param blockDone called after each block of neurons, from any thread
   */
  static NeuronTable draw(Generator generator, int task, int rows, NeuronRange range, Precision precision, Runnable blockDone) {
    NeuronTable table = new NeuronTable(range, new RealArray[rows]);
    for (int row = 0; row < rows; row++) {
      table.rows()[row] = RealArray.allocate(precision, range.size());
    }
    Parallel.forEach(blocks(range.size()), block -> {
      int from = range.from() + block * BLOCK;
      drawBlock(generator, task, table, from, Math.min(range.to(), from + BLOCK));
      blockDone.run();
    });
    return table;
  }

  static int blocks(int neurons) {
    return Math.ceilDiv(neurons, BLOCK);
  }

  private static void drawBlock(Generator generator, int task, NeuronTable table, int from, int to) {
    RealArray[] rows = table.rows();
    double[][] columns = new double[to - from][rows.length];
    for (int neuron = from; neuron < to; neuron++) {
      generator.draw(task, neuron, columns[neuron - from]);
    }
    int first = table.column(from);
    for (int row = 0; row < rows.length; row++) {
      switch (rows[row]) {
        case RealArray.Float32(float[] singles) -> {
          for (int i = 0; i < columns.length; i++) {
            singles[first + i] = (float) columns[i][row];
          }
        }
        case RealArray.Float64(double[] doubles) -> {
          for (int i = 0; i < columns.length; i++) {
            doubles[first + i] = columns[i][row];
          }
        }
      }
    }
  }
}
