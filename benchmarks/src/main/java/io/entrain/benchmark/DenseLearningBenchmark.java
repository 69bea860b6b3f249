package io.entrain.benchmark;

import io.entrain.config.Precision;
import io.entrain.engine.learning.FloatGainSolver;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatSharedCovariance;
import io.entrain.engine.learning.FloatWeightKernel;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.linalg.CholeskyInverse;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Measures the parts of an update in a fitted network, whose neurons all have the same inputs and one large P. No input is silent. */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class DenseLearningBenchmark extends KernelBenchmark {
  /** Number of inputs, and of neurons; a multiple of 16. */
  @Param("1040")
  public int inputs;

  private final FloatWeightKernel kernel = FloatWeightKernel.create();
  private FloatGainSolver solver;
  private double[][] penalty;
  private float[] weights;
  private float[] traces;
  private float[] gain;
  private float[] errors;

  @Setup
  public void fill() {
    NeuronRange range = new NeuronRange(0, 1);
    SynapseTable table =
        new SynapseTable(range, new int[] {0, inputs}, IntStream.range(0, inputs).toArray(), RealArray.allocate(Precision.FLOAT32, inputs));
    solver = new FloatSharedCovariance(new LaneLayout(table, range));
    RealArray identity = RealArray.allocate(Precision.FLOAT32, solver.length(0));
    traces = new float[FloatPackedKernel.vectorLength(inputs)];
    SplittableRandom random = new SplittableRandom(1);
    for (int row = 0; row < inputs; row++) {
      identity.set(row * (row + 1) / 2 + row, 1);
      traces[FloatPackedKernel.BEGIN + row * LaneLayout.LANES] = random.nextFloat(0.001f, 0.01f);
    }
    solver.set(0, identity, 0, identity.length());
    penalty = SparseMatrix.dense(new double[inputs][inputs]).map((row, column, _) -> row == column ? 1 : 0.1).values();
    weights = new float[FloatPackedKernel.BEGIN + inputs * inputs];
    gain = new float[traces.length];
    errors = new float[inputs];
  }

  /** The product with P, and in every fourth call its pending updates. */
  @Benchmark
  public float[] covariance() {
    solver.update(0, traces, gain);
    return gain;
  }

  @Benchmark
  public float[] weights() {
    Arrays.fill(errors, 1);
    kernel.addOutput(weights, FloatPackedKernel.BEGIN, inputs, inputs, traces, 0, errors);
    kernel.correct(weights, FloatPackedKernel.BEGIN, inputs, inputs, traces, 0, errors);
    return errors;
  }

  @Benchmark
  public boolean inversion() {
    return CholeskyInverse.invert(Arrays.stream(penalty).map(double[]::clone).toArray(double[][]::new));
  }
}
