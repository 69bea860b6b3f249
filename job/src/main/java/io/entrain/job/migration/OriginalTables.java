package io.entrain.job.migration;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.JuliaValue;
import io.entrain.hdf5.NumericDataset;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads synapses, stimulus, targets and rates from a data directory of TrainSpikingNet.jl, in which neurons count from 1. */
final class OriginalTables {
  private final Path directory;
  private final ExperimentConfig config;
  private final int neurons;
  private final int feedForward;
  private final Precision precision;

  OriginalTables(Path directory, ExperimentConfig config) {
    this.directory = directory;
    this.config = config;
    neurons = config.population().neurons();
    feedForward = config.population().feedForward();
    precision = config.numerics().state();
  }

  Path path(String name) {
    return directory.resolve(name + ".jld2");
  }

  /** The static synapses, by presynaptic neuron. */
  SynapseTable staticSynapses() {
    return synapses("w0Index", "w0Weights", new double[neurons][0]);
  }

  /**
   * The plastic synapses, by postsynaptic neuron. Those from feed-forward neurons come first.
   *
   * @param checkpoint end of the file names of a checkpoint, such as {@code -ckpt100}; empty for the initial weights
   */
  SynapseTable plasticSynapses(String checkpoint) {
    double[][] fromFeedForward = new double[neurons][feedForward];
    if (feedForward > 0) {
      try (Hdf5File file = Hdf5File.open(path("wpWeightX" + checkpoint))) {
        JuliaValue table = JuliaValue.of(file, "wpWeightX");
        if (!Arrays.equals(table.shape(), new long[] {feedForward, neurons})) {
          throw table.refuse("must have " + feedForward + " x " + neurons + " numbers");
        }
        double[] weights = Arrays.stream(table.numbers().doubles()).map(table.unit()::toMilliseconds).toArray();
        for (int neuron = 0; neuron < neurons; neuron++) {
          for (int source = 0; source < feedForward; source++) {
            fromFeedForward[neuron][source] = weights[source * neurons + neuron];
          }
        }
      }
    }
    return synapses("wpIndexIn", "wpWeightIn" + checkpoint, fromFeedForward);
  }

  /** {@code fromFeedForward}: for each neuron, the weights of its first synapses, whose partners follow the last neuron. */
  private SynapseTable synapses(String index, String weights, double[][] fromFeedForward) {
    int[] offsets = new int[neurons + 1];
    int[][] partners = new int[neurons][];
    double[][] rows = new double[neurons][];
    String dataset = weights.replaceFirst("-.*", "");
    try (NeuronRows indices = NeuronRows.open(path(index), index, neurons);
        NeuronRows values = NeuronRows.open(path(weights), dataset, neurons)) {
      for (int neuron = 0; neuron < neurons; neuron++) {
        double[] first = fromFeedForward[neuron];
        int[] others = partners(indices, neuron);
        partners[neuron] = new int[first.length + others.length];
        Arrays.setAll(partners[neuron], i -> i < first.length ? neurons + i : others[i - first.length]);
        rows[neuron] = Arrays.copyOf(first, partners[neuron].length);
        System.arraycopy(values.row(neuron, others.length), 0, rows[neuron], first.length, others.length);
        requireFinite(values, neuron, rows[neuron]);
        offsets[neuron + 1] = Math.addExact(offsets[neuron], partners[neuron].length);
      }
    }
    SynapseTable table =
        new SynapseTable(
            new NeuronRange(0, neurons), offsets, new int[offsets[neurons]], RealArray.allocate(precision, offsets[neurons]));
    for (int neuron = 0; neuron < neurons; neuron++) {
      System.arraycopy(partners[neuron], 0, table.partners(), offsets[neuron], partners[neuron].length);
      table.weights().copyFrom(RealArray.copyOf(precision, rows[neuron], rows[neuron].length), offsets[neuron]);
    }
    return table;
  }

  /** The partners of a neuron, from 0. Zeros at the end of a row are padding. */
  private int[] partners(NeuronRows indices, int neuron) {
    double[] row = indices.row(neuron);
    int length = row.length;
    while (length > 0 && row[length - 1] == 0) {
      length--;
    }
    int[] partners = new int[length];
    for (int i = 0; i < length; i++) {
      if (!(row[i] >= 1 && row[i] <= neurons && row[i] == Math.rint(row[i]))) {
        throw indices.refuse("neuron " + (neuron + 1) + " is connected to " + row[i] + ": must be a neuron from 1 to " + neurons);
      }
      partners[i] = (int) row[i] - 1;
    }
    return partners;
  }

  private static void requireFinite(NeuronRows values, int neuron, double[] row) {
    if (!Arrays.stream(row).allMatch(Double::isFinite)) {
      throw values.refuse("neuron " + (neuron + 1) + " has a weight that is not a finite number");
    }
  }

  /** The stimulus of each task. */
  List<NeuronTable> stimulus() {
    return series("X_stim", config.time().stimulusRows(), "(stim_off - stim_on) / dt", neurons, 1);
  }

  /** The targets of each task. */
  List<NeuronTable> targets() {
    return series("utarg", config.time().targetRows(), "train_duration / learn_every", neurons, 1);
  }

  /** The rates of the feed-forward neurons, Hz. The file has the probability of a spike in one step. */
  List<SparseRates> feedForwardRates() {
    return series("rateX", config.time().feedForwardRows(), "train_duration / dt", feedForward, 1000 / config.time().dtMs()).stream()
        .map(SparseRates::of).toList();
  }

  /** Reads tables that Julia stores neuron by neuron; one for each task, unless there are only two dimensions. */
  private List<NeuronTable> series(String name, int rows, String formula, int columns, double factor) {
    try (Hdf5File file = Hdf5File.open(path(name))) {
      JuliaValue stored = JuliaValue.of(file, name);
      NumericDataset dataset = stored.numbers();
      long[] shape = dataset.shape();
      int last = shape.length - 1;
      if (last < 1 || last > 2 || shape[last] != rows || shape[last - 1] != columns || dataset.length() == 0) {
        throw stored.refuse("must have " + rows + " values (" + formula + ") for each of " + columns + " neurons");
      }
      dataset.requirePlausible(dataset.length());
      List<NeuronTable> tables = new ArrayList<>();
      for (int task = 0; task < (last == 1 ? 1 : shape[0]); task++) {
        tables.add(table(stored, (long) task * columns * rows, rows, columns, factor));
      }
      return tables;
    }
  }

  private NeuronTable table(JuliaValue stored, long from, int rows, int columns, double factor) {
    NumericDataset dataset = stored.numbers();
    double scale = stored.unit().toMilliseconds(factor);
    NeuronTable table = new NeuronTable(new NeuronRange(0, columns), new RealArray[rows]);
    Arrays.setAll(table.rows(), _ -> RealArray.allocate(precision, columns));
    double[] series = new double[rows];
    for (int column = 0; column < columns; column++) {
      dataset.read(from + (long) column * rows, series, 0, rows);
      for (int row = 0; row < rows; row++) {
        if (!Double.isFinite(series[row])) {
          throw stored.refuse("neuron " + (column + 1) + " has the value " + series[row] + ": must be a finite number");
        }
        table.rows()[row].set(column, scale * series[row]);
      }
    }
    return table;
  }
}
