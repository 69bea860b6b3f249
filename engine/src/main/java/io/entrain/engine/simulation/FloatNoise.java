// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.cell.WhiteNoise;
import io.entrain.config.NoiseModel;
import io.entrain.engine.simulation.TrialInputs.NoiseSource;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatNoiseKernel;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalTable;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** White noise of a partition. In each step, a normal number is added to every potential, or becomes the noise current of every neuron. */
final class FloatNoise {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final NoiseModel model;
  private final NeuronRange range;
  private final float[] amplitude;

  /** Whether all neurons have the same amplitude. */
  private final boolean uniform;

  private final FloatNoiseKernel kernel = FloatNoiseKernel.create();
  private final NeuronBlock[] blocks;

  /** Numbers of one block at a time, which stay in the first-level cache. */
  private final float[] normals;

  /** Numbers of each block that were drawn in advance; empty until this is first done. */
  private float[][] ahead = {};

  private @Nullable NoiseSource source;

  /** The step whose numbers have been drawn in advance; 0 if there is none. */
  private int prepared;

  /** Null unless the numbers of this trial come from the table. */
  private @Nullable NormalTable table;

  /** The blocks in which the neurons have consecutive numbers of the table. */
  private final NeuronBlock[] tableBlocks;

  /** The table, and the amplitudes with the signs of {@link #table}. */
  private @Nullable FloatVoltageNoise fromTable;

  FloatNoise(WhiteNoise noise, NeuronRange range) {
    this.range = range;
    model = noise.model();
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    amplitude = arrays.of(neuron -> noise.amplitude()[neuron]);
    uniform = arrays.isUniform(amplitude);
    blocks = NeuronBlock.of(range);
    tableBlocks = NeuronBlock.withinGroups(range, NormalTable.GROUP);
    normals = new float[blocks.length == 0 ? 0 : blocks[0].size()];
  }

  void begin(NoiseSource ofTrial) {
    source = ofTrial;
    prepared = 0;
    table = ofTrial instanceof TableNoise noise ? noise.table() : null;
    if (table != null) {
      float[] signed = amplitude.clone();
      for (int i = 0; i < range.size(); i++) {
        signed[BEGIN + i] *= table.sign(range.from() + i);
      }
      fromTable = new FloatVoltageNoise(signed, NormalTable.floatNumbers());
    }
  }

  /** The blocks for which {@link #add} must be called in this trial. */
  NeuronBlock[] blocks() {
    return table == null ? blocks : tableBlocks;
  }

  /** Draws the numbers of all blocks for the next step. */
  void prepare(int step) {
    if (table != null) {
      return;
    }
    if (ahead.length < blocks.length) {
      ahead = Arrays.stream(blocks).map(block -> new float[block.size()]).toArray(float[][]::new);
    }
    for (int i = 0; i < blocks.length; i++) {
      Objects.requireNonNull(source).draw(step, blocks[i], ahead[i]);
    }
    prepared = step;
  }

  /**
   * Applies the noise of a step to one of the {@link #blocks}, and modifies {@code potentials} or {@code currents}.
   *
   * @return the noise that is left to the cells, which add it in the pass of their step; null if there is none
   */
  @Nullable
  FloatVoltageNoise add(int step, int blockIndex, float[] potentials, float[] currents) {
    if (table == null || fromTable == null) {
      addDrawn(step, blockIndex, potentials, currents);
      return null;
    }
    NeuronBlock block = tableBlocks[blockIndex];
    fromTable.first = table.place(step, range.from() + block.from());
    if (model == NoiseModel.VOLTAGE) {
      return fromTable;
    }
    kernel.set(fromTable.amplitude, fromTable.numbers, fromTable.first, currents, BEGIN + block.from(), block.size());
    return null;
  }

  private void addDrawn(int step, int blockIndex, float[] potentials, float[] currents) {
    NeuronBlock block = blocks[blockIndex];
    float[] drawn = step == prepared ? ahead[blockIndex] : normals;
    if (step != prepared) {
      Objects.requireNonNull(source).draw(step, block, drawn);
    }
    int begin = BEGIN + block.from();
    switch (model) {
      case VOLTAGE -> {
        if (uniform) {
          kernel.add(amplitude[BEGIN], drawn, potentials, begin, block.size());
        } else {
          kernel.add(amplitude, drawn, 0, potentials, begin, block.size());
        }
      }
      case CURRENT -> kernel.set(amplitude, drawn, 0, currents, begin, block.size());
    }
  }
}
