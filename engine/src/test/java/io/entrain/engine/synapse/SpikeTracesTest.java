package io.entrain.engine.synapse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.network.NeuronRange;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpikeTracesTest {
  private static SynapseConstants constants(int delay) {
    return new SynapseConstants(0.1, delay, 3, 3, new double[] {20, 150, 400}, new double[3]);
  }

  @ParameterizedTest
  @CsvSource({"1, 10", "1, 100", "3, 10", "25, 10"})
  void shouldEqualTracesThatAreUpdatedInEveryStep(int delay, int learnEvery) {
    DoubleSpikeTraces traces = new DoubleSpikeTraces(constants(delay), 0);
    DoubleSpikeTraces.Updater updater = traces.updater(new NeuronRange(0, 3));
    double[] tau = {20, 150, 400};
    double[] r = new double[3];
    int steps = 300;
    boolean[][] spikes = new boolean[steps + 1][3];
    Random random = new Random(4);
    updater.begin();
    for (int step = 1; step <= steps; step++) {
      if (step % learnEvery == 0) {
        updater.advanceTo(step);
        for (int i = 0; i < 3; i++) {
          assertThat(traces.values()[i]).as("neuron %d before step %d", i, step).isCloseTo(r[i], within(1e-14));
        }
      }
      for (int i = 0; i < 3; i++) {
        boolean arrives = step > delay && spikes[step - delay][i];
        r[i] += ((arrives ? 1 : 0) - 0.1 * r[i]) / tau[i];
        spikes[step][i] = random.nextInt(7) == 0;
        if (spikes[step][i]) {
          updater.addSpike(i, step);
        }
      }
    }
    assertThat(r[1]).isPositive();
    assertThat(traces.values()[3]).isZero();
  }
}
