package io.entrain.gpu.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.engine.simulation.TrialSimulator;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.gpu.TestDevices;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.network.SynapseTable;
import java.time.Duration;
import java.util.AbstractList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares all records and sums of batches of trials with those of processors, bit for bit. */
@Tag("slow")
class BatchedTrialsIT {
  private static final long PLENTY = 1L << 28;
  private static final BatchLimits NO_LIMITS = new BatchLimits(100, 1 << 20, PLENTY, PLENTY);

  private static final String EQUATIONS =
      """
      cell_model {
        parameters { tau = 10 ms, tau_w = 30 ms }
        state { v = "z", w = 0.1 }
        step = [ "dv/dt = (I - v - w + 0.05*exp(2*v))/tau", "dw/dt = (0.1*v - w)/tau_w" ]
        threshold = "v > 1"
        reset = [ "v = 0", "w += 0.1" ]
      }
      """;

  /** Stands for the other simulator where the batches must do all the work. */
  private static final TrialSimulator UNUSED = new TrialSimulator() {
    @Override
    public Map<Integer, ConditionSums> run(List<ProbedTrial> trials, ObjIntConsumer<SimulatedTrial> records) {
      throw new AssertionError(trials.size() + " trials were not simulated in batches");
    }

    @Override
    public void release() {}
  };

  private static SharedDevice shared(GpuDriver driver) {
    return new SharedDevice("GPU 0", () -> driver, Device.ptx(), Duration.ofMinutes(1));
  }

  private static TrialSimulator batches(NetworkModel model, BatchLimits limits, GpuDriver... drivers) {
    List<SharedDevice> devices = Stream.of(drivers).map(BatchedTrialsIT::shared).toList();
    return new BatchedTrials(model, () -> devices, 2, UNUSED, _ -> limits);
  }

  private static void assertBitsOfProcessors(TrialSimulator simulator, NetworkModel model, List<ProbedTrial> trials) {
    Outcome expected = Outcome.of(Backend.processors().trials(model, 1), trials);
    assertThat(expected.records()).allMatch(record -> record.spikes().firstAfter(model.time().steps() / 2) < record.spikes().size());
    Outcome.of(simulator, trials).assertSameAs(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "FloatPrecision = float64", "cell_model = glif5", EQUATIONS, SmallNetwork.FITTED + ", FloatPrecision = float64",
        "cell_model = glif4, FloatPrecision = float64",
        EQUATIONS + "FloatPrecision = float64", "sig = 0, LX = 0, stim_on = 5 ms", "noise_model = current, tau_bali = 5 ms",
        "noise_model = current, learning = original, correlation_var = uplastic", "synaptic_delay = 1.5 ms",
        "L = 0, LX = 0, wid = 2 ms", "train_duration = 280 ms, learn_every = 40 ms, wid = 20 ms", "Ncells = 261, LX = 70"
      })
  void shouldSimulateEachKindOfTrial(String parameters) {
    SmallNetwork network = new SmallNetwork(parameters);
    TrialSimulator simulator = batches(network.model(), NO_LIMITS, TestDevices.open(0));
    assertBitsOfProcessors(simulator, network.model(), network.trialsOfEachKind());
    simulator.release();
  }

  /** The neurons need the kernel for many threads, two places in the table of noise, and more words than a warp reads at once. */
  @Test
  void shouldSimulateANetworkOfThousandsOfNeurons() {
    SmallNetwork network = new SmallNetwork("Ncells = 2101, noise_generator = table, X_bale = 0.5, X_bali = 0.5");
    assertThat(TrialLayout.of(network.model()).isWide()).isTrue();
    assertBitsOfProcessors(batches(network.model(), NO_LIMITS, TestDevices.open(0)), network.model(), network.tests(1));
  }

  @Test
  void shouldSimulateOneTrialAndThenSeveralInOneLaunch() {
    SmallNetwork network = new SmallNetwork("cell_model = glif3");
    PtxDriver driver = new PtxDriver(1);
    TrialSimulator simulator = batches(network.model(), NO_LIMITS, driver);
    assertBitsOfProcessors(simulator, network.model(), network.tests(1));
    assertBitsOfProcessors(simulator, network.model(), network.tests(5));
    assertThat(driver.launches("trials_")).isEqualTo(2);
  }

  @Test
  void shouldNeedNoMoreCopiesForMoreTrials() {
    SmallNetwork network = new SmallNetwork(SmallNetwork.FITTED);
    int[] copies = IntStream.of(2, 6).map(count -> {
      PtxDriver driver = new PtxDriver(1);
      Outcome _ = Outcome.of(batches(network.model(), NO_LIMITS, driver), network.tests(count));
      return driver.copies();
    }).toArray();
    assertThat(copies[1]).isEqualTo(copies[0]);
  }

  @Test
  void shouldSimulateMoreTrialsThanFitAtOnceOnDevicesInTurn() {
    SmallNetwork network = new SmallNetwork(SmallNetwork.FITTED);
    PtxDriver first = new PtxDriver(1);
    PtxDriver second = new PtxDriver(2);
    assertBitsOfProcessors(
        batches(network.model(), new BatchLimits(3, 1 << 20, PLENTY, 1), first, second), network.model(), network.trialsOfEachKind());
    assertThat(first.launches("trials_")).isEqualTo(2);
    assertThat(second.launches("trials_")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {SmallNetwork.FITTED, "cell_model = glif5, synaptic_delay = 1 ms, FloatPrecision = float64"})
  void shouldSuspendTrialsWhenALaunchHasDoneItsWork(String parameters) {
    SmallNetwork network = new SmallNetwork(parameters);
    PtxDriver driver = new PtxDriver(1);
    int work = 10;
    assertBitsOfProcessors(batches(network.model(), new BatchLimits(9, work, PLENTY, PLENTY), driver), network.model(), network.tests(3));
    assertThat(driver.launches("trials_")).as("spikes count as work").isGreaterThan(network.model().time().steps() / work);
  }

  @Test
  void shouldTakeFewerTrialsAtOnceIfMemoryIsShort() {
    SmallNetwork network = new SmallNetwork(SmallNetwork.FITTED);
    long memory = 256 << 10;
    InterpretedGpus gpus = new InterpretedGpus(memory);
    TrialSimulator simulator = gpus.backend().trials(network.model(), 2);
    assertBitsOfProcessors(simulator, network.model(), network.tests(9));
    assertThat(gpus.driver(0).launches("trials_")).isBetween(2, 8);
    assertThat(gpus.driver(0).launches("steps_")).isZero();
    simulator.release();
    assertThat(gpus.driver(0).freeBytes()).isEqualTo(memory);
  }

  @Test
  void shouldLeaveTheRemainingTrialsToTheOtherSimulatorIfMemoryRunsOut() {
    SmallNetwork network = new SmallNetwork("");
    PtxDriver driver = new PtxDriver(1);
    List<ProbedTrial> kinds = network.trialsOfEachKind();
    AtomicIntegerArray taken = new AtomicIntegerArray(kinds.size());
    List<ProbedTrial> trials = new AbstractList<>() {
      @Override
      public ProbedTrial get(int index) {
        assertThat(taken.incrementAndGet(index)).isOne();
        return kinds.get(index);
      }

      @Override
      public int size() {
        return kinds.size();
      }
    };
    List<SharedDevice> devices = List.of(shared(driver));
    TrialSimulator processors = Backend.processors().trials(network.model(), 1);
    TrialSimulator simulator =
        new BatchedTrials(network.model(), () -> devices, 1, processors, _ -> new BatchLimits(2, 1 << 20, PLENTY, 1));
    SimulatedTrial[] records = new SimulatedTrial[kinds.size()];
    Map<Integer, ConditionSums> sums = simulator.run(trials, (record, index) -> {
      driver.refuseAllocations(true);
      records[index] = record;
    });
    assertThat(driver.refusals()).isOne();
    new Outcome(List.of(records), sums).assertSameAs(Outcome.of(processors, kinds));
  }

  @Test
  void shouldSimulateTwoSynapsesBetweenTheSameNeuronsOneTrialAfterTheOther() {
    SmallNetwork network = new SmallNetwork("");
    SynapseTable plastic = network.model().plasticSynapses();
    int[] partners = plastic.partners().clone();
    partners[plastic.end(0) - 1] = partners[plastic.end(0) - 2];
    NetworkModel model = network.model().with(new SynapseTable(plastic.rows(), plastic.offsets(), partners, plastic.weights()));
    InterpretedGpus gpus = new InterpretedGpus(PLENTY);
    assertBitsOfProcessors(gpus.backend().trials(model, 1), model, network.tests(2));
    assertThat(gpus.driver(0).launches("trials_")).isZero();
  }

  @Test
  void shouldRefuseCellsThatDivergeAsProcessorsDo() {
    SmallNetwork network = new SmallNetwork(EQUATIONS);
    ProbedTrial usual = network.tests(1).getFirst();
    NeuronPerturbation extreme = new NeuronPerturbation(9, 20, Vectors.of(37, neuron -> neuron == 30 ? Double.NaN : 0), new BitSet());
    List<ProbedTrial> trials = List.of(usual, new ProbedTrial(usual.definition().with(extreme), Probes.SPIKES, 0, usual.comparedTargets()));
    Throwable expected = catchThrowable(() -> Outcome.of(Backend.processors().trials(network.model(), 1), trials));
    assertThatThrownBy(() -> Outcome.of(batches(network.model(), NO_LIMITS, TestDevices.open(0)), trials))
        .hasSameClassAs(expected).hasMessage(expected.getMessage());
  }

  @Test
  void shouldReportADeviceThatFails() {
    SmallNetwork network = new SmallNetwork("");
    String stopping = Device.ptx().replace("bar.sync", "trap; bar.sync");
    SharedDevice device = new SharedDevice("GPU 0", () -> new PtxDriver(1), stopping, Duration.ofMinutes(1));
    TrialSimulator simulator = BatchedTrials.of(network.model(), () -> List.of(device), 1, UNUSED);
    assertThatThrownBy(() -> Outcome.of(simulator, network.tests(2))).isInstanceOf(DeviceFailedException.class)
        .hasMessageStartingWith("GPU 0 has failed: ");
    assertThat(device.failure()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"draw_inputs_f32", "trials_lif_narrow_f32", "reduce_currents_f32"})
  void shouldNeedTheBarrierOfEachKernel(String kernel) {
    SmallNetwork network = new SmallNetwork("Ncells = 131");
    String ptx = Device.ptx();
    int barrier = ptx.indexOf("bar.sync", ptx.indexOf(".entry " + kernel));
    String racing = ptx.substring(0, barrier) + ptx.substring(ptx.indexOf(';', barrier) + 1);
    SharedDevice device = new SharedDevice("GPU 0", () -> new PtxDriver(1), racing, Duration.ofMinutes(1));
    assertThatThrownBy(() -> Outcome.of(BatchedTrials.of(network.model(), () -> List.of(device), 1, UNUSED), network.tests(1)))
        .isInstanceOf(DeviceFailedException.class).hasMessageContaining(kernel);
  }

  @Test
  void shouldSimulateAgainAfterAReceiverHasFailed() {
    SmallNetwork network = new SmallNetwork("");
    TrialSimulator simulator = batches(network.model(), new BatchLimits(1, 1 << 20, PLENTY, PLENTY), TestDevices.open(0));
    assertThatThrownBy(() -> simulator.run(network.tests(3), (_, _) -> {
      throw new IllegalStateException("full disk");
    })).hasMessage("full disk");
    assertBitsOfProcessors(simulator, network.model(), network.tests(2));
  }
}
