package io.entrain.fit.pulses;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.data.RateTable;
import io.entrain.random.RandomStream;
import io.entrain.recordings.Stimulation;
import io.entrain.training.experiment.EventIntervals;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Hidden neurons that wait for each event. They run through each interval between events by its {@link IntervalClock}, never look ahead
 * beyond its end, and pass to the next one while the pulse lasts. So only the pulse can start a response.
 *
 * <p>The noise has two parts. One tells the time: it is smooth, new in each interval, and the same in all conditions. The other
 * is a constant code for each condition. If it is small, the conditions have nearby trajectories, and mixtures can run between them.
 * The first two axes of all arrays are {@code [condition][bin]}.
 */
final class EventTiming {
  /** The times of the factors after that of a target, in synaptic time constants. Most are later, because synapses delay their effect. */
  private static final List<Double> LAGS = List.of(-0.5, 0.0, 0.5, 1.0, 1.5);

  /** The kernel that smooths the noise ends after this number of standard deviations. */
  private static final int KERNEL_WIDTHS = 3;

  /** Without mixtures, the code takes the rest of the variance of the clock. Conditions that are far apart are remembered better. */
  private static final double UNMIXED_CLOCK = 0.5;

  private final HiddenDesign design;
  private final RandomStream random;
  private final EventIntervals intervals;
  private final List<Stimulation> stimulations;
  private final int conditions;
  private final int bins;
  private final double binMs;
  private final double[] kernel;
  /** Where each control condition is in each bin. */
  private final Moment[][] moments;

  /**
   * A bin of a control condition.
   *
   * @param first the first bin of its interval
   * @param reading that of the clock of this interval
   * @param passed the fraction that has passed of the pulse with which the interval begins
   * @param told the same for the pulse that signals the condition
   */
  private record Moment(int interval, int first, double reading, double passed, double told) {}

  EventTiming(Draft draft, HiddenDesign design, RandomStream random) {
    this.design = design;
    this.random = random;
    intervals = new EventIntervals(draft.network());
    stimulations = draft.network().stimulations();
    conditions = draft.rates().conditions();
    bins = draft.rates().bins();
    binMs = draft.binMs();
    kernel = kernel(design.noiseWidth() * intervals.rowsPerTau());
    double[][] readings = new double[intervals.count()][];
    Arrays.setAll(readings, interval -> readings(draft.controlRates(), interval));
    moments = new Moment[draft.controlRates().conditions()][bins];
    for (int control = 0; control < moments.length; control++) {
      for (int interval = 0; interval < intervals.count(); interval++) {
        int first = intervals.first(control, interval);
        for (int bin = first; bin < intervals.end(control, interval); bin++) {
          double timeMs = (bin + 1) * binMs;
          double passed = first == 0 ? 1 : intervals.pulses().passedFraction(interval - 1, control, timeMs);
          double told = intervals.pulses().toldFraction(control, timeMs);
          moments[control][bin] = new Moment(interval, first, readings[interval][bin - first], passed, told);
        }
      }
    }
  }

  /** After the last event, nothing is awaited, so the clock runs at full speed. */
  private double[] readings(RateTable rates, int interval) {
    return interval == intervals.count() - 1
        ? IntStream.range(0, bins).asDoubleStream().toArray()
        : IntervalClock.readings(rates, control -> intervals.first(control, interval), control -> intervals.end(control, interval));
  }

  /** The states of an area: a delay embedding of its {@link LatentFactors}. */
  double[][][] states(double[][][] factors) {
    double[][][] states = new double[conditions][bins][];
    for (int control = 0; control < moments.length; control++) {
      for (int bin = 0; bin < bins; bin++) {
        Moment now = moments[control][bin];
        double[] state = now.told > 0 ? embedding(factors[control], control, now.interval, now.reading) : meanEmbedding(factors, now);
        states[control][bin] = now.passed < 1 ? interpolate(states[control][now.first - 1], state, now.passed) : state;
      }
    }
    for (Stimulation stimulation : stimulations) {
      for (int bin = 0; bin < bins; bin++) {
        states[stimulation.task()][bin] = stimulated(states[stimulation.undisturbed()][bin], factors, stimulation, bin);
      }
    }
    return states;
  }

  /** The factors at all lags around a time since the beginning of an interval, in bins. */
  private double[] embedding(double[][] factors, int control, int interval, double time) {
    int last = Math.max(0, intervals.end(control, interval) - 1);
    double[][] atLags = new double[LAGS.size()][];
    for (int lag = 0; lag < atLags.length; lag++) {
      double bin = Math.clamp(intervals.first(control, interval) + time + LAGS.get(lag) * intervals.rowsPerTau(), 0, last);
      atLags[lag] = interpolate(factors[(int) bin], factors[Math.min((int) bin + 1, last)], bin % 1);
    }
    return Vectors.concatenate(atLags, atLags.length);
  }

  /** The state of all conditions before they are told. */
  private double[] meanEmbedding(double[][][] factors, Moment now) {
    double[] mean = new double[LAGS.size() * factors[0][0].length];
    for (int control = 0; control < moments.length; control++) {
      Vectors.addScaled(mean, embedding(factors[control], control, now.interval, now.reading), 1.0 / moments.length);
    }
    return mean;
  }

  /** Adds the effect of a stimulation, which spreads within a synaptic time constant, and keeps to its own time if the clock stands. */
  private double[] stimulated(double[] undisturbed, double[][][] factors, Stimulation stimulation, int bin) {
    int control = stimulation.undisturbed();
    Moment now = moments[control][bin];
    double spread = Math.clamp((bin + 1 - stimulation.fromMs() / binMs) / intervals.rowsPerTau(), 0, 1);
    double[] state = undisturbed.clone();
    Vectors.addScaled(state, embedding(factors[stimulation.task()], control, now.interval, bin - now.first), spread);
    Vectors.addScaled(state, embedding(factors[control], control, now.interval, bin - now.first), -spread);
    return state;
  }

  /** Smooth noise with a variance of 1. {@code selectivities}: as in {@link StimulatedArea}. */
  double[][] noise(int neuron, double[][] selectivities) {
    double[][] ofIntervals = new double[intervals.count()][];
    Arrays.setAll(ofIntervals, interval -> smoothNoise(neuron, 2 + interval));
    double[] codes = random.normals(neuron, 1, moments.length + 1);
    double clockFraction = design.clockFraction() * (intervals.pulses().mixtures().isEmpty() ? UNMIXED_CLOCK : 1);
    double clockShare = noiseFraction() > 0 ? clockFraction / noiseFraction() : 0;
    double[][] noise = new double[conditions][bins];
    for (int condition = 0; condition < conditions; condition++) {
      int control = Stimulation.in(stimulations, condition).map(Stimulation::undisturbed).orElse(condition);
      double[] clock = new double[bins];
      for (int bin = 0; bin < bins; bin++) {
        Moment now = moments[control][bin];
        double before = now.passed < 1 ? clock[now.first - 1] : 0;
        clock[bin] = before + now.passed * (at(ofIntervals[now.interval], now.reading) - before);
        double weight = now.told * selectivities[condition][bin];
        double code = weight * codes[1 + control] + Math.sqrt(1 - weight * weight) * codes[0];
        noise[condition][bin] = Math.sqrt(clockShare) * clock[bin] + Math.sqrt(1 - clockShare) * code;
      }
    }
    return noise;
  }

  private double[] smoothNoise(int neuron, int stream) {
    double[] smooth = new double[bins + 1];
    double[] white = random.normals(neuron, stream, smooth.length + kernel.length);
    for (int bin = 0; bin < smooth.length; bin++) {
      for (int k = 0; k < kernel.length; k++) {
        smooth[bin] += kernel[k] * white[bin + k];
      }
    }
    return smooth;
  }

  private static double at(double[] values, double position) {
    int below = (int) position;
    return values[below] + (position - below) * (values[below + 1] - values[below]);
  }

  /** The fraction of the variance of a target that is noise. */
  double noiseFraction() {
    return design.clockFraction() + (1 - design.clockFraction()) * design.codeFraction();
  }

  /** A Gaussian kernel that keeps the variance of white noise. {@code width}: its standard deviation, in bins. */
  private static double[] kernel(double width) {
    int margin = (int) (KERNEL_WIDTHS * width);
    double[] gaussian = new double[2 * margin + 1];
    for (int lag = -margin; lag <= margin; lag++) {
      gaussian[margin + lag] = StrictMath.exp(-0.5 * lag * lag / (width * width));
    }
    return Vectors.divided(gaussian, Math.sqrt(Vectors.dot(gaussian, gaussian)));
  }

  private static double[] interpolate(double[] from, double[] to, double fraction) {
    double[] between = new double[from.length];
    Vectors.addScaled(between, to, fraction);
    Vectors.addScaled(between, from, 1 - fraction);
    return between;
  }
}
