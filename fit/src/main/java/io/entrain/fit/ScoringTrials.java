package io.entrain.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.VarianceShare;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.TrialBudget;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses how many trials of each condition a fit simulates for its score.
 *
 * <p>The score has no bias with any number n of them, but it varies from one set to the next. With h scored trials of each condition in the
 * recording, its standard deviation is about sqrt(2 h / n) of its standard error.
 */
public final class ScoringTrials {
  /** With this many for each recorded trial, the standard deviation is about a third of the standard error. */
  private static final int PER_RECORDED_TRIAL = 16;

  /** Responses are weak if less than this fraction of the variance of the scored PSTHs is signal. Their standard error is large. */
  private static final double WEAK_SIGNAL = 0.25;

  /** Further trials end at this duration of all trials, because the memory of a test grows with it. */
  private static final double MAX_SECONDS = 2000;

  private ScoringTrials() {}

  /** {@code fold}: the fold that is scored, from 1; 0: all trials. {@code hidden}: the number of hidden neurons. */
  public static int of(RecordingFile recording, int fold, int hidden, double binMs, FitDesign design) {
    Session session = recording.session();
    String column = fold > 0 ? "fold" : "task";
    long scored = session.trials().has(column)
        ? Arrays.stream(session.trials().numbers(column)).filter(value -> fold > 0 ? value == fold : !Double.isNaN(value)).count()
        : 0;
    int sessions = SessionPart.of(session).size();
    int conditions = session.tasks().size();
    int neurons = session.neurons().rows() + hidden;
    double seconds = session.timing().rows() * session.timing().binWidthS();
    int usual = of(scored / sessions, conditions, neurons, seconds, sessions, design.testTrials());
    if (sessions > 1 || fold == 0 || !recording.hasTrials()) {
      return usual;
    }
    SessionTrials heldOut = SessionTrials.of(recording.trials(fold).getFirst().inFold(fold));
    return VarianceShare.explainable(List.of(heldOut), binMs).value() < WEAK_SIGNAL
        ? forWeakResponses(usual, neurons, conditions * seconds, design)
        : usual;
  }

  /** {@code seconds}: the duration of one trial of each condition. */
  static int forWeakResponses(int usual, int neurons, double seconds, FitDesign design) {
    double affordable = Math.min(MAX_SECONDS, design.weakResponseFactor() * design.testTrials().neuronSeconds() / neurons) / seconds;
    return Math.clamp((long) affordable, usual, design.weakResponseFactor() * usual);
  }

  /** {@code scored}: number of scored trials of all conditions. {@code seconds}: duration of a trial. */
  static int of(long scored, int conditions, int neurons, double seconds, int sessions, TrialBudget budget) {
    double wanted = (double) PER_RECORDED_TRIAL * scored / conditions;
    double affordable = budget.neuronSecondsFor(sessions) / (seconds * neurons * conditions);
    return budget.trials(wanted, affordable);
  }
}
