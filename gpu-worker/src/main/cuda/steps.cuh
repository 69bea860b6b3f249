#pragma once
#include "cells.cuh"
#include "correlation.cuh"
#include "delivery.cuh"
#include "equations.cuh"
#include "exchange.cuh"
#include "normal.cuh"
#include "perturbation.cuh"

/** White noise. Either a counter gives its numbers, or the host does, one for each step and neuron. */
template <typename Real>
struct Noise {
  /** One for each neuron; null without noise. */
  const Real* amplitude;
  /** Numbers of the host, from the first step of the launch on; null if the counter gives them. */
  const Real* numbers;
  /** The table from which the counter chooses the numbers; null if they are computed. */
  const Real* table;
  NoiseCounter counter;
  /** 0: the noise is added to the potential. 1: it is a current. 2: it is a current that errors and measurements leave out. */
  int current;
  /** Number of the first neuron of the range in the network. */
  int firstNeuron;
};

/** External stimulus, with a row of all neurons for each step from `first` to `last`. */
template <typename Real>
struct Stimulus {
  const Real* rows;
  int first;
  int last;
};

template <typename Real, typename Cells>
struct StepArguments {
  Cells cells;
  Currents<Real> currents;
  Noise<Real> noise;
  Stimulus<Real> stimulus;
  Guidance<Real> guidance;
  Perturbation perturbation;
  Samples<Real> samples;
  Synapses<Real> synapses;
  /** Where the neurons of the range that fire are written. */
  SpikeHistory fired;
  /** Spikes of all presynaptic neurons; the same as `fired` if the range is the whole network. */
  SpikeHistory spikes;
  /** Spikes of the feed-forward neurons, which the host has drawn ahead. They become the last words of `spikes`. */
  SpikeHistory feedForward;
  Exchange exchange;
  Real* potentials;
  /** Last refractory step of each neuron. */
  int* refractoryUntil;
  int* spikeCounts;
  /** Potentials in the last step, before the reset. */
  Real* potentialsBeforeReset;
  int refractorySteps;
  int first;
  int last;
  /** Whether the spikes are delivered here, and not by the host. */
  int delivers;
};

/** Simulates a step of one neuron. Returns whether others receive a spike from it. */
template <typename Real, typename Cells>
__device__ bool advance(const StepArguments<Real, Cells>& a, int step, int i) {
  const int neurons = a.currents.neurons;
  Real v = a.potentials[i];
  if (step == 1) {
    a.cells.begin(i, v);
  }
  if (decayEndsIn(step)) {
    endDecay(a.currents.ue[i]);
    endDecay(a.currents.ui[i]);
    endDecay(a.currents.up[i]);
    a.cells.endDecays(i, v);
  }
  Real noiseCurrent = 0;
  if (a.noise.amplitude != nullptr) {
    const Real number = a.noise.numbers != nullptr ? a.noise.numbers[size_t(step - a.first) * neurons + i]
                        : a.noise.table != nullptr ? tableNumber(a.noise.table, a.noise.counter, step, a.noise.firstNeuron + i)
                                                   : normalNumber(a.noise.counter, step, a.noise.firstNeuron + i, Real());
    if (a.noise.current) {
      noiseCurrent = a.noise.amplitude[i] * number;
      a.currents.noise[i] = a.noise.current == 1 ? noiseCurrent : 0;
    } else {
      v = fma(a.noise.amplitude[i], number, v);
    }
  }
  Real external = a.currents.external[i];
  if (step >= a.stimulus.first && step <= a.stimulus.last) {
    external += a.stimulus.rows[size_t(step - a.stimulus.first) * neurons + i];
  }
  external = a.perturbation.driven(step, i, external);
  const Real current = a.currents.advance(step, i, noiseCurrent);
  const Real input = a.guidance.guided(a.perturbation, step, i, current, external) + current;
  a.samples.add(a.currents, step, i);
  const bool fires = a.cells.advance(step, i, step <= a.refractoryUntil[i], input, v);
  if (step == a.last) {
    a.potentialsBeforeReset[i] = v;
  }
  const bool sends = fires && !a.perturbation.silences(step, i);
  if (fires) {
    a.cells.reset(step, i, v);
    a.refractoryUntil[i] = step + a.refractorySteps;
    a.spikeCounts[i] += sends;
  }
  a.potentials[i] = v;
  return sends;
}

/** Copies the feed-forward spikes of a launch to the bitmaps of all neurons. The first exchange makes them visible to all blocks. */
__device__ inline void addFeedForward(const SpikeHistory& drawn, const SpikeHistory& all, int first, int last) {
#pragma unroll 1
  for (int i = blockIdx.x * blockDim.x + threadIdx.x; i < (last - first + 1) * drawn.words; i += gridDim.x * blockDim.x) {
    const int step = first + i / drawn.words;
    all.at(step)[all.words - drawn.words + i % drawn.words] = drawn.at(step)[i % drawn.words];
  }
}

/**
 * Simulates some steps. Each thread computes the same neurons in all of them, so that only spikes pass between threads. They are exchanged
 * once in every synaptic delay.
 *
 * @tparam ALONE whether this block has the whole network
 * @param shared the shared memory for the delivery of spikes
 */
template <bool ALONE, typename Real, typename Cells>
__device__ void simulateSteps(const StepArguments<Real, Cells>& a, void* shared) {
  const Mail<Real> mail(a.synapses, shared);
  const int begin = blockIdx.x * a.synapses.neuronsPerBlock;
  const int end = min(begin + a.synapses.neuronsPerBlock, (a.currents.neurons + WORD - 1) / WORD * WORD);
  const int networkWords = a.spikes.words - a.feedForward.words;
  if (a.delivers) {
    addFeedForward(a.feedForward, a.spikes, a.first, a.last);
  }
  int undelivered = a.first;
  for (int step = a.first, round = 1; step <= a.last; step++) {
    unsigned* fired = a.fired.at(step);
    for (int i = begin + threadIdx.x; i < end; i += blockDim.x) {
      const bool sends = i < a.currents.neurons && advance(a, step, i);
      const unsigned word = __ballot_sync(~0u, sends);
      if (i % WORD == 0) {
        fired[i / WORD] = word;
      }
    }
    if (a.delivers && (step % a.currents.delay == 0 || step == a.last)) {
      if (ALONE) {
        __syncthreads();
      } else if (!a.exchange.complete(a.fired, a.spikes, networkWords, undelivered, step, round++, mail.goesOn)) {
        return;
      }
      deliverAll(a.synapses, a.currents, mail, a.spikes, undelivered, step);
      undelivered = step + 1;
    }
  }
}

/** Simulates some steps with any number of blocks, and with the state in global memory. */
template <typename Real, typename Cells>
__device__ void simulate(const StepArguments<Real, Cells>& a) {
  extern __shared__ double shared[];
  simulateSteps<false>(a, shared);
}

/** Copies the state of the neurons that this thread computes, and to which it alone adds charge. */
template <typename Real, typename Cells>
__device__ void copyState(const StepArguments<Real, Cells>& from, const StepArguments<Real, Cells>& to) {
  const int neurons = from.currents.neurons;
#pragma unroll 1
  for (int i = threadIdx.x; i < neurons; i += blockDim.x) {
    to.potentials[i] = from.potentials[i];
    to.refractoryUntil[i] = from.refractoryUntil[i];
    to.currents.ue[i] = from.currents.ue[i];
    to.currents.ui[i] = from.currents.ui[i];
    to.currents.up[i] = from.currents.up[i];
#pragma unroll 1
    for (int at = i; at < 3 * from.currents.delay * neurons; at += neurons) {
      to.currents.charge[at] = from.currents.charge[at];
    }
  }
}

/** Simulates some steps of a whole network in one block, which keeps the state in its shared memory meanwhile. BlockMemory has its size. */
template <typename Real, typename Cells>
__device__ void simulateAlone(const StepArguments<Real, Cells>& global) {
  extern __shared__ double shared[];
  const int size = global.synapses.neuronsPerBlock;
  StepArguments<Real, Cells> a = global;
  a.refractoryUntil = reinterpret_cast<int*>(shared);
  a.potentials = reinterpret_cast<Real*>(a.refractoryUntil + size);
  a.currents.ue = a.potentials + size;
  a.currents.ui = a.currents.ue + size;
  a.currents.up = a.currents.ui + size;
  a.currents.charge = a.currents.up + size;
  copyState(global, a);
  simulateSteps<true>(a, a.currents.charge + 3 * a.currents.delay * size);
  copyState(a, global);
}

template <typename Real>
struct DeliveryArguments {
  Synapses<Real> synapses;
  Currents<Real> currents;
  SpikeHistory spikes;
  int first;
  int last;
};

/** Delivers the spikes of some steps that the host has collected from all ranges. */
template <typename Real>
__device__ void deliverSteps(const DeliveryArguments<Real>& a) {
  extern __shared__ double shared[];
  deliverAll(a.synapses, a.currents, Mail<Real>(a.synapses, shared), a.spikes, a.first, a.last);
}
