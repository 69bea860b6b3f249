package io.entrain.experiment;

import io.entrain.hdf5.Hdf5File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntToLongFunction;

/** Estimates how the time of a training loop is spread over the neurons. In a pooled fit, some sessions have five times as many inputs. */
public final class NeuronWork {
  /** In fitted networks, the step of a neuron and its share of a covariance take about as long as this number of plastic synapses. */
  private static final int SYNAPSES_PER_NEURON = 300;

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
      int[] offsets = file.array(int[].class, "wpIndexIn/offsets", files.config().population().neurons() + 1);
      return neurons -> (long) SYNAPSES_PER_NEURON * neurons + offsets[neurons];
    }
  }
}
