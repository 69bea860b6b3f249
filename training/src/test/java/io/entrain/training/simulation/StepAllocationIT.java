package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.VectorSupport;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.SmallExperiment;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The threads of a training loop must allocate no memory between the first and the last step. */
class StepAllocationIT {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /**
   * Within this time, the JVM has compiled all kernels, even on a busy machine. Until then, the Vector API allocates an object for each
   * vector. Buffers for spikes also grow in the first loops.
   */
  private static final Duration LIMIT = Duration.ofMinutes(4);

  /** The options with which the commands run. */
  private static final Path OPTIONS = Path.of("../cli/compute.options");

  @TempDir
  Path directory;

  /** Measures what the threads of all partitions allocate between their steps. */
  private record AllocationMeter(AtomicLong bytes) implements TrialObserver {
    @Override
    public RangeObserver observe(NeuronRange range) {
      return new RangeObserver() {
        private Thread thread = Thread.currentThread();
        private long before = THREADS.getCurrentThreadAllocatedBytes();

        // On a busy machine, one thread may simulate the partition of another for some time.
        @Override
        public void stepped(int step, RangeView view) {
          long now = THREADS.getCurrentThreadAllocatedBytes();
          if (step > 1 && Thread.currentThread() == thread) {
            bytes.addAndGet(now - before);
          }
          thread = Thread.currentThread();
          before = now;
        }
      };
    }
  }

  private static long bytesOfLoop(LocalNetworkPart part, Experiment experiment, int loop) {
    TaskTables tables = experiment.tasks().getFirst();
    RandomTrialInputs inputs =
        new RandomTrialInputs(experiment.config(), experiment.model().constants(), "training", loop, tables);
    CorrelationMeter correlation =
        new CorrelationMeter(
            RollingWindow.of(experiment.config().time()), SynapticCurrent.TOTAL, tables.targets(),
            experiment.config().population().neurons());
    AllocationMeter allocation = new AllocationMeter(new AtomicLong());
    part.run(TrialKind.TRAINING, inputs, range -> allocation.observe(range).and(correlation.observe(range)));
    return allocation.bytes().get();
  }

  @Test
  void shouldBeZero() throws IOException, InterruptedException {
    assertAllocatesNothing("vector", "");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"scalar|''", "vector|FloatPrecision = float64, PPrecision = float32"})
  @Tag("slow")
  void shouldBeZeroWithOtherKernels(String kernels, String more) throws IOException, InterruptedException {
    assertAllocatesNothing(kernels, more);
  }

  /** Trains in a new process: in one that has run many other tests, the kernels can stay slow. */
  private void assertAllocatesNothing(String kernels, String more) throws IOException, InterruptedException {
    Process training =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(), "@" + OPTIONS, "-XX:+UseParallelGC",
            "-D" + VectorSupport.KERNELS_PROPERTY + "=" + kernels, "-cp", System.getProperty("java.class.path"),
            StepAllocationIT.class.getName(), directory.toString(), "sig = 0.2\n" + more)
            .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String bytes = new String(training.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(training.waitFor()).isZero();
    assertThat(bytes.strip()).isEqualTo("0");
  }

  /** Trains a network in a directory, with some parameters, until a loop allocates nothing. Prints what the last one has allocated. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[0]);
    new SmallExperiment(directory, args[1]).init();
    Experiment experiment = Experiment.read(ExperimentDirectory.local(directory, ConfigLoader.loadOrDrawSeed(directory)));
    LocalNetworkPart part = OnProcessors.forTraining(experiment.model(), 2);
    long bytes = Long.MAX_VALUE;
    long begin = System.nanoTime();
    for (int loop = 1; bytes > 0 && System.nanoTime() - begin < LIMIT.toNanos(); loop++) {
      bytes = bytesOfLoop(part, experiment, loop);
    }
    System.out.println(bytes);
  }
}
