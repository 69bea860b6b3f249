package io.entrain.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.conversion.PilotRunRefinement.Pilot;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CouplingStrengthTest {
  private static final List<String> AREAS = List.of("A", "A", "B");

  private final List<String> warnings = new ArrayList<>();

  /** {@code unexplained}: what pilot runs miss with the strengths 1, 0.5, 0.25 and 0.125; no further run may be started. */
  private double chosen(List<String> areas, double loopGain, String unexplained) {
    Iterator<String> runs = List.of(unexplained.split(" ")).iterator();
    DoubleFunction<Pilot> run = tried -> new Pilot(tried, List.of(), 0, Double.parseDouble(runs.next()));
    double strength = new CouplingStrength(areas, loopGain, warnings::add).choose(run.apply(1), run).strength();
    assertThat(runs).isExhausted();
    return strength;
  }

  @ParameterizedTest
  @CsvSource({"0.1, 1", "0.19 0.02, 0.5", "0.3 0.29, 1", "3 3.1 0.4 0.1, 0.125", "0.9 0.9 0.9 0.9, 1", "0.4 0.2 0.19, 0.5"})
  void shouldHalveTheCouplingsOnlyWhileThisHelps(String unexplained, double strength) {
    assertThat(chosen(AREAS, 0.2, unexplained)).isEqualTo(strength);
    assertThat(warnings).hasSize(strength < 1 ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"0.05, 1", "0.07 0.04, 0.5", "0.07 0.06, 1", "0.2 0.1, 0.5"})
  void shouldPermitLessErrorWhileTheLoopGainIsHigh(String unexplained, double strength) {
    assertThat(chosen(AREAS, 0.9, unexplained)).isEqualTo(strength);
  }

  @Test
  void shouldNameAreasInTheWarningOnlyIfThereAreSeveral() {
    chosen(AREAS, 0.2, "0.4 0.2 0.1");
    chosen(List.of("", ""), 0.2, "0.2 0.1");
    assertThat(warnings.getFirst()).contains("25 % of the estimated ones within areas (between areas: 50 %), because");
    assertThat(warnings.getLast()).contains("50 % of the estimated ones, because");
  }

  /** The first neuron has an input from its own area, one from the other area, and a feed-forward input. */
  @ParameterizedTest
  @CsvSource({"1, 8, 8", "0.5, 4, 8", "0.25, 2, 4"})
  void shouldWeakenCouplingsBetweenAreasOneStepLater(double strength, double within, double between) {
    SynapseTable plastic = new SynapseTable(
        new NeuronRange(0, 3), new int[] {0, 3, 3, 3}, new int[] {1, 2, 3}, RealArray.copyOf(Precision.FLOAT32, new double[] {8, 8, 8}, 3));
    RealArray weights = new CouplingStrength(AREAS, 0.2, warnings::add).weakened(plastic, strength).weights();
    assertThat(IntStream.range(0, 3).mapToDouble(weights::get).toArray()).containsExactly(within, between, 8);
  }
}
