package io.entrain.recordings;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The datasets of a file with the spikes of trials: time and neuron of each spike in those of SONATA, and a table of the trials. The trials
 * follow each other on one time axis. Within a trial, spikes are in order of time, then neuron.
 *
 * @param offsets position of the first spike of each trial, and the total number of spikes
 * @param tasks task of each trial, from 0
 */
public record SpikeDatasets(long[] offsets, double[] startMs, double[] stopMs, int[] tasks) {
  /** Group with one dataset for each attribute of the trials. */
  private static final String TRIALS = "trials/";

  /** The task of each trial, from 0. */
  public static final String TASK = TRIALS + "task";

  /** The fold of each trial, from 0. Only recordings have it. */
  public static final String FOLD = TRIALS + "fold";

  /** Attribute of the root with the number of neurons. */
  public static final String COUNT = "neurons";

  /** By this time, readers move a spike off the edge of a bin, so that no rounding error decides to which bin it belongs. */
  public static final double EDGE_MS = 1e-5;

  private static final int MAGIC = 0x0A7A;
  private static final String POPULATION = "spikes/network";
  private static final String TIMES = POPULATION + "/timestamps";
  private static final String NEURONS = POPULATION + "/node_ids";
  private static final String OFFSETS = TRIALS + "offsets";
  private static final String START = TRIALS + "start";
  private static final String STOP = TRIALS + "stop";

  /**
   * Adds all datasets to a file. The spikes come in consecutive blocks, which may be computed while the file is written.
   *
   * @param timesMs returns the times of the spikes of a block, ms
   * @param neurons returns the neurons of the spikes of a block, from 0
   */
  public Hdf5Writer addTo(Hdf5Writer writer, int blocks, IntFunction<double[]> timesMs, IntFunction<long[]> neurons) {
    long[] spikes = {offsets[offsets.length - 1]};
    return writer
        .attribute("/", "magic", MAGIC)
        .attribute("/", "version", new int[] {0, 1})
        .blocks(TIMES, ElementType.FLOAT64, spikes, blocks, timesMs::apply)
        .attribute(TIMES, "units", "ms")
        .blocks(NEURONS, ElementType.INT64, spikes, blocks, neurons::apply)
        .enumAttribute(POPULATION, "sorting", List.of("none", "by_id", "by_time"), "by_time")
        .longs(OFFSETS, offsets)
        .doubles(START, startMs)
        .unit(START, "ms")
        .doubles(STOP, stopMs)
        .unit(STOP, "ms")
        .ints(TASK, tasks);
  }

  /**
   * The spikes of a file.
   *
   * @param neurons number of neurons; at least one more than the highest that fired
   * @param neuronOfSpike neuron of each spike, from 0
   */
  public record Content(SpikeDatasets trials, int neurons, double[] timesMs, int[] neuronOfSpike) {}

  /**
   * Reads a file. If it does not name the tasks of the trials, there is only one.
   *
   * @throws DataFileException if it is not such a file, or trials and spikes do not fit together
   */
  public static Content read(Hdf5File file) {
    return read(file, "");
  }

  /** The same for a group of a file, whose name ends with a slash. It may have only some of the tasks of the file. */
  public static Content read(Hdf5File file, String group) {
    for (String name : List.of(TIMES, NEURONS, OFFSETS, START, STOP)) {
      if (!file.exists(group + name)) {
        throw new DataFileException(
            file.path(), "has no dataset " + group + name, "must be a file of spikes as 'entrain test --spikes all' writes it");
      }
    }
    double[] times = file.doubles(group + TIMES);
    int[] neurons = file.ints(group + NEURONS);
    double[] start = file.doubles(group + START);
    int[] tasks = file.exists(group + TASK) ? file.ints(group + TASK) : new int[start.length];
    SpikeDatasets trials = new SpikeDatasets(file.longs(group + OFFSETS), start, file.doubles(group + STOP), tasks);
    trials.check(file, times.length, group.isEmpty() ? start.length : file.texts("tasks").size());
    require(file, NEURONS, neurons.length == times.length, "must have one number for each spike");
    int lowest = 0;
    int highest = 0;
    for (int neuron : neurons) {
      lowest = Math.min(lowest, neuron);
      highest = Math.max(highest, neuron);
    }
    String root = "/" + group.replaceFirst("/$", "");
    int count = file.hasAttribute(root, COUNT) ? (int) file.integer(root, COUNT) : highest + 1;
    require(file, NEURONS, highest < count && lowest >= 0, "must be neurons counted from 0");
    return new Content(trials, count, times, neurons);
  }

  private void check(Hdf5File file, long spikes, int maxTasks) {
    int count = startMs.length;
    require(file, OFFSETS, count > 0 && offsets.length == count + 1, "must have one more number than there are trials");
    require(file, STOP, stopMs.length == count && tasks.length == count, "must have one number for each trial");
    for (int trial = 0; trial < count; trial++) {
      boolean ascending = offsets[trial] >= 0 && offsets[trial] <= offsets[trial + 1] && offsets[trial + 1] <= spikes;
      require(file, OFFSETS, ascending, "must ascend from 0 to the number of spikes");
      require(file, TASK, tasks[trial] >= 0 && tasks[trial] < maxTasks, "must be conditions counted from 0");
    }
  }

  private static void require(Hdf5File file, String dataset, boolean valid, String rule) {
    if (!valid) {
      throw new DataFileException(file.path(), "dataset " + dataset, rule);
    }
  }
}
