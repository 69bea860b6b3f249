package io.entrain.fit.data;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Firing rates, or differences between them, by condition, time bin and neuron, in Hz and in single precision. The conditions are the tasks
 * of a network, so those with a stimulation come last. A table must not be changed once it is passed on.
 */
public final class RateTable {
  /** The rates as files store them, {@code [condition][bin * neurons + neuron]}. */
  private final float[][] values;
  private final int neurons;

  /** Computes an element of a table. */
  @FunctionalInterface
  public interface Formula {
    double hz(int condition, int bin, int neuron);
  }

  private RateTable(float[][] values, int neurons) {
    this.values = values;
    this.neurons = neurons;
  }

  public static RateTable zeros(int conditions, int bins, int neurons) {
    return new RateTable(new float[conditions][bins * neurons], neurons);
  }

  /** Computes a table, with its conditions in parallel. */
  public static RateTable of(int conditions, int bins, int neurons, Formula formula) {
    RateTable table = zeros(conditions, bins, neurons);
    Parallel.forEach(conditions, condition -> {
      for (int bin = 0; bin < bins; bin++) {
        for (int neuron = 0; neuron < neurons; neuron++) {
          table.set(condition, bin, neuron, formula.hz(condition, bin, neuron));
        }
      }
    });
    return table;
  }

  /** Wraps the arrays of a file, one for each condition, {@code [bin * neurons + neuron]}. */
  public static RateTable ofStored(List<float[]> arrays, int neurons) {
    return new RateTable(arrays.toArray(float[][]::new), neurons);
  }

  /** As {@link #ofStored}, but rounds the values to single precision. */
  public static RateTable ofStoredDoubles(List<double[]> arrays, int neurons) {
    int bins = arrays.getFirst().length / neurons;
    return of(arrays.size(), bins, neurons, (condition, bin, neuron) -> arrays.get(condition)[bin * neurons + neuron]);
  }

  /** A view of the conditions of several tables, one table after the other. */
  public static RateTable concatenate(List<RateTable> tables) {
    return ofStored(tables.stream().flatMap(table -> table.stored().stream()).toList(), tables.getFirst().neurons);
  }

  /** The inverse of {@link #ofStored}. The arrays are not copied. */
  public List<float[]> stored() {
    return List.of(values);
  }

  public int conditions() {
    return values.length;
  }

  public int bins() {
    return values[0].length / neurons;
  }

  public int neurons() {
    return neurons;
  }

  public float hz(int condition, int bin, int neuron) {
    return values[condition][bin * neurons + neuron];
  }

  public void set(int condition, int bin, int neuron, double hz) {
    values[condition][bin * neurons + neuron] = (float) hz;
  }

  /** Computes a new table of the same shape. */
  public RateTable withValues(Formula formula) {
    return of(conditions(), bins(), neurons, formula);
  }

  /** A view of the first conditions, such as those without a stimulation. */
  public RateTable firstConditions(int count) {
    return ofStored(stored().subList(0, count), neurons);
  }

  /** A view of one condition. */
  public RateTable condition(int condition) {
    return new RateTable(new float[][] {values[condition]}, neurons);
  }

  /** A copy with only these neurons, in this order. */
  public RateTable ofNeurons(int[] chosen) {
    return of(conditions(), bins(), chosen.length, (condition, bin, index) -> hz(condition, bin, chosen[index]));
  }

  /** A new array with the rates of all neurons in one bin. */
  public double[] populationVector(int condition, int bin) {
    double[] ratesHz = new double[neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      ratesHz[neuron] = hz(condition, bin, neuron);
    }
    return ratesHz;
  }

  /** A new array with the rates of one neuron in all bins, condition after condition. */
  public double[] timeCourse(int neuron) {
    int bins = bins();
    return Vectors.of(conditions() * bins, sample -> hz(sample / bins, sample % bins, neuron));
  }

  /** A new matrix whose rows are the population vectors of all bins, condition after condition. */
  public double[][] toMatrix() {
    int bins = bins();
    double[][] matrix = new double[conditions() * bins][];
    Arrays.setAll(matrix, sample -> populationVector(sample / bins, sample % bins));
    return matrix;
  }

  /** All rates, ordered by condition, bin and neuron. */
  public DoubleStream all() {
    return Arrays.stream(values).flatMapToDouble(array -> IntStream.range(0, array.length).mapToDouble(i -> array[i]));
  }
}
