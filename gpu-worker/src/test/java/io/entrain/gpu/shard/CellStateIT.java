package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** States of built-in cells that decay or diverge, on processors and on a device. */
class CellStateIT {
  private static final int NEURONS = 32;

  /** The stimulus makes the neurons fire. After it, they have no input, and all that they keep decays for 500 steps. */
  private static final String NETWORK =
      "seed = 1, Ncells = 32, K = 4, L = 2, g = 0.01, X_bale = 0, X_bali = 0, dt = 1 ms, refrac = 1 ms, stim_on = 1 ms, stim_off = 20 ms, "
          + "train_duration = 500 ms, u0_skip_time = 0, stimulus.args { mu = 4, b = \"1/(2 ms)\" }, tau_bale = 3 ms, tau_bali = 4 ms, "
          + "tau_plas = 4 ms, tau_meme = 4 ms, tau_memi = 4 ms\n";

  private static final String GLIF = "cell_model = glif5, tau_Ij = [4 ms, 3 ms], b_s = \"1/(4 ms)\", b_v = \"1/(4 ms)\"\n";

  private static ExperimentConfig config(String parameters) {
    return ConfigLoader.parse(NETWORK + parameters, Path.of("")).experiment();
  }

  /** Keeps the state at the end of a trial. */
  private static final class LastState implements TrialObserver.RangeObserver {
    final double[] potentials = new double[NEURONS];
    final double[] currents = new double[NEURONS];

    @Override
    public void stepped(int step, RangeView view) {}

    @Override
    public void ended(RangeView view) {
      view.copyPotentials(potentials);
      view.copyCurrents(SynapticCurrent.TOTAL, currents);
    }
  }

  /** Simulates a network whose cells get {@code changes} after its initial pass, which they might not survive. */
  private static LastState simulate(Backend backend, String parameters, String changes) {
    Experiment experiment = BackendSpeed.generate(config(parameters), PluginLoader.ofAnySource(), 1);
    NeuronConstants constants = ConstantsFactory.of(config(parameters + changes), PluginLoader.ofAnySource());
    NetworkModel m = experiment.model();
    NetworkModel model =
        new NetworkModel(m.time(), constants, m.numerics(), m.learning(), m.staticSynapses(), m.plasticSynapses(), m.population());
    LastState state = new LastState();
    int[] spikes = LocalNetworkPart.withoutLearning(backend, model, List.of(new NeuronRange(0, NEURONS)), null)
        .run(TrialKind.TEST, new RandomTrialInputs(experiment.config(), constants, "test", 1, experiment.tasks().getFirst()), _ -> state);
    assertThat(spikes).doesNotContain(0);
    return state;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", GLIF})
  void shouldEndADecayAtZeroAndNotInSubnormalNumbers(String cell) {
    for (Backend backend : List.of(Backend.processors(), new TestBackend())) {
      LastState state = simulate(backend, cell, "");
      assertThat(state.potentials).as(backend.name()).containsOnly(0);
      assertThat(state.currents).as(backend.name()).containsOnly(0);
    }
  }

  @Test
  void shouldRefuseADivergingResetAsProcessorsDo() {
    String diverging = "f_j = 3, delta_Ij = 1";
    Throwable expected = catchThrowable(() -> simulate(Backend.processors(), GLIF, diverging));
    assertThat(expected).isInstanceOf(ConfigException.class).hasMessageContaining("diverges");
    assertThatThrownBy(() -> simulate(new TestBackend(), GLIF, diverging)).hasMessage(expected.getMessage());
  }
}
