#pragma once
#include "rounded.cuh"

/** Number is the precision in which P is multiplied, and Stored its format. */
template <typename Real, typename Number, typename Stored>
struct ColumnArguments {
  const Batch* batches;
  const Stored* covariances;
  /** Updates of P that are pending, see gain.cuh, and their number. */
  const Number* pending;
  /** Columns of P, one after another for each row: [batch][row][column][lane]; written. */
  Real* columns;
  /** Factor by which stored numbers are larger than P. */
  double scale;
  int steps;
  /** The first of the columns; there are ROWS, of which the last may be beyond P. */
  int first;
  /** Number of updates that can be pending. */
  int depth;
};

/** Copies some columns of P, with its pending updates. A block copies those of a batch; each warp of it, some rows. */
template <typename Real, typename Number, typename Stored>
__device__ void copyColumns(const ColumnArguments<Real, Number, Stored>& a) {
  const Batch batch = a.batches[blockIdx.x];
  const int lane = threadIdx.x % LANES;
  const int inputs = batch.inputs;
  const Stored* p = a.covariances + batch.covariances + lane;
  const Number* pending = a.pending + size_t(batch.vectors) * a.depth + lane;
  Real* columns = a.columns + size_t(batch.vectors) * ROWS + lane;
  for (int row = threadIdx.x / LANES; row < inputs; row += blockDim.x / LANES) {
    for (int column = a.first; column < min(a.first + ROWS, inputs); column++) {
      Number value = Number(p[covarianceIndex(inputs, max(row, column), min(row, column)) * LANES]);
      for (int step = 0; step < a.steps; step++) {
        const Number* q = pending + size_t(step) * inputs * LANES;
        value = fma(-q[row * LANES], q[column * LANES], value);
      }
      columns[(row * ROWS + column - a.first) * LANES] = Real(value / Number(a.scale));
    }
  }
}

/** Weights with bounds. FloatBoundsKernel has the equations. */
template <typename Real>
struct BoundsArguments {
  const Column* columns;
  /** Lowest and highest weight of each input of each lane. */
  const Real* lowest;
  const Real* highest;
  /** Weights before they are limited, and their multipliers. */
  Real* weights;
  Real* multipliers;
  /** The weights that the network uses. */
  Real* limited;
  /** Columns of P that belong to the inputs from `first` on. */
  const Real* covariances;
  int first;
};

/** Finds new multipliers for up to ROWS inputs, one after the other. A thread computes one neuron. */
template <typename Real>
__device__ void descend(const BoundsArguments<Real>& a) {
  const Column column = a.columns[blockIdx.x * LANES + threadIdx.x];
  if (a.first >= column.inputs) {
    return;
  }
  const int lane = column.vectors % LANES;
  const Real* p = a.covariances + size_t(column.vectors - lane) * ROWS + lane;
  Real* weights = a.weights + column.weights;
  Real change[ROWS];
#pragma unroll
  for (int i = 0; i < ROWS; i++) {
    change[i] = 0;
    const int input = a.first + i;
    if (input < column.inputs) {
      const Real* row = p + size_t(input) * ROWS * LANES;
      Real w = weights[input * LANES];
#pragma unroll
      for (int earlier = 0; earlier < i; earlier++) {
        w = fma(row[earlier * LANES], change[earlier], w);
      }
      const Real variance = row[i * LANES];
      Real& multiplier = a.multipliers[column.weights + input * LANES];
      const Real before = multiplier;
      const Real free = fma(-variance, before, w);
      const Real limited = min(max(free, a.lowest[column.vectors + input * LANES]), a.highest[column.vectors + input * LANES]);
      if (!(variance <= 0)) {
        multiplier = limited == free ? 0 : (limited - free) / variance;
      }
      change[i] = -(before - multiplier);
    }
  }
  const int count = min(ROWS, column.inputs - a.first);
  for (int input = 0; input < column.inputs; input++) {
    Real w = weights[input * LANES];
#pragma unroll
    for (int i = 0; i < ROWS; i++) {
      if (i < count) {
        w = fma(p[(size_t(input) * ROWS + i) * LANES], change[i], w);
      }
    }
    weights[input * LANES] = w;
  }
}

/** Limits the weights that the network uses. A thread computes one neuron. */
template <typename Real>
__device__ void limitWeights(const BoundsArguments<Real>& a) {
  const Column column = a.columns[blockIdx.x * LANES + threadIdx.x];
  for (int i = 0; i < column.inputs; i++) {
    const size_t input = column.vectors + i * LANES;
    const size_t weight = column.weights + i * LANES;
    a.limited[weight] = min(max(a.weights[weight], a.lowest[input]), a.highest[input]);
  }
}
