package io.entrain.engine.simulation;

import io.entrain.cell.FloatCells;
import io.entrain.cell.LifModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.Precision;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatWeightKernel;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatStaticSynapses;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Warms up the kernels in a background thread, so that the JIT compiler compiles them while a command is reading its files. A kernel that
 * is not yet compiled allocates an object for every vector, and is many times slower.
 *
 * <p>This needs an AOT cache with profiles of the kernels, which makes the JVM compile them after a few calls. Without one, the calls are
 * too few to have an effect; more would give the compiler a wrong picture of the loops.
 */
public final class KernelWarmUp {
  private static final int NEURONS = 32;
  private static final int INPUTS = 4;
  private static final int CALLS = 140;

  private KernelWarmUp() {}

  /** Calls the kernels of a time step of the default network. */
  public static void ofSteps() {
    start(KernelWarmUp::step);
  }

  /** The same, and then those that update its weights. */
  public static void ofLearning() {
    start(() -> {
      step();
      learn();
    });
  }

  /** Calls the kernels of a time step of a fitted network, which has noise and no static synapses. */
  public static void ofFits() {
    start(KernelWarmUp::stepWithNoise);
  }

  private static void start(Runnable calls) {
    Thread.ofPlatform().name("entrain-warm-up").daemon().start(calls);
  }

  static void stepWithNoise() {
    NormalTable table = new NormalTable(RandomStream.of(0, "warm-up"), 0, 0, NEURONS);
    FloatWeightKernel weights = FloatWeightKernel.create();
    float[] normals = new float[NEURONS];
    for (int step = 1; step <= CALLS; step++) {
      table.draw(step, normals);
      weights.addSegments(normals, new int[2], 0, 2, new float[NEURONS], new int[2]);
      weights.addFourRows(normals, new int[4], NEURONS, new float[NEURONS], 0);
    }
    step(false);
  }

  static void step() {
    step(true);
  }

  private static void step(boolean balanced) {
    NeuronRange range = new NeuronRange(0, NEURONS);
    double[] ones = new double[NEURONS];
    Arrays.fill(ones, 1);
    SynapseConstants constants = new SynapseConstants(1, 1, 1, 1, ones, ones);
    FloatSynapticCurrents currents = new FloatSynapticCurrents(constants, range, false);
    FloatCells cells = FloatCells.of(new NeuronConstants(constants, new LifModel(0, ones, ones), 1, Optional.empty()), range);
    int[] all = new int[NEURONS];
    Arrays.setAll(all, neuron -> neuron);
    RealArray weights = RealArray.copyOf(Precision.FLOAT32, ones, NEURONS);
    FloatStaticSynapses synapses =
        new FloatStaticSynapses(new SynapseTable(new NeuronRange(0, 1), new int[] {0, NEURONS}, all, weights), range);
    SpikeList spike = new SpikeList(1);
    spike.add(0);
    FloatVoltageNoise noise = new FloatVoltageNoise(currents.noise, new float[NEURONS]);
    NeuronBlock block = NeuronBlock.of(range)[0];
    for (int step = 1; step <= CALLS; step++) {
      if (balanced) {
        synapses.deliver(spike, currents, 0);
        cells.advance(currents, block, currents.external, step, new int[NEURONS], 0);
      } else {
        cells.advance(noise, currents, block, currents.external, step, new int[NEURONS], 0);
      }
    }
  }

  static void learn() {
    FloatPackedKernel covariances = FloatPackedKernel.create();
    FloatWeightKernel weights = FloatWeightKernel.create();
    float[] p = new float[FloatPackedKernel.length(INPUTS)];
    float[] r = new float[FloatPackedKernel.vectorLength(INPUTS)];
    float[] k = new float[r.length];
    float[] pending = new float[FloatPackedKernel.PENDING_STEPS * INPUTS * LaneLayout.LANES];
    float[] lanes = new float[LaneLayout.LANES];
    for (int call = 0; call < CALLS; call++) {
      covariances.multiply(p, 0, INPUTS, r, k);
      covariances.applyPendingAndMultiply(p, 0, INPUTS, pending, 0, r, k);
      covariances.subtractPending(INPUTS, pending, 0, 1, r, k);
      covariances.defer(INPUTS, r, k, pending, 0, lanes);
      weights.addOutput(p, 0, INPUTS, r, lanes);
      weights.correct(p, 0, INPUTS, k, lanes);
    }
  }
}
