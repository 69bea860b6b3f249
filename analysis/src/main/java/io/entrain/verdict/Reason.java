package io.entrain.verdict;

/** Why an effect has its verdict. Later releases may add reasons. */
public enum Reason {
  /** Recorded trials with the same perturbation show an effect of about this size. */
  CONFIRMED(Verdict.SUPPORTED, "recorded perturbation trials agree"),
  /** The perturbed neurons lead the group in single trials, and account for its mean responses. */
  DIRECTED_INFLUENCE(Verdict.SUPPORTED, "single trials show this influence"),
  /** Recorded trials in which the same neurons were driven show this sign. The size of a current in an animal is not known. */
  SIGN_ONLY(Verdict.SUPPORTED, "the sign only, not the size"),
  /** The change is negligible, and single trials show no influence. Neurons that were not recorded may have one all the same. */
  NO_INFLUENCE(Verdict.UNCHECKED, "no influence was detected among the recorded neurons"),
  /** Recorded trials with the same perturbation show another effect. */
  CONTRADICTED(Verdict.DOUBTED, "recorded perturbation trials disagree"),
  /** The weights do not predict held-out single trials clearly better than chance, or this was not measured. */
  UNDETERMINED_WEIGHTS(Verdict.DOUBTED, "the weights are not determined"),
  /** The network explains much less of the held-out responses than their PSTH does. */
  POOR_FIT(Verdict.DOUBTED, "the held-out fit is poor"),
  /** The file that the network has learned is needed for the checks, and is missing or has changed. */
  MISSING_RECORDING(Verdict.DOUBTED, "the recording was not found"),
  /** The perturbation acts on, or at, something that the recorded trials do not show. */
  OUTSIDE_RECORDING(Verdict.DOUBTED, "outside of what was recorded"),
  /** The perturbed neurons and the group were seldom or never observed in the same trials, as in a population of pooled sessions. */
  NOT_RECORDED_TOGETHER(Verdict.DOUBTED, "not recorded at the same time"),
  /** The influence is at least half as strong with time reversed, or a single signal that both sides share could account for it. */
  SHARED_INPUT(Verdict.DOUBTED, "shared input would look the same"),
  /** The group leads the perturbed neurons more than it follows them. */
  REVERSE_INFLUENCE(Verdict.DOUBTED, "the reverse influence is stronger"),
  /** A linear model of single trials gives another sign or size. */
  LINEAR_MODEL_DISAGREES(Verdict.DOUBTED, "single trials show another effect"),
  /** The recorded neurons account for too little of the mean responses, so unrecorded ones may carry, or fake, the influence. */
  UNRECORDED_INPUTS(Verdict.DOUBTED, "unrecorded inputs dominate"),
  /**
   * Feedback from their neighbours can reverse the response of driven neurons, and the recording does not show it; or the size of the
   * effect depends on feedback loops that the fit has weakened.
   */
  UNKNOWN_FEEDBACK(Verdict.DOUBTED, "the local feedback is not known"),
  /** The perturbation changes the inputs of the network, for which single trials say nothing. */
  CHANGED_INPUTS(Verdict.UNCHECKED, "no check for other inputs"),
  /** The effect has passed the checks, but they have not been validated for this kind of question. */
  NOT_VALIDATED(Verdict.UNCHECKED, "this kind of question is not validated"),
  /** The network has learned no recording, so its effects are no predictions. */
  NO_RECORDING(Verdict.UNCHECKED, "no recording was learned"),
  /** The network has learned several sessions, and the checks are validated for one. */
  POOLED_SESSIONS(Verdict.UNCHECKED, "the checks need a fit of one session"),
  /** Recorded trials would decide, but their stimulation has no stated direction, and their rates could be a paradoxical response. */
  UNKNOWN_DIRECTION(Verdict.DOUBTED, "the direction of the recorded stimulation is not known"),
  /** Recorded trials show another effect, and in them the stimulated neurons respond against the direction of the stimulation. */
  PARADOXICAL_RESPONSE(Verdict.DOUBTED, "the recorded response is paradoxical");

  private final Verdict verdict;
  private final String text;

  Reason(Verdict verdict, String text) {
    this.verdict = verdict;
    this.text = text;
  }

  public Verdict verdict() {
    return verdict;
  }

  /** A few words for people. */
  public String text() {
    return text;
  }
}
