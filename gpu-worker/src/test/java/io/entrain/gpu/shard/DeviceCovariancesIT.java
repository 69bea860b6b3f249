package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.NumericsConfig;
import io.entrain.config.Precision;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.learning.DoubleCovariance;
import io.entrain.learning.DoubleGainSolver;
import io.entrain.learning.DoublePackedKernel;
import io.entrain.learning.DoubleRowCovariance;
import io.entrain.learning.FloatCovariance;
import io.entrain.learning.FloatGainSolver;
import io.entrain.learning.FloatPackedKernel;
import io.entrain.learning.FloatRowCovariance;
import io.entrain.learning.GainState;
import io.entrain.learning.LaneLayout;
import io.entrain.learning.Sharing;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.ptx.PtxDriver;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates covariances on a device and by the kernels of processors, and compares all bits. */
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

  /** Updates a batch of processors from the traces of its synapses. Returns the gain of each synapse; zero for those of other batches. */
  private static double[] update(GainState covariance, int batch, LaneLayout layout, SynapseTable plastic, double[] traces) {
    double[] gain = new double[traces.length];
    int[] synapses = IntStream.range(0, traces.length).filter(synapse -> batch(layout, plastic, synapse) == batch).toArray();
    IntUnaryOperator place = synapse -> place(layout, plastic, synapse);
    if (covariance instanceof FloatGainSolver single) {
      float[] r = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
      float[] k = r.clone();
      IntStream.of(synapses).forEach(synapse -> r[FloatPackedKernel.BEGIN + place.applyAsInt(synapse)] = (float) traces[synapse]);
      single.update(batch, r, k);
      IntStream.of(synapses).forEach(synapse -> gain[synapse] = k[FloatPackedKernel.BEGIN + place.applyAsInt(synapse)]);
    } else {
      double[] r = new double[DoublePackedKernel.vectorLength(layout.maxInputs())];
      double[] k = r.clone();
      IntStream.of(synapses).forEach(synapse -> r[DoublePackedKernel.BEGIN + place.applyAsInt(synapse)] = traces[synapse]);
      ((DoubleGainSolver) covariance).update(batch, r, k);
      IntStream.of(synapses).forEach(synapse -> gain[synapse] = k[DoublePackedKernel.BEGIN + place.applyAsInt(synapse)]);
    }
    return gain;
  }

  private static int neuron(SynapseTable plastic, int synapse) {
    return IntStream.range(0, NEURONS).filter(each -> plastic.end(each) > synapse).findFirst().orElseThrow();
  }

  private static int batch(LaneLayout layout, SynapseTable plastic, int synapse) {
    return layout.batch(neuron(plastic, synapse));
  }

  /** Index of a synapse in the vectors of its batch. */
  private static int place(LaneLayout layout, SynapseTable plastic, int synapse) {
    int neuron = neuron(plastic, synapse);
    return (synapse - plastic.begin(neuron)) * LaneLayout.LANES + layout.lane(neuron);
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

  private static GainState onProcessors(LaneLayout lanes, Precision precision, boolean byRows) {
    if (precision == Precision.FLOAT32) {
      return byRows ? new FloatRowCovariance(lanes, DECAY) : new FloatCovariance(lanes, FloatPackedKernel.create());
    }
    return byRows ? new DoubleRowCovariance(lanes, DECAY) : new DoubleCovariance(lanes, DoublePackedKernel.create());
  }

  /** Sizes around the blocks of 8 rows; the largest does not fit into the shared memory of a block. */
  @ParameterizedTest
  @CsvSource({
    "1, FLOAT32, false", "2, FLOAT64, false", "7, FLOAT32, false", "8, FLOAT64, false", "9, FLOAT32, false", "16, FLOAT32, false",
    "58, FLOAT64, false", "100, FLOAT32, false", "207, FLOAT32, false", "455, FLOAT64, false", "1, FLOAT64, true", "19, FLOAT64, true",
    "41, FLOAT32, true", "455, FLOAT64, true"
  })
  void shouldHaveTheBitsOfProcessors(int inputs, Precision precision, boolean byRows) {
    SynapseTable plastic = synapses(precision, inputs);
    LaneLayout lanes = new LaneLayout(plastic, plastic.rows());
    GainState processors = onProcessors(lanes, precision, byRows);
    NumericsConfig numerics =
        new NumericsConfig(precision, new CovarianceConfig.Stored(CovarianceFormat.valueOf(precision.name()), 1), byRows);
    Device device = new Device(TestBackend.device(0, new PtxDriver(1), Device.ptx()), precision);
    PlasticLayout layout = new PlasticLayout(plastic, plastic.rows(), Sharing.NONE);
    int[] sources = layout.sources(plastic, IntUnaryOperator.identity(), plastic.synapses());
    DeviceCovariances covariances = new DeviceCovariances(device, layout, GainVectors.allocate(device, sources), numerics, DECAY);
    for (int neuron = 1; neuron < NEURONS; neuron++) {
      double[] triangle = random.doubles(processors.length(neuron), 0, 0.01).toArray();
      for (int i = 0; i < plastic.end(neuron) - plastic.begin(neuron); i++) {
        triangle[i * (i + 3) / 2] = 1 + random.nextDouble();
      }
      RealArray row = RealArray.copyOf(precision, triangle, triangle.length);
      processors.set(neuron, row, 0, row.length());
      covariances.rows().set(neuron, row, 0, row.length());
    }
    covariances.rows().synchronise();
    RealArray traces = RealArray.allocate(precision, plastic.synapses() + 1);
    int updates = inputs < LARGE ? 2 * PlasticLayout.pendingUpdates(numerics) + 2 : UPDATES_OF_LARGE;
    for (int update = 0; update < updates; update++) {
      for (int synapse = 0; synapse < plastic.synapses(); synapse++) {
        traces.set(synapse, DECAY * traces.get(synapse) + (random.nextInt(3) == 0 ? random.nextDouble(0.1) : 0));
      }
      DeviceBuffer onDevice = device.reals(traces.length(), traces::get);
      covariances.update(onDevice);
      double[] ofSynapses = IntStream.range(0, plastic.synapses()).mapToDouble(traces::get).toArray();
      double[] gain = device.read(covariances.vectors().k(), layout.inputsOfLanes());
      double[] expected = new double[ofSynapses.length];
      for (int batch = 0; batch < lanes.batches(); batch++) {
        double[] ofBatch = update(processors, batch, lanes, plastic, ofSynapses);
        IntStream.range(0, expected.length).forEach(synapse -> expected[synapse] += ofBatch[synapse]);
      }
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
