package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.training.BackendSpeed;
import io.entrain.training.DeviceCheck;
import io.entrain.training.DeviceCheck.Comparison;
import io.entrain.training.DeviceEvidence;
import io.entrain.training.checkpoint.CheckpointComparison;
import io.entrain.training.checkpoint.CheckpointLocation;
import io.entrain.training.checkpoint.ComparisonReport;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quick check of GPUs, in the interpreter. */
@Tag("slow")
class DeviceCheckIT {
  private static final String PARAMETERS =
      "seed = 1, Ncells = 64, K = 8, L = 4, dt = 1 ms, refrac = 1 ms, stim_on = 5 ms, stim_off = 10 ms, train_duration = 20 ms, "
          + "u0_skip_time = 0";

  @TempDir
  Path evidence;

  private List<Comparison> compare(Backend gpu) {
    DeviceCheck check =
        new DeviceCheck(
            BackendSpeed.generate(ConfigLoader.parse(PARAMETERS, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1), 1,
            new DeviceEvidence(evidence, Assertions::fail));
    check.measure(Backend.CPU, Backend.processors(), Duration.ZERO);
    check.measure("gpu 0", gpu, Duration.ZERO);
    check.compareFitLike("gpu 0", gpu);
    return check.comparisons();
  }

  @Test
  void shouldPassAGpuThatComputesAsProcessorsDo() {
    InterpretedGpus gpus = new InterpretedGpus(1 << 26);
    assertThat(compare(gpus.backend())).hasSize(2).noneMatch(Comparison::differs);
    assertThat(gpus.driver(0).work()).containsKeys("gain_triangles_f32", "apply_triangles_f32");
    assertThat(evidence).isEmptyDirectory();
  }

  @Test
  void shouldFindAFaultThatOnlyFitsWouldMeet() {
    LaunchHook faulty = kernel -> !kernel.equals("apply_triangles_f32");
    List<Comparison> comparisons =
        compare(new TestBackend(128, TestBackend.device(0, LaunchHook.on(new PtxDriver(1), faulty), Device.ptx())));
    assertThat(comparisons).extracting(Comparison::differs).containsExactly(false, true);
    Comparison fitLike = comparisons.getLast();
    List<CheckpointLocation> kept =
        fitLike.checkpoints().stream().flatMap(path -> CheckpointLocation.parse(path.toString()).stream()).toList();
    ComparisonReport report = CheckpointComparison.compare(kept.getFirst(), kept.getLast());
    assertThat(report.a().checkpoint().weightsDigest()).isEqualTo(fitLike.expected());
    assertThat(report.b().checkpoint().weightsDigest()).isEqualTo(fitLike.digest());
    assertThat(report.tables()).allMatch(table -> table.differing() > 0);
  }
}
