package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.simulation.Backend;
import io.entrain.simulation.DeviceFailedException;
import io.entrain.simulation.NetworkModel;
import io.entrain.simulation.NetworkSize;
import io.entrain.simulation.PartitionFactory;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HardwareChoiceTest {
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
    public Optional<String> unableToHold() {
      return Optional.of("No holding.");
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
    return HardwareChoice.ofGpus(new Gpus(count, needed), () -> new NetworkSize(null, 0, 0, true, 0), false, wanted);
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
    }, reporter);
    assertThat(done).isEqualTo(Backend.CPU);
    assertThat(reporter.warnings()).extracting(Warning::message).containsExactly("processors are used: GPU 0 has failed: it hangs.");
  }

  @Test
  void shouldUseProcessorsForStimulatedNeurons() {
    assertThat(HardwareChoice.ofGpus(new Gpus(1, 1), () -> new NetworkSize(null, 0, 0, true, 0), true, 0))
        .isEqualTo(new HardwareChoice(0, "No holding."));
  }

  @Test
  void shouldSayWhyProcessorsAreUsed() {
    assertThat(choose(0, 1, 0)).isEqualTo(new HardwareChoice(0, "No driver."));
    assertThat(choose(2, 3, 0)).isEqualTo(new HardwareChoice(0, "Too small."));
  }
}
