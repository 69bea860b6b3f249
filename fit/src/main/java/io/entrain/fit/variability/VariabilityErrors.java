package io.entrain.fit.variability;

import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.List;
import java.util.Optional;

/**
 * The variability of a pilot run, as ratios to that of the recording. A ratio that cannot be measured is 1.
 *
 * @param fano that of the {@link MeanFanoFactors} of each neuron
 * @param factors that of the shared variance along each factor, {@code [session][factor]}
 */
public record VariabilityErrors(double[] fano, double[][] factors) {
  private static final String FANO = "fano_ratio";
  private static final String FACTORS = "factor_ratio";

  /** Measures simulated trials without stimulations. Hidden neurons are left out. */
  public static VariabilityErrors of(SpikeTrains simulated, RecordedVariability recorded) {
    List<int[]> sessions = recorded.neuronsOfSessions();
    List<SpikeTrains> parts = sessions.size() == 1 ? List.of(simulated.ofNeurons(sessions.getFirst())) : simulated.split(sessions);
    VariabilityErrors errors = new VariabilityErrors(new double[recorded.neurons()], new double[sessions.size()][]);
    Parallel.forEach(sessions.size(), session -> {
      int[] neurons = sessions.get(session);
      CountResiduals counts = recorded.count(parts.get(session));
      double[] fano = recorded.fano().measure(parts.get(session));
      double[] deviations = new double[neurons.length];
      for (int i = 0; i < neurons.length; i++) {
        double ratio = fano[i] / recorded.fano().values()[neurons[i]];
        errors.fano[neurons[i]] = Double.isFinite(ratio) ? ratio : 1;
        deviations[i] = counts.means()[i] > 0 ? Math.sqrt(counts.fano()[i] * recorded.means()[neurons[i]]) : 0;
      }
      errors.factors[session] = Vectors.of(RecordedVariability.FACTORS, factor -> {
        double[] weights = Vectors.of(neurons.length, i -> recorded.readout(neurons[i], factor) * deviations[i]);
        return recorded.relativeToFactor(counts.residuals().sharedVariance(weights), neurons, factor);
      });
    });
    return errors;
  }

  public void addTo(Hdf5Writer writer) {
    writer.doubles(FANO, fano).array(FACTORS, factors);
  }

  /** Inverse of {@link #addTo}; empty if the file has no such datasets. */
  public static Optional<VariabilityErrors> read(Hdf5File file) {
    return file.exists(FANO)
        ? Optional.of(new VariabilityErrors(file.doubles(FANO), file.array(double[][].class, FACTORS, file.shape(FACTORS))))
        : Optional.empty();
  }
}
