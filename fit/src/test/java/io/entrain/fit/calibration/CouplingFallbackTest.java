package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.fit.calibration.CouplingFallback.Choice;
import io.entrain.fit.calibration.CouplingFallback.Extent;
import io.entrain.fit.calibration.CouplingFallback.Removal;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CouplingFallbackTest {
  private static final RateTable NO_EXCESS = RateTable.zeros(1, 1, 1);

  private final List<String> warnings = new ArrayList<>();
  private final List<CouplingOutcome> outcomes = new ArrayList<>();

  /** Of four neurons, the second has most of the error, and the fourth fires ten times too much. */
  private static PilotErrors errors(double unexplained) {
    return new PilotErrors(
        NO_EXCESS, new double[] {0.1 * unexplained, 0.9 * unexplained, 0, 0}, unexplained, new double[] {5, 50, 5, 2},
        new double[] {5, 60, 5, 0.2}, 100);
  }

  /** {@code unexplained}: what successive pilot runs miss; no further run may be started. */
  private Choice chosen(String unexplained) {
    Iterator<String> runs = List.of(unexplained.split(" ")).iterator();
    Choice choice = new CouplingFallback((outcome, message) -> {
      outcomes.add(outcome);
      warnings.add(message);
    }).choose(_ -> Calibration.corrections(1, _ -> errors(Double.parseDouble(runs.next()))));
    assertThat(runs).isExhausted();
    return choice;
  }

  /** A network that misses much has a second pilot run, with corrected targets. */
  @ParameterizedTest
  @CsvSource({
    "0.05, NONE",
    "0.3 0.05, NONE",
    "0.3 0.2 0.05, AMONG",
    "0.3 0.2 0.3 0.2 0.1 0.07, ONTO",
    "0.9 0.8 0.7 0.6 0.5 0.4 0.02, ALL",
    "0.3 0.22 0.3 0.21 0.3 0.2 0.3 0.19, NONE",
    "0.9 0.8 0.3 0.21 0.3 0.2 0.3 0.19, AMONG"
  })
  void shouldGiveUpTheFewestCouplingsThatHelp(String unexplained, Extent extent) {
    assertThat(chosen(unexplained).removal().extent()).isEqualTo(extent);
    assertThat(warnings).hasSize(extent == Extent.NONE ? 0 : 1);
  }

  @Test
  void shouldCorrectTheTargetsForTheErrorsOfTheChosenNetwork() {
    assertThat(chosen("0.9 0.8 0.5 0.05").corrections()).map(PilotErrors::scoreLoss).containsExactly(0.5, 0.05);
  }

  @Test
  void shouldNameTheNeuronsThatMissMostOrHaveAWrongRate() {
    chosen("0.9 0.8 0.05");
    assertThat(warnings).singleElement().asString().contains("among 2 of the 4 neurons (2, 4) are given up", "80 %", "5 % without");
    assertThat(outcomes).containsExactly(CouplingOutcome.SOME_REMOVED);
  }

  @Test
  void shouldSayThatOnlyMeanResponsesAreLearnedWithoutAnyCouplings() {
    chosen("0.9 0.8 0.7 0.6 0.5 0.4 0.02");
    assertThat(warnings).singleElement().asString().startsWith("all couplings are given up").endsWith("only mean responses are learned");
    assertThat(outcomes).containsExactly(CouplingOutcome.ALL_REMOVED);
  }

  /** Neurons 0 and 1 are concerned. Neuron 0 has inputs from 1, 2 and a feed-forward neuron, and neuron 2 has one from 0. */
  @ParameterizedTest
  @CsvSource({"NONE, 8, 8, 8", "AMONG, 0, 8, 8", "ONTO, 0, 0, 8", "ALL, 0, 0, 0"})
  void shouldRemoveCouplingsButNoFeedForwardWeights(Extent extent, double among, double onto, double from) {
    SynapseTable plastic = new SynapseTable(
        new NeuronRange(0, 3), new int[] {0, 3, 3, 4}, new int[] {1, 2, 3, 0},
        RealArray.copyOf(Precision.FLOAT32, new double[] {8, 8, 8, 8}, 4));
    RealArray weights = new Removal(extent, BitSet.valueOf(new long[] {0b11})).applyTo(plastic).weights();
    assertThat(IntStream.range(0, 4).mapToDouble(weights::get).toArray()).containsExactly(among, onto, 8, from);
  }
}
