package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopGainTest {
  /** The eigenvalues of two neurons are the positive and the negative root of the product of their couplings. */
  @ParameterizedTest
  @CsvSource({"0.9, 0.4, 0.6", "1.2, 1.2, 1.2", "-0.5, -0.5, 0.5", "0.9, 0, 0", "0, 0, 0"})
  void shouldBeTheLeadingEigenvalue(double forward, double backward, double gain) {
    assertThat(new LoopGain(new int[][] {{1}, {0}}, new double[][] {{backward}, {forward}}).value()).isCloseTo(gain, within(0.02));
  }

  /** Neurons 0 and 1 excite each other, 2 and 3 inhibit each other, and 4 and 5 form a weak loop. Neuron 6 drives 0, and 1 drives 7. */
  @Test
  void shouldWeakenOnlyTheCouplingsWithinEachLoopThatIsTooStrong() {
    LoopGain loops = new LoopGain(
        new int[][] {{1, 6}, {0}, {3}, {2}, {5}, {4}, {}, {1}},
        new double[][] {{2, 1.5}, {2}, {-1}, {-1}, {0.3}, {0.3}, {}, {1.5}});
    loops.limitTo(0.6);
    double[][] factors = loops.factors();
    assertThat(loops.value()).isCloseTo(0.6, within(0.02));
    assertThat(new double[] {factors[0][0], factors[1][0]}).containsExactly(new double[] {0.3, 0.3}, within(0.02));
    assertThat(new double[] {factors[2][0], factors[3][0]}).containsExactly(new double[] {0.6, 0.6}, within(0.07));
    assertThat(new double[] {factors[0][1], factors[4][0], factors[5][0], factors[7][0]}).containsOnly(new double[] {1}, within(1e-3));
    assertThat(loops.weakenedNeurons()).isEqualTo(4);
  }

  @Test
  void shouldLeaveAChainOfStrongCouplingsAsItIs() {
    LoopGain chain = new LoopGain(new int[][] {{}, {0}, {1}}, new double[][] {{}, {3}, {3}});
    chain.limitTo(0.6);
    assertThat(chain.factors()).isDeepEqualTo(new double[][] {{}, {1}, {1}});
    assertThat(chain.weakenedNeurons()).isZero();
  }
}
