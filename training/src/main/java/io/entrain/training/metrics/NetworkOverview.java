package io.entrain.training.metrics;

import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SmoothingKernel;
import java.util.Optional;

/**
 * What figures show of a whole network, besides the tested neurons.
 *
 * @param shown the tested neurons that figures show unless others are chosen, from 0; empty: all
 * @param recorded what is known of the recorded trials; empty if the targets are no recorded rates
 */
public record NetworkOverview(
    int[] shown, Optional<RecordedTrials> recorded, Optional<PopulationRates> rates, Optional<GroupWeights> weights) {
  private static final String SHOWN = "shown";

  private static final SmoothingKernel DEFAULT_SMOOTHING = new SmoothingKernel(SmoothingKernel.Shape.BOX, 0.05);

  /** Nothing is known. */
  public static final NetworkOverview NONE = new NetworkOverview(new int[0], Optional.empty(), Optional.empty(), Optional.empty());

  /** How the recorded rates were smoothed; a short box if it is not known. */
  public SmoothingKernel smoothing() {
    return recorded.map(RecordedTrials::smoothing).orElse(DEFAULT_SMOOTHING);
  }

  void addTo(Hdf5Writer writer) {
    if (shown.length > 0) {
      writer.ints(SHOWN, shown);
    }
    recorded.ifPresent(trials -> trials.addTo(writer));
    rates.ifPresent(responses -> responses.addTo(writer));
    weights.ifPresent(groups -> groups.addTo(writer));
  }

  static NetworkOverview read(Hdf5File file) {
    return new NetworkOverview(
        file.exists(SHOWN) ? file.ints(SHOWN) : new int[0], RecordedTrials.read(file), PopulationRates.read(file), GroupWeights.read(file));
  }
}
