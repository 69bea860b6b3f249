package io.entrain.verdict;

/** Whether recorded perturbation trials agree with the change in a network. */
public enum Verdict {
  /** Trials with the same perturbation agree. */
  SUPPORTED("supported"),
  /** Perturbation trials speak against it. */
  DOUBTED("Do not rely"),
  /** No trials have tested it, so that even its sign may be wrong in the brain, unless it has a range. */
  UNCHECKED("not checked");

  private final String text;

  Verdict(String text) {
    this.text = text;
  }

  /** Its name for people. */
  public String text() {
    return text;
  }

  /** The words that all interfaces show, for an effect that may have been {@link EffectVerdict#learned}. */
  public String text(boolean learned) {
    return this == SUPPORTED ? text + (learned ? ", learned from" : ", confirmed by") + " perturbation trials" : text;
  }
}
