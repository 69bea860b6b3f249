package io.entrain.training;

import java.util.ArrayList;
import java.util.List;

/**
 * One neuron of the published GLIF5 model (Teeter et al. 2018) with constant input, integrated with the classical Runge-Kutta method in
 * steps of 1 microsecond. Shares no code with Entrain; the parameters are those of {@link ExamplePluginsIT}.
 */
final class PublishedGlif5Reference {
  private static final double STEP_MS = 0.001;
  private static final double REFRACTORY_MS = 2;

  private PublishedGlif5Reference() {}

  /** Derivatives of v, both after-spike currents, and the parts of the threshold that follow spikes and the potential. */
  private static double[] derivatives(double[] y, double input) {
    return new double[] {
      (input + y[1] + y[2] - (y[0] - 0.1)) / 10, -y[1] / 10, -y[2] / 50, -0.05 * y[3], 0.002 * (y[0] - 0.1) - 0.01 * y[4]
    };
  }

  private static double[] moved(double[] y, double[] slope, double step) {
    double[] next = y.clone();
    for (int i = 0; i < y.length; i++) {
      next[i] += step * slope[i];
    }
    return next;
  }

  static List<Double> spikeTimes(double input, int count) {
    List<Double> times = new ArrayList<>();
    double[] y = {0.1, 0, 0, 0, 0};
    double time = 0;
    while (times.size() < count) {
      double[] k1 = derivatives(y, input);
      double[] k2 = derivatives(moved(y, k1, STEP_MS / 2), input);
      double[] k3 = derivatives(moved(y, k2, STEP_MS / 2), input);
      double[] k4 = derivatives(moved(y, k3, STEP_MS), input);
      for (int i = 0; i < y.length; i++) {
        y[i] += STEP_MS / 6 * (k1[i] + 2 * k2[i] + 2 * k3[i] + k4[i]);
      }
      time += STEP_MS;
      if (y[0] > 1 + y[3] + y[4]) {
        times.add(time);
        time += REFRACTORY_MS;
        y[0] = 0.1 + 0.1 * (y[0] - 0.1) - 0.05;
        y[1] = 0.9 * y[1] * Math.exp(-REFRACTORY_MS / 10) - 0.3;
        y[2] = y[2] * Math.exp(-REFRACTORY_MS / 50) - 0.1;
        y[3] = y[3] * Math.exp(-REFRACTORY_MS * 0.05) + 0.2;
      }
    }
    return times;
  }
}
