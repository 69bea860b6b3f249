package io.entrain.training.experiment;

import io.entrain.cell.CellModel;
import io.entrain.cell.EquationModel;
import io.entrain.cell.LifModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.WhiteNoise;
import io.entrain.config.ConfigException;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.GlifConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.PluginCellConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.training.plugin.PluginLoader;

/** Computes the constants of all neurons from the parameters of an experiment. */
public final class ConstantsFactory {
  private ConstantsFactory() {}

  /**
   * @param plugins loads the cell model if it is a plugin
   */
  public static NeuronConstants of(ExperimentConfig config, PluginLoader plugins) {
    PopulationConfig population = config.population();
    int neurons = population.neurons();
    LifConfig lif = config.dynamics().cell().lif();
    double dt = config.time().dtMs();
    double[] tauPlas = PerNeuronValues.resolve("tau_plas", config.dynamics().synapses().tauPlasMs(), population, config.seed());
    for (int neuron = 0; neuron < neurons; neuron++) {
      if (!(tauPlas[neuron] >= dt)) {
        throw new ConfigException("tau_plas of neuron %d = %s ms: must be at least dt = %s ms".formatted(neuron + 1, tauPlas[neuron], dt));
      }
    }
    SynapseConstants synapses =
        new SynapseConstants(
            dt,
            config.time().delaySteps(),
            config.dynamics().synapses().tauBaleMs(),
            config.dynamics().synapses().tauBaliMs(),
            tauPlas,
            byPopulation(population, config.dynamics().synapses().externalBale(), config.dynamics().synapses().externalBali()));
    CellModel model = switch (config.dynamics().cell()) {
      case LifConfig _ -> new LifModel(
          lif.vre(),
          byPopulation(population, lif.threshe(), lif.threshi()),
          byPopulation(population, 1 / lif.tauMemeMs(), 1 / lif.tauMemiMs()));
      case GlifConfig glif -> new GlifCellFactory(population, config.seed()).of(glif);
      case EquationCellConfig own -> new EquationModel(
          own.equations(),
          own.parameters().stream().map(each -> PerNeuronValues.resolve(each.key(), each.values(), population, config.seed()))
              .toArray(double[][]::new));
      case PluginCellConfig custom -> plugins.loadCellModel(custom.plugin(), config, custom.plugin());
    };
    return new NeuronConstants(
        synapses,
        model,
        config.time().steps(lif.refracMs()),
        WhiteNoise.of(config.dynamics().noise().model(), noiseStrength(config), dt, lif.tauMemeMs()));
  }

  /** The noise strength {@code sig} of every neuron. */
  public static double[] noiseStrength(ExperimentConfig config) {
    return PerNeuronValues.resolve("sig", config.dynamics().noise().sig(), config.population(), config.seed());
  }

  private static double[] byPopulation(PopulationConfig population, double excitatory, double inhibitory) {
    return Vectors.of(population.neurons(), neuron -> population.isExcitatory(neuron) ? excitatory : inhibitory);
  }
}
