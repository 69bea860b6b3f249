package io.entrain.gpu.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.ptx.PtxDriver;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Networks that use one device at the same time. */
class StreamsTest {
  private static final long MEMORY = 1 << 20;

  private final PtxDriver driver = new PtxDriver(1, MEMORY);
  private final SharedDevice shared = new SharedDevice("GPU 0", () -> driver, Device.ptx(), Duration.ofMinutes(1));
  private final Device first = new Device(shared, Precision.FLOAT32);
  private final Device second = new Device(shared, Precision.FLOAT32);

  /** Lets another thread allocate most of the memory for the second network, and release it, while the first one is at work. */
  private void allocateAndReleaseBeside() {
    CompletableFuture.runAsync(() -> {
      DeviceBuffer array = second.call(() -> second.integers(MEMORY / 5));
      try {
        second.release();
      } finally {
        Reference.reachabilityFence(array);
      }
    }).orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Test
  void shouldFreeNothingWhileAnotherNetworkWorks() {
    first.run(this::allocateAndReleaseBeside);
    assertThat(driver.freeBytes()).isLessThan(MEMORY / 2);
    first.release();
    assertThat(driver.freeBytes()).isEqualTo(MEMORY);
  }

  @Test
  void shouldFreeWhatWasReleasedAsSoonAsMemoryIsShort() {
    first.run(() -> {
      allocateAndReleaseBeside();
      assertThat(first.integers(MEMORY / 5).bytes()).isGreaterThan(MEMORY / 2);
    });
  }

  @Test
  void shouldCountWhatWasReleasedAsFree() {
    first.run(this::allocateAndReleaseBeside);
    assertThat(shared.freeBytes(0)).isEqualTo(MEMORY);
  }

  @Test
  void shouldNotGiveANewNetworkTheStreamOfOneThatWorks() {
    DeviceStream working = shared.nextStream();
    shared.call(working, () -> assertThat(Stream.generate(shared::nextStream).limit(1000)).doesNotContain(working));
  }
}
