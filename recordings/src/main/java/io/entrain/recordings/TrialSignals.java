package io.entrain.recordings;

import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.hdf5.NumericDataset;
import io.entrain.recordings.ConvertedRecording.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What differs from trial to trial besides the spikes, such as a movement or the times of clicks.
 *
 * @param trials for each array, the row of its trial in the table of trials, from 0
 * @param values an array for each of these trials; not copied
 */
public record TrialSignals(SignalLayout layout, int[] trials, List<float[]> values) {
  /** The field of the provenance with the names of the signals. */
  public static final String NAMES = "signals";

  public static final String VALUES = "signals/values";
  private static final String TRIALS = "signals/trial";
  private static final String LAYOUT = "signals/layout";

  /** The array of one trial. */
  public record Trial(float[] values) {}

  /** Those of a trial that has signals, by its row in the table. */
  public Trial of(int row) {
    return new Trial(values.get(Arrays.binarySearch(trials, row)));
  }

  public static boolean areIn(Session recording) {
    return recording.provenanceTree().has(NAMES);
  }

  public void addTo(Hdf5Writer writer) {
    long[] shape = {trials.length, layout.steps(), layout.width()};
    writer.blocks(VALUES, ElementType.FLOAT32, shape, trials.length, values::get).ints(TRIALS, trials).text(LAYOUT, Json.exactText(layout));
  }

  public static TrialSignals read(Hdf5File file) {
    SignalLayout layout = Json.readExact(file.text(LAYOUT), SignalLayout.class);
    int[] trials = file.ints(TRIALS);
    int size = layout.steps() * layout.width();
    NumericDataset dataset = file.dataset(VALUES);
    if (dataset.length() != (long) size * trials.length) {
      throw new DataFileException(file.path(), "dataset " + VALUES, "must have the steps and channels of each trial");
    }
    List<float[]> values = new ArrayList<>();
    for (int trial = 0; trial < trials.length; trial++) {
      values.add(new float[size]);
      dataset.read((long) trial * size, values.getLast(), 0, size);
    }
    return new TrialSignals(layout, trials, values);
  }
}
