// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.BoundsConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;

/**
 * Keeps the plastic weights of a range of neurons within bounds. Recursive least squares changes weights that are not limited; the network
 * uses the nearest weights within the bounds. After each update, a part of the inputs gets new multipliers ({@link FloatBoundsKernel}), so
 * that the weights approach the least-squares solution among those within the bounds. Inputs from feed-forward neurons have no bounds. Not
 * thread-safe.
 */
public final class FloatWeightBounds {
  private static final int LANES = LaneLayout.LANES;
  private static final int COLUMNS = FloatBoundsKernel.COLUMNS;

  /** Most blocks of inputs whose changes are added to the weights in one pass. */
  private static final int MOST_BLOCKS = 8;

  /** Rows of P that are copied at a time. They stay in the first-level cache until all neurons have used them. */
  private static final int ROWS = 32;

  private final FloatPlasticSynapses synapses;
  private final LaneLayout layout;
  private final WeightMatrices matrices;
  private final BoundedMatrix[] places;
  private final FloatBoundsKernel kernel;
  private final FloatBoundState state;
  private final int parts;

  /** For each input, its lowest weight in each lane, and then the highest ones, in the order of {@link LaneLayout}. */
  private final float[] limits;

  /** Copied rows of P. */
  private final float[] p = new float[ROWS * FloatPackedKernel.WIDTH];

  /** Changes of the multipliers, of all matrices of a batch. */
  private final float[] changes;

  /** Weights of the inputs of a block. */
  private final float[] kept;

  private int part;

  /** Limits the weights of {@code synapses}, from now on. */
  public FloatWeightBounds(FloatPlasticSynapses synapses, BoundsConfig bounds, PopulationConfig population, FloatBoundsKernel kernel) {
    this.synapses = synapses;
    this.kernel = kernel;
    layout = synapses.layout();
    matrices = synapses.matrices();
    state = FloatBoundState.of(synapses);
    synapses.whenReplaced(this::restart);
    parts = bounds.parts();
    limits = limits(bounds, population);
    places = new BoundedMatrix[matrices.firstMatrix(layout.batches())];
    int longest = 0;
    for (int batch = 0; batch < layout.batches(); batch++) {
      int length = 0;
      for (int matrix = matrices.firstMatrix(batch); matrix < matrices.firstMatrix(batch + 1); matrix++) {
        int lane = matrices.isShared(matrix) ? matrices.lane(matrix) : -1;
        places[matrix] = new BoundedMatrix(matrices.columns(matrix), lane, synapses.begin(matrix), 2 * layout.offset(batch), length);
        length += matrices.columns(matrix) * MOST_BLOCKS * COLUMNS;
      }
      longest = Math.max(longest, length);
    }
    changes = new float[longest];
    kept = new float[longest / MOST_BLOCKS];
  }

  /** Tells the synapses their limits, and returns them in the order of the inputs. */
  private float[] limits(BoundsConfig bounds, PopulationConfig population) {
    float[] lowest = new float[population.neurons() + population.feedForward() + 1];
    float[] highest = new float[lowest.length];
    Arrays.fill(lowest, Float.NEGATIVE_INFINITY);
    Arrays.fill(highest, Float.POSITIVE_INFINITY);
    for (int neuron = 0; neuron < population.neurons(); neuron++) {
      lowest[neuron] = (float) bounds.lowest(population.isExcitatory(neuron));
      highest[neuron] = (float) bounds.highest(population.isExcitatory(neuron));
    }
    synapses.limit(lowest, highest);
    float[] ofInputs = new float[2 * layout.size()];
    for (int i = 0; i < layout.size(); i++) {
      int at = 2 * i - i % LANES;
      ofInputs[at] = lowest[synapses.sources()[i]];
      ofInputs[at + LANES] = highest[synapses.sources()[i]];
    }
    return ofInputs;
  }

  /** What the neurons keep besides their weights. Replacing the weights of a neuron replaces this, too: learning begins anew with them. */
  public LearnedRows state() {
    return state;
  }

  private void restart(int local) {
    int n = synapses.length(local);
    state.multipliers.set(local, new RealArray.Float32(new float[n]), 0, n);
  }

  /** Chooses the inputs that get new multipliers. {@code update}: number of the update, counted over all loops. */
  public void begin(long update) {
    part = (int) (update % parts);
  }

  /** Finds new multipliers for a part of the inputs of a batch, after an update of P and of the weights. */
  void apply(int batch, FloatGainSolver covariance) {
    int blocks = Math.ceilDiv(layout.inputs(batch) - part * COLUMNS, parts * COLUMNS);
    for (int done = 0; done < blocks; done += MOST_BLOCKS) {
      sweep(batch, (part + done * parts) * COLUMNS, Math.min(MOST_BLOCKS, blocks - done), covariance);
    }
  }

  /**
   * Finds new multipliers for the inputs of some blocks. Those of a block depend on the weights of its inputs after the changes of earlier
   * blocks. All weights change at last, so that each is read and written once.
   *
   * @param first first input of the first block; the next ones follow at a distance of {@code parts} blocks
   */
  private void sweep(int batch, int first, int count, FloatGainSolver covariance) {
    int n = layout.inputs(batch);
    for (int block = 0; block < count; block++) {
      int input = first + block * parts * COLUMNS;
      int end = Math.min(n, input + COLUMNS);
      if (block > 0) {
        keep(batch, input, end, false);
        add(batch, first, block, input, end, covariance);
      }
      covariance.columns(batch, input, input, end, p);
      for (int matrix = matrices.firstMatrix(batch); matrix < matrices.firstMatrix(batch + 1); matrix++) {
        kernel.solve(p, places[matrix], input, end - input, limits, synapses.weights(), state.multipliers.weights(), changes, block);
      }
      if (block > 0) {
        keep(batch, input, end, true);
      }
    }
    // Backwards, because the last rows of P were read last and may still be in a cache.
    for (int row = (n - 1) / ROWS * ROWS; row >= 0; row -= ROWS) {
      add(batch, first, count, row, Math.min(n, row + ROWS), covariance);
    }
  }

  /** Copies the weights of some inputs, or restores them from the copy. */
  private void keep(int batch, int input, int end, boolean restore) {
    int next = 0;
    for (int matrix = matrices.firstMatrix(batch); matrix < matrices.firstMatrix(batch + 1); matrix++) {
      int at = places[matrix].weightsOf(input);
      int length = places[matrix].weightsOf(end) - at;
      if (restore) {
        System.arraycopy(kept, next, synapses.weights(), at, length);
      } else {
        System.arraycopy(synapses.weights(), at, kept, next, length);
      }
      next += length;
    }
  }

  /** Adds the changes of the first {@code count} blocks to the weights of the inputs from {@code row} to {@code end}. */
  private void add(int batch, int first, int count, int row, int end, FloatGainSolver covariance) {
    for (int block = 0; block < count; block++) {
      covariance.columns(batch, first + block * parts * COLUMNS, row, end, p);
      for (int matrix = matrices.firstMatrix(batch); matrix < matrices.firstMatrix(batch + 1); matrix++) {
        kernel.add(p, places[matrix], row, end - row, changes, block, synapses.weights());
      }
    }
  }
}
