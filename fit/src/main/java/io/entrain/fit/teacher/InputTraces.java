package io.entrain.fit.teacher;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.DenseRows;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The expected spike traces of the input neurons in all trials, at the beginning of the lead-in and at the end of each step. The last
 * one is that of the tonic neuron, which rises from 0 to 1. The others are standardised: {@code (trace - mean * tonic) / size}.
 */
final class InputTraces {
  private final int inputs;
  private final int leadSteps;
  private final double kept;
  private final double[] meansHz;
  private final double[] sizesHz;
  private final List<float[]> traces;

  InputTraces(StepSeries ratesHz, TeacherDesign design) {
    inputs = ratesHz.channels();
    leadSteps = (int) Math.round(design.leadInMs() / ratesHz.teacherStepMs());
    kept = StrictMath.exp(-ratesHz.teacherStepMs() / design.tauMs());
    meansHz = means(ratesHz);
    traces = Parallel.map(ratesHz.trials().size(), trial -> filtered(ratesHz, trial));
    double[] squares = new double[inputs];
    long rows = 0;
    for (float[] trace : traces) {
      for (int at = 0; at < trace.length; at += inputs + 1, rows++) {
        for (int input = 0; input < inputs; input++) {
          squares[input] += (double) trace[at + input] * trace[at + input];
        }
      }
    }
    // Regular spikes add a sawtooth to a trace, which the teacher does not see. An input that varies less must not be amplified.
    double sawtooth = (1000 / design.tauMs()) * (1000 / design.tauMs()) / 12;
    double samples = rows;
    sizesHz = Vectors.of(inputs, input -> squares[input] > 0 ? Math.sqrt(squares[input] / samples + sawtooth) : Double.POSITIVE_INFINITY);
    Parallel.forEach(traces.size(), trial -> standardise(traces.get(trial)));
  }

  private static double[] means(StepSeries ratesHz) {
    double[] sums = new double[ratesHz.channels()];
    long steps = 0;
    for (float[] trial : ratesHz.trials()) {
      for (int at = 0; at < trial.length; at += sums.length, steps++) {
        for (int input = 0; input < sums.length; input++) {
          sums[input] += trial[at + input];
        }
      }
    }
    if (steps == 0 || !Arrays.stream(sums).allMatch(Double::isFinite)) {
      throw new ConfigException(steps == 0 ? "there are no trials to learn" : "an input is NaN or infinite");
    }
    return Vectors.divided(sums, (double) steps);
  }

  private float[] filtered(StepSeries ratesHz, int trial) {
    float[] rates = ratesHz.trials().get(trial);
    int steps = leadSteps + ratesHz.teacherSteps(trial);
    int merged = ratesHz.merged();
    int divided = ratesHz.divided();
    float[] filtered = new float[(steps + 1) * (inputs + 1)];
    double[] trace = new double[inputs + 1];
    for (int step = 0; step < steps; step++) {
      int first = step < leadSteps ? 0 : (step - leadSteps) / divided * merged;
      int end = step < leadSteps ? 1 : Math.min(first + merged, ratesHz.steps(trial));
      for (int input = 0; input <= inputs; input++) {
        double sum = 0;
        for (int row = first; row < end; row++) {
          sum += input < inputs ? rates[row * inputs + input] - meansHz[input] : 1;
        }
        trace[input] = kept * trace[input] + (1 - kept) * sum / (end - first);
        filtered[(step + 1) * (inputs + 1) + input] = (float) trace[input];
      }
    }
    return filtered;
  }

  private void standardise(float[] trace) {
    for (int at = 0; at < trace.length; at += inputs + 1) {
      for (int input = 0; input < inputs; input++) {
        trace[at + input] = (float) (trace[at + input] / sizesHz[input]);
      }
    }
  }

  /** The number of input neurons without the tonic one. */
  int inputs() {
    return inputs;
  }

  int trials() {
    return traces.size();
  }

  int leadSteps() {
    return leadSteps;
  }

  /** The steps of a trial with its lead-in. */
  int steps(int trial) {
    return traces.get(trial).length / (inputs + 1) - 1;
  }

  int maxSteps() {
    return IntStream.range(0, trials()).map(this::steps).max().orElseThrow();
  }

  /** The share of a trace that is left after one step. */
  double kept() {
    return kept;
  }

  double meanHz(int input) {
    return meansHz[input];
  }

  /** It is infinite for an input that never varies, whose weights so become 0. */
  double sizeHz(int input) {
    return sizesHz[input];
  }

  /** Copies all traces at the beginning of a step. After the end of a trial, they keep their last values. */
  void copy(int trial, int step, DenseRows states, int row) {
    states.setRow(row, Teacher.UNITS, traces.get(trial), Math.min(step, steps(trial)) * (inputs + 1), inputs + 1);
  }
}
