package io.entrain.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResourceFileTest {
  private static final long GIB = 1L << 30;
  private static final ResourceSample PLAIN =
      new ResourceSample(1.5, 2.25, 4, GIB, 3 * GIB, 8 * GIB, OptionalDouble.empty(), List.of());

  @TempDir
  private Path folder;

  @Test
  void shouldContinueTheTimeOfAnEarlierRun() {
    append(false, 10);
    append(true, 5);
    assertThat(ResourceFile.read(folder)).containsExactly(new ResourceFile.Row(10, PLAIN), new ResourceFile.Row(15, PLAIN));
    append(false, 1);
    assertThat(ResourceFile.read(folder)).containsExactly(new ResourceFile.Row(1, PLAIN));
  }

  @Test
  void shouldSumUpGpus() {
    ResourceSample.Gpu gpu = new ResourceSample.Gpu(0.5, 2 * GIB, OptionalDouble.of(100), OptionalDouble.of(50));
    ResourceSample.Gpu hotter = new ResourceSample.Gpu(0.5, 2 * GIB, OptionalDouble.of(100), OptionalDouble.of(61));
    ResourceSample two = new ResourceSample(1, 1, 4, GIB, GIB, GIB, OptionalDouble.of(60), List.of(gpu, hotter));
    try (ResourceFile file = ResourceFile.open(folder, false)) {
      file.append(Instant.EPOCH, 1, two);
    }
    ResourceSample read = ResourceFile.read(folder).getFirst().sample();
    assertThat(read.watts()).hasValue(60);
    assertThat(read.gpus()).containsExactly(new ResourceSample.Gpu(1, 4 * GIB, OptionalDouble.of(200), OptionalDouble.of(61)));
    assertThat(two.text()).endsWith("processors 60.0 W, GPU 0: 50%, 2.00 GiB, 100.0 W, 50 °C, GPU 1: 50%, 2.00 GiB, 100.0 W, 61 °C");
  }

  @Test
  void shouldPrintTheUseOfTheProcessAndOfTheMachine() {
    assertThat(PLAIN.text())
        .matches("resources: 1.50 of 4 cores, memory 1.00 GiB, heap [0-9.]+ of [0-9.]+ GiB; all programs 2.25 cores, 3.00 of 8.00 GiB");
  }

  @Test
  void shouldIgnoreAnIncompleteLastLineAndNameADamagedOne() throws IOException {
    append(false, 10);
    Path file = folder.resolve(ResourceFile.NAME);
    Files.writeString(file, "1970-01-01T00:00:00Z,3", StandardOpenOption.APPEND);
    assertThat(ResourceFile.read(folder)).hasSize(1);
    Files.writeString(file, "\r\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> ResourceFile.read(folder)).isInstanceOf(DataFileException.class).hasMessageContaining("line 3");
  }

  private void append(boolean continued, double seconds) {
    try (ResourceFile file = ResourceFile.open(folder, continued)) {
      file.append(Instant.EPOCH, seconds, PLAIN);
    }
  }
}
