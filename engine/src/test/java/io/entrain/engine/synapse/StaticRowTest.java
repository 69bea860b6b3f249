package io.entrain.engine.synapse;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaticRowTest {
  private static final int SYNAPSES = 300;

  /** Rows are sorted run by run; the order must be that of sorting each synapse, on which the bits of all charges depend. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 100})
  void shouldOrderBySignThenWeightThenSectionThenPlaceInTheTable(int runLength) {
    SplittableRandom random = new SplittableRandom(runLength);
    int[] partners = random.ints(SYNAPSES, 0, 3 * StaticRow.SECTION).toArray();
    double[] ofRun = random.ints(SYNAPSES, -2, 3).asDoubleStream().toArray();
    double[] weights = IntStream.range(0, SYNAPSES).mapToDouble(i -> ofRun[i / runLength]).toArray();
    NeuronRange range = new NeuronRange(16, 2 * StaticRow.SECTION);
    StaticRow row =
        new StaticRow(new SynapseTable(new NeuronRange(0, 1), new int[] {0, SYNAPSES}, partners, new RealArray.Float64(weights)), range);
    row.read(0);
    List<String> expected = IntStream.range(0, SYNAPSES).filter(i -> weights[i] != 0 && range.contains(partners[i])).boxed()
        .sorted(
            Comparator.<Integer, Boolean>comparing(i -> weights[i] < 0).thenComparingDouble(i -> Math.abs(weights[i]))
                .thenComparingInt(i -> (partners[i] - range.from()) / StaticRow.SECTION))
        .map(i -> weights[i] + " onto " + (partners[i] - range.from())).toList();
    assertThat(IntStream.range(0, row.size()).mapToObj(i -> row.weight(i) + " onto " + row.postsynaptic(i))).isNotEmpty()
        .containsExactlyElementsOf(expected);
  }
}
