package io.entrain.fit.calibration;

import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TransferFunction;
import java.util.Arrays;
import java.util.List;

/**
 * A rate model of one neuron while others are stimulated. Its input is that of the undisturbed trials, plus the current that the recorded
 * changes of all other neurons cause. It has a coefficient for each stimulation, which scales a pattern of further weights.
 *
 * @param responses one for each stimulation
 */
record StimulatedNeuron(TransferFunction cell, List<Response> responses) {
  /** The standard deviation of the prior of a coefficient, which is the shot noise that its weights add, in units of the threshold. */
  private static final double PRIOR_DEVIATION = 0.15;

  /** No iteration changes a mean input by more, because the rate is far from linear in it. */
  private static final double MAX_STEP = 0.3;

  private static final double SLOPE_RANGE = 0.01;
  private static final double TOLERANCE = 1e-3;
  private static final int MAX_ITERATIONS = 20;

  /**
   * The input during one stimulation.
   *
   * @param inputs in each of its samples, if all coefficients are 0
   * @param currents what each coefficient adds, {@code [sample][coefficient]}
   */
  record Response(LearnedStimulation stimulation, double[] inputs, double[][] currents) {}

  /** The mean rate during a stimulation. */
  double rateHz(int response, double[] coefficients) {
    return rateHz(responses.get(response), coefficients, new double[coefficients.length]);
  }

  /** Adds the derivatives of the result by the coefficients to {@code gradient}. */
  private double rateHz(Response response, double[] coefficients, double[] gradient) {
    double meanHz = 0;
    double range = SLOPE_RANGE * cell.unit();
    for (int i = 0; i < response.inputs.length; i++) {
      double weight = response.stimulation.samples().get(i).seconds() / response.stimulation.seconds();
      double input = response.inputs[i] + Vectors.dot(response.currents[i], coefficients);
      double rateHz = cell.rate(input);
      meanHz += weight * rateHz;
      Vectors.addScaled(gradient, response.currents[i], weight * (cell.rate(input + range) - rateHz) / range);
    }
    return meanHz;
  }

  /** The most probable coefficients, given the square root of the rate during each stimulation (Gauss-Newton method). */
  double[] fit(double[] roots) {
    double[] coefficients = new double[roots.length];
    double largest = Double.POSITIVE_INFINITY;
    for (int iteration = 0; iteration < MAX_ITERATIONS && largest > TOLERANCE; iteration++) {
      double[] step = step(coefficients, roots);
      largest = responses.stream().flatMap(response -> Arrays.stream(response.currents))
          .mapToDouble(currents -> Math.abs(Vectors.dot(currents, step))).max().orElse(0) / cell.unit();
      Vectors.addScaled(coefficients, step, Math.min(1, MAX_STEP / largest));
    }
    return coefficients;
  }

  private double[] step(double[] coefficients, double[] roots) {
    int count = coefficients.length;
    double[][] jacobian = new double[count][count];
    double[] targets = new double[count];
    for (int i = 0; i < count; i++) {
      double[] gradient = new double[count];
      double root = Math.sqrt(rateHz(responses.get(i), coefficients, gradient) + Double.MIN_NORMAL);
      double error = Math.sqrt(LearnedStimulation.noise(responses.get(i).stimulation.seconds()));
      Vectors.addScaled(jacobian[i], gradient, 1 / (2 * root * error));
      targets[i] = (roots[i] - root) / error + Vectors.dot(jacobian[i], coefficients);
    }
    double[] penalties = new double[count];
    double deviation = PRIOR_DEVIATION * cell.unit();
    Arrays.fill(penalties, 1 / (deviation * deviation));
    double[] step = new RidgeRegression(jacobian, penalties).weights(targets);
    Vectors.addScaled(step, coefficients, -1);
    return step;
  }
}
