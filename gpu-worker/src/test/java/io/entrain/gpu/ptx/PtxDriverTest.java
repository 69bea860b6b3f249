package io.entrain.gpu.ptx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.KernelModule;
import io.entrain.gpu.driver.Launch;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PtxDriverTest {
  /** Adds one to each number of an array. */
  private static final String INCREMENT =
      """
          .version 7.0
          .target sm_70
          .address_size 64
          .visible .entry increment(.param .align 8 .b8 args[16])
          {
            .reg .pred %p<2>; .reg .f32 %f<3>; .reg .b32 %r<6>; .reg .b64 %rd<5>;
            ld.param.u64 %rd1, [args];
            ld.param.u32 %r1, [args+8];
            mov.u32 %r2, %ctaid.x;
            mov.u32 %r3, %ntid.x;
            mov.u32 %r4, %tid.x;
            mad.lo.s32 %r5, %r2, %r3, %r4;
            setp.ge.s32 %p1, %r5, %r1;
            @%p1 bra $END;
            cvta.to.global.u64 %rd2, %rd1;
            mul.wide.s32 %rd3, %r5, 4;
            add.s64 %rd4, %rd2, %rd3;
            ld.global.f32 %f1, [%rd4];
            add.rn.f32 %f2, %f1, 0f3F800000;
            st.global.f32 [%rd4], %f2;
          $END:
            ret;
          }
          """;

  private final PtxDriver device = new PtxDriver(1);

  @AfterEach
  void close() {
    device.close();
  }

  @Test
  void shouldRunKernelsOnMemoryOfTheDevice() {
    float[] values = {1, 2, 3, 4, 5};
    try (DeviceBuffer buffer = device.allocate(20)) {
      buffer.write(0, MemorySegment.ofArray(values));
      Kernel kernel = device.load(INCREMENT).kernel("increment");
      kernel.launch(Launch.of(3, 2, 0), new KernelArguments().pointer(buffer).int32(5));
      buffer.read(0, MemorySegment.ofArray(values));
    }
    assertThat(values).containsExactly(2, 3, 4, 5, 6);
  }

  @Test
  void shouldCountASectorOnceIfSeveralThreadsOfAWarpUseIt() {
    DeviceBuffer buffer = device.allocate(256);
    buffer.fill(0);
    device.load(INCREMENT).kernel("increment").launch(Launch.of(2, 32, 0), new KernelArguments().pointer(buffer).int32(64));
    assertThat(device.work()).containsExactly(Map.entry("increment", new Work(2 * 15, 8, 8)));
  }

  @Test
  void shouldRefuseMoreSharedMemoryThanWasPermittedLast() {
    KernelModule module = device.load(INCREMENT);
    Kernel kernel = module.kernel("increment");
    KernelArguments arguments = new KernelArguments().nullPointer().int32(0);
    Launch launch = Launch.of(1, 1, 100_000);
    assertThatThrownBy(() -> kernel.launch(launch, arguments)).hasMessage("kernel increment cannot be started with " + launch);
    kernel.permitSharedBytes(100_000);
    kernel.launch(launch, arguments);
    module.kernel("increment").permitSharedBytes(99_999);
    assertThatThrownBy(() -> kernel.launch(launch, arguments)).hasMessage("kernel increment cannot be started with " + launch);
  }

  @Test
  void shouldNameThreadAndLineOfAnAccessOutOfBounds() {
    DeviceBuffer buffer = device.allocate(20);
    buffer.fill(0);
    device.load(INCREMENT).kernel("increment").launch(Launch.of(3, 2, 0), new KernelArguments().pointer(buffer).int32(6));
    assertThatThrownBy(device::synchronise).isInstanceOf(GpuException.class)
        .hasMessage(
            "kernel increment, line 18 (ld.global.f32 %f1, [%rd4]), block 2, thread 1: "
                + "reads 4 bytes at offset 20 of an allocation of 20 bytes");
  }
}
