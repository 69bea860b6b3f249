package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.data.RateTable;
import io.entrain.recordings.Stimulation;
import java.util.BitSet;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StimulatedRatesTest {
  @Test
  void shouldKeepTheEdgesAndTheMeanOfAnEffect() {
    // A neuron fires at 50 Hz, but only once from 200 to 400 ms.
    double[] timesMs = IntStream.range(0, 30).filter(row -> row <= 10 || row >= 20).mapToDouble(row -> 20 * row + 10).toArray();
    SpikeTrains trials = new SpikeTrains(1, 600, Collections.nCopies(2, new SpikeTrains.Trial(1, 0, timesMs, new int[timesMs.length])));
    Stimulation light = new Stimulation(1, 0, "light", 200, 400, new BitSet(), true);
    float[] excessHz = StimulatedRates.excess(trials, light, RateTable.of(1, 30, 1, (_, _, _) -> 50), 20).stored().getFirst();
    assertThat(IntStream.range(10, 20).mapToDouble(row -> excessHz[row]).sum() / 10).isCloseTo(-45, within(0.01));
    assertThat(new float[] {excessHz[9], excessHz[19], excessHz[20]}).containsExactly(new float[] {0, -50, 0}, within(0.01f));
    assertThat(excessHz[10]).isBetween(-40f, -20f);
  }
}
