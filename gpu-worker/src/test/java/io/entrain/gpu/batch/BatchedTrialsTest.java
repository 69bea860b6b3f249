package io.entrain.gpu.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.gpu.InterpretedGpus;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link BatchedTrialsIT} has other networks, and the limits of a device. */
class BatchedTrialsTest {
  @Test
  void shouldSimulateTrialsOfEachKindInOneLaunchWithTheBitsOfProcessors() {
    SmallNetwork network = new SmallNetwork(SmallNetwork.FITTED);
    List<ProbedTrial> trials = network.trialsOfEachKind();
    InterpretedGpus gpus = new InterpretedGpus(1 << 28);
    Outcome expected = Outcome.of(Backend.processors().trials(network.model(), 1), trials);
    Outcome.of(gpus.backend().trials(network.model(), 2), trials).assertSameAs(expected);
    assertThat(expected.records().stream().map(record -> Arrays.toString(record.spikes().neurons()))).doesNotHaveDuplicates();
    assertThat(gpus.driver(0).launches("trials_")).isOne();
  }
}
