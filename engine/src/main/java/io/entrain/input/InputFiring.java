package io.entrain.input;

import io.entrain.config.FeedForwardFiring;
import io.entrain.config.TimeConfig;
import io.entrain.random.RandomStream;
import io.entrain.random.UniformField;

/** Draws the spikes of the feed-forward neurons in one trial. Not thread-safe. */
public sealed interface InputFiring permits PoissonSpikes, RegularSpikes {
  /** Writes the neurons that fire in a step, ascending, and returns their number. Steps may come in any order; ascending is fastest. */
  int draw(int step, int[] firing);

  /** The spikes in the trial with this number in a stream. The phases of regular spikes are its uniform numbers of step 0. */
  static InputFiring of(FeedForwardFiring kind, TimeConfig time, SparseRates rates, RandomStream stream, int trial) {
    UniformField uniforms = new UniformField(stream);
    if (kind != FeedForwardFiring.REGULAR) {
      return new PoissonSpikes(time, rates, uniforms, trial);
    }
    double[] phases = new double[rates.neurons()];
    uniforms.draw(trial, 0, phases);
    return new RegularSpikes(time, rates, phases);
  }
}
