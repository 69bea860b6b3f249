#pragma once
#include "divergence.cuh"
#include "lanes.cuh"
#include "spikes.cuh"

/**
 * The plastic weights of a neuron: a column of a matrix. 32 neurons have a matrix, with a row for each input, so that each load of a warp
 * reads a row.
 */
struct Column {
  /** The neuron; -1 if there is none. */
  int neuron;
  int inputs;
  /** Index of the first weight; the next one is LANES further. */
  unsigned weights;
  /** Index of the first input in the vectors of its lane. */
  unsigned vectors;
};

template <typename Real>
struct WeightArguments {
  const Column* columns;
  const Real* r;
  const Real* k;
  Real* weights;
  /** Synaptic currents of each neuron without the plastic one, and its target. */
  const Real* ue;
  const Real* ui;
  const Real* noise;
  const Real* targets;
  /** Bitmap of the neurons that are held, whose error counts as 0; null if there are none. */
  const unsigned* held;
  /** Error of each neuron before the update; written. */
  Real* errors;
  /** The first error that is not finite; its place is the neuron. */
  unsigned long long* divergence;
  int step;
  /** How far the weights change: NO_STEP, LEAST_SQUARES, or 1 for the step of TrainSpikingNet.jl. */
  int weightStep;
};

constexpr int NO_STEP = 0;
constexpr int LEAST_SQUARES = 2;

/** w = w - e k */
template <typename Real>
__device__ void changeWeights(Real* weights, const Real* k, int inputs, Real error) {
  for (int first = 0; first < inputs; first += READ_TOGETHER) {
    Real changed[READ_TOGETHER];
#pragma unroll
    for (int i = 0; i < READ_TOGETHER; i++) {
      const int at = min(first + i, inputs - 1) * LANES;
      changed[i] = fma(-error, k[at], weights[at]);
    }
#pragma unroll
    for (int i = 0; i < READ_TOGETHER; i++) {
      if (first + i < inputs) {
        weights[(first + i) * LANES] = changed[i];
      }
    }
  }
}

/** e = w'r + (ue + ui + noise) - target; w = w - e k / (1 + r'k), or without the quotient. A thread computes one neuron. */
template <typename Real>
__device__ void updateWeights(const WeightArguments<Real>& arguments) {
  const Column column = arguments.columns[blockIdx.x * LANES + threadIdx.x];
  const int neuron = column.neuron;
  if (column.inputs == 0) {
    return;
  }
  const Real* r = arguments.r + column.vectors;
  const Real* k = arguments.k + column.vectors;
  Real* weights = arguments.weights + column.weights;
  Real error = ((arguments.ue[neuron] + arguments.ui[neuron]) + arguments.noise[neuron]) - arguments.targets[neuron];
  for (int i = 0; i < column.inputs; i++) {
    error = fma(weights[i * LANES], r[i * LANES], error);
  }
  if (!isfinite(error)) {
    arguments.errors[neuron] = error;
    reportDivergence(arguments.divergence, arguments.step, neuron, error);
    return;
  }
  if (arguments.held != nullptr && isSet(arguments.held, neuron)) {
    error = 0;
  }
  arguments.errors[neuron] = error;
  if (arguments.weightStep == LEAST_SQUARES) {
    Real normaliser = 1;
    for (int i = 0; i < column.inputs; i++) {
      normaliser = fma(k[i * LANES], r[i * LANES], normaliser);
    }
    error /= normaliser;
  }
  if (arguments.weightStep != NO_STEP) {
    changeWeights(weights, k, column.inputs, error);
  }
}
