package io.entrain.benchmark;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.Precision;
import io.entrain.engine.learning.FloatCovariance;
import io.entrain.engine.learning.FloatGainSolver;
import io.entrain.engine.learning.FloatHistorySolver;
import io.entrain.engine.learning.FloatInputTraces;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.FloatQuantizedCovariance;
import io.entrain.engine.learning.FloatRowCovariance;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures one update of all neurons of a thread with P in different number formats: the spike traces r of the inputs, {@code k = P r}
 * and the rank-1 update of P. With {@code small}, P is not stored, and k is computed from the spike traces of the last 10 updates.
 */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class CovarianceBenchmark extends KernelBenchmark {
  /** The traces repeat after so many updates. From one to the next they decay, and some inputs fire: 4 Hz, 10 ms. */
  private static final int UPDATES = 64;

  private static final float DECAY = 0.9355f;
  private static final double SHARE_THAT_FIRES = 0.04;

  /** Number of neurons of the thread. */
  @Param("2048")
  public int neurons;

  /** Number of plastic inputs of each neuron. */
  @Param({"58", "128", "400"})
  public int inputs;

  @Param({"float32", "rows", "float16", "int16", "small"})
  public String storage = "";

  private LaneLayout layout;
  private FloatGainSolver solver;
  private FloatInputTraces ofInputs;
  private float[][] traces;
  private int updates;
  private float[] product;

  @Setup
  public void fill() {
    NeuronRange range = new NeuronRange(0, neurons);
    int[] offsets = new int[neurons + 1];
    Arrays.setAll(offsets, i -> i * inputs);
    int synapses = neurons * inputs;
    SplittableRandom random = new SplittableRandom(1);
    int[] partners = random.ints(synapses, 0, neurons).toArray();
    SynapseTable table = new SynapseTable(range, offsets, partners, RealArray.allocate(Precision.FLOAT32, synapses));
    layout = new LaneLayout(table, range);
    FloatPlasticSynapses plastic = new FloatPlasticSynapses(table, layout, neurons);
    solver = switch (storage) {
      case "float16" -> stored(CovarianceFormat.FLOAT16, 1);
      case "int16" -> stored(CovarianceFormat.INT16, 4096);
      case "rows" -> withIdentity(new FloatRowCovariance(plastic, DECAY), 1);
      case "small" -> new FloatHistorySolver(plastic, new InputPenalties(0, 1, 0.8, 0.01), 10);
      default -> withIdentity(new FloatCovariance(layout, FloatPackedKernel.create()), 1);
    };
    product = new float[FloatPackedKernel.vectorLength(inputs)];
    ofInputs = solver.inputs(plastic);
    traces = new float[UPDATES][neurons + 1];
    for (int update = 0; update < 2 * UPDATES; update++) {
      for (int i = 0; i < neurons; i++) {
        float spike = random.nextDouble() < SHARE_THAT_FIRES ? 0.01f : 0;
        traces[update % UPDATES][i] = DECAY * traces[(update + UPDATES - 1) % UPDATES][i] + spike;
      }
    }
  }

  private FloatGainSolver stored(CovarianceFormat format, int scale) {
    return withIdentity(
        new FloatQuantizedCovariance(layout, FloatPackedKernel.create(), new CovarianceConfig.Stored(format, scale)), scale);
  }

  private FloatGainSolver withIdentity(FloatGainSolver covariance, int scale) {
    RealArray.Float32 triangle = new RealArray.Float32(new float[inputs * (inputs + 1) / 2]);
    for (int row = 0; row < inputs; row++) {
      triangle.values()[row * (row + 1) / 2 + row] = scale;
    }
    for (int neuron = 0; neuron < neurons; neuron++) {
      covariance.set(neuron, triangle, 0, triangle.length());
    }
    return covariance;
  }

  @Benchmark
  public float[] update() {
    ofInputs.begin(traces[updates++ % UPDATES]);
    for (int batch = 0; batch < layout.batches(); batch++) {
      solver.update(batch, ofInputs.of(batch), product);
    }
    return product;
  }
}
