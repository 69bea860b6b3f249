package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.NoiseGenerator;
import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.TableNoise;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.random.NoiseCounter;
import io.entrain.random.NormalField;
import io.entrain.random.RandomStream;
import io.entrain.training.simulation.OnProcessors;
import io.entrain.training.verify.RandomNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates and trains networks on a device, and compares all bits with those of processors. */
@Tag("slow")
class DevicePartitionIT {
  /** A small network of one partition, without feed-forward neurons, whose learning diverges if its targets are not finite. */
  private static final int SMALL = 6;

  private static LocalNetworkPart onProcessors(NetworkModel model) {
    return OnProcessors.forTraining(model, 1);
  }

  private static LocalNetworkPart onDevice(NetworkModel model, int partitions) {
    List<NeuronRange> ranges = new NeuronRange(0, model.neurons()).split(partitions);
    return LocalNetworkPart.forTraining(new TestBackend(), model, ranges, null);
  }

  /** All weights, then all numbers of P, then what bounded weights need. */
  static List<Double> learned(LearnedState state) {
    List<Double> numbers = new ArrayList<>();
    for (LearnedRows rows : List.of(state.weights(), state.gainState(), state.bounds())) {
      for (int neuron = 0; neuron < state.neurons(); neuron++) {
        RealArray row = RealArray.allocate(rows.precision(), rows.length(neuron));
        rows.copy(neuron, row, 0);
        IntStream.range(0, row.length()).forEach(i -> numbers.add(row.get(i)));
      }
    }
    return numbers;
  }

  private static long digest(LocalNetworkPart part) {
    return IntStream.range(0, part.ranges().size()).mapToLong(part::weightDigest).sum();
  }

  /**
   * 6: single precision, several blocks; 15: double precision, feed-forward neurons, long delay; 18: P in single precision for a state in
   * double precision; 24: P in 16-bit integers; 26: P in half precision.
   */
  @ParameterizedTest
  @ValueSource(longs = {SMALL, 15, 18, 24, 26})
  void shouldTrainAsProcessorsDo(long seed) {
    RandomNetwork network = new RandomNetwork(seed);
    LocalNetworkPart processors = onProcessors(network.model());
    LocalNetworkPart device = onDevice(network.model(), 1);
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
    for (TrialKind kind : TrialKind.values()) {
      int[] spikes = processors.run(kind, network.inputs(0), TrialObserver.NONE);
      assertThat(device.run(kind, network.inputs(0), TrialObserver.NONE)).as("%s", kind).isEqualTo(spikes);
    }
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
    assertThat(digest(device)).isEqualTo(digest(processors));
  }

  @Test
  void shouldLearnFromExpectedTracesAndPenaltiesOnChangesAsProcessorsDo() {
    RandomNetwork network = new RandomNetwork(SMALL, "LX = 3, feedforward_traces = expected, PCompute = fast");
    NetworkModel m = network.model();
    double[][] penalty = new double[m.neurons()][m.neurons()];
    IntStream.range(0, penalty.length).forEach(neuron -> penalty[neuron][neuron] = 1 + neuron % 3);
    NetworkModel model =
        new NetworkModel(
            m.time(), m.constants(), m.numerics(), m.learning(), m.staticSynapses(), m.plasticSynapses(), m.population(),
            new ChangePenalty(SparseMatrix.dense(penalty)));
    TrialInputs inputs = io.entrain.training.verify.ChangedInputs.expected(network.inputs(0), m.neurons());
    LocalNetworkPart processors = onProcessors(model);
    LocalNetworkPart device = onDevice(model, 1);
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
    processors.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
    device.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
  }

  @Test
  void shouldExchangeSpikesBetweenPartitions() {
    RandomNetwork network = new RandomNetwork(SMALL);
    LocalNetworkPart processors = onProcessors(network.model());
    LocalNetworkPart device = onDevice(network.model(), 3);
    assertThat(device.ranges()).hasSize(3);
    processors.run(TrialKind.TRAINING, network.inputs(0), TrialObserver.NONE);
    device.run(TrialKind.TRAINING, network.inputs(0), TrialObserver.NONE);
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
  }

  /** A network in which the neurons of each group have the inputs of the first one, and weights of the same signs. */
  private static NetworkModel withGroups(NetworkModel model, int size) {
    SynapseTable own = model.plasticSynapses();
    int[] offsets = new int[model.neurons() + 1];
    for (int neuron = 0; neuron < model.neurons(); neuron++) {
      int first = neuron / size * size;
      offsets[neuron + 1] = offsets[neuron] + own.end(first) - own.begin(first);
    }
    int[] partners = new int[offsets[model.neurons()]];
    RealArray weights = RealArray.allocate(model.numerics().state(), partners.length);
    for (int neuron = 0; neuron < model.neurons(); neuron++) {
      for (int synapse = offsets[neuron]; synapse < offsets[neuron + 1]; synapse++) {
        int original = own.begin(neuron / size * size) + synapse - offsets[neuron];
        partners[synapse] = own.partners()[original];
        weights.set(synapse, own.weights().get(original) * (1 + 0.01 * (neuron % size)));
      }
    }
    SynapseTable shared = new SynapseTable(own.rows(), offsets, partners, weights);
    return new NetworkModel(
        model.time(), model.constants(), model.numerics(), model.learning(), model.staticSynapses(), shared, model.population());
  }

  @ParameterizedTest
  @CsvSource({"2, ''", "16, ''", "17, ''", "5, plastic_wiring.sign = dale"})
  void shouldShareCovariancesBetweenNeuronsWithTheSameInputs(int size, String parameters) {
    RandomNetwork network = new RandomNetwork(SMALL, parameters);
    NetworkModel model = withGroups(network.model(), size);
    LocalNetworkPart processors = onProcessors(model);
    LocalNetworkPart device = onDevice(model, 1);
    processors.run(TrialKind.TRAINING, network.inputs(0), TrialObserver.NONE);
    device.run(TrialKind.TRAINING, network.inputs(0), TrialObserver.NONE);
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
    assertThat(device.learned().gainState().firstEqual(size - 1)).isEqualTo(processors.learned().gainState().firstEqual(size - 1)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"float32, float32", "float32, float64", "float64, float32", "float64, float64"})
  void shouldUpdateFewCovariancesWithAThreadForEachRow(String state, String covariance) {
    RandomNetwork network = new RandomNetwork(
        SMALL, "PCompute = fast, PScale = 1, plastic_wiring.sign = dale, FloatPrecision = " + state + ", PPrecision = " + covariance);
    NetworkModel model = withGroups(network.model(), 17);
    InterpretedGpus gpus = new InterpretedGpus(1 << 30);
    LocalNetworkPart processors = onProcessors(model);
    LocalNetworkPart device = LocalNetworkPart.forTraining(gpus.backend(), model, processors.ranges(), null);
    for (int loop = 0; loop < 2; loop++) {
      processors.run(TrialKind.TRAINING, network.inputs(loop), TrialObserver.NONE);
      device.run(TrialKind.TRAINING, network.inputs(loop), TrialObserver.NONE);
    }
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned()));
    assertThat(gpus.driver(0).work().keySet()).anyMatch(kernel -> kernel.startsWith("columns_triangles"));
  }

  @Test
  void shouldMeasureCorrelationsWhereTheStateIs() {
    RandomNetwork network = new RandomNetwork(SMALL);
    NetworkModel model = network.model();
    List<double[]> measured = new ArrayList<>();
    for (LocalNetworkPart part : List.of(onProcessors(model), onDevice(model, 1))) {
      TrialInputs inputs = network.inputs(0);
      CorrelationMeter meter =
          new CorrelationMeter(RollingWindow.of(model.time()), SynapticCurrent.TOTAL, inputs.targets(), model.neurons());
      part.run(TrialKind.TRAINING, inputs, meter);
      measured.add(meter.correlations());
    }
    assertThat(measured.getLast()).isEqualTo(measured.getFirst()).doesNotContain(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "plastic_wiring.sign = dale"})
  void shouldContinueWhatProcessorsHaveLearned(String parameters) {
    RandomNetwork network = new RandomNetwork(SMALL, parameters);
    LocalNetworkPart processors = onProcessors(network.model());
    processors.run(TrialKind.TRAINING, network.inputs(0), TrialObserver.NONE);
    LocalNetworkPart device = onDevice(network.model(), 1);
    copy(network.model().neurons(), processors.learned().weights(), device.learned().weights());
    copy(network.model().neurons(), processors.learned().gainState(), device.learned().gainState());
    copy(network.model().neurons(), processors.learned().bounds(), device.learned().bounds());
    LearnedState copy = device.learned().allocateCopy();
    device.learned().copyTo(copy);
    List<Double> before = learned(processors.learned());
    processors.run(TrialKind.TRAINING, network.inputs(1), TrialObserver.NONE);
    device.run(TrialKind.TRAINING, network.inputs(1), TrialObserver.NONE);
    assertThat(learned(device.learned())).isEqualTo(learned(processors.learned())).isNotEqualTo(before);
    assertThat(learned(copy)).isEqualTo(before);
  }

  private static void copy(int neurons, LearnedRows source, LearnedRows target) {
    for (int neuron = 0; neuron < neurons; neuron++) {
      RealArray row = RealArray.allocate(target.precision(), source.length(neuron));
      source.copy(neuron, row, 0);
      target.set(neuron, row, 0, row.length());
    }
  }

  /** Inputs whose noise follows from a counter, and whose targets are multiplied by a factor. */
  private record ChangedInputs(TrialInputs inputs, double factor, NoiseGenerator generator) implements TrialInputs {
    ChangedInputs(TrialInputs inputs, double factor) {
      this(inputs, factor, NoiseGenerator.COMPUTED);
    }

    @Override
    public void initialPotentials(NeuronRange range, double[] v0) {
      inputs.initialPotentials(range, v0);
    }

    @Override
    public NoiseSource noise(NeuronRange range) {
      if (generator == NoiseGenerator.TABLE) {
        return new TableNoise(RandomStream.of(1, "test"), 7, range);
      }
      NormalField field = new NormalField(RandomStream.of(1, "test"));
      return new NoiseSource() {
        @Override
        public void draw(int step, NeuronBlock block, double[] z) {
          field.draw(7, 2, step, range.from() + block.from(), range.from() + block.to(), z);
        }

        @Override
        public void draw(int step, NeuronBlock block, float[] z) {
          field.draw(7, 2, step, range.from() + block.from(), range.from() + block.to(), z);
        }

        @Override
        public Optional<NoiseCounter> counter() {
          return Optional.of(field.counter(7, 2));
        }
      };
    }

    @Override
    public StimulusRows stimulus(NeuronRange range) {
      return inputs.stimulus(range);
    }

    @Override
    public NeuronTable targets() {
      NeuronTable targets = inputs.targets();
      RealArray[] rows = new RealArray[targets.rows().length];
      for (int row = 0; row < rows.length; row++) {
        double[] numbers = new double[targets.neurons().size()];
        for (int i = 0; i < numbers.length; i++) {
          numbers[i] = factor * targets.rows()[row].get(i);
        }
        rows[row] = RealArray.copyOf(targets.rows()[row].precision(), numbers, numbers.length);
      }
      return new NeuronTable(targets.neurons(), rows);
    }

    @Override
    public void feedForwardSpikes(int step, SpikeList spikes) {
      inputs.feedForwardSpikes(step, spikes);
    }
  }

  /** Both have noise: 6 in single precision, 15 in double precision. */
  @ParameterizedTest
  @CsvSource({SMALL + ", COMPUTED", "15, COMPUTED", SMALL + ", TABLE", "15, TABLE"})
  void shouldDrawTheNoiseOfProcessors(long seed, NoiseGenerator generator) {
    RandomNetwork network = new RandomNetwork(seed);
    TrialInputs inputs = new ChangedInputs(network.inputs(0), 1, generator);
    int[] spikes = onProcessors(network.model()).run(TrialKind.TEST, inputs, TrialObserver.NONE);
    assertThat(onDevice(network.model(), 1).run(TrialKind.TEST, inputs, TrialObserver.NONE)).isEqualTo(spikes);
    assertThat(network.model().constants().noise()).isPresent();
  }

  @Test
  void shouldReportTheNeuronAndTheStepOfADivergence() {
    RandomNetwork network = new RandomNetwork(SMALL);
    TrialInputs inputs = new ChangedInputs(network.inputs(0), Double.POSITIVE_INFINITY);
    LocalNetworkPart device = onDevice(network.model(), 1);
    assertThatThrownBy(() -> device.run(TrialKind.TRAINING, inputs, TrialObserver.NONE))
        .isInstanceOf(DivergenceException.class)
        .hasMessageStartingWith("the error of neuron 1 at step " + network.model().time().nextUpdate(1) + " is");
  }
}
