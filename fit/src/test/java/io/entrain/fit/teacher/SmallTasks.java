package io.entrain.fit.teacher;

import io.entrain.input.RicciardiTransfer;
import io.entrain.input.TransferFunction;
import java.util.stream.IntStream;

/** Trials in which one of two input neurons fires for the first 50 ms. */
final class SmallTasks {
  static final TransferFunction CELL = new RicciardiTransfer(0.65, 10, 1, 0, 0.5);
  static final int TRIALS = 8;

  /** A value in a trial, at the end of a step. */
  interface Formula {
    double at(int trial, double timeMs, int channel);
  }

  private SmallTasks() {}

  static StepSeries series(int channels, double stepMs, double lengthMs, Formula formula) {
    return new StepSeries(channels, stepMs, IntStream.range(0, TRIALS).mapToObj(trial -> {
      float[] values = new float[channels * (int) (lengthMs / stepMs)];
      for (int i = 0; i < values.length; i++) {
        int step = i / channels;
        values[i] = (float) formula.at(trial, (step + 1) * stepMs, i % channels);
      }
      return values;
    }).toList());
  }

  static StepSeries cues(double stepMs, double lengthMs) {
    return series(2, stepMs, lengthMs, (trial, timeMs, input) -> timeMs <= 50 && input == trial % 2 ? 1000 : 0);
  }

  /** 1 or -1, for the neuron that has fired. */
  static double side(int trial) {
    return 1 - 2 * (trial % 2);
  }
}
