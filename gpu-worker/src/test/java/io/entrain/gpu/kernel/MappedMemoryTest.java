package io.entrain.gpu.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.entrain.config.Precision;
import io.entrain.gpu.driver.MappedBuffer;
import io.entrain.gpu.ptx.PtxDriver;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MappedMemoryTest {
  private final SharedDevice shared = new SharedDevice("GPU 0", () -> new PtxDriver(1), "", Duration.ofMinutes(1));

  /** Memory for a new network. */
  private MappedBuffer mapped(long bytes) {
    Device device = new Device(shared, Precision.FLOAT32);
    return device.call(() -> device.mapped(bytes, List.of(shared)));
  }

  @Test
  void shouldGiveUnusedMemoryClearedToTheNextNetworkThatItSuits() {
    MemorySegment unused = mapped(8).memory().fill((byte) 1);
    List<MappedBuffer> used = new ArrayList<>();
    await().atMost(Duration.ofMinutes(1)).until(() -> {
      System.gc();
      used.add(mapped(12));
      used.add(mapped(4));
      return used.getLast().memory().address() == unused.address();
    });
    assertThat(unused.toArray(ValueLayout.JAVA_INT)).containsOnly(0);
    used.add(mapped(4));
    assertThat(used).extracting(buffer -> buffer.memory().address()).doesNotHaveDuplicates();
  }
}
