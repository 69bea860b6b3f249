package io.entrain.coupling;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.linalg.BitSets;
import io.entrain.linalg.SparseMatrix;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neuron 0 drives neuron 1, which excites itself, and neuron 2, which does not. */
class WeakenedLoopsTest {
  @ParameterizedTest
  @CsvSource({"0.6, 1, 400, true", "0.6, 2, 400, false", "0.6, 1, 20, false", "0.97, 1, 400, false", "1, 1, 400, false"})
  void shouldFindOnlyEffectsThatAWeakenedLoopHasTimeToAmplify(double factor, int neuron, double durationMs, boolean changed) {
    SparseMatrix couplings = new SparseMatrix(new int[][] {{}, {0, 1}, {0}}, new double[][] {{}, {0.1, 0.9}, {0.3}});
    WeakenedLoops loops = new WeakenedLoops(couplings, new double[][] {{}, {1, factor}, {1}}, 20);
    WeakenedLoops.Removal silence =
        new WeakenedLoops.Removal(BitSets.of(IntStream.of(0)), _ -> true, new double[] {10, 20, 20}, durationMs);

    assertThat(loops.changesEffect(silence, new int[] {neuron})).isEqualTo(changed);
  }
}
