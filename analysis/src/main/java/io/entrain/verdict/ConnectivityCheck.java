package io.entrain.verdict;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.fit.coupling.SingleTrialScore;
import java.util.List;

/** Whether the weights of a fit predict held-out single trials better than the controls do. */
public enum ConnectivityCheck {
  PASSED("passed"), FAILED("failed"), NOT_POSSIBLE("not possible");

  private final String text;

  ConnectivityCheck(String text) {
    this.text = text;
  }

  /**
   * The result of the check.
   *
   * @param measured whether the weights were scored in single trials
   * @param doubted whether the fit has warned that the recording does not determine them
   * @param failedFit whether the network explains much less than its baseline
   */
  public static ConnectivityCheck of(boolean measured, boolean doubted, boolean failedFit) {
    if (measured && doubted) {
      return FAILED;
    }
    return measured && !failedFit ? PASSED : NOT_POSSIBLE;
  }

  /** The result that the summary of a fit implies. */
  public static ConnectivityCheck ofSummary(JsonNode summary) {
    List<String> kinds = summary.path("warnings").findValuesAsText("kind");
    JsonNode score = summary.path("single_trials");
    boolean doubted = kinds.contains("undetermined_weights") || score.isObject() && !SingleTrialScore.of(score).isDetermined();
    return of(score.isObject(), doubted, kinds.contains("failed_fit"));
  }

  /** Its name for people. */
  public String text() {
    return text;
  }
}
