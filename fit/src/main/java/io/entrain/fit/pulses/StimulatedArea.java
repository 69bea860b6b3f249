package io.entrain.fit.pulses;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import io.entrain.recordings.Stimulation;
import java.util.Arrays;
import java.util.List;

/**
 * What stimulations do to the recorded neurons of an area as a whole. Its hidden neurons are to do the same.
 *
 * @param gains the total rate, relative to that without the stimulation, {@code [condition][bin]}
 * @param selectivities the fraction of the usual difference between conditions that is left, in the same order
 */
record StimulatedArea(double[][] gains, double[][] selectivities) {
  /** A squared difference between conditions that is below about this fraction of its mean is too small to tell what is left of it. */
  private static final double MIN_POWER = 0.05;

  /** {@code area}: the rates of its recorded neurons. */
  static StimulatedArea of(RateTable area, List<Stimulation> stimulations) {
    double[] unchanged = new double[area.bins()];
    Arrays.fill(unchanged, 1);
    double[][] gains = new double[area.conditions()][];
    Arrays.fill(gains, unchanged);
    double[][] selectivities = gains.clone();
    for (Stimulation stimulation : stimulations) {
      List<Stimulation> inAllConditions = stimulations.stream().filter(other -> other.name().equals(stimulation.name())).toList();
      gains[stimulation.task()] = gain(area, stimulation);
      selectivities[stimulation.task()] = selectivity(area, stimulation, inAllConditions);
    }
    return new StimulatedArea(gains, selectivities);
  }

  private static double[] gain(RateTable area, Stimulation stimulation) {
    double[] gain = new double[area.bins()];
    for (int bin = 0; bin < gain.length; bin++) {
      double stimulatedHz = Vectors.mean(area.populationVector(stimulation.task(), bin));
      double controlHz = Vectors.mean(area.populationVector(stimulation.undisturbed(), bin));
      gain[bin] = stimulatedHz / controlHz;
    }
    return gain;
  }

  /** Returns c's / c'c in each bin, where c and s are the control and the stimulated rates minus their means over the conditions. */
  private static double[] selectivity(RateTable area, Stimulation stimulation, List<Stimulation> inAllConditions) {
    double[] powers = new double[area.bins()];
    double[] overlaps = new double[area.bins()];
    for (int bin = 0; bin < powers.length; bin++) {
      double[] control = area.populationVector(stimulation.undisturbed(), bin);
      double[] stimulated = area.populationVector(stimulation.task(), bin);
      for (Stimulation other : inAllConditions) {
        Vectors.addScaled(control, area.populationVector(other.undisturbed(), bin), -1.0 / inAllConditions.size());
        Vectors.addScaled(stimulated, area.populationVector(other.task(), bin), -1.0 / inAllConditions.size());
      }
      powers[bin] = Vectors.dot(control, control);
      overlaps[bin] = Vectors.dot(control, stimulated);
    }
    double minPower = MIN_POWER * Vectors.mean(powers) + Double.MIN_NORMAL;
    return Vectors.of(powers.length, bin -> Math.clamp((overlaps[bin] + minPower) / (powers[bin] + minPower), 0, 1));
  }
}
