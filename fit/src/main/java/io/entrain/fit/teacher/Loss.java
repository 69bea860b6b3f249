package io.entrain.fit.teacher;

import io.entrain.engine.linalg.DenseRows;
import io.entrain.engine.linalg.RateNetworkKernel;

/** What the outputs of a teacher should be. Steps are those of the teacher, counted from the end of the lead-in. Thread-safe. */
public abstract sealed class Loss permits SquaredError, PoissonLoss {
  /** The outputs of one trial at the end of each step, and the derivatives of the loss by them, which begin as 0. */
  record Outputs(DenseRows values, DenseRows derivatives, int firstRow) {
    int row(int step) {
      return firstRow + step * RateNetworkKernel.TRIALS;
    }
  }

  /**
   * How a teacher is trained with a loss.
   *
   * @param ratePenalty the weight of the penalty on the mean rates of the units
   * @param noise that of a unit, as a multiple of that of Poisson neurons; an excess makes a solution robust
   * @param maxLearning the largest factor of the learning rate for any weight
   * @param readsInputs whether the outputs get the traces of the inputs besides those of the units
   * @param canVanish whether a good teacher has a loss near 0
   */
  record Training(double ratePenalty, double noise, float maxLearning, boolean readsInputs, boolean canVanish) {}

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

  abstract Training training();

  /** An output in the units of the caller is {@code offset + scale * } that of the teacher. */
  abstract double scale(int channel);

  abstract double offset(int channel);
}
