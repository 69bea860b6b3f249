// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import static io.entrain.learning.FloatRowBatch.BEGIN;
import static io.entrain.learning.FloatRowBatch.DEPTH;
import static io.entrain.learning.FloatRowBatch.LANES;
import static io.entrain.learning.FloatRowBatch.inTiles;

import java.util.Arrays;

/** {@link FloatRowKernel} in plain Java, lane by lane. */
final class FloatScalarRowKernel implements FloatRowKernel {
  /** One number for each input of a lane. */
  private final float[] changes;

  private final float[] values;

  FloatScalarRowKernel(int maxInputs) {
    changes = new float[maxInputs];
    values = new float[maxInputs];
  }

  @Override
  public void update(FloatRowBatch batch, float decay, float[] r, float[] k) {
    if (batch.steps == DEPTH) {
      applyPending(batch);
    }
    for (int lane = 0; lane < LANES; lane++) {
      Arrays.fill(values, 0);
      if (lane < batch.lanes) {
        multiply(batch, lane, batch.steps == 0 ? 0 : decay, r);
      }
      float sum = 1;
      for (int b = 0; b < batch.inputs; b++) {
        k[BEGIN + b * LANES + lane] = values[b];
        sum = Math.fma(r[BEGIN + b * LANES + lane], values[b], sum);
      }
      batch.scales[lane] = (float) Math.sqrt(1 / sum);
      for (int b = 0; b < batch.inputs; b++) {
        batch.pending[batch.vector(batch.steps) + inTiles(lane, b)] = values[b] * batch.scales[lane];
      }
    }
    System.arraycopy(r, BEGIN, batch.traces, BEGIN, batch.inputs * LANES);
    batch.steps++;
  }

  /** Adds the gain of a lane to {@link #values}. */
  private void multiply(FloatRowBatch batch, int lane, float decay, float[] r) {
    for (int a = 0; a < batch.inputs; a++) {
      changes[a] = r[BEGIN + a * LANES + lane] - batch.traces[BEGIN + a * LANES + lane] * decay;
      for (int b = 0; changes[a] != 0 && b < batch.inputs; b++) {
        values[b] = Math.fma(batch.squares[batch.row(lane, a) + b], changes[a], values[b]);
      }
    }
    for (int step = 0; step < batch.steps; step++) {
      int q = batch.vector(step);
      float factor = step == batch.steps - 1 ? decay * batch.scales[lane] : 0;
      for (int a = 0; a < batch.inputs; a++) {
        factor = Math.fma(-changes[a], batch.pending[q + inTiles(lane, a)], factor);
      }
      for (int b = 0; b < batch.inputs; b++) {
        values[b] = Math.fma(factor, batch.pending[q + inTiles(lane, b)], values[b]);
      }
    }
  }

  @Override
  public void applyPending(FloatRowBatch batch) {
    for (int lane = 0; lane < batch.lanes; lane++) {
      for (int step = 0; step < batch.steps; step++) {
        for (int b = 0; b < batch.inputs; b++) {
          values[b] = batch.pending[batch.vector(step) + inTiles(lane, b)];
        }
        for (int a = 0; a < batch.inputs; a++) {
          addToRow(batch.squares, batch.row(lane, a), -values[a], batch.inputs);
        }
      }
    }
    batch.steps = 0;
  }

  private void addToRow(float[] p, int row, float factor, int n) {
    for (int b = 0; b < n; b++) {
      p[row + b] = Math.fma(factor, values[b], p[row + b]);
    }
  }

  @Override
  public void columns(FloatRowBatch batch, int first, int row, int end, float[] columns) {
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int lane = i % LANES;
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      boolean exists = b < batch.inputs && lane < batch.lanes;
      float value = exists ? batch.squares[batch.row(lane, b) + a] : 0;
      for (int step = 0; exists && step < batch.steps; step++) {
        int q = batch.vector(step);
        value = Math.fma(-batch.pending[q + inTiles(lane, b)], batch.pending[q + inTiles(lane, a)], value);
      }
      columns[i] = value;
    }
  }
}
