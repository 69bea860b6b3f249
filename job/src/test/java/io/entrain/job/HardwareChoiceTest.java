package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.PartitionFactory;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class HardwareChoiceTest {
  private static final NetworkSize NETWORK = new NetworkSize(ConfigLoader.parse("seed = 1", Path.of("")).experiment(), 58, 4096, true);
  private static final long HEAP = 1L << 34;

  /** Some GPUs, of which a network needs {@code needed}. */
  private record Gpus(int count, int needed) implements Backend {
    @Override
    public String name() {
      return GPU;
    }

    @Override
    public String description() {
      return GPU;
    }

    @Override
    public Optional<String> unavailable() {
      return count == 0 ? Optional.of("No driver.") : Optional.empty();
    }

    @Override
    public int partitions(int threads) {
      return count;
    }

    @Override
    public double latencySeconds(NetworkSize network, boolean acrossNodes) {
      return 0.2;
    }

    @Override
    public OptionalDouble batchLatencySeconds(NetworkSize network, long trials) {
      return OptionalDouble.of(10);
    }

    @Override
    public int concurrentNetworks(NetworkSize network) {
      return count;
    }

    @Override
    public long minDeviceBytes(NetworkSize network) {
      return 1;
    }

    @Override
    public long deviceBytes() {
      return 4;
    }

    @Override
    public Optional<String> unsupported(NetworkSize network, int devices) {
      return devices > count ? Optional.of("Too few.") : devices < needed ? Optional.of("Too small.") : Optional.empty();
    }

    @Override
    public PartitionFactory partitions(NetworkModel model) {
      throw new UnsupportedOperationException();
    }
  }

  private static HardwareChoice choose(int count, int needed, int wanted) {
    return HardwareChoice.ofGpus(new Gpus(count, needed), () -> new Workload(NETWORK, 1, 1, HEAP), wanted);
  }

  @Test
  void shouldUseAsFewGpusAsNecessary() {
    assertThat(choose(4, 1, 0)).isEqualTo(new HardwareChoice(1, ""));
    assertThat(choose(4, 3, 0)).isEqualTo(new HardwareChoice(3, ""));
  }

  @Test
  void shouldUseExactlyAsManyGpusAsAskedFor() {
    assertThat(choose(4, 1, 2)).isEqualTo(new HardwareChoice(2, ""));
    assertThat(choose(4, 3, 2)).isEqualTo(new HardwareChoice(0, "Too small."));
    assertThat(choose(4, 3, 5)).isEqualTo(new HardwareChoice(0, "Too few."));
  }

  @Test
  void shouldGoOnWithProcessorsIfAGpuFails() {
    Reporter reporter = new Reporter(JobContext.local(1, JobListener.NONE));
    Iterator<RuntimeException> failures = List.<RuntimeException>of(new DeviceFailedException("GPU 0", "it hangs", null)).iterator();
    String done = HardwareChoice.run(new Gpus(1, 1), backend -> {
      if (failures.hasNext()) {
        throw failures.next();
      }
      return backend.name();
    }, reporter.context());
    assertThat(done).isEqualTo(Backend.CPU);
    assertThat(reporter.warnings()).extracting(Warning::message).containsExactly("processors are used: GPU 0 has failed: it hangs.");
  }

  @Test
  void shouldSayWhyProcessorsAreUsed() {
    assertThat(choose(0, 1, 0)).isEqualTo(new HardwareChoice(0, "No driver."));
    assertThat(choose(2, 3, 0)).isEqualTo(new HardwareChoice(0, "Too small."));
  }

  @Test
  void shouldUseProcessorsThatAreEstimatedToBeFasterUnlessANumberIsGiven() {
    Workload work = new Workload(NETWORK, 64, 1, HEAP);
    assertThat(HardwareChoice.ofGpus(new Gpus(1, 1), () -> work, 0).obstacle()).isEqualTo(
        "A loop takes an estimated 190 ms on processors and 220 ms on GPUs. To use a GPU anyway, set `gpu`=1, or gpus-required on a node.");
    assertThat(HardwareChoice.ofGpus(new Gpus(1, 1), () -> work, 1).gpus()).isEqualTo(1);
  }

  @Test
  void shouldUseASlowerGpuIfTheHeapIsTooSmall() {
    assertThat(new Workload(NETWORK, 64, 1, 1 << 20).reasonForProcessors(new Gpus(1, 1))).isEmpty();
  }

  @Test
  void shouldShareTheTimeAndTheMemoryOfAGpuAmongNetworksSideBySide() {
    Gpus gpu = new Gpus(1, 1);
    assertThat(new Workload(NETWORK, 1, 3, HEAP).reasonForProcessors(gpu)).isEmpty();
    assertThat(new Workload(NETWORK, 1, 4, HEAP).reasonForProcessors(gpu)).get().asString().contains("760 ms on processors and 860 ms");
    assertThat(new Workload(NETWORK, 1, 5, HEAP).reasonForProcessors(gpu)).get().asString().contains("no room for 5 networks");
  }

  @Test
  void shouldCountTheWaitingOfNetworksThatRunAtTheSameTimeOnce() {
    assertThat(new Workload(NETWORK, 4, 4, HEAP).reasonForProcessors(new Gpus(2, 1))).get().asString().contains("and 460 ms on GPUs");
  }

  @Test
  void shouldShareTheWaitingAmongTheTrialsOfABatch() {
    NetworkSize tested = NETWORK.withoutLearning();
    assertThat(new Workload(tested, 16, 1, HEAP, 100).reasonForProcessors(new Gpus(1, 1))).get().asString().contains("110 ms on GPUs");
    assertThat(new Workload(tested, 16, 1, HEAP, 10_000).reasonForProcessors(new Gpus(1, 1))).isEmpty();
  }

  @Test
  void shouldNotDivideATrialAmongGpus() {
    assertThat(HardwareChoice.ofGpus(new Gpus(2, 2), () -> new Workload(NETWORK.withoutLearning(), 1, 1, HEAP), 0))
        .isEqualTo(new HardwareChoice(0, "Too small."));
  }

  @Test
  void shouldAcceptRequiredGpusThatHoldATestedNetworkTogether() {
    assertThat(HardwareChoice.ofGpus(new Gpus(2, 2), () -> new Workload(NETWORK.withoutLearning(), 1, 1, HEAP), 2).gpus())
        .isEqualTo(2);
  }

  @Test
  void shouldFailWithTheGpusThatTheUserInsistsOn() {
    JobContext context = new JobContext(1, 1, JobContext.Trainer.LOCAL, JobListener.NONE);
    assertThatThrownBy(() -> HardwareChoice.run(new Gpus(1, 1), backend -> {
      if (backend instanceof Gpus) {
        throw new DeviceFailedException("GPU 0", "it hangs", null);
      }
      return backend;
    }, context)).hasMessage("GPU 0 has failed: it hangs");
  }

  @Test
  void shouldWarnIfAPilotRunLosesTheGpusThatTheUserInsistsOn() {
    Reporter reporter = new Reporter(new JobContext(1, 1, JobContext.Trainer.LOCAL, JobListener.NONE));
    JobListener pilot = new CalibrationStage.PilotListener(reporter);
    pilot.warn("the rates are low");
    pilot.processorsUsed("GPU 0 has failed.");
    assertThat(reporter.warnings()).extracting(Warning::message).containsExactly("processors are used: GPU 0 has failed.");
  }
}
