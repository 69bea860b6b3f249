package io.entrain.gpu.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.engine.simulation.TrialSimulator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/** All that a simulator returns for some trials. */
record Outcome(List<SimulatedTrial> records, Map<Integer, ConditionSums> sums) {
  static Outcome of(TrialSimulator simulator, List<ProbedTrial> trials) {
    AtomicReferenceArray<SimulatedTrial> records = new AtomicReferenceArray<>(trials.size());
    Map<Integer, ConditionSums> sums = simulator.run(trials, (record, index) -> assertThat(records.getAndSet(index, record)).isNull());
    return new Outcome(IntStream.range(0, trials.size()).mapToObj(records::get).toList(), sums);
  }

  /** Compares all bits, except those that distinguish one NaN from another. */
  void assertSameAs(Outcome expected) {
    assertThat(records).hasSameSizeAs(expected.records);
    for (int index = 0; index < records.size(); index++) {
      assertThat(arrays(records.get(index))).as("trial %d", index).isEqualTo(arrays(expected.records.get(index)));
    }
    assertThat(sums.keySet()).isEqualTo(expected.sums.keySet());
    expected.sums.forEach((condition, wanted) -> assertThat(arrays(Objects.requireNonNull(sums.get(condition)))).isEqualTo(arrays(wanted)));
  }

  private static Object[] arrays(SimulatedTrial trial) {
    return new Object[] {
      trial.spikes().steps(), trial.spikes().neurons(), trial.inputSpikes().steps(), trial.inputSpikes().neurons(), trial.averages(),
      trial.correlations(), trial.samples().stream().map(RealArray::array).toArray()
    };
  }

  private static Object[] arrays(ConditionSums sums) {
    return new Object[] {sums.trials(), sums.currentExponent(), sums.currents(), sums.correlations(), sums.correlated(), sums.squares()};
  }
}
