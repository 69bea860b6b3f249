package io.entrain.fit;

import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import java.util.Arrays;

/**
 * Chooses how many trials of each condition a fit simulates for its score.
 *
 * <p>The score has no bias with any number n of them, but it varies from one set to the next. With h scored trials of each condition in the
 * recording, its standard deviation is about sqrt(2 h / n) of its standard error.
 */
public final class ScoringTrials {
  private ScoringTrials() {}

  /** {@code fold}: the fold that is scored, from 1; 0: all trials. */
  public static int of(Session session, int fold, FitDesign design) {
    String column = fold > 0 ? "fold" : "task";
    long scored = session.trials().has(column)
        ? Arrays.stream(session.trials().numbers(column)).filter(value -> fold > 0 ? value == fold : !Double.isNaN(value)).count()
        : 0;
    int sessions = SessionPart.of(session).size();
    return of(
        scored / sessions, session.tasks().size(), session.neurons().rows(), session.timing().rows() * session.timing().binWidthS(),
        sessions, design.testTrialsPerRecorded(), design.testTrials());
  }

  /** {@code scored}: number of scored trials of all conditions. {@code seconds}: duration of a trial. */
  static int of(long scored, int conditions, int neurons, double seconds, int sessions, int perRecorded, TrialBudget budget) {
    double wanted = (double) perRecorded * scored / conditions;
    double affordable = budget.neuronSecondsFor(sessions) / (seconds * neurons * conditions);
    return budget.trials(wanted, affordable);
  }
}
