package io.entrain.training.initialisation;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.StoredFile;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.CurrentStatistics;
import java.lang.reflect.Array;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A temporary file with the measurements of one process in the initial pass. It is deleted when the measurements of all processes are
 * combined.
 */
final class InitialPartFile {
  private static final String COUNTS = "ns0";
  private static final String MEAN = "uavg";
  private static final String DEVIATION = "ustd";
  private static final String SUMS = "population_sums";

  private InitialPartFile() {}

  /**
   * Writes the measurements of a range of neurons.
   *
   * @param counts number of spikes of each neuron of the range
   * @param statistics currents of all neurons
   */
  static CheckpointPart write(
      ExperimentDirectory directory, CheckpointId id, NeuronRange range, int[] counts, CurrentStatistics statistics) {
    double[] deviation = statistics.deviation();
    int recorded = Math.min(range.to(), deviation.length);
    Path file = directory.path().resolve("init-r%d-n%d.h5".formatted(id.epoch(), range.from()));
    new Hdf5Writer(FileHeader.current(directory.loaded().experiment().digest()))
        .ints(COUNTS, counts)
        .doubles(MEAN, Arrays.copyOfRange(statistics.mean(), range.from(), range.to()))
        .doubles(DEVIATION, recorded > range.from() ? Arrays.copyOfRange(deviation, range.from(), recorded) : new double[0])
        .doubles(SUMS, statistics.populationSums())
        .write(file);
    return CheckpointPart.ofInitialPass(range, StoredFile.of(file));
  }

  /** Reads the measurements of one process into arrays for the whole network. */
  static void read(ExperimentDirectory directory, CheckpointPart part, int[] counts, CurrentStatistics statistics) {
    double[] deviation = statistics.deviation();
    for (StoredFile stored : part.activity()) {
      stored.requireIntact(directory.path(), directory.visibilityTimeout());
      Path path = directory.path().resolve(stored.name());
      try (Hdf5File file = ExperimentFiles.open(path, directory.loaded().experiment().digest())) {
        int recorded = Math.max(0, Math.min(part.toNeuron(), deviation.length) - part.fromNeuron());
        copy(path, COUNTS, file.ints(COUNTS), counts, part.fromNeuron(), part.neurons().size());
        copy(path, MEAN, file.doubles(MEAN), statistics.mean(), part.fromNeuron(), part.neurons().size());
        copy(path, DEVIATION, file.doubles(DEVIATION), deviation, part.fromNeuron(), recorded);
        statistics.addPopulationSums(file.doubles(SUMS));
      }
    }
  }

  private static void copy(Path path, String dataset, Object values, Object target, int at, int count) {
    int length = Array.getLength(values);
    if (length != count) {
      throw new DataFileException(path, "dataset " + dataset + " has " + length + " numbers", "must have " + count);
    }
    if (count > 0) {
      System.arraycopy(values, 0, target, at, count);
    }
  }
}
