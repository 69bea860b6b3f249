package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class MeanRateScoreTest {
  /** The recording has 1 and 3 spikes in two bins, and each trial of the network 2 and 4. The second neuron was not recorded. */
  @Test
  void shouldTellAWrongMeanRateFromAWrongTimeCourse() {
    RealArray[] rows = DoubleStream.of(10, 30).mapToObj(hz -> RealArray.copyOf(Precision.FLOAT64, new double[] {hz, Double.NaN}, 2))
        .toArray(RealArray[]::new);
    SpikeTrains.Trial trial = new SpikeTrains.Trial(0, 0, new double[] {10, 20, 110, 120, 130, 140}, new int[6]);
    SpikeTrains model = new SpikeTrains(2, 200, List.of(trial, trial));
    assertThat(MeanRateScore.of(model, List.of(new NeuronTable(new NeuronRange(0, 2), rows)), 100, 100, List.of())).singleElement()
        .satisfies(
            score -> assertThat(
                new double[] {
                  score.neurons(), score.networkHz(), score.recordedHz(), score.explained(), score.explainedAroundMean(),
                  score.correlation()
                }).containsExactly(new double[] {1, 30, 20, 0, 1, 1}, within(1e-9)));
  }
}
