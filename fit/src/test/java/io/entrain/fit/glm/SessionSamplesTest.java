package io.entrain.fit.glm;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SpikeTrains;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.SignalCode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionSamplesTest {
  private static List<Integer> rows(List<SessionSamples.Block> blocks) {
    return blocks.stream().flatMap(block -> block.trials().stream()).map(SignalTrial::row).toList();
  }

  /** Windows of 1 s begin every 0.4 s, so trials overlap unless they are three apart. */
  @Test
  void shouldKeepOverlappingTrialsOutOfTheOtherHalfButLearnAll() {
    List<SignalTrial> trials = IntStream.range(0, 64).mapToObj(
        row -> new SignalTrial(
            row, new TrialSignals.Trial(new float[0]), new SpikeTrains.Trial(0, 0, new double[0], new int[0]).startingAt(0.4 * row)))
        .toList();
    SignalLayout layout = new SignalLayout(List.of(), new Timing(0, 0.1, 10));
    SignalCode code = FeatureChoice.of(layout, trials, 1);
    SessionSamples samples = new SessionSamples(code, BinSampling.whole(code), trials, new int[1]);
    List<Integer> second = rows(samples.half(1));
    assertThat(second).hasSizeGreaterThan(25);
    assertThat(rows(samples.half(0))).hasSizeGreaterThan(25).allMatch(row -> second.stream().allMatch(other -> Math.abs(row - other) > 2));
    assertThat(rows(samples.blocks)).hasSize(trials.size()).doesNotHaveDuplicates();
  }
}
