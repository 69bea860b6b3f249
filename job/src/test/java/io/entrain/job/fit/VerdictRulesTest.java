package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.MeanRates;
import io.entrain.comparison.NeuronVariances;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.VarianceShare;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.fit.method.FitMethod;
import io.entrain.job.CompareJob;
import io.entrain.job.FitVerdict;
import io.entrain.job.FitVerdict.Limit;
import io.entrain.training.experiment.UnitNames;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VerdictRulesTest {
  private static final FitMethod TILED = FitMethod.named("tiled");
  private static final FitMethod CUES = FitMethod.named("cues");
  private static final FitMethod NONE = FitMethod.named("none");
  private static final int NEURONS = 100;

  /** The same value for each neuron. */
  private static double[] all(double value) {
    double[] values = new double[NEURONS];
    Arrays.fill(values, value);
    return values;
  }

  private static SpikeStatistics statistics(double fano) {
    return new SpikeStatistics(all(5), all(1), all(fano), all(0));
  }

  /** What the network and the mean of the fitted trials explain of each neuron. */
  private static Comparison comparison(double[] byNetwork, double byMean, double spread) {
    return new Comparison(
        statistics(1), statistics(1), all(0), all(0), all(0), new NeuronVariances(all(1), all(1), byNetwork, all(0), all(byMean)), spread);
  }

  /** The PSTH baseline is poor in all cases, and must not count. */
  private static VarianceShare judged(Share explainable, Share explained, double byMean) {
    return judged(explainable, explained, byMean, 0.01);
  }

  private static VarianceShare judged(Share explainable, Share explained, double byMean, double pairedError) {
    return new VarianceShare(
        "held out", 20, "all", NEURONS, explainable, explained, new Share(0.1, 0.02), new Share(byMean, 0.02),
        new Share(explained.value() - byMean, pairedError),
        new VarianceShare.OfTotal(0, 0, 0));
  }

  /** Of a network that explains the same of each neuron. */
  private static FitVerdict verdict(double explained, double byMean, double spread) {
    return VerdictRules.of(
        judged(new Share(0.5, 0.02), new Share(explained, 0.02), byMean), comparison(all(explained), byMean, spread), true,
        TILED, false,
        Optional.empty());
  }

  @Test
  void shouldBlameNoiseIfItHidesTheResponses() {
    VarianceShare noise = judged(new Share(0.02, 0.02), new Share(12, 97), 0.5);
    FitVerdict verdict = VerdictRules.of(noise, comparison(all(0), 0, 0), true, TILED, false, Optional.empty());
    assertThat(verdict.limit()).isEqualTo(Limit.NOISE);
    assertThat(verdict.text()).contains("noise", "`align`");
  }

  @Test
  void shouldAskForFoldsIfNothingWasHeldOut() {
    VarianceShare judged = judged(new Share(0.5, 0.02), new Share(0.9, 0.02), Double.NaN);
    assertThat(VerdictRules.of(judged, comparison(all(0.9), Double.NaN, 0), false, TILED, false, Optional.empty()).limit())
        .isEqualTo(Limit.NOTHING_HELD_OUT);
  }

  @Test
  void shouldBlameTheNumberOfTrialsIfFoldsDiffer() {
    FitVerdict verdict = verdict(0.55, 0.97, 0.25);
    assertThat(verdict.limit()).isEqualTo(Limit.TRIALS);
    assertThat(verdict.text()).contains("below the baseline", "30 or 80 %");
  }

  @Test
  void shouldNotPrintAValueThatSaysNothing() {
    VarianceShare judged = judged(new Share(0.5, 0.02), new Share(11.987, 97.384), 0.5);
    FitVerdict verdict = VerdictRules.of(judged, comparison(all(0.5), 0.5, 0), true, TILED, false, Optional.empty());
    assertThat(verdict.limit()).isEqualTo(Limit.TRIALS);
    assertThat(verdict.text()).doesNotContain("%,");
  }

  @Test
  void shouldBlameTheRecordingIfTheMeanOfItsTrialsExplainsNoMore() {
    FitVerdict verdict = verdict(0.86, 0.88, 0.03);
    assertThat(verdict.limit()).isEqualTo(Limit.RECORDING);
    assertThat(verdict.text()).contains("88 %");
    assertThat(verdict(1.02, 0.97, 0.03).limit()).isEqualTo(Limit.RECORDING);
  }

  @Test
  void shouldBlameNeitherEventsNorTheRecordingIfAllNeuronsMissSomething() {
    FitVerdict verdict = verdict(0.66, 0.97, 0.03);
    assertThat(verdict.limit()).isEqualTo(Limit.INPUTS);
    assertThat(verdict.text())
        .isEqualTo("The network is below the baseline: the denoised baseline explains 97 %. The cause is not known.");
  }

  @Test
  void shouldNotBlameTheRecordingForALargeDifferenceThatIsUncertain() {
    double[] byNetwork = IntStream.range(0, NEURONS).mapToDouble(neuron -> neuron % 2 == 0 ? 1.7 : -0.3).toArray();
    VarianceShare score = judged(new Share(0.5, 0.02), new Share(0.7, 0.08), 0.82, 0.1);
    assertThat(VerdictRules.of(score, comparison(byNetwork, 0.82, 0), true, TILED, true, Optional.empty()).text())
        .startsWith("The network is below the baseline").contains("may be chance").doesNotContain("recording", "event");
    VarianceShare steady = judged(new Share(0.5, 0.02), new Share(0.7, 0.08), 0.82, 0.03);
    assertThat(VerdictRules.of(steady, comparison(byNetwork, 0.82, 0), true, TILED, true, Optional.empty()).text())
        .as("if the difference is the same in all trials").doesNotContain("chance");
  }

  @Test
  void shouldSuggestInputsToANetworkWithout() {
    VarianceShare judged = judged(new Share(0.5, 0.02), new Share(0.1, 0.02), 0.9);
    assertThat(VerdictRules.of(judged, comparison(all(0.1), 0.9, 0), true, NONE, false, Optional.empty()).text())
        .contains("`inputs` tiled");
    assertThat(VerdictRules.of(judged, comparison(all(0.1), 0.9, 0), true, CUES, false, Optional.empty()).text())
        .contains("what the network has to remember", "`inputs` tiled");
  }

  @Test
  void shouldSayThatTrialsAreAlignedToAnotherEvent() {
    FitVerdict verdict = VerdictRules.of(
        judged(new Share(0.5, 0.02), new Share(0.9, 0.02), 0.9), comparison(all(0.9), 0.9, 0), true, TILED, false,
        Optional.of("the neurons follow go, not cue."));
    assertThat(verdict.limit()).isEqualTo(Limit.ALIGNMENT);
    assertThat(verdict.text()).endsWith("the neurons follow go, not cue.");
  }

  @Test
  void shouldNameSingleNeuronsThatMissMost() {
    double[] byNetwork = all(0.95);
    byNetwork[6] = -9;
    byNetwork[41] = -8;
    FitVerdict verdict = VerdictRules.of(
        judged(new Share(0.5, 0.02), new Share(0.75, 0.05), 0.95),
        new Comparison(
            statistics(1), statistics(1), all(0), all(0), all(0), new NeuronVariances(all(1), all(1), byNetwork, all(0), all(0.96)), 0.03),
        true, TILED, false, Optional.empty());
    assertThat(verdict.limit()).isEqualTo(Limit.NEURONS);
    assertThat(verdict.text()).contains("neuron 7");
  }

  @Test
  void shouldSayThatTrialsOfTheNetworkVaryTooLittle() {
    Comparison tooRegular = new Comparison(
        statistics(0.95), statistics(1.54), all(0), all(0), all(0), new NeuronVariances(all(1), all(1), all(1), all(0), all(1)), 0);
    assertThat(CompareJob.variability(tooRegular).orElseThrow().message()).contains("0.95 instead of 1.54", "of whole trials");
    assertThat(CompareJob.variability(comparison(all(1), 1, 0))).isEmpty();
  }

  @Test
  void shouldSayThatWholeTrialsOfTheNetworkVaryTooMuch() {
    Comparison tooVariable = new Comparison(
        statistics(4.37), statistics(1.35), all(0), all(0), all(0), new NeuronVariances(all(1), all(1), all(1), all(0), all(1)), 0);
    assertThat(CompareJob.variability(tooVariable).orElseThrow().message()).contains("vary more", "4.37 instead of 1.35");
  }

  @Test
  void shouldNameNeuronsWhoseRateIsFarOff() {
    UnitNames units = new UnitNames(AttributeTable.ofRows(2));
    assertThat(CompareJob.wrongRates(new MeanRates(new double[] {5, 28.93}, new double[] {6, 0.2}), units).orElseThrow().message())
        .contains("1 of the 2 neurons", "neuron 2 (28.9 Hz instead of 0.2)");
    assertThat(CompareJob.wrongRates(new MeanRates(all(5), all(6)), units)).isEmpty();
  }

  /** One neuron causes the whole loss, so the error over neurons is as large as the loss. */
  @Test
  void shouldNotTakeARunawayNeuronForALackOfTrials() {
    double[] byNetwork = all(0.9);
    byNetwork[6] = -400;
    VarianceShare failed = judged(new Share(0.5, 0.02), new Share(-3.1, 4), 0.9);
    assertThat(failed.isPoor()).isTrue();
    assertThat(VerdictRules.of(failed, comparison(byNetwork, 0.9, 0.1), true, TILED, true, Optional.empty()).limit())
        .isEqualTo(Limit.COUPLINGS);
  }

  @Test
  void shouldNotAskForMoreTrialsIfLittleIsLeftToExplain() {
    assertThat(verdict(0.98, 0.98, 0.01).text()).startsWith("Little is left").doesNotContain("More trials");
    assertThat(verdict(0.6, 0.62, 0.01).text()).contains("More trials");
  }

  @Test
  void shouldBlameTheCouplingsAndNotTheEventsOrTrialsIfAFitHasFailed() {
    VarianceShare half = judged(new Share(0.5, 0.02), new Share(0.52, 0.03), 0.91);
    assertThat(half.isPoor()).isTrue();
    assertThat(VerdictRules.of(half, comparison(all(0.52), 0.91, 0), true, TILED, true, Optional.empty()).limit())
        .isEqualTo(Limit.COUPLINGS);
    VarianceShare failed = judged(new Share(0.5, 0.02), new Share(-3, 0.6), 0.91);
    assertThat(VerdictRules.of(failed, comparison(all(-3), 0.91, 0.3), true, CUES, true, Optional.empty()).text())
        .contains("`inputs` tiled").doesNotContain("more trials");
  }

  @Test
  void shouldBlameTheRecordingIfEvenTheBaselineIsNegative() {
    VarianceShare weak = new VarianceShare(
        VarianceShare.HELD_OUT, 40, "all", 30, new Share(0.2, 0.05), new Share(-1.58, 0.3), new Share(-1.6, 0.4), new Share(-1.49, 0.56),
        new Share(-0.09, 0.05),
        new VarianceShare.OfTotal(0, 0, 0));
    assertThat(weak.isPoor()).isFalse();
    assertThat(VerdictRules.of(weak, comparison(all(-1.58), -1.49, 0), true, TILED, false, Optional.empty()).text())
        .contains("too little signal").doesNotContain("below the baseline");
  }
}
