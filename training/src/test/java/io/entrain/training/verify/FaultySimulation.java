package io.entrain.training.verify;

import java.util.Arrays;

/** A faulty simulation: it omits the last spike of the first loop and sets all weights and covariances to zero after it. */
final class FaultySimulation implements CaseSimulation {
  private final CaseSimulation correct;

  FaultySimulation(CaseParameters parameters, CaseInputs inputs, VerifyOptions options) {
    correct = new TextbookSimulation(parameters, inputs, options);
  }

  @Override
  public CaseOutcome initialCovariance() {
    return correct.initialCovariance();
  }

  @Override
  public CaseOutcome trainingLoop(int loop) {
    CaseOutcome outcome = correct.trainingLoop(loop);
    if (loop > 1) {
      return outcome;
    }
    double[] weights = new double[outcome.array("wp_weights").length];
    correct.startFrom(new CaseOutcome().with("wp_weights", weights).with("P", new double[outcome.array("P").length]));
    return outcome
        .with("spike_step", withoutLast(outcome.array("spike_step")))
        .with("spike_neuron", withoutLast(outcome.array("spike_neuron")));
  }

  @Override
  public void startFrom(CaseOutcome learned) {
    correct.startFrom(learned);
  }

  @Override
  public CaseOutcome testTrial(int trial, int task) {
    return correct.testTrial(trial, task);
  }

  @Override
  public CaseOutcome initialPass() {
    return correct.initialPass();
  }

  private static double[] withoutLast(double[] values) {
    return Arrays.copyOf(values, values.length - 1);
  }
}
