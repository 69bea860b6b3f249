package io.entrain.input;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.random.UniformField;
import io.entrain.random.UniformLimits;

/** Poisson spikes of the feed-forward neurons in one trial: a neuron fires if its uniform number is below its rate times the step. */
final class PoissonSpikes implements InputFiring {
  private final TimeConfig time;
  private final SparseRates rates;
  private final UniformField uniforms;
  private final int trial;

  /** The probability of a spike of each neuron in a step of {@link #row}. */
  private final UniformLimits probabilities;

  /** The rates of all neurons in that row, if some of them are 0. */
  private final RealArray ratesOfRow;
  private int row = -1;

  PoissonSpikes(TimeConfig time, SparseRates rates, UniformField uniforms, int trial) {
    this.time = time;
    this.rates = rates;
    this.uniforms = uniforms;
    this.trial = trial;
    probabilities = new UniformLimits(rates.neurons(), time.dtMs() / 1000);
    ratesOfRow = RealArray.allocate(rates.precision(), rates.neurons());
  }

  @Override
  public int draw(int step, int[] firing) {
    int wanted = time.feedForwardRow(step);
    if (wanted != row) {
      probabilities.setRates(rates.rows()[wanted].dense(ratesOfRow));
      row = wanted;
    }
    return uniforms.drawBelow(probabilities, trial, step, firing);
  }
}
