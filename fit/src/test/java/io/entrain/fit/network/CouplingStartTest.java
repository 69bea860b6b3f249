package io.entrain.fit.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.fit.coupling.CouplingWeights;
import io.entrain.fit.coupling.Couplings;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.method.FitMethod;
import io.entrain.input.TransferFunction;
import io.entrain.recordings.SessionPart;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.initialisation.InitialCouplings;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Four neurons: 1 and 3 excite, 2 inhibits, and the sign of 0 is not known. */
class CouplingStartTest {
  private static final String ALL_INPUTS = """
      seed = 1, Ncells = 4, Ne = 3, K = 0, Lexc = 3, Linh = 1, sig = 0.65, tau_plas = 40 ms, penmu = 0
      train_duration = 200 ms, learn_every = 20 ms
      plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args { group = 4, wpee = 0, wpie = 0, wpei = 0, wpii = 0 } }
      """;

  private static final double[][] INCOMING = {{0, 0.2, -0.1, 0}, {0, 0, -0.2, 0.1}, {0, 0.1, 0, 0}, {0, 0, 0, 0}};
  private static final double[][] COINCIDENCE = {{1, 1, 1, 1}, {1, 1, 1, 1}, {1, 1, 1, 1}, {1, 1, 1, 1}};
  private static final double[][] COVARIANCE = {{2e-5, 0, 0, 0}, {0, 3e-5, 1e-5, 0}, {0, 1e-5, 4e-5, 0}, {0, 0, 0, 5e-5}};
  private static final Couplings COUPLINGS = couplings(SparseMatrix.dense(COVARIANCE));

  private static final FitDesign DESIGN =
      FitMethod.named("none").design(NetworkTraits.of(config(ALL_INPUTS), true, List.of()), OptionalInt.of(30), DesignOverrides.NONE);

  private static final FitDesign TILED =
      FitMethod.named("tiled").design(NetworkTraits.generated(true), OptionalInt.of(30), DesignOverrides.NONE);

  /** The couplings of these tests store their covariances, so no trials are read. */
  private static SessionCouplings.Part part(SessionPart session, Optional<Couplings> couplings) {
    return new SessionCouplings.Part(session, couplings, () -> new SpikeTrains(4, 1, List.of()));
  }

  private static Couplings couplings(SparseMatrix covariance) {
    return new Couplings(
        40, SparseMatrix.dense(INCOMING), new int[] {0, 1, -1, 1}, true, new double[] {10, 10, 10, 10}, SparseMatrix.dense(COINCIDENCE),
        new double[] {1, 1, 1, 0}, Optional.of(covariance), 0.01, 0.001);
  }

  static SessionCouplings oneSession(Couplings couplings) {
    SessionPart whole = SessionPart.whole(couplings.signs().length, 1, 1);
    return new SessionCouplings(List.of(part(whole, Optional.of(couplings))), couplings.signs());
  }

  private static ExperimentConfig config(String parameters) {
    return ConfigLoader.parse(parameters, Path.of("")).experiment();
  }

  /**
   * Minimises what the penalty and the fluctuations of all updates cost together: both pull at the weights in proportion to the covariance.
   */
  @Test
  void shouldEndAtTheCouplingsWhenAllUpdatesHavePulledAtTheWeights() {
    ExperimentConfig config = config(ALL_INPUTS);
    InitialCouplings start = CouplingStart.of(oneSession(COUPLINGS), config, DESIGN, 1, List.of(), new BitSet(), _ -> {});
    double updates = 30 * 10;
    double penalty = start.penalty().between(1, 2) / COVARIANCE[1][2];
    double end = start.incoming().get(0, 1) * penalty / (penalty + updates);
    SparseMatrix weights =
        CouplingWeights
            .of(COUPLINGS, TransferFunctions.withWhiteNoise(config, PluginLoader.ofAnySource()), DESIGN.start().maxLoopGain(), _ -> {});
    assertThat(end).isCloseTo(weights.get(0, 1), within(1e-12)).isPositive();
  }

  @Test
  void shouldBeginAtTheCouplingsIfInputsAreTiled() {
    ExperimentConfig config = config(ALL_INPUTS);
    TransferFunction[] transfers = TransferFunctions.withWhiteNoise(config, PluginLoader.ofAnySource());
    assertThat(CouplingStart.of(oneSession(COUPLINGS), config, TILED, 1, List.of(), new BitSet(), _ -> {}).incoming().row(0))
        .containsExactly(CouplingWeights.of(COUPLINGS, transfers, DESIGN.start().maxLoopGain(), _ -> {}).row(0));
  }

  @Test
  void shouldStoreHalfOfTheElementsOfASparsePenalty() {
    int[][] pairs = {{0}, {1, 2}, {1, 2}, {3}};
    List<BitSet> held = List.of(BitSet.valueOf(new long[] {0b0110}));
    ChangePenalty dense = CouplingStart.of(oneSession(COUPLINGS), config(ALL_INPUTS), DESIGN, 1, held, new BitSet(), _ -> {}).penalty();
    ChangePenalty sparse =
        CouplingStart.of(
            oneSession(couplings(SparseMatrix.dense(COVARIANCE).select(pairs))), config(ALL_INPUTS), DESIGN, 1, held, new BitSet(), _ -> {})
            .penalty();
    assertThat(sparse.elements().stored()).isEqualTo(5);
    assertThat(sparse.matrix()).isDeepEqualTo(dense.matrix());
  }

  @Test
  void shouldCallThoseExcitatoryThatExciteMost() {
    BitSet excitatory =
        CouplingStart.of(oneSession(COUPLINGS), config(ALL_INPUTS), DESIGN, 1, List.of(), new BitSet(), _ -> {}).excitatory();
    assertThat(excitatory.stream().toArray()).containsExactly(0, 1, 3);
    BitSet two =
        CouplingStart.of(
            oneSession(COUPLINGS), config(ALL_INPUTS.replace("Ne = 3", "Ne = 2").replace("Lexc = 3", "Lexc = 2")), DESIGN, 1, List.of(),
            new BitSet(), _ -> {})
            .excitatory();
    assertThat(two.stream().toArray()).containsExactly(1, 3);
  }

  @Test
  void shouldNeedANetworkWhoseNeuronsHaveAllOthersAsInputs() {
    assertThat(CouplingStart.tauMs(config(ALL_INPUTS), 4)).hasValue(40);
    assertThat(CouplingStart.tauMs(config(ALL_INPUTS.replace("Lexc = 3", "Lexc = 2")), 4)).isEmpty();
    assertThat(CouplingStart.tauMs(config(ALL_INPUTS.replace("wpie = 0", "wpie = 1")), 4)).isEmpty();
    assertThat(CouplingStart.tauMs(config(ALL_INPUTS + "PCompute = small"), 4)).isEmpty();
    assertThat(CouplingStart.tauMs(config("seed = 1"), 4)).isEmpty();
  }

  /** All neurons fire at 10 Hz, so the mean current from a group is proportional to the sum of its weights. */
  @Test
  void shouldBeginWithTheEstimatedCurrentFromAGroupAndHoldIt() {
    ExperimentConfig config = config(ALL_INPUTS);
    InitialCouplings free = CouplingStart.of(oneSession(COUPLINGS), config, TILED, 1, List.of(), new BitSet(), _ -> {});
    InitialCouplings held =
        CouplingStart.of(oneSession(COUPLINGS), config, TILED, 1, List.of(BitSet.valueOf(new long[] {0b0110})), new BitSet(), _ -> {});
    double[] estimated =
        CouplingWeights
            .of(COUPLINGS, TransferFunctions.withWhiteNoise(config, PluginLoader.ofAnySource()), DESIGN.start().maxLoopGain(), _ -> {})
            .row(0);
    assertThat(held.incoming().get(0, 1) + held.incoming().get(0, 2)).isCloseTo(estimated[1] + estimated[2], within(1e-12));
    assertThat(held.penalty().between(1, 2) - free.penalty().between(1, 2)).isCloseTo(50 * 300 * 0.01 * 0.01, within(1e-9));
    assertThat(held.penalty().between(1, 3)).isEqualTo(free.penalty().between(1, 3));
  }

  /** The neurons of two sessions alternate, and only the second session has couplings. */
  @Test
  void shouldGiveASessionTheSynapsesThatItHasAloneAndNoOthers() {
    int[] odd = {1, 3, 5, 7};
    List<SessionCouplings.Part> parts = List.of(
        part(new SessionPart("a", "", new int[] {0, 2, 4, 6}, new int[0], new int[1]), Optional.empty()),
        part(new SessionPart("b", "", odd, new int[0], new int[1]), Optional.of(COUPLINGS)));
    ExperimentConfig config = config(ALL_INPUTS.replace("Ncells = 4, Ne = 3", "Ncells = 8, Ne = 7").replace("Lexc = 3", "Lexc = 4"));
    InitialCouplings pooled =
        CouplingStart.of(SessionCouplings.of(parts, new int[8]).orElseThrow(), config, DESIGN, 1, List.of(), new BitSet(), _ -> {});
    InitialCouplings alone = CouplingStart.of(oneSession(COUPLINGS), config(ALL_INPUTS), DESIGN, 1, List.of(), new BitSet(), _ -> {});
    assertThat(CouplingStart.tauMs(config, 4)).hasValue(40);
    assertThat(pooled.incoming().get(3, odd)).containsExactly(alone.incoming().row(1));
    assertThat(pooled.inputs().get(3).stream().toArray()).containsExactly(odd);
    assertThat(pooled.penalty().between(5, 3)).isEqualTo(alone.penalty().between(2, 1)).isPositive();
    assertThat(pooled.excitatory().nextClearBit(0)).isEqualTo(5);
  }
}
