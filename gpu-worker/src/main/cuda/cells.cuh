#pragma once
#include "decay.cuh"
#include "divergence.cuh"

/** Leaky integrate-and-fire neurons. FloatLifKernel has the equation. All cells have these functions; their caller keeps the potential. */
template <typename Real>
struct LifCells {
  const Real* gain;
  const Real* threshold;
  double resetPotential;

  /** The cells with the state of one of several trials. */
  __device__ LifCells ofTrial(int) const { return *this; }

  /** Sets the state of a neuron before step 1, given its initial potential. */
  __device__ void begin(int, Real&) const {}

  /** Sets the negligible numbers of the state to zero, in the steps that decayEndsIn names. */
  __device__ void endDecays(int, Real& v) const { endDecay(v); }

  /** Integrates one step of a neuron. Returns whether it fires. */
  __device__ bool advance(int, int i, bool refractory, Real input, Real& v) const {
    if (refractory) {
      return false;
    }
    v = fma(gain[i], input - v, v);
    return v > threshold[i];
  }

  /** Resets a neuron that has fired. */
  __device__ void reset(int, int, Real& v) const { v = Real(resetPotential); }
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
  /** Constants of the adapting parts of the threshold. */
  const Real* spikeLeak;
  const Real* spikeJump;
  const Real* coupling;
  const Real* voltageLeak;
  /** Constants of the after-spike currents: [current][neuron]. */
  const Real* currentLeak;
  const Real* currentFactor;
  const Real* currentJump;
  /** Both adapting parts of the threshold, and the after-spike currents: [trial][number][neuron]. */
  Real* state;
  /** The first number of each trial that a reset makes too large. Its place is twice the neuron, plus 1 for an after-spike current. */
  unsigned long long* divergence;
  int currents;
  int neurons;
  int adapting;

  __device__ Real& spikeThreshold(int i) const { return state[i]; }
  __device__ Real& voltageThreshold(int i) const { return state[neurons + i]; }
  __device__ Real& afterSpike(int at) const { return state[2 * neurons + at]; }

  __device__ GlifCells ofTrial(int trial) const {
    GlifCells cells = *this;
    cells.state += size_t(trial) * (2 + currents) * neurons;
    cells.divergence += trial;
    return cells;
  }

  __device__ void begin(int i, Real&) const {
#pragma unroll 1
    for (int at = i; at < (2 + currents) * neurons; at += neurons) {
      state[at] = 0;
    }
  }

  __device__ void endDecays(int i, Real& v) const {
    endDecay(v);
#pragma unroll 1
    for (int at = i; at < (2 + currents) * neurons; at += neurons) {
      endDecay(state[at]);
    }
  }

  __device__ bool advance(int, int i, bool refractory, Real input, Real& v) const {
    if (refractory) {
      return false;
    }
    Real total = input;
    for (int at = i; at < currents * neurons; at += neurons) {
      Real current = fma(currentLeak[at], afterSpike(at), afterSpike(at));
      afterSpike(at) = current;
      total += current;
    }
    v = fma(gain[i], fma(-conductance[i], v - resting[i], total), v);
    if (!adapting) {
      return v > threshold[i];
    }
    Real s = fma(spikeLeak[i], spikeThreshold(i), spikeThreshold(i));
    Real t = fma(coupling[i], v, fma(voltageLeak[i], voltageThreshold(i), voltageThreshold(i)));
    spikeThreshold(i) = s;
    voltageThreshold(i) = t;
    return v > (threshold[i] + s) + t;
  }

  __device__ void reset(int step, int i, Real& v) const {
    v = fma(resetFactor[i], v, resetOffset[i]);
    check(step, 2 * i, v);
    spikeThreshold(i) += spikeJump[i];
#pragma unroll 1
    for (int at = i; at < currents * neurons; at += neurons) {
      afterSpike(at) = fma(currentFactor[at], afterSpike(at), currentJump[at]);
      check(step, 2 * i + 1, afterSpike(at));
    }
  }

  __device__ void check(int step, int place, Real number) const {
    if (!(fabs(double(number)) <= MAX_VALUE)) {
      reportDivergence(divergence, step, place, number);
    }
  }
};
