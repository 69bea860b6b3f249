package io.entrain.verdict;

/** What the recording says of an effect in the brain. Later releases may add reasons. */
public enum Reason {
  /** The range is that of recorded trials with the same perturbation, and the network agrees with them. */
  CONFIRMED(Verdict.SUPPORTED, Basis.SAME_TRIALS, "the range is that of recorded trials, which agree"),
  /** Recorded trials in which the same neurons were driven show this sign. A current has no counterpart in the animal, and so no range. */
  SIGN_ONLY(Verdict.SUPPORTED, Basis.SAME_TRIALS, "recorded trials show this sign, but do not tell the size of a current"),
  /** Recorded trials with the same perturbation show another effect than the network. */
  CONTRADICTED(Verdict.DOUBTED, Basis.SAME_TRIALS, "recorded trials show another effect; believe them, and not the network"),
  /** The same for a drive, and in these trials the stimulated neurons respond against the direction of the stimulation. */
  PARADOXICAL_RESPONSE(Verdict.DOUBTED, Basis.SAME_TRIALS, "recorded trials show a paradoxical response, which the network lacks"),
  /** There are trials with the same perturbation, but too few of them, or too few simulated ones, to tell whether the network agrees. */
  INCONCLUSIVE(Verdict.UNCHECKED, Basis.SAME_TRIALS, "the recorded or the simulated trials are too few to test the network"),
  /** The range lies around the change in the network, which reproduces learned trials in which the same neurons were inhibited. */
  SIMILAR_TRIALS(Verdict.UNCHECKED, Basis.LEARNED_TRIALS, "the range is an estimate: the network reproduces other trials of these neurons"),
  /** The network has learned such trials, but does not reproduce their effect on the group. */
  NOT_REPRODUCED(Verdict.DOUBTED, Basis.UNUSABLE_TRIALS, "the network does not reproduce the trials of these neurons that it has learned"),
  /** Recorded trials might decide, but their stimulation has no stated direction, and their rates could be a paradoxical response. */
  UNKNOWN_DIRECTION(Verdict.DOUBTED, Basis.UNUSABLE_TRIALS, "state the direction in the table of `stimulations`, convert, and fit anew"),
  /** The recording has no trials that determine the effect. */
  NO_TRIALS(Verdict.UNCHECKED, Basis.NONE, "not determined by this recording; trials with this perturbation would determine it"),
  /** No session of a pooled recording has both the perturbed neurons and the group. */
  NOT_RECORDED_TOGETHER(Verdict.UNCHECKED, Basis.NONE, "not determined: no session has both these and the perturbed neurons"),
  /** The recording has perturbation trials, but its file is missing or has changed. */
  MISSING_RECORDING(Verdict.UNCHECKED, Basis.NONE, "the converted recording was not found; name it with `recording`"),
  /** The network has learned no recording, so its effects are no predictions. */
  NO_RECORDING(Verdict.UNCHECKED, Basis.NONE, "no recording was learned"),
  /** The perturbation ends before rates are measured, so the change is the one that follows it. No recorded trials have such a time. */
  ENDS_IN_STIMULUS(Verdict.UNCHECKED, Basis.NONE, "it ends within the stimulus, so this is the mean change after the stimulus");

  /** What is known of an effect, from the least to the most. */
  enum Basis {
    NONE,
    UNUSABLE_TRIALS,
    LEARNED_TRIALS,
    SAME_TRIALS
  }

  private final Verdict verdict;
  private final Basis basis;
  private final String text;

  Reason(Verdict verdict, Basis basis, String text) {
    this.verdict = verdict;
    this.basis = basis;
    this.text = text;
  }

  public Verdict verdict() {
    return verdict;
  }

  Basis basis() {
    return basis;
  }

  /** A line for people, in which the names of options stand between backticks. */
  public String text() {
    return text;
  }
}
