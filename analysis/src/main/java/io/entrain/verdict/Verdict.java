package io.entrain.verdict;

/** Whether a predicted effect can be believed. */
public enum Verdict {
  /** It has passed all checks that the recording allows. It is still a hypothesis until an experiment has tested it. */
  SUPPORTED("supported"),
  /** It has failed a check. */
  DOUBTED("Do not rely"),
  /** There is no validated check for it, or no influence was detected. */
  UNCHECKED("not checked");

  private final String text;

  Verdict(String text) {
    this.text = text;
  }

  /** Its name for people. {@link #text(Reason)} also says what supports an effect. */
  public String text() {
    return text;
  }

  /** The words that all interfaces show. No check of undisturbed trials can exclude shared input, so only an experiment confirms. */
  public String text(Reason reason) {
    if (this == SUPPORTED) {
      return text + (reason == Reason.DIRECTED_INFLUENCE ? ", consistent with the recording" : ", confirmed by perturbation trials");
    }
    return reason == Reason.NO_INFLUENCE ? "inconclusive" : text;
  }

  /** The same for an effect that may have been {@link EffectVerdict#learned}. */
  public String text(Reason reason, boolean learned) {
    return learned ? text + ", learned from perturbation trials" : text(reason);
  }
}
