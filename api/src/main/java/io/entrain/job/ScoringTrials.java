package io.entrain.job;

import io.entrain.fit.Calibration;
import io.entrain.provenance.Provenance;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import java.util.Arrays;

/**
 * Chooses how many trials of each condition a fit simulates for its score.
 *
 * <p>The score has no bias with any number n of them, but it varies from one set to the next. With h scored trials of each condition in the
 * recording, its standard deviation is about sqrt(2 h / n) of its standard error.
 */
final class ScoringTrials {
  private static final int MIN_TRIALS = 50;
  private static final int MAX_TRIALS = 400;

  /** With this many for each recorded trial, the standard deviation is about a third of the standard error. */
  private static final int PER_RECORDED_TRIAL = 16;

  /** Limits the time and the memory for more than the minimum: neurons times the duration of all simulated trials, in seconds. */
  private static final double MAX_NEURON_SECONDS = 250_000;

  /** Fits of earlier releases keep their limit, so that repeating them repeats their scores. */
  private static final double EARLIER_NEURON_SECONDS = 50_000;

  private ScoringTrials() {}

  /** {@code fold}: the fold that is scored, from 1; 0: all trials. */
  static int of(Session session, int fold, Provenance provenance) {
    String column = fold > 0 ? "fold" : "task";
    long scored = session.trials().has(column)
        ? Arrays.stream(session.trials().numbers(column)).filter(value -> fold > 0 ? value == fold : !Double.isNaN(value)).count()
        : 0;
    int sessions = SessionPart.of(session).size();
    return of(
        scored / sessions, session.tasks().size(), session.neurons().rows(), session.timing().rows() * session.timing().binWidthS(),
        provenance.predatesDenoising() ? EARLIER_NEURON_SECONDS : Calibration.budgetFactor(sessions) * MAX_NEURON_SECONDS);
  }

  /** {@code scored}: number of scored trials of all conditions. {@code seconds}: duration of a trial. */
  static int of(long scored, int conditions, int neurons, double seconds, double maxNeuronSeconds) {
    double wanted = (double) PER_RECORDED_TRIAL * scored / conditions;
    double affordable = maxNeuronSeconds / (seconds * neurons * conditions);
    return Math.clamp(Math.round(Math.min(wanted, affordable)), MIN_TRIALS, MAX_TRIALS);
  }
}
