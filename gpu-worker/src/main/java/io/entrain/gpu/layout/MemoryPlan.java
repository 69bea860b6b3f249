package io.entrain.gpu.layout;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.GainState;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalTable;

/**
 * How much memory of a device a network will need, computed before anything is allocated. A test compares it with what is allocated. It
 * assumes that static synapses have few different weights, as they have unless users generate them.
 */
public final class MemoryPlan {
  /** Unknowns of the linear system that replaces P, besides one for each update. */
  private static final int SIGNS = 2;

  /** Bytes that say where a column of weights is. */
  private static final int COLUMN_BYTES = 16;

  /** Numbers that bounded weights need for each input of each lane: two bounds, and 8 columns of P. */
  private static final int BOUND_ARRAYS = 10;

  /** Numbers that are copied between host and device at a time, and bytes of the table that says where a piece of them is. */
  private static final long TRANSFERRED = 1 << 22;

  private static final int TRANSFER_ENTRY = 24;

  /** Arrays with a number of the state for each neuron: currents, their constants, potentials, guidance and errors. */
  private static final int STATE_ARRAYS = 12 + TrialSegments.EXTERNAL_ROWS;

  /** Bytes for each neuron that do not depend on the precision: spike counts, refractory periods, sums, and moments of the correlation. */
  private static final int FIXED_STATE = 2 * Integer.BYTES + (TrialSegments.CURRENT_SUMS + 5) * Double.BYTES;

  /** Rows of stimulus and targets that are on the device if there is no room for all. */
  private static final int STREAMED_ROWS = TrialSegments.STEPS;

  private static final int STREAMED_TARGETS = 4;

  /** Charges that arrive in a step, for each neuron. */
  private static final int CHARGES = 3;

  private final NetworkSize size;
  private final ExperimentConfig config;
  private final long neurons;
  private final long lanes;

  /** Number of covariances in a {@link TriangleLayout}; 0 if they are stored in the lanes. */
  private final long triangles;

  private final long real;
  private final int blocks;

  private MemoryPlan(NetworkSize size, int devices, DeviceFacts facts) {
    this.size = size;
    config = size.config();
    neurons = new NeuronRange(0, size.neurons()).split(devices).stream().mapToInt(NeuronRange::size).max().orElseThrow();
    int lists = Math.ceilDiv(size.inputLists(), devices);
    lanes = padded(lists);
    triangles = TriangleLayout.suits(config.numerics(), lists, size.plasticInputs()) ? lists : 0;
    real = config.numerics().state().bytes();
    blocks = Blocks.of((int) neurons, config, facts).count();
  }

  /**
   * Computes the memory that a network needs on each of some equal devices, among which it is divided.
   *
   * @param facts what a device is
   */
  public static NetworkMemory of(NetworkSize size, int devices, DeviceFacts facts) {
    return new MemoryPlan(size, devices, facts).memory();
  }

  /** The memory without which the network cannot be simulated. The stimulus is then copied to the device again in every trial. */
  public static long least(NetworkSize size, int devices, DeviceFacts facts) {
    MemoryPlan plan = new MemoryPlan(size, devices, facts);
    NetworkMemory all = plan.memory();
    TimeConfig time = size.config().time();
    int rows = Math.min(STREAMED_ROWS, time.stimulusRows()) + Math.min(STREAMED_TARGETS, time.targetRows());
    return all.total() - all.tables() + plan.rows(rows);
  }

  /** Number of synapses onto the neurons of a device. */
  public static long synapses(NetworkSize size, int devices) {
    long neurons = Math.ceilDiv(size.neurons(), devices);
    return neurons * (2L * size.config().dynamics().synapses().k() + size.plasticInputs());
  }

  private NetworkMemory memory() {
    long weights = size.plasticInputs() * padded(neurons) * real;
    long copied = transferred(size.plasticInputs(), 1, real);
    long covariances = 0;
    long learning = 0;
    long copy = 0;
    if (size.learns()) {
      covariances = covariances();
      if (triangles == 0) {
        copied += transferred(size.covarianceLength(), pieces(), config.numerics().covariancePrecision().bytes());
      }
      learning = vectors();
      copy = weights + covariances + copied;
      if (config.dynamics().learning().bounds().exist()) {
        long bounds = 2 * weights + transferred(2 * size.plasticInputs(), 2, real);
        learning += bounds + lanes * size.plasticInputs() * real * BOUND_ARRAYS + COLUMN_BYTES * padded(neurons);
        copy += bounds;
      }
    }
    long plastic = weights + COLUMN_BYTES * padded(neurons) + 2L * Integer.BYTES * size.plasticInputs() * neurons + learning;
    return new NetworkMemory(
        covariances, plastic, staticSynapses(), rows(config.time().stimulusRows() + config.time().targetRows()), state() + copied, copy);
  }

  /**
   * Room for copying what neurons have learned between host and device, many neurons at a time.
   *
   * @param length how many numbers a neuron has
   */
  private long transferred(long length, int pieces, long bytes) {
    return length == 0 ? 0 : Math.min(neurons, Math.max(1, TRANSFERRED / length)) * (length * bytes + (long) pieces * TRANSFER_ENTRY);
  }

  /** In how many pieces a neuron has P, or what replaces it. */
  private int pieces() {
    return config.numerics().covariance() instanceof CovarianceConfig.FromHistory(int updates) ? updates : 1;
  }

  private long covariances() {
    long bytes = config.numerics().covariance() instanceof CovarianceConfig.Stored stored ? stored.format().bytes() : real;
    return (triangles > 0 ? triangles : lanes) * size.covarianceLength() * bytes;
  }

  /** What an update of the weights needs besides weights and P: traces and gain of each input, their numbers, and pending updates. */
  private long vectors() {
    long inputs = lanes * size.plasticInputs();
    long vectors = inputs * (Integer.BYTES + 2 * real);
    return vectors + switch (config.numerics().covariance()) {
      case CovarianceConfig.Stored stored -> switch (stored.format()) {
        case FLOAT32, FLOAT64 -> {
          long number = stored.format().bytes();
          int pending = GainState.pendingUpdates(config.numerics());
          yield number * (triangles > 0 ? triangles * size.plasticInputs() * (pending + 2) : inputs * (pending + (number == real ? 0 : 2)));
        }
        case FLOAT16, INT32, INT16 -> 0;
      };
      case CovarianceConfig.FromHistory(int updates) ->
          inputs * real + lanes * real * ((long) updates * updates + PlasticLayout.triangle(2 * (SIGNS + updates) + 2));
    };
  }

  private long staticSynapses() {
    PresynapticNeurons presynaptic = presynaptic();
    return 2L * config.dynamics().synapses().k() * neurons * 2 * Integer.BYTES + (long) presynaptic.count() * blocks * Integer.BYTES;
  }

  private PresynapticNeurons presynaptic() {
    return new PresynapticNeurons(config.population().neurons(), config.population().feedForward());
  }

  /** Bytes of some rows of the stimulus or the targets. There is one task at a time. */
  private long rows(int count) {
    return count * neurons * real;
  }

  private long state() {
    TimeConfig time = config.time();
    CellMemory cell = CellMemory.of(config);
    long arrays = STATE_ARRAYS + (long) CHARGES * time.delaySteps();
    long rolling = (long) RollingWindow.of(time).overlappingRows() * Double.BYTES;
    long spikes = bitmaps(presynaptic().count(), time.learningInterval() + 2 * time.delaySteps() + 1) + bitmaps(neurons, time.delaySteps());
    long traces = size.learns() ? presynaptic().count() * (real + 2 * Double.BYTES) : 0;
    long feedForward = presynaptic().feedForward();
    long drawnAhead = bitmaps(feedForward, TrialSegments.STEPS) + (size.learns() ? feedForward * TrialSegments.EXPECTED_TRACES * real : 0);
    long noise = config.dynamics().noise().generator() == NoiseGenerator.TABLE ? NormalTable.SIZE * real : 0;
    long neuronBytes = arrays * real + cell.constantBytes() + cell.stateBytes() + FIXED_STATE + rolling;
    return neurons * neuronBytes + spikes + traces + drawnAhead + noise;
  }

  /** Bytes of a ring with the spikes of some neurons in at least this number of steps. */
  private static long bitmaps(long count, int steps) {
    return padded(count) / Byte.SIZE * TrialSegments.roundUp(steps);
  }

  private static long padded(long count) {
    return Math.ceilDiv(count, PlasticLayout.LANES) * PlasticLayout.LANES;
  }
}
