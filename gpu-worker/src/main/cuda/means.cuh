#pragma once

template <typename Real>
struct MeanArguments {
  const Real* ue;
  const Real* ui;
  const Real* noise;
  const Real* up;
  /** The first sample of each neuron, and the sum of the differences from it. */
  double* firstSamples;
  double* sums;
  /** Receives the samples of the first `recorded` neurons. */
  Real* row;
  int neurons;
  int recorded;
  /** Whether this is the first sample. */
  int first;
};

/** Samples the total currents after a step, see MeanCurrentObserver. A thread computes one neuron. */
template <typename Real>
__device__ void addToMeans(const MeanArguments<Real>& a) {
  const int i = blockIdx.x * blockDim.x + threadIdx.x;
  if (i >= a.neurons) {
    return;
  }
  const Real sample = ((a.ue[i] + a.ui[i]) + a.noise[i]) + a.up[i];
  if (a.first) {
    a.firstSamples[i] = double(sample);
  }
  a.sums[i] += double(sample) - a.firstSamples[i];
  if (i < a.recorded) {
    a.row[i] = sample;
  }
}
