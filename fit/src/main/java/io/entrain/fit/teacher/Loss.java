package io.entrain.fit.teacher;

/** What the outputs of a teacher should be. Steps are those of the teacher, counted from the end of the lead-in. Thread-safe. */
public abstract sealed class Loss permits SquaredError {
  /** The outputs of one trial: that of a channel at the end of a step is at {@code first + step * stride + channel}. */
  record Outputs(float[] values, float[] derivatives, int first, int stride) {}

  abstract int channels();

  /** Refuses inputs that belong to other trials or steps. */
  abstract void requireMatching(StepSeries inputs);

  /** The first step of a trial in which an output counts. */
  abstract int firstStep(int trial);

  /** The step after the last one in which an output counts; 0 if there is none. */
  abstract int endStep(int trial);

  /**
   * Returns {@code factor} times the loss of a trial, and writes its derivatives by the outputs that count. The mean loss of all trials is
   * 1 if each output is its mean.
   */
  abstract double evaluate(int trial, Outputs outputs, float factor);

  /** The weight of the penalty on the mean rates of the units. */
  abstract double ratePenalty();

  /** An output in the units of the caller is {@code offset + scale * } that of the teacher. */
  abstract double scale(int channel);

  abstract double offset(int channel);
}
