package io.entrain.verdict;

/** Whether a predicted effect can be believed. */
public enum Verdict {
  /** It has passed all checks that the recording allows. It is still a hypothesis until an experiment has tested it. */
  SUPPORTED("supported"),
  /** It has failed a check. */
  DOUBTED("Do not rely"),
  /** There is no check for it. */
  UNCHECKED("not checked");

  private final String text;

  Verdict(String text) {
    this.text = text;
  }

  /** The words with which tables and figures show it. */
  public String text() {
    return text;
  }
}
