package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.LocalSpikeExchange;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.gpu.TestDevices;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.network.NeuronRange;
import io.entrain.training.simulation.OnProcessors;
import io.entrain.training.verify.RandomNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Divides networks among two devices, which pass spikes to each other while their kernels run. */
@Tag("slow")
class SeveralDevicesIT {
  /** 82 leaky integrate-and-fire neurons in single precision. The second device begins in the middle of a word of the bitmap. */
  private static final int SEED = 29;

  private static final RandomNetwork NETWORK = new RandomNetwork(SEED);
  private static final Duration SHORT = Duration.ofSeconds(1);

  private static SharedDevice device(int number, LaunchHook hook) {
    return TestBackend.device(number, LaunchHook.on(TestDevices.open(number), hook), Device.ptx());
  }

  private static LocalNetworkPart divide(NetworkModel model, int neuronsPerBlock, SharedDevice... devices) {
    return LocalNetworkPart.forTraining(
        new TestBackend(neuronsPerBlock, devices), model, new NeuronRange(0, model.neurons()).split(devices.length), null);
  }

  private static double[] train(LocalNetworkPart part, NetworkModel model, TrialInputs inputs) {
    CorrelationMeter meter = new CorrelationMeter(RollingWindow.of(model.time()), SynapticCurrent.TOTAL, inputs.targets(), model.neurons());
    part.run(TrialKind.TRAINING, inputs, meter);
    return meter.correlations();
  }

  /** The last network has feed-forward neurons. */
  @ParameterizedTest
  @CsvSource({
    "29, 0.1 ms, 0, 32", "29, 0.1 ms, 0, 64", "29, 0.3 ms, 0, 32", "6, 0.3 ms, 0, 64", "15, 0.1 ms, 0, 96", "15, 0.3 ms, 0, 32",
    "15, 0.3 ms, 3, 32"
  })
  void shouldGiveTheBitsOfProcessors(int seed, String delay, int feedForward, int neuronsPerBlock) {
    RandomNetwork network = new RandomNetwork(seed, "synaptic_delay = " + delay + ", LX = " + feedForward);
    NetworkModel model = network.model();
    LocalNetworkPart processors = OnProcessors.forTraining(model, 1);
    LocalNetworkPart devices = divide(model, neuronsPerBlock, device(0, _ -> true), device(1, _ -> true));
    assertThat(devices.ranges()).hasSize(2);
    assertThat(train(devices, model, network.inputs(0))).isEqualTo(train(processors, model, network.inputs(0)));
    int[] spikes = processors.run(TrialKind.TEST, network.inputs(1), TrialObserver.NONE);
    assertThat(devices.run(TrialKind.TEST, network.inputs(1), TrialObserver.NONE)).isEqualTo(spikes);
    assertThat(DevicePartitionIT.learned(devices.learned())).isEqualTo(DevicePartitionIT.learned(processors.learned()));
  }

  @Test
  void shouldExchangeSpikesWithOtherProcesses() {
    NetworkModel model = NETWORK.model();
    List<NeuronRange> ranges = new NeuronRange(0, model.neurons()).split(2);
    LocalSpikeExchange links = new LocalSpikeExchange(ranges);
    TestBackend backend = new TestBackend(32, device(0, _ -> true), device(1, _ -> true));
    LocalNetworkPart devices = LocalNetworkPart.forTraining(backend, model, ranges.getFirst().split(2), links.join(0));
    LocalNetworkPart processors = OnProcessors.forTraining(model, ranges.getLast().split(1), links.join(1));
    try (ExecutorService other = Executors.newSingleThreadExecutor()) {
      other.execute(() -> trained(processors));
      trained(devices);
    }
    assertThat(WeightDigest.of(devices.learned(), ranges.getFirst()) + WeightDigest.of(processors.learned(), ranges.getLast()))
        .isEqualTo(WeightDigest.of(trained(OnProcessors.forTraining(model, 1)).learned()));
  }

  @Test
  void shouldNeedAsManyLaunchesAsOneDevice() {
    AtomicInteger ofOne = new AtomicInteger();
    AtomicInteger ofFirst = new AtomicInteger();
    NetworkModel model = NETWORK.model();
    divide(model, 64, device(0, count(ofOne))).run(TrialKind.TRAINING, NETWORK.inputs(0), TrialObserver.NONE);
    divide(model, 64, device(0, count(ofFirst)), device(1, _ -> true)).run(TrialKind.TRAINING, NETWORK.inputs(0), TrialObserver.NONE);
    assertThat(ofFirst).hasValue(ofOne.get());
  }

  /** The system would reset a device whose kernel waits for long, for example while the garbage collector stops the other's thread. */
  @Test
  void shouldPassSpikesThroughTheHostIfADeviceHasAWatchdog() {
    PtxDriver display = new PtxDriver(1).withWatchdog();
    LocalNetworkPart devices = divide(NETWORK.model(), 64, device(0, _ -> true), TestBackend.device(1, display, Device.ptx()));
    assertThat(DevicePartitionIT.learned(trained(devices).learned()))
        .isEqualTo(DevicePartitionIT.learned(trained(OnProcessors.forTraining(NETWORK.model(), 1)).learned()));
    assertThat(display.work()).containsKey("deliver_f32");
  }

  private static LaunchHook count(AtomicInteger launches) {
    return kernel -> {
      launches.addAndGet(kernel.startsWith("steps") ? 1 : 0);
      return true;
    };
  }

  /** Calls {@code hook} from the third launch of steps on. */
  private static LaunchHook afterTwo(LaunchHook hook) {
    AtomicInteger launches = new AtomicInteger();
    return kernel -> !kernel.startsWith("steps") || launches.incrementAndGet() < 3 || hook.runs(kernel);
  }

  @Test
  void shouldNameTheDeviceThatFails() {
    SharedDevice first = device(0, _ -> true);
    SharedDevice second = device(1, afterTwo(_ -> {
      throw new GpuException("a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS");
    }));
    LocalNetworkPart devices = divide(NETWORK.model(), 64, first, second);
    assertThatThrownBy(() -> devices.run(TrialKind.TRAINING, NETWORK.inputs(0), TrialObserver.NONE))
        .isInstanceOf(DeviceFailedException.class)
        .hasMessage("GPU 1 (interpreter) has failed: a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS");
    assertThat(second.failure()).hasValue("GPU 1 (interpreter) has failed: a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS.");
    // The other device and processors can be used on.
    assertThat(first.failure()).isEmpty();
    List<Double> learned = DevicePartitionIT.learned(trained(divide(NETWORK.model(), 64, first)).learned());
    assertThat(learned).isEqualTo(DevicePartitionIT.learned(trained(OnProcessors.forTraining(NETWORK.model(), 1)).learned()));
  }

  private static LocalNetworkPart trained(LocalNetworkPart part) {
    part.run(TrialKind.TRAINING, NETWORK.inputs(0), TrialObserver.NONE);
    return part;
  }

  @Test
  void shouldNameTheDeviceThatDoesNotAnswer() {
    SharedDevice second = device(1, afterTwo(_ -> false));
    LocalNetworkPart devices = divide(NETWORK.model(), 64, TestBackend.device(0, TestDevices.open(0), Device.ptx(), SHORT), second);
    assertThatThrownBy(() -> devices.run(TrialKind.TRAINING, NETWORK.inputs(0), TrialObserver.NONE))
        .isInstanceOf(DeviceFailedException.class)
        .hasMessage("GPU 1 (interpreter) has failed: it sent no spikes for 1.0 s");
    assertThat(second.failure()).isPresent();
  }

  @Test
  void shouldEndKernelsThatWaitWhenTheTrialIsAborted() {
    AtomicReference<LocalNetworkPart> devices = new AtomicReference<>();
    SharedDevice first = device(0, _ -> true);
    SharedDevice second = device(1, afterTwo(_ -> {
      devices.get().abort("the user stopped the run");
      return false;
    }));
    devices.set(divide(NETWORK.model(), 64, first, second));
    assertThatThrownBy(() -> devices.get().run(TrialKind.TRAINING, NETWORK.inputs(0), TrialObserver.NONE))
        .isInstanceOf(NetworkPartLostException.class)
        .hasMessage("the user stopped the run");
    first.run(() -> new Device(first, NETWORK.model().numerics().state()).synchronise());
    assertThat(first.failure()).isEmpty();
    assertThat(second.failure()).isEmpty();
  }

  @Test
  void shouldEndKernelsWhoseBlocksDoNotArrive() {
    String withoutArrivals = Device.ptx().replaceAll("(atom|red)\\.global\\.add\\.u32 [^;]*, 1;", "");
    SharedDevice device = TestBackend.device(0, TestDevices.open(0), withoutArrivals, SHORT);
    assertThatThrownBy(() -> trained(divide(NETWORK.model(), 64, device)))
        .hasMessage("GPU 0 (interpreter) has failed: some threads of a kernel did not answer for 1.0 s");
  }
}
