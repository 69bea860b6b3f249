package io.entrain.engine.simulation;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Test;

class KernelWarmUpTest {
  /** The warm-up runs only with an AOT cache, on a thread that nobody waits for, so no other test would notice its failure. */
  @Test
  void shouldCallTheKernelsWithValidArguments() {
    assertThatNoException().isThrownBy(KernelWarmUp::step);
    assertThatNoException().isThrownBy(KernelWarmUp::learn);
    assertThatNoException().isThrownBy(KernelWarmUp::stepWithNoise);
  }
}
