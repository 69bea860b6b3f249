#pragma once
#include "spikes.cuh"

/** A change to some neurons in the steps from `first` to `last`. NeuronPerturbation describes it. */
struct Perturbation {
  /** Current that is added to the external input of each neuron. */
  const double* drive;
  /** Bitmaps of the neurons whose spikes are left out, and of those that see their target. */
  const unsigned* silenced;
  const unsigned* held;
  /** Factors of the drive over time: [row][column]; null if the drive is constant. */
  const double* factors;
  /** Index of the first factor of each step from `first` on, and the column of each neuron. */
  const int* rows;
  const int* columns;
  int first;
  int last;

  __device__ bool acts(int step) const { return step >= first && step <= last; }

  __device__ bool silences(int step, int i) const { return acts(step) && isSet(silenced, i); }

  __device__ bool holds(int step, int i) const { return acts(step) && isSet(held, i); }

  /** Adds the drive of a neuron in a step to its external input. */
  template <typename Real>
  __device__ Real driven(int step, int i, Real external) const {
    if (!acts(step)) {
      return external;
    }
    const double current = drive[i];
    return external + Real(factors == nullptr || current == 0 ? current : current * factors[rows[step - first] + columns[i]]);
  }
};

/** What neurons see in place of their synaptic current in guided loops, and while they are held. FloatGuidanceKernel has the equation. */
template <typename Real>
struct Guidance {
  /** Part of the target that each neuron sees unless it is held; null: none. */
  const Real* share;
  /** Target of each neuron in the present steps. */
  const Real* target;
  /** The first step after the stimulus; beyond the trial if no neuron is guided or held. */
  int first;

  /** Adds to the external input of a neuron what brings its synaptic current nearer to its target. */
  __device__ Real guided(const Perturbation& perturbation, int step, int i, Real current, Real external) const {
    if (step < first) {
      return external;
    }
    const Real part = perturbation.holds(step, i) ? 1 : share == nullptr ? 0 : share[i];
    if (part == 0) {
      return external;
    }
    return fma(part, (isnan(target[i]) ? 0 : target[i]) - current, external); // a neuron without a target is held at 0
  }
};
