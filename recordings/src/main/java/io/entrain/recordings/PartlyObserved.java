package io.entrain.recordings;

import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Activity in trials, of neurons that were not all observed all the time.
 *
 * @param observedMs returns for a trial from when and until when each neuron was observed, ms after the beginning of the window,
 *        {@code [2 * neuron + end]}; both are equal if it was not observed
 */
public record PartlyObserved(RecordedActivity activity, int trials, IntFunction<double[]> observedMs) implements RecordedActivity {
  private static final String OBSERVED = "trials/observed_ms";

  @Override
  public void addTo(Hdf5Writer writer, int rows, SessionPart session) {
    activity.addTo(writer, rows, session);
    long[] shape = {trials, session.neurons().length, 2};
    writer.blocks(OBSERVED, ElementType.FLOAT64, shape, trials, observedMs::apply).unit(OBSERVED, "ms");
  }

  /**
   * Reads the observed times of each trial. They have no elements if all neurons were observed all the time.
   *
   * @throws DataFileException if they do not fit the trials and neurons
   */
  public static IntFunction<double[]> read(Hdf5File file, String group, int trials, int neurons) {
    if (!file.exists(group + OBSERVED)) {
      return _ -> new double[0];
    }
    if (!Arrays.equals(file.shape(group + OBSERVED), new long[] {trials, neurons, 2})) {
      throw new DataFileException(file.path(), "dataset " + group + OBSERVED, "must have two times for each trial and neuron");
    }
    double[] all = file.doubles(group + OBSERVED);
    return trial -> Arrays.copyOfRange(all, 2 * trial * neurons, 2 * (trial + 1) * neurons);
  }

  /** Whether a file says that some neurons were not always observed, but not when they were. */
  public static boolean lacksTimes(Path recording) {
    try (Hdf5File file = Hdf5File.open(recording)) {
      String shares = "neurons/" + TrialRates.OBSERVED;
      return !file.exists(OBSERVED) && !PooledActivity.isIn(file) && file.exists(shares)
          && file.texts(shares).stream().anyMatch(share -> Condition.number(share) < 1);
    }
  }
}
