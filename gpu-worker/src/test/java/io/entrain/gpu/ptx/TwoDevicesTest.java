package io.entrain.gpu.ptx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.driver.MappedBuffer;
import java.lang.foreign.ValueLayout;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two devices that exchange data through memory of the host need barriers and fences at the right places. */
final class TwoDevicesTest {
  private static final int THREADS = 64;
  private static final int FLAGS = 1024;
  private static final int RESULTS = 2048;

  /** Each thread writes a word, waits for the flag of the other device, and copies the word of the same thread there. */
  private static final String EXCHANGE = """
        st.global.u32 [%rd1+OWN], %r0;
        bar.sync 0; // first barrier
        setp.ne.s32 %p0, %r0, 0;
        @%p0 bra $WAIT;
        membar.sys; // first fence
        st.volatile.global.u32 [%rd0+OWN_FLAG], 1;
      $SPIN:
        ld.volatile.global.u32 %r4, [%rd0+OTHER_FLAG];
        setp.eq.u32 %p1, %r4, 0;
        @%p1 bra $SPIN;
        membar.sys; // second fence
      $WAIT:
        bar.sync 0; // second barrier
        ld.global.u32 %r6, [%rd1+OTHER];
        st.global.u32 [%rd1+RESULT], %r6;
      """;

  @Test
  void shouldShowTheWritesOfTheOtherDevice() {
    int[] words = run(EXCHANGE);
    for (int i = 0; i < 2 * THREADS; i++) {
      assertThat(words[RESULTS / Integer.BYTES + i]).isEqualTo(i % THREADS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"first barrier", "second barrier", "first fence", "second fence"})
  void shouldMissEachPart(String part) {
    String without = EXCHANGE.replaceFirst("\\w+(\\.\\w+)( 0)?; // " + part, "");
    assertThat(without).isNotEqualTo(EXCHANGE);
    assertThatThrownBy(() -> run(without)).hasMessageMatching(
        ".* (reads|writes) offset \\d+ of mapped memory of 4096 bytes, "
            + "which thread \\d+ of block 0 of test (wrote|read) with no fence between");
  }

  /** A fence for one device is not enough. */
  @Test
  void shouldMissTheScopeOfAFence() {
    assertThatThrownBy(() -> run(EXCHANGE.replace("membar.sys", "membar.gl"))).hasMessageContaining("with no fence between");
  }

  @Test
  void shouldRefuseToWriteWhatTheOtherDeviceReads() {
    assertThatThrownBy(() -> run(EXCHANGE + "st.global.u32 [%rd1+OWN], 0;")).hasMessageContaining("with no fence between");
  }

  private static int[] run(String body) {
    try (PtxDriver first = new PtxDriver(1); PtxDriver second = new PtxDriver(2)) {
      MappedBuffer memory = first.allocateMapped(4096);
      launch(first, memory, body, 0);
      launch(second, memory, body, 1);
      try {
        while (Stream.of(first, second).filter(PtxDriver::busy).count() > 0) {
          Thread.onSpinWait();
        }
      } finally {
        // A device that has failed may not have set its flag.
        memory.memory().asSlice(FLAGS, 2 * Integer.BYTES).fill((byte) 1);
      }
      return memory.memory().toArray(ValueLayout.JAVA_INT);
    }
  }

  private static void launch(PtxDriver device, MappedBuffer memory, String body, int own) {
    int other = 1 - own;
    String text =
        body.replace("OWN_FLAG", "" + (FLAGS + Integer.BYTES * own)).replace("OTHER_FLAG", "" + (FLAGS + Integer.BYTES * other))
            .replace("OWN", "" + Integer.BYTES * THREADS * own).replace("OTHER", "" + Integer.BYTES * THREADS * other)
            .replace("RESULT", "" + (RESULTS + Integer.BYTES * THREADS * own));
    device.load(KernelText.of(text)).kernel("test")
        .launch(Launch.of(1, THREADS, 0), new KernelArguments().int64(device.address(memory)));
  }
}
