package io.entrain.recording;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.metrics.SpikeDatasets;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Activity that was recorded in bins, such as that of calcium imaging.
 *
 * @param tasks task of each trial, from 0
 * @param folds fold of each trial, from 0
 * @param trial returns the rates in a trial, Hz, {@code [row * neurons + neuron]}
 */
public record TrialActivity(int neurons, double binS, int[] tasks, int[] folds, IntFunction<float[]> trial) implements RecordedActivity {
  private static final String RATES = "trials/rates";

  @Override
  public void addTo(Hdf5Writer writer, int rows, int columns) {
    long[] shape = {tasks.length, rows, columns};
    writer.blocks(RATES, ElementType.FLOAT32, shape, tasks.length, trial::apply)
        .unit(RATES, "Hz")
        .ints(SpikeDatasets.TASK, tasks)
        .ints(SpikeDatasets.FOLD, folds);
  }

  /** Whether a file has such activity. */
  public static boolean isIn(Hdf5File file) {
    return file.exists(RATES);
  }

  /**
   * Reads a file.
   *
   * @throws DataFileException if its datasets do not fit together
   */
  public static TrialActivity read(Hdf5File file) {
    float[] rates = file.floats(RATES);
    int[] tasks = file.ints(SpikeDatasets.TASK);
    int[] folds = file.ints(SpikeDatasets.FOLD);
    long[] shape = file.shape(RATES);
    if (shape.length != 3 || shape[0] == 0 || tasks.length != shape[0] || folds.length != shape[0]) {
      throw new DataFileException(file.path(), "dataset " + RATES, "must have a table of rows and neurons for each trial");
    }
    int size = rates.length / tasks.length;
    return new TrialActivity(
        (int) shape[2], file.number("/", ConvertedRecording.BIN), tasks, folds,
        index -> Arrays.copyOfRange(rates, index * size, (index + 1) * size));
  }
}
