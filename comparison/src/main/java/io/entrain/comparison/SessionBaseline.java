package io.entrain.comparison;

import io.entrain.network.NeuronTable;
import io.entrain.recordings.SessionPart;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The denoised rates of the neurons of a session.
 *
 * @param ratesHz a table for each of its tasks without a stimulation
 * @param rowMs the time between two rows
 */
public record SessionBaseline(List<NeuronTable> ratesHz, double rowMs) {
  /** The rates as a prediction for other trials, in the bins in which a network is compared with the session. */
  public Baseline inBins(SessionPart session, SpikeTrains model, SpikeTrains recorded, double binMs) {
    return LearnedRates.of(ratesHz, rowMs, 0, model, recorded, binMs)
        .select(IntStream.range(0, session.neurons().length).toArray(), session::ownTask);
  }
}
