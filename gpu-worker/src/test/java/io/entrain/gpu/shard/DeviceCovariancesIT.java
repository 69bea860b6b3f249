package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.NumericsConfig;
import io.entrain.config.Precision;
import io.entrain.engine.learning.DoubleCovariance;
import io.entrain.engine.learning.DoubleGainSolver;
import io.entrain.engine.learning.DoubleInputTraces;
import io.entrain.engine.learning.DoublePackedKernel;
import io.entrain.engine.learning.DoublePlasticSynapses;
import io.entrain.engine.learning.DoubleRowCovariance;
import io.entrain.engine.learning.FloatCovariance;
import io.entrain.engine.learning.FloatGainSolver;
import io.entrain.engine.learning.FloatInputTraces;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.FloatRowCovariance;
import io.entrain.engine.learning.GainState;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.RealArray;
import io.entrain.gpu.TestDevices;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.gpu.layout.TriangleLayout;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates covariances on a device and by the kernels of processors, and compares all bits. */
@Tag("slow")
class DeviceCovariancesIT {
  private static final int NEURONS = 18;

  private static final float DECAY = 0.9f;

  /** Matrices that take long get less than two rounds of pending updates. */
  private static final int UPDATES_OF_LARGE = 5;

  private static final int LARGE = 300;

  private final SplittableRandom random = new SplittableRandom(1);

  /** Neuron 0 has no inputs, and neuron 1 half of them. Each synapse has a presynaptic neuron of its own. */
  private SynapseTable synapses(Precision precision, int inputs) {
    int[] offsets = new int[NEURONS + 1];
    for (int neuron = 1; neuron < NEURONS; neuron++) {
      offsets[neuron + 1] = offsets[neuron] + (neuron == 1 ? Math.ceilDiv(inputs, 2) : inputs);
    }
    double[] weights = random.doubles(offsets[NEURONS], -1, 1).toArray();
    return new SynapseTable(
        new NeuronRange(0, NEURONS), offsets, IntStream.range(0, weights.length).toArray(),
        RealArray.copyOf(precision, weights, weights.length));
  }

  /** A solver of processors, and its update from the traces of all synapses, which returns the gain of each synapse. */
  private record OnProcessors(GainState covariance, UnaryOperator<double[]> update) {}

  private static OnProcessors inSinglePrecision(SynapseTable plastic, boolean byRows) {
    LaneLayout lanes = new LaneLayout(plastic, plastic.rows());
    FloatPlasticSynapses synapses = new FloatPlasticSynapses(plastic, lanes, plastic.synapses());
    FloatGainSolver solver = byRows ? new FloatRowCovariance(synapses, DECAY) : new FloatCovariance(lanes, FloatPackedKernel.create());
    FloatInputTraces inputs = solver.inputs(synapses);
    float[] k = new float[FloatPackedKernel.vectorLength(lanes.maxInputs())];
    return new OnProcessors(solver, traces -> {
      inputs.begin(((RealArray.Float32) RealArray.copyOf(Precision.FLOAT32, traces, traces.length)).values());
      return gain(lanes, plastic, batch -> solver.update(batch, inputs.of(batch), k), place -> k[FloatPackedKernel.BEGIN + place]);
    });
  }

  private static OnProcessors inDoublePrecision(SynapseTable plastic, boolean byRows) {
    LaneLayout lanes = new LaneLayout(plastic, plastic.rows());
    DoublePlasticSynapses synapses = new DoublePlasticSynapses(plastic, lanes, plastic.synapses());
    DoubleGainSolver solver = byRows ? new DoubleRowCovariance(synapses, DECAY) : new DoubleCovariance(lanes, DoublePackedKernel.create());
    DoubleInputTraces inputs = solver.inputs(synapses);
    double[] k = new double[DoublePackedKernel.vectorLength(lanes.maxInputs())];
    return new OnProcessors(solver, traces -> {
      inputs.begin(traces);
      return gain(lanes, plastic, batch -> solver.update(batch, inputs.of(batch), k), place -> k[DoublePackedKernel.BEGIN + place]);
    });
  }

  /** Updates each batch, after which {@code k} gives the gain at each place of its vector. Returns the gain of each synapse. */
  private static double[] gain(LaneLayout lanes, SynapseTable plastic, IntConsumer update, IntToDoubleFunction k) {
    double[] gain = new double[plastic.synapses()];
    for (int batch = 0; batch < lanes.batches(); batch++) {
      update.accept(batch);
      for (int synapse = 0; synapse < gain.length; synapse++) {
        int neuron = neuron(plastic, synapse);
        if (lanes.batch(neuron) == batch) {
          gain[synapse] = k.applyAsDouble((synapse - plastic.begin(neuron)) * LaneLayout.LANES + lanes.lane(neuron));
        }
      }
    }
    return gain;
  }

  private static int neuron(SynapseTable plastic, int synapse) {
    return IntStream.range(0, NEURONS).filter(each -> plastic.end(each) > synapse).findFirst().orElseThrow();
  }

  private static double[] row(GainState covariance, int neuron) {
    RealArray row = RealArray.allocate(covariance.precision(), covariance.length(neuron));
    covariance.copy(neuron, row, 0);
    return IntStream.range(0, row.length()).mapToDouble(row::get).toArray();
  }

  private static double[] row(DeviceGain gain, int neuron) {
    RealArray row = RealArray.allocate(gain.rows().precision(), gain.rows().length(neuron));
    gain.rows().copy(neuron, row, 0);
    return IntStream.range(0, row.length()).mapToDouble(row::get).toArray();
  }

  /** Sizes around the blocks of 8 rows; the largest does not fit into the shared memory of a block. */
  @ParameterizedTest
  @CsvSource({
    "1, FLOAT32, false", "2, FLOAT64, false", "7, FLOAT32, false", "8, FLOAT64, false", "9, FLOAT32, false", "16, FLOAT32, false",
    "58, FLOAT64, false", "100, FLOAT32, false", "207, FLOAT32, false", "455, FLOAT64, false", "1, FLOAT64, true", "19, FLOAT64, true",
    "41, FLOAT32, true", "455, FLOAT64, true"
  })
  void shouldHaveTheBitsOfProcessors(int inputs, Precision precision, boolean byRows) {
    compare(inputs, precision, byRows, false);
  }

  /** Sizes around the blocks of 64 threads. */
  @ParameterizedTest
  @CsvSource({"1, FLOAT32", "9, FLOAT64", "64, FLOAT32", "65, FLOAT64", "150, FLOAT32"})
  void shouldHaveTheBitsOfProcessorsWithAThreadForEachRow(int inputs, Precision precision) {
    compare(inputs, precision, false, true);
  }

  private void compare(int inputs, Precision precision, boolean byRows, boolean triangles) {
    SynapseTable plastic = synapses(precision, inputs);
    OnProcessors solver = precision == Precision.FLOAT32 ? inSinglePrecision(plastic, byRows) : inDoublePrecision(plastic, byRows);
    GainState processors = solver.covariance();
    NumericsConfig numerics =
        new NumericsConfig(precision, new CovarianceConfig.Stored(CovarianceFormat.valueOf(precision.name()), 1), byRows);
    Device device = new Device(TestBackend.device(0, TestDevices.open(0), Device.ptx()), precision);
    PlasticLayout layout = new PlasticLayout(plastic, plastic.rows(), Sharing.NONE);
    int[] sources = layout.sources(plastic, IntUnaryOperator.identity(), plastic.synapses());
    GainVectors vectors = GainVectors.allocate(device, sources);
    DeviceGain covariances = triangles
        ? new TriangleCovariances(device, new TriangleLayout(layout), vectors, numerics)
        : new DeviceCovariances(device, layout, vectors, numerics, DECAY);
    for (int neuron = 1; neuron < NEURONS; neuron++) {
      double[] triangle = random.doubles(processors.length(neuron), 0, 0.01).toArray();
      for (int i = 0; i < plastic.end(neuron) - plastic.begin(neuron); i++) {
        triangle[i * (i + 3) / 2] = 1 + random.nextDouble();
      }
      RealArray row = RealArray.copyOf(precision, triangle, triangle.length);
      processors.set(neuron, row, 0, row.length());
      covariances.rows().set(neuron, row, 0, row.length());
    }
    covariances.synchronise();
    RealArray traces = RealArray.allocate(precision, plastic.synapses() + 1);
    int updates = inputs < LARGE ? 2 * GainState.pendingUpdates(numerics) + 2 : UPDATES_OF_LARGE;
    for (int update = 0; update < updates; update++) {
      for (int synapse = 0; synapse < plastic.synapses(); synapse++) {
        traces.set(synapse, DECAY * traces.get(synapse) + (random.nextInt(3) == 0 ? random.nextDouble(0.1) : 0));
      }
      DeviceBuffer onDevice = device.reals(traces.length(), traces::get);
      covariances.update(onDevice);
      double[] gain = device.read(covariances.vectors().k(), layout.inputsOfLanes());
      double[] expected = solver.update().apply(IntStream.range(0, traces.length()).mapToDouble(traces::get).toArray());
      double[] actual =
          IntStream.range(0, expected.length).mapToDouble(synapse -> gain[place(layout, plastic, synapse)]).toArray();
      assertThat(actual).as("gain of update %d", update).isEqualTo(expected);
    }
    processors.flush();
    covariances.flush();
    for (int neuron = 1; neuron < NEURONS; neuron++) {
      assertThat(row(covariances, neuron)).as("P of neuron %d", neuron).isEqualTo(row(processors, neuron));
    }
  }

  private static int place(PlasticLayout layout, SynapseTable plastic, int synapse) {
    int neuron = neuron(plastic, synapse);
    return layout.vector(neuron, synapse - plastic.begin(neuron));
  }
}
