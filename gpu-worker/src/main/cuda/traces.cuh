#pragma once
#include "spikes.cuh"

template <typename Real>
struct TraceArguments {
  Real* traces;
  /** For each presynaptic neuron: 1 - dt / tau_plas and 1 / tau_plas. */
  const double* decay;
  const double* gain;
  SpikeHistory spikes;
  int neurons;
  int delay;
  /** Step up to which the traces were updated, and step up to which they will be. */
  int reached;
  int step;
  /** Traces that replace those of the neurons from `firstFeedForward` on; null if there are none. */
  const Real* expected;
  int firstFeedForward;
};

/** An integer power by repeated squaring, in the order in which the processor multiplies. */
__device__ inline double power(double base, int exponent) {
  double result = 1;
  for (int left = exponent; left > 0; left >>= 1) {
    if (left & 1) {
      result *= base;
    }
    base *= base;
  }
  return result;
}

/**
 * Updates the spike traces r of all presynaptic neurons: they decay over the whole interval, then receive what remains of each spike that
 * arrived in it, oldest first. A thread updates one neuron.
 */
template <typename Real>
__device__ void updateTraces(const TraceArguments<Real>& arguments) {
  const int neuron = blockIdx.x * blockDim.x + threadIdx.x;
  if (neuron >= arguments.neurons) {
    return;
  }
  if (arguments.expected != nullptr && neuron >= arguments.firstFeedForward) {
    arguments.traces[neuron] = arguments.expected[neuron - arguments.firstFeedForward];
    return;
  }
  const double decay = arguments.decay[neuron];
  Real trace = arguments.traces[neuron] * Real(power(decay, arguments.step - arguments.reached));
  for (int spike = max(1, arguments.reached - arguments.delay); spike < arguments.step - arguments.delay; spike++) {
    if (arguments.spikes.fired(spike, neuron)) {
      trace += Real(arguments.gain[neuron] * power(decay, arguments.step - 1 - arguments.delay - spike));
    }
  }
  arguments.traces[neuron] = trace;
}
