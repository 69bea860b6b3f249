package io.entrain.training.experiment;

import io.entrain.hdf5.Hdf5File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Estimates how the time of a training loop is spread over the neurons. In a pooled fit, some sessions have five times as many inputs. */
public final class NeuronWork {
  /** In fitted networks, the steps of a neuron take about as long as this number of plastic synapses. */
  private static final int SYNAPSES_PER_NEURON = 250;

  /** And so many elements of a covariance P, counted as a square, take as long as one synapse. */
  private static final int ELEMENTS_PER_SYNAPSE = 2;

  private NeuronWork() {}

  /**
   * The work of the first n neurons, in any unit. It is n if their plastic synapses are not stored, or if there are also static ones.
   *
   * @throws io.entrain.files.DataFileException if these synapses cannot be read
   */
  public static IntToLongFunction cumulative(ExperimentFiles files) {
    Path index = files.path(ExperimentFiles.PLASTIC_INDEX);
    if (files.config().dynamics().synapses().k() > 0 || !Files.exists(index)) {
      return neurons -> neurons;
    }
    try (Hdf5File file = ExperimentFiles.open(index, files.config().digest())) {
      int neurons = files.config().population().neurons();
      int[] groups =
          file.exists(ExperimentFiles.GROUP)
              ? file.array(int[].class, ExperimentFiles.GROUP, neurons)
              : IntStream.range(0, neurons).toArray();
      long[] work = cumulative(file.array(int[].class, "wpIndexIn/offsets", neurons + 1), groups);
      return count -> work[count];
    }
  }

  /** The neurons of a group have one P, and each is charged an equal part of it. */
  static long[] cumulative(int[] offsets, int[] groups) {
    Map<Integer, Long> members = Arrays.stream(groups).boxed().collect(Collectors.groupingBy(group -> group, Collectors.counting()));
    long[] work = new long[groups.length + 1];
    for (int neuron = 0; neuron < groups.length; neuron++) {
      long inputs = (long) offsets[neuron + 1] - offsets[neuron];
      long covariance = inputs * inputs / (ELEMENTS_PER_SYNAPSE * members.getOrDefault(groups[neuron], 1L));
      work[neuron + 1] = work[neuron] + SYNAPSES_PER_NEURON + inputs + covariance;
    }
    return work;
  }
}
