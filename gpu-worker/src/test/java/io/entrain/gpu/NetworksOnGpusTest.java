package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What the backend says about networks that it cannot simulate. */
class NetworksOnGpusTest {
  private static final String LARGE = "seed = 1, Ncells = 20000, K = 0, L = 50, PCompute = fast\n";

  private static final DeviceFacts FACTS = new DeviceFacts("Test", 1 << 30, 4, 227 << 10, 90, false);

  private static NetworkSize network(String parameters) {
    return new NetworkSize(ConfigLoader.parse(parameters, Path.of("")).experiment(), 100, 20_000, true);
  }

  /** Some devices of the tests with this much memory. */
  private static Backend gpus(int count, long megabytes) {
    return gpus(Collections.nCopies(count, () -> new PtxDriver(1, megabytes << 20)), Device.ptx());
  }

  private static Backend gpus(List<Supplier<GpuDriver>> drivers, String ptx) {
    List<SharedDevice> devices =
        drivers.stream().map(driver -> new SharedDevice("GPU 0 (test)", driver, ptx, Duration.ofMinutes(1))).toList();
    return new GpuBackend(devices, Collections.nCopies(drivers.size(), FACTS), Optional.empty());
  }

  @Test
  void shouldSayWhatHelpsIfTheMemoryDoesNotSuffice() {
    assertThat(gpus(1, 1024).unsupported(network(LARGE), 1)).isEmpty();
    assertThat(gpus(1, 400).unsupported(network(LARGE), 1))
        .hasValue("The network needs 0.5 GiB, and GPU 0 (test) has 0.4 GiB free; 2 GPUs, or PPrecision = float16, would suffice.");
    assertThat(gpus(2, 400).unsupported(network(LARGE), 2)).isEmpty();
    assertThat(gpus(1, 400).unsupported(network(LARGE).withoutLearning(), 1)).isEmpty();
  }

  @Test
  void shouldCheckOnlyThePartOfANode() {
    assertThat(gpus(1, 400).unsupported(network(LARGE).part(10_000), 1)).isEmpty();
    assertThat(gpus(1, 400).unsupported(network(LARGE).part(19_000), 1)).isPresent();
  }

  @Test
  void shouldSayHowManyGpusTheSynapsesNeed() {
    assertThat(gpus(1, 1024).unsupported(network("seed = 1, Ncells = 1000000, K = 1100, L = 50\n"), 1))
        .hasValue("The network has 2300000000 synapses onto the neurons of a GPU, and 2147483639 are possible; 2 GPUs would suffice.");
  }

  @Test
  void shouldSayHowManyGpusThereAre() {
    assertThat(gpus(1, 64).unsupported(network(LARGE), 2)).hasValue("This machine has 1 GPU.");
    assertThat(gpus(3, 64).unsupported(network(LARGE), 4)).hasValue("This machine has 3 GPUs.");
    assertThat(gpus(3, 64).devices()).hasSize(3).allMatch(gpu -> gpu.description().equals("Test, 1 GiB, 4 multiprocessors"));
  }

  @Test
  void shouldRefuseCellsInJava() {
    assertThat(gpus(1, 64).unsupported(network("seed = 1, cell_model = my.Cell\n"), 1))
        .hasValue("A GPU cannot simulate cells that are written in Java.");
  }

  @Test
  void shouldRefuseOnlyEquationsWithAFunctionWhoseBitsAGpuLacks() {
    assertThat(refusalOf("exp(v) + log(v)^8")).isEmpty();
    assertThat(refusalOf("exp(v) + sin(v)"))
        .hasValue("cell_model uses the function sin, which a GPU cannot compute with the same bits as processors.");
    assertThat(refusalOf("v^1.5")).get().asString().contains("a power (^) whose exponent is no whole number from 2 to 8");
  }

  private static Optional<String> refusalOf(String reset) {
    String equations = "seed = 1, cell_model { state.v = 0, step = \"v += I\", threshold = \"v > 1\", reset = \"v = " + reset + "\" }\n";
    return gpus(1, 64).unsupported(network(equations).config());
  }

  @Test
  void shouldReportADeviceThatRefusesTheKernels() {
    Backend backend = gpus(List.of(() -> new PtxDriver(1)), "not PTX");
    assertThat(backend.unavailable()).isEmpty();
    assertThat(backend.unsupported(network(LARGE), 1)).get().asString().startsWith("GPU 0 (test) has failed: ");
    assertThat(backend.unavailable()).get().asString().startsWith("GPU 0 (test) has failed: ");
  }
}
