package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.entrain.Entrain;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import io.entrain.comparison.ShiftScore;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.Warning;
import io.entrain.network.NeuronRange;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.experiment.VariedTrials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A network with pulses answers when it is asked. During a delay of 700 ms, the units of area A that prefer the cued side ramp up. After
 * the go signal, those of area B give the answer in a burst.
 */
class PulseTimingIT {
  private static final int SIDES = 2;
  private static final int GO_MS = 900;
  private static final int ANSWER_MS = GO_MS + 150;
  private static final double REST_HZ = 8;
  private static final double BURST_HZ = 50;

  @TempDir
  static Path folder;

  private static Path network;
  private static List<ShiftScore> shifts;

  @BeforeAll
  static void fitOnce() throws IOException {
    network = folder.resolve("network");
    FitSpec spec = new FitSpec().withInputs(Inputs.PULSES).withHidden(320).withSeed(3L)
        .withSettings(List.of("feedforward_rates.args.mixtures = \"1&2\""));
    Path recording = MemoryRecording.write(folder, SIDES, 1700, 1, PulseTimingIT::rateHz);
    FitRequest request = FitRequest.of(network, recording, spec);
    DesignOverrides design = FitSettings.parse("max_pilot_trials=40,max_test_trials=60");
    shifts =
        FitJob.run(request, design, JobContext.local(2, JobListener.NONE)).evaluation().orElseThrow().ablation().orElseThrow().shifts();
  }

  private static double rateHz(int unit, int side, int ms) {
    double memoryHz = 30 * Math.clamp((ms - 220) / 500.0, 0, 1) * Math.clamp((ANSWER_MS - ms) / 100.0, 0, 1);
    double answerHz = BURST_HZ * Math.exp(-Math.pow((ms - ANSWER_MS) / 70.0, 2));
    return REST_HZ + (unit % SIDES != side ? 0 : unit < MemoryRecording.IN_A ? memoryHz : answerHz);
  }

  /** The rate above rest of the units of B that stand for a side, within 50 ms of a time, as a fraction of the peak of the burst. */
  private static double answer(PerturbationEffect effect, int side, double timeMs) {
    int[] bins = IntStream.range(0, effect.timesMs().length).filter(bin -> Math.abs(effect.timesMs()[bin] - timeMs) < 50).toArray();
    double sumHz = 0;
    int count = 0;
    for (int unit = MemoryRecording.IN_A + side; unit < MemoryRecording.UNITS; unit += SIDES) {
      for (int bin : bins) {
        sumHz += effect.rateHz(unit)[bin] + effect.changeHz(unit)[bin];
        count++;
      }
    }
    return (sumHz / count - REST_HZ) / BURST_HZ;
  }

  @ParameterizedTest
  @ValueSource(ints = {350, -250})
  void shouldAnswerRightlyAfterAnotherDelayAndNotAtTheUsualTime(int laterMs) {
    PerturbationEffect shifted = Entrain.open(network).perturb(Perturbation.shift("go", laterMs).trials(20));
    for (int side = 0; side < SIDES; side++) {
      assertThat(answer(shifted.task(side), side, ANSWER_MS + laterMs)).as("the right answer").isGreaterThan(0.55);
      assertThat(answer(shifted.task(side), 1 - side, ANSWER_MS + laterMs)).as("the wrong answer").isLessThan(0.15);
      assertThat(answer(shifted.task(side), side, ANSWER_MS)).as("an answer at the usual time").isLessThan(0.15);
    }
    assertThat(shifted.warnings()).extracting(Warning::kind).doesNotContain(Warning.Kind.UNTRAINED_INPUT);
  }

  @Test
  void shouldReportThatTheResponsesFollowBothEvents() {
    assertThat(shifts).extracting(ShiftScore::event, ShiftScore::shiftMs, ShiftScore::follows)
        .containsExactly(tuple("cue", 100.0, true), tuple("go", 200.0, true));
  }

  @Test
  void shouldWarnOfAShiftBeyondThoseOfTheTraining() {
    assertThat(Entrain.open(network).perturb(Perturbation.shift("go", -600).trials(2)).warnings())
        .filteredOn(warning -> warning.kind() == Warning.Kind.UNTRAINED_INPUT).singleElement().extracting(Warning::message).asString()
        .contains("Training has shifted this event only by -4");
  }

  @Test
  void shouldGiveAMixedAnswerToAMixedCue() {
    PerturbationEffect mixed = Entrain.open(network).perturb(Perturbation.mix(Map.of("0", 0.5, "1", 0.5)).trials(20));
    for (int side = 0; side < SIDES; side++) {
      assertThat(answer(mixed, side, ANSWER_MS)).isCloseTo(0.4, within(0.2));
    }
    assertThat(mixed.warnings()).extracting(Warning::kind).doesNotContain(Warning.Kind.UNTRAINED_INPUT);
  }

  @Test
  void shouldGiveAShardTheSameTrialsAsTheWholeNetwork() {
    NeuronRange range = new NeuronRange(16, 48);
    VariedTrials whole = VariedTrials.of(Experiment.read(ExperimentDirectory.open(network))).orElseThrow();
    VariedTrials shard = VariedTrials.of(Experiment.read(ExperimentDirectory.open(network), range)).orElseThrow();
    for (int loop = 1; loop <= 8; loop++) {
      TaskTables expected = whole.of(loop, loop % SIDES, 0).tables();
      TaskTables actual = shard.of(loop, loop % SIDES, 0).tables();
      for (int row = 0; row < expected.targets().rows().length; row++) {
        for (int neuron = range.from(); neuron < range.to(); neuron++) {
          assertThat(actual.targets().get(row, neuron)).isEqualTo(expected.targets().get(row, neuron));
        }
      }
    }
  }
}
