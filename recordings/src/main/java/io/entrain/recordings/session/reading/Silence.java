package io.entrain.recordings.session.reading;

import io.entrain.recordings.session.reading.Question.Answer;
import java.util.stream.Stream;

/** What the user says about long times without any activity, which may be real, or gaps in the recording. */
public enum Silence {
  /** Silence that looks like a gap raises a {@link Question}. */
  UNSTATED,

  /** All silence is real. */
  KEEP,

  /** Silence that looks like a gap is one. Silence that is short, recurs or goes with a condition is real. */
  DROP_GAPS,

  /** All silence that chance does not explain is a gap. */
  DROP;

  /** Refuses to go on unless the user has said what a silence means. {@code finding}: describes it. */
  public void requireStated(String finding) {
    if (this == UNSTATED) {
      throw Question.refusal(
          finding + "; say with --keep-silence that this silence is real, or with --drop-silence that nothing was recorded there",
          Stream.of("--keep-silence", "--drop-silence", "--drop-gaps").map(flag -> Answer.of(flag, "")).toList());
    }
  }
}
