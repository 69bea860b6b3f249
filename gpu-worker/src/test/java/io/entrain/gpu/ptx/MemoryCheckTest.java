package io.entrain.gpu.ptx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import java.lang.foreign.MemorySegment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the interpreter refuses although a GPU would not notice it. */
final class MemoryCheckTest {
  private static final String OWN_WORD = "mov.u32 %r4, words; add.s32 %r4, %r4, %r1;\n";
  private final PtxDriver device = new PtxDriver(5);

  @AfterEach
  void close() {
    device.close();
  }

  @Test
  void shouldRefuseToReadWhatNobodyWrote() {
    refuses(
        "ld.global.u32 %r4, [%rd1+256];", "thread 0: reads 4 bytes that nobody has written, at offset 256 of an allocation of 512 bytes");
    refuses(
        OWN_WORD + "ld.shared.u16 %r5, [%r4];",
        "thread 0: reads 2 bytes that nobody has written, at offset 0 of 1024 bytes of shared memory");
    refuses(
        OWN_WORD + "st.shared.u16 [%r4], 1;\nld.shared.u32 %r5, [%r4];",
        "thread 0: reads 4 bytes that nobody has written");
    DeviceBuffer buffer = new PtxDriver(1).allocate(16);
    buffer.write(0, MemorySegment.ofArray(new int[3]));
    assertThatThrownBy(() -> buffer.read(0, MemorySegment.ofArray(new int[4]))).hasMessageContaining("byte 12 of an allocation of 16");
  }

  @Test
  void shouldRefuseAddressesWhereNothingIs() {
    refuses("st.global.u64 [%rd1], %rd0;", "thread 1: writes 8 bytes at offset 4 of an allocation of 512 bytes, which is not aligned");
    refuses("st.global.u32 [%rd1+500], 1;", "thread 3: writes 4 bytes at offset 512 of an allocation of 512 bytes");
    refuses("mov.u64 %rd2, 8; ld.global.f32 %r4, [%rd2];", "thread 0: reads 4 bytes at address 8, which is near a null pointer");
    refuses(OWN_WORD + "st.shared.u32 [%r4+1000], 1;", "thread 6: writes 4 bytes at offset 1024 of 1024 bytes of shared memory");
    refuses("mov.u32 %r4, words; sub.s32 %r4, %r4, 4; st.shared.u32 [%r4], 1;", "at offset -4 of 1024 bytes of shared memory");
  }

  @Test
  void shouldRefuseReleasedMemory() {
    DeviceBuffer buffer = device.allocate(64);
    buffer.close();
    device.load(KernelText.of("st.global.u32 [%rd1], 1;")).kernel("test").launch(Launch.of(1, 1, 0), new KernelArguments().pointer(buffer));
    assertThatThrownBy(device::synchronise).hasMessageContaining("writes 4 bytes at offset 0 of released memory");
  }

  @Test
  void shouldRefuseRacesInSharedMemory() {
    String neighbour = "xor.b32 %r5, %r4, 4;\n";
    String write = OWN_WORD + neighbour + "st.shared.u32 [%r4], %r0;\n";
    refuses(
        write + "ld.shared.u32 %r6, [%r5];",
        "thread 0: reads offset 4 of 1024 bytes of shared memory, which thread 1 of block 0 wrote with no barrier between");
    refuses(
        write + "bar.sync 0;\nld.shared.u32 %r6, [%r5];\nst.shared.u32 [%r4], 1;",
        "thread 0: writes offset 0 of 1024 bytes of shared memory, which thread 1 of block 0 read");
    refuses(
        "mov.u32 %r4, words; st.shared.u32 [%r4], 1;",
        "thread 1: writes offset 0 of 1024 bytes of shared memory, which thread 0 of block 0 wrote");
    refuses(
        OWN_WORD + "st.shared.u32 [%r4], 0;\natom.shared.add.u32 %r5, [words], 1;",
        "offset 0 of 1024 bytes of shared memory, which thread 0 of block 0 wrote");
    // A synchronisation of the warp is enough for its lanes, but not for those of other warps.
    run(64, write + "bar.warp.sync -1;\nld.shared.u32 %r6, [%r5];\nbar.warp.sync -1;\nst.shared.u32 [%r4], 1;");
    String otherWarp = write + "bar.warp.sync -1;\nxor.b32 %r5, %r4, 128;\n";
    refuses(64, otherWarp + "ld.shared.u32 %r6, [%r5];", "shared memory");
    run(64, write + "bar.sync 0;\nxor.b32 %r5, %r4, 128;\nld.shared.u32 %r6, [%r5];");
  }

  @Test
  void shouldCountAtomically() {
    String count = """
          setp.ne.s32 %p0, %r0, 0;
          @%p0 bra $COUNT;
          st.shared.u32 [words], 0;
        $COUNT:
          bar.sync 0;
          atom.shared.add.u32 %r5, [words], 2;
          bar.sync 0;
          ld.shared.u32 %r6, [words];
          st.global.u32 [%rd1], %r6;
        """;
    assertThat(run(64, count)).containsOnly(128);
  }

  /** Runs one block on an allocation of 512 bytes, whose first half is zero. */
  private static int[] run(int threads, String body) {
    try (PtxDriver device = new PtxDriver(5)) {
      DeviceBuffer buffer = device.allocate(512);
      int[] results = new int[64];
      buffer.write(0, MemorySegment.ofArray(results));
      device.load(KernelText.of(body)).kernel("test").launch(Launch.of(1, threads, 0), new KernelArguments().pointer(buffer));
      buffer.read(0, MemorySegment.ofArray(results));
      return results;
    }
  }

  private static void refuses(String body, String message) {
    refuses(32, body, message);
  }

  private static void refuses(int threads, String body, String message) {
    assertThatThrownBy(() -> run(threads, body)).hasMessageStartingWith("kernel test, line ").hasMessageContaining(message);
  }
}
