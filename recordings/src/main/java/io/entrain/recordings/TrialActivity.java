package io.entrain.recordings;

import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.hdf5.NumericDataset;
import java.util.function.IntFunction;

/**
 * Activity that was recorded in bins, such as that of calcium imaging.
 *
 * @param tasks task of each trial, from 0
 * @param folds fold of each trial, from 0
 * @param trial returns the rates in a trial, Hz, {@code [row * neurons + neuron]}
 * @param parts the number of shorter bins in each row that are kept for couplings and brief responses; 1: none
 * @param fine returns the rates in these bins
 */
public record TrialActivity(
    int neurons, double binS, int[] tasks, int[] folds, IntFunction<float[]> trial, int parts, IntFunction<float[]> fine)
    implements RecordedActivity {
  private static final String RATES = "trials/rates";
  private static final String FINE_RATES = "trials/fine_rates";

  @Override
  public void addTo(Hdf5Writer writer, int rows, SessionPart session) {
    long[] shape = {tasks.length, rows, neurons};
    writer.blocks(RATES, ElementType.FLOAT32, shape, tasks.length, trial::apply)
        .unit(RATES, "Hz")
        .ints(SpikeDatasets.TASK, Vectors.select(session.tasks(), tasks))
        .ints(SpikeDatasets.FOLD, folds);
    if (parts > 1) {
      writer.blocks(FINE_RATES, ElementType.FLOAT32, new long[] {tasks.length, (long) rows * parts, neurons}, tasks.length, fine::apply)
          .unit(FINE_RATES, "Hz");
    }
  }

  /** Whether a {@link SessionPart#group} of a file has such activity. */
  public static boolean isIn(Hdf5File file, String group) {
    return file.exists(group + RATES);
  }

  /**
   * Reads the activity in the shortest bins that a file has. The file must be open while trials are read.
   *
   * @throws DataFileException if its datasets do not fit together
   */
  public static TrialActivity read(Hdf5File file, String group) {
    String name = group + (file.exists(group + FINE_RATES) ? FINE_RATES : RATES);
    NumericDataset rates = file.dataset(name);
    rates.requirePlausible(rates.length());
    int[] tasks = file.ints(group + SpikeDatasets.TASK);
    int[] folds = file.ints(group + SpikeDatasets.FOLD);
    long[] shape = file.shape(name);
    if (shape.length != 3 || shape[0] == 0 || tasks.length != shape[0] || folds.length != shape[0]) {
      throw new DataFileException(file.path(), "dataset " + name, "must have a table of rows and neurons for each trial");
    }
    int size = Math.toIntExact(rates.length() / tasks.length);
    IntFunction<float[]> trial = index -> {
      float[] ratesHz = new float[size];
      rates.read((long) index * size, ratesHz, 0, size);
      return ratesHz;
    };
    double binS = file.number("/", ConvertedRecording.BIN) / (shape[1] / (double) file.shape(group + RATES)[1]);
    return new TrialActivity((int) shape[2], Math.rint(binS * 1e12) / 1e12, tasks, folds, trial, 1, trial);
  }
}
