package io.entrain.training.experiment;

import io.entrain.cell.GlifModel;
import io.entrain.config.ConfigException;
import io.entrain.config.GlifConfig;
import io.entrain.config.GlifConfig.AfterSpikeCurrent;
import io.entrain.config.GlifConfig.ResetRules;
import io.entrain.config.NeuronValues;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/** Computes the constants of generalised leaky integrate-and-fire neurons from their parameters. */
public final class GlifCellFactory {
  private final PopulationConfig population;
  private final int neurons;
  private final long seed;

  /** For all neurons of a network. {@code seed} determines values that are drawn from distributions. */
  public GlifCellFactory(PopulationConfig population, long seed) {
    this.population = population;
    neurons = population.neurons();
    this.seed = seed;
  }

  /**
   * @throws ConfigException if a file contains a capacitance or resistance that is not positive
   */
  public GlifModel of(GlifConfig cell) {
    double[] restingPotential = values("E_l", cell.membrane().restingPotential());
    GlifModel.Membrane membrane =
        new GlifModel.Membrane(
            inverse("C_mem", cell.membrane().capacitance()), inverse("R_mem", cell.membrane().resistance()), restingPotential);
    return new GlifModel(
        values("thresh", cell.threshold()),
        membrane,
        cell.resetRules().map(rules -> reset(rules, restingPotential)).orElseGet(() -> resetTo(cell.lif().vre())),
        cell.resetRules()
            .map(
                rules -> new GlifModel.SpikeAdaptation(
                    values("b_s", rules.thresholdRate()), values("delta_thresh_s", rules.thresholdJump()))),
        cell.voltageAdaptation()
            .map(voltage -> new GlifModel.VoltageAdaptation(values("a_v", voltage.coupling()), values("b_v", voltage.rate()))),
        cell.afterSpikeCurrents().stream().map(this::current).toList());
  }

  private GlifModel.Reset reset(ResetRules rules, double[] restingPotential) {
    double[] drop = values("delta_v", rules.potentialDrop());
    double[] offset = Vectors.of(neurons, neuron -> restingPotential[neuron] - drop[neuron]);
    return new GlifModel.Reset(offset, values("f_v", rules.potentialFactor()), restingPotential);
  }

  private GlifModel.Reset resetTo(double vre) {
    return new GlifModel.Reset(all(vre), all(0), all(vre));
  }

  private GlifModel.AfterSpikeCurrent current(AfterSpikeCurrent current) {
    return new GlifModel.AfterSpikeCurrent(all(1 / current.tauMs()), all(current.factor()), all(current.jump()));
  }

  private double[] inverse(String name, NeuronValues values) {
    double[] inverse = values(name, values);
    for (int neuron = 0; neuron < neurons; neuron++) {
      if (!(inverse[neuron] > 0)) {
        throw new ConfigException("%s of neuron %d = %s: must be positive".formatted(name, neuron + 1, inverse[neuron]));
      }
      inverse[neuron] = 1 / inverse[neuron];
    }
    return inverse;
  }

  private double[] values(String name, NeuronValues values) {
    return PerNeuronValues.resolve(name, values, population, seed);
  }

  private double[] all(double value) {
    double[] values = new double[neurons];
    Arrays.fill(values, value);
    return values;
  }
}
