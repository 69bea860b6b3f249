#pragma once
#include "currents.cuh"

/** Sums of the sampled current of each neuron. */
template <typename Real>
struct Samples {
  /** Null: nothing is sampled. */
  double* sums;
  /** The current, numbered as in Currents::measured. */
  int current;
  /** Steps between samples. */
  int period;
  /** Samples are taken after this step. */
  int after;

  __device__ void add(const Currents<Real>& currents, int step, int i) const {
    if (sums == nullptr || step <= after || step % period != 0) {
      return;
    }
    sums[i] += double(currents.measured(current, i));
  }
};

template <typename Real>
struct WindowArguments {
  /** Sums of the samples since the last call; cleared. */
  double* samples;
  /** Sums of the open rows: [row % ring][neuron]. */
  double* rows;
  int neurons;
  int ring;
  /** Rows to which the samples belong; none if the last one is smaller. */
  int firstRow;
  int lastRow;
};

/** Adds the samples to the rows whose windows contain them. A thread computes one neuron. */
template <typename Real>
__device__ void addSamples(const WindowArguments<Real>& a) {
  const int i = blockIdx.x * blockDim.x + threadIdx.x;
  if (i >= a.neurons) {
    return;
  }
  for (int row = a.firstRow; row <= a.lastRow; row++) {
    a.rows[size_t(row % a.ring) * a.neurons + i] += a.samples[i];
  }
  a.samples[i] = 0;
}

template <typename Real>
struct CorrelationArguments {
  /** Sums of the row; cleared. */
  double* row;
  /** Target of each neuron in this row. */
  const Real* targets;
  /** Means, and sums of squared deviations: [x, y, xx, yy, xy][neuron]. */
  double* moments;
  int neurons;
  /** Number of samples in the row. */
  int samples;
  /** Number of rows, with this one. */
  int rows;
};

/** Adds a row to the correlation of each neuron with its target, see RunningCorrelation. A thread computes one neuron. */
template <typename Real>
__device__ void correlate(const CorrelationArguments<Real>& a) {
  const int i = blockIdx.x * blockDim.x + threadIdx.x;
  if (i >= a.neurons) {
    return;
  }
  const double x = a.row[i] / a.samples;
  const double y = a.targets[i];
  a.row[i] = 0;
  double* meanX = a.moments + i;
  double* meanY = meanX + a.neurons;
  double* xx = meanY + a.neurons;
  double* yy = xx + a.neurons;
  double* xy = yy + a.neurons;
  const double dx = x - *meanX;
  const double dy = y - *meanY;
  *meanX += dx / a.rows;
  *meanY += dy / a.rows;
  *xx += dx * (x - *meanX);
  *yy += dy * (y - *meanY);
  *xy += dx * (y - *meanY);
}
