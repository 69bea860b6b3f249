package io.entrain.training.metrics;

import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.Optional;

/**
 * Mean responses of many neurons in a test, for figures of the whole population.
 *
 * @param neurons the neurons, from 0, in ascending order
 * @param modelHz mean rates over the trials, Hz, [task][row][neuron]
 * @param targetHz target rates, Hz, of the same shape; NaN where they are not known
 */
public record PopulationRates(int[] neurons, float[][][] modelHz, float[][][] targetHz) {
  private static final String NEURONS = "population/neurons";
  private static final String MODEL = "population/rate_model";
  private static final String TARGET = "population/rate";

  void addTo(Hdf5Writer writer) {
    writer.ints(NEURONS, neurons).array(MODEL, modelHz).unit(MODEL, "Hz").array(TARGET, targetHz).unit(TARGET, "Hz");
  }

  /** Empty if the file does not have them. */
  static Optional<PopulationRates> read(Hdf5File file) {
    if (!file.exists(NEURONS)) {
      return Optional.empty();
    }
    int[] neurons = file.ints(NEURONS);
    return Optional.of(
        new PopulationRates(
            neurons, file.array(float[][][].class, MODEL, -1, -1, neurons.length),
            file.array(float[][][].class, TARGET, -1, -1, neurons.length)));
  }
}
