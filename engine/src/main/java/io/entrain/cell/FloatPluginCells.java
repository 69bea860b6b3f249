// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.synapse.FloatCurrentKernel;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.Arrays;

/** Cells of a {@link ScalarCellModel}, one object per neuron. */
final class FloatPluginCells implements FloatCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final int refractorySteps;
  private final Cell[] cells;
  private final float[] potentials;
  private final int[] refractoryUntil;
  private final FloatCurrentKernel currentKernel = FloatCurrentKernel.create();
  private final float[] input;
  private final CellFaults faults;

  /** The cells without a reset, and for these, whether they were above threshold in the last step. */
  private final boolean[] needsCrossing;

  private final boolean[] above;

  FloatPluginCells(ScalarCellModel model, NeuronConstants constants, NeuronRange range, CellFaults faults) {
    this.faults = faults;
    refractorySteps = constants.refractorySteps();
    cells = new Cell[range.size()];
    Arrays.setAll(cells, i -> model.cell(range.from() + i));
    potentials = new FloatNeuronArrays(range).zeros();
    input = potentials.clone();
    refractoryUntil = new int[range.size()];
    above = new boolean[range.size()];
    needsCrossing = new boolean[range.size()];
    for (int i = 0; i < cells.length; i++) {
      needsCrossing[i] = !PluginProbe.of(model, range.from() + i).hasReset();
    }
  }

  @Override
  public void begin(double[] v0) {
    for (int i = 0; i < cells.length; i++) {
      cells[i].begin();
      potentials[BEGIN + i] = (float) v0[i];
    }
    Arrays.fill(refractoryUntil, -1);
    Arrays.fill(above, false);
  }

  @Override
  public int advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    currentKernel.advance(currents, block, external, step, input);
    int next = count;
    for (int i = block.from(); i < Math.min(block.to(), cells.length); i++) {
      if (step > refractoryUntil[i] || needsCrossing[i]) {
        float before = potentials[BEGIN + i];
        potentials[BEGIN + i] = (float) cells[i].advance(before, input[BEGIN + i]);
        boolean fires = cells[i].fires(potentials[BEGIN + i]);
        if (fires && !above[i] && step > refractoryUntil[i]) {
          fired[next++] = i;
        } else {
          faults.checkPotential(i, step, before, potentials[BEGIN + i], input[BEGIN + i]);
        }
        above[i] = fires && needsCrossing[i];
      }
    }
    return next;
  }

  @Override
  public void reset(int step, int[] fired, int count) {
    for (int q = 0; q < count; q++) {
      int i = fired[q];
      potentials[BEGIN + i] = (float) cells[i].reset(potentials[BEGIN + i]);
      faults.checkVariable(i, step, "v", potentials[BEGIN + i], input[BEGIN + i]);
      refractoryUntil[i] = step + refractorySteps;
    }
  }

  @Override
  public float[] potentials() {
    return potentials;
  }
}
