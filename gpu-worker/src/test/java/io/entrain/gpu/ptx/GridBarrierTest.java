package io.entrain.gpu.ptx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import java.lang.foreign.MemorySegment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks that wait for each other need barriers and fences at the right places, even if a run without them gives the right numbers. */
final class GridBarrierTest {
  private static final int BLOCKS = 3;
  private static final int THREADS = 64;

  /** Each thread writes its word, waits for all blocks, and reads the word of the same thread in another block. Word 1023 counts blocks. */
  private static final String EXCHANGE = """
        st.global.u32 [%rd1], %r2;
        bar.sync 0; // first barrier
        setp.ne.s32 %p0, %r0, 0;
        @%p0 bra $WAIT;
        membar.gl; // first fence
        atom.global.add.u32 %r4, [%rd0+4092], 1;
      $SPIN:
        ld.volatile.global.u32 %r4, [%rd0+4092];
        setp.lt.u32 %p1, %r4, 3;
        @%p1 bra $SPIN;
        membar.gl; // second fence
      $WAIT:
        bar.sync 0; // second barrier
        add.s32 %r5, %r2, 64; rem.s32 %r5, %r5, 192; mul.wide.s32 %rd2, %r5, 4; add.s64 %rd2, %rd0, %rd2;
        ld.global.u32 %r6, [%rd2];
        st.global.u32 [%rd1+1024], %r6;
      """;

  @Test
  void shouldShowTheWritesOfOtherBlocks() {
    int[] words = run(EXCHANGE);
    for (int i = 0; i < BLOCKS * THREADS; i++) {
      assertThat(words[256 + i]).isEqualTo((i + THREADS) % (BLOCKS * THREADS));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"first barrier", "second barrier", "first fence", "second fence"})
  void shouldMissEachPart(String part) {
    String without = EXCHANGE.replaceFirst("\\w+(\\.\\w+)( 0)?; // " + part, "");
    assertThat(without).isNotEqualTo(EXCHANGE);
    assertThatThrownBy(() -> run(without)).hasMessageContaining("(ld.global.u32 %r6, [%rd2])")
        .hasMessageMatching(
            ".* reads offset \\d+ of an allocation of 4096 bytes, which thread \\d+ of block \\d wrote with no barrier between");
  }

  @Test
  void shouldRefuseToWriteWhatOtherBlocksRead() {
    assertThatThrownBy(() -> run(EXCHANGE + "st.global.u32 [%rd1], 0;")).hasMessageContaining("with no barrier between");
  }

  private static int[] run(String body) {
    int[] words = new int[1024];
    try (PtxDriver device = new PtxDriver(1)) {
      DeviceBuffer buffer = device.allocate(4096);
      buffer.fill(0);
      device.load(KernelText.of(body)).kernel("test").launch(Launch.cooperative(BLOCKS, THREADS, 0), new KernelArguments().pointer(buffer));
      buffer.read(0, MemorySegment.ofArray(words));
    }
    return words;
  }
}
