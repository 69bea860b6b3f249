#pragma once
#include "decay.cuh"
#include "divergence.cuh"

/** Leaky integrate-and-fire neurons. FloatLifKernel has the equation. */
template <typename Real>
struct LifCells {
  const Real* gain;
  const Real* threshold;
  double resetPotential;

  /** Integrates one step of a neuron that is not refractory. Returns whether it fires. */
  __device__ bool advance(int i, Real input, Real& v) const {
    v = fma(gain[i], input - v, v);
    return v > threshold[i];
  }

  /** Resets a neuron that has fired. */
  __device__ void reset(int, int, Real& v) const { v = Real(resetPotential); }

  /** Ends the decay of the state besides the potential. */
  __device__ void endDecays(int) const {}
};

/** Generalised leaky integrate-and-fire neurons. FloatGlifKernel has the equations. */
template <typename Real>
struct GlifCells {
  const Real* gain;
  const Real* conductance;
  const Real* resting;
  const Real* threshold;
  const Real* resetOffset;
  const Real* resetFactor;
  /** Constants and states of the adapting parts of the threshold. */
  const Real* spikeLeak;
  const Real* spikeJump;
  const Real* coupling;
  const Real* voltageLeak;
  Real* spikeThreshold;
  Real* voltageThreshold;
  /** Constants and states of the after-spike currents: [current][neuron]. */
  const Real* currentLeak;
  const Real* currentFactor;
  const Real* currentJump;
  Real* afterSpike;
  /** The first number that a reset makes too large. Its place is twice the neuron, plus 1 for an after-spike current. */
  unsigned long long* divergence;
  int currents;
  int neurons;
  int adapting;

  __device__ bool advance(int i, Real input, Real& v) const {
    Real total = input;
    for (int at = i; at < currents * neurons; at += neurons) {
      Real current = fma(currentLeak[at], afterSpike[at], afterSpike[at]);
      afterSpike[at] = current;
      total += current;
    }
    v = fma(gain[i], fma(-conductance[i], v - resting[i], total), v);
    if (!adapting) {
      return v > threshold[i];
    }
    Real s = fma(spikeLeak[i], spikeThreshold[i], spikeThreshold[i]);
    Real t = fma(coupling[i], v, fma(voltageLeak[i], voltageThreshold[i], voltageThreshold[i]));
    spikeThreshold[i] = s;
    voltageThreshold[i] = t;
    return v > (threshold[i] + s) + t;
  }

  __device__ void reset(int step, int i, Real& v) const {
    v = fma(resetFactor[i], v, resetOffset[i]);
    check(step, 2 * i, v);
    spikeThreshold[i] += spikeJump[i];
#pragma unroll 1
    for (int at = i; at < currents * neurons; at += neurons) {
      afterSpike[at] = fma(currentFactor[at], afterSpike[at], currentJump[at]);
      check(step, 2 * i + 1, afterSpike[at]);
    }
  }

  __device__ void endDecays(int i) const {
    endDecay(spikeThreshold[i]);
    endDecay(voltageThreshold[i]);
#pragma unroll 1
    for (int at = i; at < currents * neurons; at += neurons) {
      endDecay(afterSpike[at]);
    }
  }

  /** CellFaults has the same limit. */
  __device__ void check(int step, int place, Real number) const {
    if (!(fabs(double(number)) <= 1e15)) {
      reportDivergence(divergence, step, place, number);
    }
  }
};
