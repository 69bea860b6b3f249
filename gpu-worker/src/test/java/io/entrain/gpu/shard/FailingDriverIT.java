package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.Backend;
import io.entrain.gpu.driver.StandInDriver;
import io.entrain.training.TrainingListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Errors after which the driver refuses all work of a process, wherever training meets them first. */
@Tag("slow")
class FailingDriverIT {
  private static final int LOOPS = 2;

  @TempDir
  private static Path directory;

  private static StandInDriver driver;
  private static List<Long> expected;

  @BeforeAll
  static void trainOnProcessors() throws IOException, InterruptedException {
    driver = new StandInDriver(directory);
    expected =
        SmallTraining
            .train(SmallTraining.init(directory.resolve("processors")), LOOPS, null, Backend.processors(), new TrainingListener() {});
  }

  /** The start of the device, a step, an update of the weights, and copies to the host. {@link OtherHardwareIT} has a checkpoint. */
  private static final List<String> PLACES =
      List.of(
          "cuCtxCreate_v2", "cuModuleLoadDataEx", "cuMemAlloc_v2", "cuStreamCreate", "steps_lif_alone_f32", "gain_f32",
          "cuMemcpyDtoHAsync_v2", "digest_f32");

  /** The processes run at the same time, because each waits for some seconds before it tries again. */
  @Test
  void shouldContinueOnProcessorsWhereverTheDriverFails() {
    Map<String, Future<List<String>>> runs;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      runs = PLACES.stream().collect(Collectors.toMap(place -> place, place -> threads.submit(() -> train(place))));
    }
    assertThat(runs).allSatisfy((_, run) -> {
      List<String> lines = run.resultNow();
      assertThat(lines).last().isEqualTo("digests: " + expected);
      assertThat(lines).filteredOn(line -> line.startsWith("warning: GPU 0 (Stand-in 0) has failed: ")).singleElement().asString()
          .contains("CUDA_ERROR_LAUNCH_FAILED; continuing ");
    });
  }

  private static List<String> train(String failing) throws IOException {
    return driver.run(Map.of("CUDA_FAILS", failing), TrainingOnGpu.class, directory.resolve(failing).toString(), String.valueOf(LOOPS));
  }
}
