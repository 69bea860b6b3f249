package io.entrain.input;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * A table of firing rates in Hz, with a row for each time, that holds only the rates that are not 0. The number of input neurons of a fit
 * grows with its conditions and their duration, but only a few of them fire at a time. The arrays are not copied, and must not change.
 *
 * @param neurons the number of columns
 */
public record SparseRates(int neurons, Row[] rows) {
  /** The rates of a network without feed-forward neurons. */
  public static final SparseRates NONE = new SparseRates(0, new Row[0]);

  /** The neurons of one row whose rate is not 0, in ascending order, and their rates. */
  public record Row(int[] neurons, RealArray ratesHz) {
    /** Writes the rates of all neurons to {@code buffer} and returns it, unless the row has them all and can return its own. */
    public RealArray dense(RealArray buffer) {
      if (neurons.length == buffer.length()) {
        return ratesHz;
      }
      buffer.clear();
      for (int i = 0; i < neurons.length; i++) {
        buffer.set(neurons[i], ratesHz.get(i));
      }
      return buffer;
    }

    /** Adds the rates, times a factor, to those of all neurons. */
    public void addTo(double[] sums, double factor) {
      for (int i = 0; i < neurons.length; i++) {
        sums[neurons[i]] += factor * ratesHz.get(i);
      }
    }
  }

  /** The rates of one neuron from the first row in which it fires to the last one. */
  private record Period(int first, RealArray ratesHz) {
    static Period of(double[] column, Precision precision) {
      int first = 0;
      int end = column.length;
      while (first < end && column[first] == 0) {
        first++;
      }
      while (end > first && column[end - 1] == 0) {
        end--;
      }
      return new Period(first, RealArray.copyOf(precision, Arrays.copyOfRange(column, first, end), end - first));
    }
  }

  /** The table whose rows a function returns, in ascending order and with the rates of all neurons. It may reuse its array. */
  public static SparseRates ofRows(int neurons, int count, IntFunction<RealArray> dense) {
    Row[] rows = new Row[count];
    int[] found = new int[neurons];
    int[] firing = {};
    for (int row = 0; row < count; row++) {
      RealArray all = dense.apply(row);
      int length = 0;
      for (int neuron = 0; neuron < neurons; neuron++) {
        if (all.get(neuron) != 0) {
          found[length++] = neuron;
        }
      }
      firing = Arrays.equals(firing, 0, firing.length, found, 0, length) ? firing : Arrays.copyOf(found, length);
      rows[row] = new Row(firing, RealArray.allocate(all.precision(), length));
      for (int i = 0; i < length; i++) {
        rows[row].ratesHz.set(i, all.get(firing[i]));
      }
    }
    return new SparseRates(neurons, rows);
  }

  /** The table whose columns a generator writes to arrays of zeros. It is given the neuron, and is called from several threads. */
  public static SparseRates ofColumns(int neurons, int rows, Precision precision, ObjIntConsumer<double[]> generator) {
    Period[] periods = new Period[neurons];
    Parallel.forEach(neurons, neuron -> {
      double[] column = new double[rows];
      generator.accept(column, neuron);
      periods[neuron] = Period.of(column, precision);
    });
    int[] active = IntStream.range(0, neurons).filter(neuron -> periods[neuron].ratesHz.length() > 0).toArray();
    RealArray all = RealArray.allocate(precision, neurons);
    return ofRows(neurons, rows, row -> {
      for (int neuron : active) {
        Period period = periods[neuron];
        int index = row - period.first;
        all.set(neuron, index >= 0 && index < period.ratesHz.length() ? period.ratesHz.get(index) : 0);
      }
      return all;
    });
  }

  /** The rates of a table, whose neurons must begin with 0. */
  public static SparseRates of(NeuronTable table) {
    return ofRows(table.neurons().size(), table.rows().length, row -> table.rows()[row]);
  }

  /** The same rates with their zeros. */
  public NeuronTable toTable() {
    RealArray[] dense = new RealArray[rows.length];
    Arrays.setAll(dense, row -> rows[row].dense(RealArray.allocate(precision(), neurons)));
    return new NeuronTable(new NeuronRange(0, neurons), dense);
  }

  /** The precision of the rates. There must be a row. */
  public Precision precision() {
    return rows[0].ratesHz.precision();
  }

  public double get(int row, int neuron) {
    int index = Arrays.binarySearch(rows[row].neurons, neuron);
    return index < 0 ? 0 : rows[row].ratesHz.get(index);
  }

  /** The weighted sum of rows that have the neurons and the precision of this table. Rates that would be negative are 0. */
  public Row weightedSum(List<Row> terms, double... weights) {
    double[] sums = new double[neurons];
    for (int term = 0; term < weights.length; term++) {
      if (weights[term] != 0) {
        terms.get(term).addTo(sums, weights[term]);
      }
    }
    Arrays.setAll(sums, neuron -> Math.max(0, sums[neuron]));
    return ofRows(neurons, 1, _ -> RealArray.copyOf(precision(), sums, neurons)).rows[0];
  }

  /** The weighted sum of tables of the same shape, row by row. */
  public static SparseRates mixture(List<SparseRates> tables, double... shares) {
    SparseRates first = tables.getFirst();
    Row[] rows = new Row[first.rows.length];
    Arrays.setAll(rows, row -> first.weightedSum(tables.stream().map(table -> table.rows[row]).toList(), shares));
    return new SparseRates(first.neurons, rows);
  }
}
