package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetPlanTest {
  /** Without the correction for the leak, the formula is 15 % too high in the first case. */
  @ParameterizedTest
  @CsvSource({"0.5, 0, voltage", "0.5, 0.9, voltage", "1, 0, voltage", "0.5, 0, current"})
  void shouldKnowTheRateOfNeuronsThatAreSimulatedInLongSteps(double dtMs, double input, String noise) {
    String parameters =
        "seed = 1, Ncells = 2000, K = 0, L = 1, sig = 0.65, refrac = dt, dt = %s ms, X_bale = %s, X_bali = X_bale, noise_model = %s";
    ExperimentConfig config = ConfigLoader.parse(parameters.formatted(dtMs, input, noise), Path.of("")).experiment();
    NeuronConstants constants = ConstantsFactory.of(config, PluginLoader.ofAnySource());
    double simulatedHz = InitialPass.run(config, constants, null, 1).excitatoryRateHz();
    double predictedHz = TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config))[0].rate(input);
    assertThat(predictedHz).isCloseTo(simulatedHz, withinPercentage(7));
  }
}
