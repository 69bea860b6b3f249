package io.entrain.fit.pulses;

import io.entrain.linalg.Vectors;
import java.util.List;

/** How the two parts of the {@link HiddenTargets} run through a trial. The first two axes of all arrays are {@code [condition][bin]}. */
sealed interface HiddenTiming permits EventTiming, FixedTiming {
  /** The times of the factors after that of a target, in synaptic time constants. Most are later, because synapses delay their effect. */
  List<Double> LAGS = List.of(-0.5, 0.0, 0.5, 1.0, 1.5);

  /** The kernel that smooths the noise ends after this number of standard deviations. */
  int KERNEL_WIDTHS = 3;

  /** The states of an area: a delay embedding of its {@link LatentFactors}. */
  double[][][] states(double[][][] factors);

  /** Smooth noise with a variance of 1. {@code selectivities}: as in {@link StimulatedArea}. */
  double[][] noise(int neuron, double[][] selectivities);

  /** The fraction of the variance of a target that is noise. */
  double noiseFraction();

  /** A Gaussian kernel that keeps the variance of white noise. {@code width}: its standard deviation, in bins. */
  static double[] kernel(double width) {
    int margin = (int) (KERNEL_WIDTHS * width);
    double[] gaussian = new double[2 * margin + 1];
    for (int lag = -margin; lag <= margin; lag++) {
      gaussian[margin + lag] = StrictMath.exp(-0.5 * lag * lag / (width * width));
    }
    return Vectors.divided(gaussian, Math.sqrt(Vectors.dot(gaussian, gaussian)));
  }

  static double[] interpolate(double[] from, double[] to, double fraction) {
    double[] between = new double[from.length];
    Vectors.addScaled(between, to, fraction);
    Vectors.addScaled(between, from, 1 - fraction);
    return between;
  }
}
