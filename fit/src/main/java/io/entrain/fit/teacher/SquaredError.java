package io.entrain.fit.teacher;

import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The mean squared error of the outputs that are asked. Each channel counts in units of its standard deviation. One that does not vary is
 * not learned: its readout is the constant alone.
 */
public final class SquaredError extends Loss {
  private static final Training TRAINING = new Training(0.1, 1.5, 1, false, true);

  private final StepSeries wanted;
  private final double[] means;
  private final double[] deviations;

  /** The standardised outputs in the steps of the teacher. */
  private final List<float[]> targets;
  private final int[] firstSteps;
  private final int[] endSteps;
  private final double askedPerTrial;

  /** {@code wanted}: the outputs at the end of each step, with NaN where nothing is asked. */
  public SquaredError(StepSeries wanted) {
    this.wanted = wanted;
    means = new double[wanted.channels()];
    deviations = new double[wanted.channels()];
    measureChannels();
    targets = IntStream.range(0, wanted.trials().size()).mapToObj(this::standardised).toList();
    firstSteps = new int[targets.size()];
    endSteps = new int[targets.size()];
    long asked = 0;
    for (int trial = 0; trial < targets.size(); trial++) {
      float[] target = targets.get(trial);
      for (int i = 0; i < target.length; i++) {
        if (!Float.isNaN(target[i])) {
          firstSteps[trial] = endSteps[trial] == 0 ? i / means.length : firstSteps[trial];
          endSteps[trial] = i / means.length + 1;
          asked++;
        }
      }
    }
    askedPerTrial = (double) Math.max(1, asked) / targets.size();
  }

  /** Welford's method gives a constant channel a deviation of exactly 0. */
  private void measureChannels() {
    long[] counts = new long[means.length];
    for (float[] trial : wanted.trials()) {
      for (int i = 0; i < trial.length; i++) {
        if (Float.isInfinite(trial[i])) {
          throw new ConfigException("a wanted output is infinite; use NaN where nothing is asked");
        }
        if (!Float.isNaN(trial[i])) {
          int channel = i % means.length;
          double difference = trial[i] - means[channel];
          counts[channel]++;
          means[channel] += difference / counts[channel];
          deviations[channel] += difference * (trial[i] - means[channel]);
        }
      }
    }
    if (Arrays.stream(counts).sum() == 0) {
      throw new ConfigException("all wanted outputs are NaN, so there is nothing to learn");
    }
    Arrays.setAll(deviations, channel -> Math.sqrt(deviations[channel] / Math.max(1, counts[channel])));
  }

  /** A step of the teacher gets the last value that is asked in it. */
  private float[] standardised(int trial) {
    int channels = means.length;
    float[] values = wanted.trials().get(trial);
    float[] target = new float[wanted.teacherSteps(trial) * channels];
    Arrays.fill(target, Float.NaN);
    for (int step = 0; step < wanted.steps(trial); step++) {
      int own = (step / wanted.merged() + 1) * wanted.divided() - 1;
      for (int channel = 0; channel < channels; channel++) {
        float value = values[step * channels + channel];
        if (!Float.isNaN(value) && deviations[channel] > 0) {
          target[own * channels + channel] = (float) ((value - means[channel]) / deviations[channel]);
        }
      }
    }
    return target;
  }

  @Override
  int channels() {
    return means.length;
  }

  @Override
  void requireMatching(StepSeries inputs) {
    if (inputs.trials().size() != targets.size() || inputs.stepMs() != wanted.stepMs()
        || IntStream.range(0, targets.size()).anyMatch(trial -> inputs.steps(trial) != wanted.steps(trial))) {
      throw new ConfigException("the inputs and the wanted outputs must have the same trials and the same steps");
    }
  }

  @Override
  int firstStep(int trial) {
    return firstSteps[trial];
  }

  @Override
  int endStep(int trial) {
    return endSteps[trial];
  }

  @Override
  double evaluate(int trial, Outputs outputs, float factor) {
    float[] target = targets.get(trial);
    float weight = (float) (factor / askedPerTrial);
    double sum = 0;
    for (int step = firstSteps[trial]; step < endSteps[trial]; step++) {
      int row = outputs.row(step);
      for (int channel = 0; channel < means.length; channel++) {
        float value = target[step * means.length + channel];
        if (!Float.isNaN(value)) {
          float error = outputs.values().get(row, channel) - value;
          outputs.derivatives().set(row, channel, 2 * weight * error);
          sum += (double) error * error;
        }
      }
    }
    return weight * sum;
  }

  @Override
  Training training() {
    return TRAINING;
  }

  @Override
  double scale(int channel) {
    return deviations[channel];
  }

  @Override
  double offset(int channel) {
    return means[channel];
  }
}
