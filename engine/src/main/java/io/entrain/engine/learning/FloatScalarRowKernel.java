// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static io.entrain.engine.learning.FloatRowBatch.BEGIN;
import static io.entrain.engine.learning.FloatRowBatch.DEPTH;
import static io.entrain.engine.learning.FloatRowBatch.LANES;

import java.util.Arrays;

/** {@link FloatRowKernel} in plain Java, lane by lane. */
final class FloatScalarRowKernel implements FloatRowKernel {
  private final FloatScalarPackedKernel packedKernel = new FloatScalarPackedKernel();

  /** One number for each input of a lane. */
  private final float[] values;

  FloatScalarRowKernel(int maxInputs) {
    values = new float[maxInputs];
  }

  @Override
  public void update(FloatRowBatch batch, FloatChangedTraces traces, float[] r, float[] k) {
    if (batch.steps == DEPTH) {
      applyPending(batch);
    }
    for (int lane = 0; lane < LANES; lane++) {
      Arrays.fill(values, 0);
      if (lane < batch.lanes) {
        multiply(batch, lane, batch.steps == 0 ? r : traces.changes, traces.decay);
      }
      for (int b = 0; b < batch.inputs; b++) {
        k[BEGIN + b * LANES + lane] = values[b];
      }
    }
    packedKernel.defer(batch.inputs, r, k, batch.pending, batch.vector(batch.steps++), batch.scales);
  }

  /** Adds the gain of a lane to {@link #values}. */
  private void multiply(FloatRowBatch batch, int lane, float[] changes, float decay) {
    for (int a = 0; a < batch.inputs; a++) {
      float change = changes[BEGIN + a * LANES + lane];
      for (int b = 0; change != 0 && b < batch.inputs; b++) {
        values[b] = Math.fma(batch.squares[batch.index(lane, a, b)], change, values[b]);
      }
    }
    for (int step = 0; step < batch.steps; step++) {
      int q = batch.vector(step);
      float factor = step == batch.steps - 1 ? decay * batch.scales[lane] : 0;
      for (int a = 0; a < batch.inputs; a++) {
        factor = Math.fma(-changes[BEGIN + a * LANES + lane], batch.pending[q + a * LANES + lane], factor);
      }
      for (int b = 0; b < batch.inputs; b++) {
        values[b] = Math.fma(factor, batch.pending[q + b * LANES + lane], values[b]);
      }
    }
  }

  @Override
  public void applyPending(FloatRowBatch batch) {
    for (int lane = 0; lane < batch.lanes; lane++) {
      for (int step = 0; step < batch.steps; step++) {
        for (int b = 0; b < batch.inputs; b++) {
          values[b] = batch.pending[batch.vector(step) + b * LANES + lane];
        }
        for (int a = 0; a < batch.inputs; a++) {
          addToRow(batch, lane, a, -values[a]);
        }
      }
    }
    batch.steps = 0;
  }

  private void addToRow(FloatRowBatch batch, int lane, int a, float factor) {
    for (int b = 0; b < batch.inputs; b++) {
      int at = batch.index(lane, a, b);
      batch.squares[at] = Math.fma(factor, values[b], batch.squares[at]);
    }
  }

  @Override
  public void columns(FloatRowBatch batch, int first, int row, int end, float[] columns) {
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int lane = i % LANES;
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      boolean exists = b < batch.inputs && lane < batch.lanes;
      float value = exists ? batch.squares[batch.index(lane, b, a)] : 0;
      for (int step = 0; exists && step < batch.steps; step++) {
        int q = batch.vector(step);
        value = Math.fma(-batch.pending[q + b * LANES + lane], batch.pending[q + a * LANES + lane], value);
      }
      columns[i] = value;
    }
  }
}
