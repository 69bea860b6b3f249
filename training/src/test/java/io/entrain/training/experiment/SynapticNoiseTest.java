package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.network.InitialActivity;
import io.entrain.network.SynapseTable;
import io.entrain.training.BackendSpeed;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SynapticNoiseTest {
  private static final int HALF = 300;

  /**
   * Before training, neurons fire about two thirds of what is predicted; afterwards, plastic currents add noise. With one strength of noise
   * for all neurons, the inhibitory ones would be predicted at less than a quarter of their rate.
   */
  @Test
  void shouldPredictTheRatesOfBothPopulationsFromTheirMeanCurrents() {
    String parameters = "seed = 1, Ncells = 600, pree = 0.3, L = 2, dt = 0.2 ms, refrac = 0.2 ms, synaptic_delay = 0.2 ms";
    ExperimentConfig config = ConfigLoader.parse(parameters, Path.of("")).experiment();
    Experiment experiment = BackendSpeed.generate(config, PluginLoader.ofAnySource(), 1);
    SynapseTable synapses = experiment.model().staticSynapses();
    InitialActivity activity = InitialPass.run(config, experiment.model().constants(), synapses, 1);
    SynapticNoise noise = new SynapticNoise(config, synapses, Arrays.stream(activity.spikeCounts()).asDoubleStream().toArray());
    double[] external = experiment.model().constants().synapses().externalInput();
    double[] predicted =
        IntStream.range(0, 2 * HALF).mapToDouble(i -> noise.transfer(i).rate(activity.meanCurrent()[i] + external[i])).toArray();
    assertThat(activity.excitatoryRateHz() / mean(predicted, 0)).isBetween(0.5, 1.0);
    assertThat(activity.inhibitoryRateHz() / mean(predicted, HALF)).isBetween(0.5, 1.0);
  }

  private static double mean(double[] rates, int first) {
    return IntStream.range(first, first + HALF).mapToDouble(neuron -> rates[neuron]).average().orElseThrow();
  }
}
