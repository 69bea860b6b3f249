package io.entrain.gpu.ptx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.driver.MappedBuffer;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Branches, barriers, and what threads of a warp tell each other. */
@Tag("slow")
final class ControlFlowIT {
  private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();
  private final PtxDriver device = new PtxDriver(3);

  @AfterEach
  void close() {
    device.close();
  }

  @Test
  void shouldJoinLanesAfterABranch() {
    // Odd threads jump back to a block that lies before the others' way; all vote afterwards.
    int[] results = run(1, 32, """
          and.b32 %r4, %r0, 1; setp.eq.s32 %p0, %r4, 1;
          bra $FORK;
        $ODD:
          mov.u32 %r5, 100;
          bra $JOIN;
        $FORK:
          @%p0 bra $ODD;
          mov.u32 %r5, 200;
        $JOIN:
          vote.sync.ballot.b32 %r6, %p0, -1;
          add.s32 %r6, %r6, %r5;
          st.global.u32 [%rd1], %r6;
        """);
    assertThat(results).containsExactly(IntStream.range(0, 32).map(i -> 0xaaaaaaaa + (i % 2 == 1 ? 100 : 200)).toArray());
  }

  @Test
  void shouldRunLoopsOfDifferentLengths() {
    int[] results = run(2, 40, """
          mov.u32 %r4, 0; mov.u32 %r5, 0;
        $LOOP:
          add.s32 %r4, %r4, %r5;
          add.s32 %r5, %r5, 1;
          setp.le.s32 %p0, %r5, %r0;
          @%p0 bra $LOOP;
          st.global.u32 [%rd1], %r4;
        """);
    assertThat(results).containsExactly(IntStream.range(0, 80).map(i -> i % 40 * (i % 40 + 1) / 2).toArray());
  }

  @Test
  void shouldExchangeValuesBetweenLanes() {
    int[] up = run(1, 32, "shfl.sync.up.b32 %r4|%p0, %r0, 1, 0, -1; selp.b32 %r4, %r4, -1, %p0; st.global.u32 [%rd1], %r4;");
    assertThat(up).containsExactly(IntStream.range(0, 32).map(i -> i - 1).toArray());
    int[] down = run(1, 32, "shfl.sync.down.b32 %r4, %r0, 3, 31, -1; st.global.u32 [%rd1], %r4;");
    assertThat(down).containsExactly(IntStream.range(0, 32).map(i -> i + 3 < 32 ? i + 3 : i).toArray());
    int[] butterfly = run(1, 32, "shfl.sync.bfly.b32 %r4, %r0, 16, 31, -1; st.global.u32 [%rd1], %r4;");
    assertThat(butterfly).containsExactly(IntStream.range(0, 32).map(i -> i ^ 16).toArray());
    int[] one = run(1, 32, "shfl.sync.idx.b32 %r4, %r0, 5, 31, -1; st.global.u32 [%rd1], %r4;");
    assertThat(one).containsOnly(5);
    // 0x1807: segments of eight lanes.
    int[] segments = run(1, 32, "shfl.sync.idx.b32 %r4, %r0, 0, 6175, -1; st.global.u32 [%rd1], %r4;");
    assertThat(segments).containsExactly(IntStream.range(0, 32).map(i -> i / 8 * 8).toArray());
  }

  @Test
  void shouldPassValuesThroughSharedMemoryAtBarriers() {
    int[] results = run(3, 96, """
          mov.u32 %r4, words; add.s32 %r4, %r4, %r1; st.shared.u32 [%r4], %r0;
          bar.sync 0;
          sub.s32 %r5, 95, %r0; shl.b32 %r5, %r5, 2; mov.u32 %r4, words; add.s32 %r4, %r4, %r5;
          ld.shared.u32 %r6, [%r4];
          st.global.u32 [%rd1], %r6;
        """);
    assertThat(results).containsExactly(IntStream.range(0, 288).map(i -> 95 - i % 96).toArray());
  }

  @Test
  void shouldLetBlocksWaitForEachOther() {
    // Each block adds one and waits until all have. The first word counts.
    String barrier = """
          setp.ne.s32 %p0, %r0, 0;
          @%p0 bra $WAIT;
          red.release.gpu.global.add.u32 [%rd0], 1;
        $SPIN:
          ld.acquire.gpu.global.u32 %r4, [%rd0];
          setp.lt.u32 %p1, %r4, 5;
          @%p1 bra $SPIN;
        $WAIT:
          bar.sync 0;
        """;
    try (DeviceBuffer buffer = device.allocate(4)) {
      buffer.fill(0);
      var kernel = device.load(KernelText.of(barrier)).kernel("test");
      kernel.launch(Launch.cooperative(5, 64, 0), new KernelArguments().pointer(buffer));
      device.synchronise();
      buffer.fill(0);
      kernel.launch(Launch.cooperative(4, 64, 0), new KernelArguments().pointer(buffer));
      assertThatThrownBy(device::synchronise).hasMessage("kernel test: all threads wait, and none can go on");
    }
  }

  @Test
  void shouldExchangeDataWithTheHostWhileAKernelRuns() {
    // The device doubles what the host writes, and writes it to the second word.
    String answer = """
        $SPIN:
          ld.acquire.sys.global.u32 %r4, [%rd0];
          setp.eq.u32 %p1, %r4, 0;
          @%p1 bra $SPIN;
          shl.b32 %r4, %r4, 1;
          st.release.sys.global.u32 [%rd0+4], %r4;
        """;
    MappedBuffer buffer = device.allocateMapped(8);
    device.load(KernelText.of(answer)).kernel("test").launch(Launch.cooperative(1, 1, 0), new KernelArguments().pointer(buffer));
    assertThat(device.busy()).isTrue();
    INT.setRelease(buffer.memory(), 0L, 21);
    device.synchronise();
    assertThat((int) INT.getAcquire(buffer.memory(), 4L)).isEqualTo(42);
  }

  @Test
  void shouldRefuseBarriersThatSomeThreadsMiss() {
    assertThatThrownBy(() -> run(1, 64, "setp.lt.u32 %p0, %r0, 32;\n@%p0 bra $END;\nbar.sync 0;\n$END:"))
        .hasMessage("kernel test, line 13 (bar.sync 0), block 0: warp 1 waits at a barrier that warp 0 misses");
  }

  @Test
  void shouldRefuseBarriersThatSomeLanesMiss() {
    assertThatThrownBy(() -> run(1, 32, "setp.lt.u32 %p0, %r0, 8;\n@%p0 bra $END;\nbar.sync 0;\n$END:"))
        .hasMessageContaining("(bar.sync 0), block 0: lanes [8, 9, 10");
  }

  private int[] run(int blocks, int threads, String body) {
    int[] results = new int[blocks * threads];
    try (DeviceBuffer buffer = device.allocate(4L * results.length)) {
      buffer.fill(0);
      device.load(KernelText.of(body)).kernel("test").launch(Launch.of(blocks, threads, 0), new KernelArguments().pointer(buffer));
      buffer.read(0, MemorySegment.ofArray(results));
    }
    return results;
  }
}
