package io.entrain.fit.pulses;

import io.entrain.fit.calibration.Draft;
import io.entrain.input.EventPulses;
import io.entrain.linalg.Vectors;
import io.entrain.random.RandomStream;
import io.entrain.recording.Stimulation;
import java.util.List;

/** The timing of release 0.7.0, for its interrupted fits and sweeps: hidden neurons run through a trial whatever its events. */
final class FixedTiming implements HiddenTiming {
  private final HiddenDesign design;
  private final RandomStream random;
  private final List<Stimulation> stimulations;
  private final int conditions;
  /** The number of conditions without a stimulation. */
  private final int controls;
  private final int bins;
  private final double binMs;
  private final double binsPerTau;
  /** The fraction that has passed of the pulse which signals a control condition. */
  private final double[][] signalled;

  FixedTiming(Draft draft, HiddenDesign design, RandomStream random) {
    this.design = design;
    this.random = random;
    stimulations = draft.network().stimulations();
    conditions = draft.rates().conditions();
    controls = draft.controlRates().conditions();
    bins = draft.rates().bins();
    binMs = draft.binMs();
    binsPerTau = draft.network().model().constants().synapses().tauPlasMs()[0] / binMs;
    EventPulses pulses = EventPulses.of(draft.network().config());
    signalled = new double[controls][bins];
    for (int condition = 0; condition < controls; condition++) {
      for (int bin = 0; bin < bins; bin++) {
        signalled[condition][bin] = pulses.toldFraction(condition, (bin + 1) * binMs);
      }
    }
  }

  private double[][][] delayEmbedding(double[][][] factors) {
    double[][][] embedded = new double[conditions][bins][];
    double[][] atLags = new double[LAGS.size()][];
    for (int condition = 0; condition < conditions; condition++) {
      for (int bin = 0; bin < bins; bin++) {
        for (int lag = 0; lag < LAGS.size(); lag++) {
          atLags[lag] = factors[condition][Math.clamp(Math.round(bin + LAGS.get(lag) * binsPerTau), 0, bins - 1)];
        }
        embedded[condition][bin] = Vectors.concatenate(atLags, LAGS.size());
      }
    }
    return embedded;
  }

  /**
   * The states of an area. A control condition leaves the mean of all while its pulse passes. A stimulated one leaves its control within a
   * synaptic time constant after the onset.
   */
  @Override
  public double[][][] states(double[][][] factors) {
    double[][][] embedded = delayEmbedding(factors);
    double[][][] states = new double[conditions][bins][];
    for (int bin = 0; bin < bins; bin++) {
      double[] mean = new double[embedded[0][bin].length];
      for (int condition = 0; condition < controls; condition++) {
        Vectors.addScaled(mean, embedded[condition][bin], 1.0 / controls);
      }
      for (int condition = 0; condition < controls; condition++) {
        states[condition][bin] = HiddenTiming.interpolate(mean, embedded[condition][bin], signalled[condition][bin]);
      }
      for (Stimulation stimulation : stimulations) {
        double spread = Math.clamp((bin + 1 - stimulation.fromMs() / binMs) / binsPerTau, 0, 1);
        states[stimulation.task()][bin] =
            HiddenTiming.interpolate(states[stimulation.undisturbed()][bin], embedded[stimulation.task()][bin], spread);
      }
    }
    return states;
  }

  /** Smooth noise with a variance of 1, which becomes independent between conditions while their pulses pass. */
  @Override
  public double[][] noise(int neuron, double[][] selectivities) {
    double[] kernel = HiddenTiming.kernel(design.noiseWidth() * binsPerTau);
    double[] shared = random.normals(neuron, 1, bins + kernel.length);
    double[][] noise = new double[conditions][bins];
    for (int condition = 0; condition < conditions; condition++) {
      int control = Stimulation.in(stimulations, condition).map(Stimulation::undisturbed).orElse(condition);
      double[] specific = random.normals(neuron, 2 + control, shared.length);
      for (int bin = 0; bin < bins; bin++) {
        double specificWeight = signalled[control][bin] * selectivities[condition][bin];
        double sharedWeight = Math.sqrt(1 - specificWeight * specificWeight);
        for (int k = 0; k < kernel.length; k++) {
          noise[condition][bin] += kernel[k] * (sharedWeight * shared[bin + k] + specificWeight * specific[bin + k]);
        }
      }
    }
    return noise;
  }

  @Override
  public double noiseFraction() {
    return design.noiseFraction();
  }
}
