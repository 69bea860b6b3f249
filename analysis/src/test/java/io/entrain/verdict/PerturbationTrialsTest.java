package io.entrain.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.BitSets;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Areas A and B have five Poisson neurons each, at 20 Hz. Light acts on A from 200 to 600 ms, and B follows it from 300 ms on. */
class PerturbationTrialsTest {
  private static final double RATE_HZ = 20;
  private static final BitSet AREA_A = BitSets.of(IntStream.range(0, 5));
  private static final Change SILENCE = new Change.Silence("area == 'A'");
  private static final Question SAME = new Question(SILENCE, AREA_A, true, 200, 600, 10);
  private static final Question LATER = new Question(SILENCE, AREA_A, true, 600, 800, 10);

  /** The factors by which the light multiplies the rates of both areas. */
  private record Light(double ofA, double ofB) {
    /** The true change of B in the whole time of the light. */
    double changeHz() {
      return 0.75 * RATE_HZ * (ofB - 1);
    }

    SpikeTrains trials(int dark, int lit, long seed) {
      SplittableRandom random = new SplittableRandom(seed);
      return new SpikeTrains(10, 800, IntStream.range(0, dark + lit).mapToObj(trial -> trial(trial < dark ? 0 : 1, random)).toList());
    }

    private Trial trial(int task, SplittableRandom random) {
      List<Double> timesMs = new ArrayList<>();
      List<Integer> neurons = new ArrayList<>();
      double meanIntervalMs = 1000 / (10 * RATE_HZ);
      for (double ms = meanIntervalMs * random.nextExponential(); ms < 800; ms += meanIntervalMs * random.nextExponential()) {
        int neuron = random.nextInt(10);
        boolean changed = task == 1 && ms >= (neuron < 5 ? 200 : 300) && ms < 600;
        if (!changed || random.nextDouble() < (neuron < 5 ? ofA : ofB)) {
          timesMs.add(ms);
          neurons.add(neuron);
        }
      }
      return new Trial(task, 0, timesMs.stream().mapToDouble(ms -> ms).toArray(), neurons.stream().mapToInt(i -> i).toArray());
    }
  }

  private static final Light HALVING = new Light(0, 0.5);

  /** {@code inNetwork}: the effect that the light has in the network. */
  private static PerturbationTrials session(SpikeTrains recorded, boolean learned, Light inNetwork) {
    AttributeTable units = AttributeTable.ofRows(10).with("area", "AAAAABBBBB".split(""));
    List<Stimulation> light = List.of(new Stimulation(1, 0, "light", 200, 600, AREA_A, learned));
    return new PerturbationTrials(SessionTrials.of(recorded), light, units, CellTypes.of(units, null), _ -> inNetwork.trials(400, 400, 1));
  }

  private static PerturbationTrials session(Light light, boolean learned) {
    return session(light.trials(100, 40, 2), learned, light);
  }

  private static GroupEffect onB(double changeHz) {
    return new GroupEffect(
        "B", GroupEffect.Kind.AREA, IntStream.range(5, 10).toArray(), RATE_HZ, new Estimate(changeHz, 0.1), false, List.of(), Map.of());
  }

  /** If the light silences B completely, its rate has a variance of 0, so only the control trials contribute to the standard error. */
  @Test
  void shouldContainTheTruthInNineteenOfTwentyRecordings() {
    for (Light light : List.of(HALVING, new Light(0, 0))) {
      long contained = IntStream.range(0, 400).mapToObj(seed -> session(light.trials(8, 8, seed), true, light).judge(SAME, onB(0)))
          .filter(effect -> effect.rangeLowHz() < light.changeHz() && light.changeHz() < effect.rangeHighHz()).count();
      assertThat(contained).isBetween(372L, 396L);
    }
  }

  @Test
  void shouldSupportOnlyAChangeThatAgreesWithTheRecordedRange() {
    PerturbationTrials trials = session(HALVING, false);
    EffectVerdict right = trials.judge(SAME, onB(-7.5));
    EffectVerdict small = trials.judge(SAME, onB(-4.5));
    assertThat(List.of(right.reason(), small.reason())).containsExactly(Reason.CONFIRMED, Reason.CONTRADICTED);
    assertThat(small.range()).isEqualTo(right.range());
    assertThat(right.learned()).isFalse();
    assertThat(session(HALVING, true).judge(SAME, onB(-7.5)).learned()).isTrue();
  }

  @Test
  void shouldNotSupportAChangeByARangeThatAllowsAnything() {
    Light none = new Light(0, 1);
    EffectVerdict effect = session(none.trials(4, 4, 2), true, none).judge(SAME, onB(0));
    assertThat(effect.reason()).isEqualTo(Reason.INCONCLUSIVE);
    assertThat(effect.hasRange()).isTrue();
  }

  @Test
  void shouldMeasureAShorterSilencingInTheBeginningOfTheLight() {
    EffectVerdict effect = session(HALVING, false).judge(new Question(SILENCE, AREA_A, true, 200, 300, 10), onB(0));
    assertThat(effect.range().centreHz()).isCloseTo(0, within(effect.range().marginHz()));
    assertThat(effect.rangeLowHz()).isGreaterThan(HALVING.changeHz());
  }

  @Test
  void shouldEstimateAnotherTimeOnlyFromLearnedTrials() {
    EffectVerdict effect = session(HALVING, true).judge(LATER, onB(-9));
    assertThat(effect.verdict()).isEqualTo(Verdict.UNCHECKED);
    assertThat(effect.range().centreHz()).isCloseTo(-9, within(1e-9));
    assertThat(effect.range().marginHz()).isBetween(0.3 * RATE_HZ, 0.32 * RATE_HZ);
    assertThat(session(HALVING, false).judge(LATER, onB(-9))).isEqualTo(EffectVerdict.of(onB(-9), Reason.NO_TRIALS));
  }

  @Test
  void shouldEstimateNoFallBelowARateOfZero() {
    assertThat(session(HALVING, true).judge(LATER, onB(-19)).rangeLowHz()).isCloseTo(-RATE_HZ, within(2.0));
  }

  @Test
  void shouldEstimateNothingIfTheNetworkMissesTheLearnedTrials() {
    assertThat(session(HALVING.trials(100, 40, 2), true, new Light(0, 0.8)).judge(LATER, onB(-3)))
        .isEqualTo(EffectVerdict.of(onB(-3), Reason.NOT_REPRODUCED));
  }

  @Test
  void shouldTakeWeakerLightForAnotherDose() {
    assertThat(session(new Light(0.35, 0.7), true).judge(SAME, onB(-7)).reason()).isEqualTo(Reason.SIMILAR_TRIALS);
    assertThat(session(new Light(0.7, 0.85), true).judge(SAME, onB(-7)).reason()).isEqualTo(Reason.NO_TRIALS);
  }

  @Test
  void shouldGiveNoRangeForOtherNeuronsOrForAPartOfTheirOutputs() {
    Change cut = new Change.Cut("from.area == 'A'");
    PerturbationTrials trials = session(HALVING, true);
    assertThat(trials.judge(new Question(cut, AREA_A, true, 0, 800, 10), onB(-9)).reason()).isEqualTo(Reason.SIMILAR_TRIALS);
    assertThat(trials.judge(new Question(cut, AREA_A, false, 0, 800, 10), onB(-9)).hasRange()).isFalse();
    assertThat(trials.judge(new Question(SILENCE, BitSets.of(IntStream.range(0, 4)), true, 200, 600, 10), onB(-6)).hasRange()).isFalse();
  }

  @Test
  void shouldGiveADriveItsSignButNoRange() {
    PerturbationTrials trials = session(HALVING, false);
    Question inhibiting = new Question(new Change.Drive("area == 'A'", -0.5), AREA_A, true, 200, 600, 10);
    assertThat(trials.judge(inhibiting, onB(-1))).isEqualTo(EffectVerdict.of(onB(-1), Reason.SIGN_ONLY));
    assertThat(trials.judge(inhibiting, onB(1)).reason()).isEqualTo(Reason.CONTRADICTED);
    assertThat(trials.judge(new Question(new Change.Drive("area == 'A'", 0.5), AREA_A, true, 200, 600, 10), onB(1)).reason())
        .isEqualTo(Reason.NO_TRIALS);
  }

  /** In 160 ms, the rate of B has a variance of 25 Hz^2, so the mean of 24 trials is known to 2 Hz. So must the baseline be. */
  @Test
  void shouldSayHowManyTrialsWouldDetermineAnEffect() {
    Question brief = new Question(SILENCE, AREA_A, true, 600, 760, 10);
    assertThat(session(HALVING.trials(2000, 0, 2), false, HALVING).trialsNeeded(brief, onB(0))).isEqualTo(30);
    assertThat(session(HALVING.trials(30, 0, 2), false, HALVING).trialsNeeded(brief, onB(0))).isBetween(40, 70);
  }
}
