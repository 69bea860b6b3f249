package io.entrain.engine.synapse;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.linalg.FloatLanes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which synapses become bits. {@link StaticSynapsesTest} checks the charge, which is the same either way. */
class FloatSynapseBitsTest {
  /** One run of 100 synapses. */
  private static @Nullable FloatSynapseBits ofEvery(int distance) {
    char[] postsynaptic = new char[100];
    for (int i = 0; i < postsynaptic.length; i++) {
      postsynaptic[i] = (char) (i * distance);
    }
    return FloatSynapseBits.of(postsynaptic, new int[] {0, postsynaptic.length}, new int[] {0});
  }

  @Test
  void shouldConvertDenseSynapsesUnlessVectorsHaveSixteenLanes() {
    assertThat(ofEvery(3) != null).isEqualTo(FloatLanes.SPECIES.length() < 16);
  }

  @Test
  void shouldLeaveSparseSynapsesInLists() {
    assertThat(ofEvery(40)).isNull();
  }

  @Test
  void shouldLeaveSynapsesInListsIfTheyReachANeuronTwice() {
    assertThat(ofEvery(0)).isNull();
  }
}
