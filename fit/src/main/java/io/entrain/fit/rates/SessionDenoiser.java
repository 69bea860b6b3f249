package io.entrain.fit.rates;

import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import java.util.List;

/** Denoises the rates of some sessions together, as a {@link PseudoPopulation}, in this number of rows of {@code rowMs}. */
public record SessionDenoiser(List<String> sessions, int rows, double rowMs) implements SessionEstimator<Denoiser.Result> {
  @Override
  public Class<Denoiser.Result> resultType() {
    return Denoiser.Result.class;
  }

  @Override
  public Denoiser.Result estimate(TrainingSet training) {
    return PseudoPopulation.of(training, sessions).denoised(training.description().undisturbedTasks(), rows, rowMs).denoised();
  }
}
