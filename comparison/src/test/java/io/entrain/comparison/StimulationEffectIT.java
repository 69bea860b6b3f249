package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.config.ConfigException;
import io.entrain.recordings.Dose;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StimulationEffectIT {
  private static final int NEURONS = 60;
  private static final int FOLDS = 5;
  private static final double PERIOD_MS = 1000;

  /** Neuron 0 is stimulated in the second half of the trials of task 1, and neuron i then fires i / 4 Hz more. */
  private static List<Stimulation> stimulation(boolean learned) {
    return List.of(new Stimulation(1, 0, "light", 500, 1000, BitSet.valueOf(new long[] {1}), learned));
  }

  /** Trials of both tasks in turn. {@code sign}: -1 changes the effect to its opposite. */
  private static SpikeTrains trials(int count, int seed, int sign) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Trial> trials = new ArrayList<>();
    for (int trial = 0; trial < count; trial++) {
      List<double[]> spikes = new ArrayList<>();
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        for (int ms = 0; ms < PERIOD_MS; ms++) {
          double changeHz = trial % 2 == 1 && ms >= 500 ? sign * neuron / 4.0 : 0;
          if (random.nextDouble() < (20 + changeHz) / 1000) {
            spikes.add(new double[] {ms + 0.5, neuron});
          }
        }
      }
      spikes.sort((one, other) -> Double.compare(one[0], other[0]));
      trials.add(
          new Trial(
              trial % 2, trial / 2 % FOLDS, spikes.stream().mapToDouble(spike -> spike[0]).toArray(),
              spikes.stream().mapToInt(spike -> (int) spike[1]).toArray()));
    }
    return new SpikeTrains(NEURONS, PERIOD_MS, trials);
  }

  @Test
  void shouldFindAsMuchAsCanBeExpectedIfTheNetworkIsRight() {
    StimulationEffect effect = StimulationEffect.of(trials(2000, 1, 1), trials(60, 2, 1), 0, stimulation(true)).getFirst();
    assertThat(effect.changes()).hasSize(NEURONS - 1).noneMatch(change -> change.neuron() == 0);
    assertThat(effect.networkHz()).isCloseTo(7.5, within(0.5));
    assertThat(effect.recordedHz()).isCloseTo(7.5, within(1.0));
    assertThat(effect.ceiling()).isBetween(0.6, 0.95);
    assertThat(effect.correlation()).isCloseTo(effect.ceiling(), within(0.08));
    assertThat(effect.chance()).isBetween(0.1, 0.35);
  }

  @Test
  void shouldShowAWrongPrediction() {
    StimulationEffect effect = StimulationEffect.of(trials(400, 1, -1), trials(60, 2, 1), 0, stimulation(true)).getFirst();
    assertThat(effect.correlation()).isLessThan(-0.5);
    assertThat(effect.networkHz()).isNegative();
  }

  @Test
  void shouldUseOnlyTrialsThatTheNetworkHasNotLearned() {
    SpikeTrains recorded = trials(100, 2, 1);
    assertThat(StimulationEffect.of(trials(20, 1, 1), recorded, 3, stimulation(true)).getFirst().trials()).isEqualTo(50 / FOLDS);
    assertThat(StimulationEffect.of(trials(20, 1, 1), recorded, 3, stimulation(false)).getFirst().trials()).isEqualTo(50);
    assertThat(StimulationEffect.of(trials(20, 1, 1), recorded, 0, stimulation(true)).getFirst().trials()).isEqualTo(50);
  }

  @Test
  void shouldNotInventACeilingFromOneTrial() {
    StimulationEffect effect = StimulationEffect.of(trials(20, 1, 1), trials(10, 2, 1), 1, stimulation(true)).getFirst();
    assertThat(effect.ceiling()).isNaN();
    assertThat(effect.correlation()).isBetween(-1.0, 1.0);
  }

  @Test
  void shouldLeaveOutStimulationsThatWereNotRecorded() {
    SpikeTrains undisturbed = trials(40, 2, 1).select(trial -> trial.task() == 0);
    assertThat(StimulationEffect.of(trials(20, 1, 1), undisturbed, 0, stimulation(true))).isEmpty();
  }

  @Test
  void shouldSayThatTheNetworkWasNotTestedWithTheStimulation() {
    SpikeTrains untested = trials(20, 1, 1).select(trial -> trial.task() == 0);
    assertThatThrownBy(() -> StimulationEffect.of(untested, trials(40, 2, 1), 0, stimulation(true)))
        .isInstanceOf(ConfigException.class).hasMessageContaining("light");
  }

  /** The factor predicts the mean of changes from 0 to 15 Hz, which is three quarters of their squares. */
  @Test
  void shouldScoreTheSizeBesideACommonFactor() {
    StimulationScore score = StimulationEffect.of(trials(400, 1, 1), trials(1000, 2, 1), 1, stimulation(true)).getFirst().score();
    assertThat(score.sizeError()).isCloseTo(7.5 / score.recordedHz() - 1, within(0.04));
    assertThat(score.recordedErrorHz()).isCloseTo(Math.sqrt((20 + 27.5) / 0.5 / 100 / 59), within(0.03));
    assertThat(score.explained()).isGreaterThan(0.96);
    assertThat(score.commonFactorHz()).isCloseTo(7.5, within(0.3));
    assertThat(score.commonFactorExplained()).isCloseTo(0.75, within(0.04));
    assertThat(score.text()).contains("light (learned)", "% in size", ", better than the 0.7");
  }

  @Test
  void shouldNameAWrongSignAndTakeNoFactorFromAPredictedStimulation() {
    StimulationScore score = StimulationEffect.of(trials(100, 1, -1), trials(200, 2, 1), 1, stimulation(false)).getFirst().score();
    assertThat(score.explained()).isCloseTo(-3, within(0.4));
    assertThat(score.commonFactorHz()).isNaN();
    assertThat(score.text()).contains("light (predicted)", "the sign is wrong").doesNotContain("factor");
  }

  @Test
  void shouldRaiseTheCommonFactorToTheRelativeDoseAndMarkAnExtrapolation() {
    Stimulation weak = stimulation(true).getFirst().with(new Dose(Optional.empty(), OptionalDouble.of(1)));
    Stimulation strong =
        new Stimulation(2, 0, "strong", 500, 1000, weak.neurons(), false).with(new Dose(Optional.empty(), OptionalDouble.of(3)));
    List<Trial> all = new ArrayList<>(trials(100, 2, 1).trials());
    all.addAll(trials(20, 3, 1).select(trial -> trial.task() == 1).withTasks(_ -> 2).trials());
    SpikeTrains recorded = new SpikeTrains(NEURONS, PERIOD_MS, all);
    List<StimulationScore> scores =
        StimulationEffect.of(recorded, recorded, 0, List.of(weak, strong)).stream().map(StimulationEffect::score).toList();
    assertThat(scores.getLast().commonFactorHz()).isCloseTo(20 * (Math.pow(27.5 / 20, 3) - 1), within(2.5));
    assertThat(scores).extracting(StimulationScore::extrapolated).containsExactly(false, true);
    assertThat(scores.getLast().text()).contains("strong (predicted, outside of the learned doses)");
  }

  @Test
  void shouldGiveNoRelativeErrorOfAChangeThatMayBeNoise() {
    StimulationScore score = new StimulationScore("light", true, 0.1, -0.05, 0.1, 0.5, 0, 0.49, null, Double.NaN, false, false, Double.NaN);
    assertThat(score.sizeError()).isNaN();
    assertThat(score.text()).contains("about as good as").doesNotContain("sign", "size");
  }
}
