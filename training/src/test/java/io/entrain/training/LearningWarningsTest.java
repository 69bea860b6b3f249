package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.CorrelationDistribution;
import io.entrain.training.metrics.ExplainedSum;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.metrics.Validation;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearningWarningsTest {
  @TempDir
  Path directory;
  private final LearningWarnings warnings = new LearningWarnings();
  private ExperimentConfig config;

  @BeforeEach
  void load() throws IOException {
    load("seed = 1");
  }

  private void load(String parameters) throws IOException {
    Files.writeString(directory.resolve(ConfigLoader.FILE_NAME), parameters);
    config = ConfigLoader.load(directory).experiment();
  }

  /** Returns the warnings after loops with these rates and correlations. */
  private List<String> after(double[] ratesHz, double[] correlations) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < ratesHz.length; i++) {
      TaskCorrelations measured = TaskCorrelations.none(1).with(0, correlations[i]);
      all.addAll(
          warnings
              .after(new PlannedLoop(i + 1, 0, true, 0), new LoopSummary(i + 1, 0, 0.1, ratesHz[i], measured, 0, 0), List.of(), config));
    }
    return all;
  }

  private static double[] repeated(int times, double... values) {
    return Arrays.stream(values).flatMap(value -> DoubleStream.generate(() -> value).limit(times)).toArray();
  }

  @Test
  void shouldWarnOnceThatFiringRatesRunAway() {
    assertThat(after(repeated(5, 4.6, 6.5, 7, 9.5, 14, 22), repeated(5, 0.1, 0.4, 0.38, 0.31, 0.2, 0.1)))
        .containsExactly(
            "loop 20: firing rates run away: 9.5 Hz on average over the neurons, after 6.5 Hz up to loop 10, "
                + "when the correlation was highest;"
                + " start again with a larger penlambda");
  }

  @Test
  void shouldNotWarnIfTheCorrelationRisesWithTheRates() {
    assertThat(after(repeated(5, 0.1, 2, 6, 12, 14), repeated(5, -0.02, 0.01, 0.2, 0.3, 0.4))).isEmpty();
  }

  /** In a small network, single loops differ by chance. */
  @Test
  void shouldNotTakeLoopsThatDifferByChanceForRunawayRates() {
    double[] rates = IntStream.range(0, 40).mapToDouble(loop -> loop % 3 == 0 ? 9 : 15).toArray();
    double[] correlations = IntStream.range(0, 40).mapToDouble(loop -> loop % 3 == 0 ? 0.3 : 0.1).toArray();
    assertThat(after(rates, correlations)).isEmpty();
  }

  /** Warnings after a loop of a network without static synapses, whose trials without learning gave these variances. */
  private List<String> afterTrials(int loop, double error, double response) {
    ExplainedSum explained =
        new ExplainedSum(BigDecimal.valueOf(error), BigDecimal.ONE, BigDecimal.valueOf(response), CorrelationDistribution.NONE);
    Validation.Sums validation = new Validation.Sums(CorrelationDistribution.NONE, CorrelationDistribution.NONE, explained);
    PartSummary part = new PartSummary(new NeuronRange(0, 16), 0, null, 0, 0, validation, TrialTime.NONE);
    LoopSummary summary = new LoopSummary(loop, 0, 0.1, 5, TaskCorrelations.none(2), LoopSummary.NOT_MEASURED, 0);
    return warnings.after(new PlannedLoop(loop, 0, true, 0), summary, List.of(part), config);
  }

  @Test
  void shouldSayOnceThatNothingTellsTheNetworkTheTime() throws IOException {
    load("seed = 1, K = 0, sig = 0.65");
    assertThat(afterTrials(19, 1.2, 0.02)).isEmpty();
    assertThat(afterTrials(20, 1.2, 0.02))
        .containsExactly(
            "loop 20: the network explains 0 % of the variance of its targets, because nothing tells it the "
                + "time: it has neither feed-forward"
                + " neurons (LX) nor static synapses (K); use feed-forward neurons that respond to the events of a trial");
    assertThat(afterTrials(40, 1.2, 0.02)).isEmpty();
  }

  @Test
  void shouldLetANetworkWithStaticSynapsesLearnTheTimeLater() {
    assertThat(afterTrials(20, 1, 0.02)).isEmpty();
  }

  @Test
  void shouldSayThatTheNetworkFiresInBursts() {
    assertThat(afterTrials(20, 5.1, 4.3))
        .containsExactly(
            "loop 20: the network fires in bursts: its mean synaptic currents vary 4.3 times as much as their "
                + "targets; start again with a larger"
                + " penlambda");
  }

  @Test
  void shouldNotShowAHugeFactorOfBursts() {
    assertThat(afterTrials(20, 5.1, 3e67)).singleElement().asString().contains("currents vary more than 1000 times as much");
  }

  /** In guided loops, the targets themselves raise the correlation. */
  @Test
  void shouldNotCompareRatesWithThoseOfGuidedLoops() {
    LoopSummary guided = new LoopSummary(1, 0, 0.1, 2, TaskCorrelations.single(0.9), 0, 0);
    assertThat(warnings.after(new PlannedLoop(1, 0, true, 0, false, 0.5), guided, List.of(), config)).isEmpty();
    assertThat(after(new double[] {5, 5}, new double[] {0.2, 0.3})).isEmpty();
  }
}
