#pragma once
#include "currents.cuh"
#include "search.cuh"

/** A synapse in the lists of the presynaptic neurons. */
struct Synapse {
  /** Postsynaptic neuron in its block, times 4, plus the current: 0 to 2, see Currents. */
  unsigned target;
  /** Index of the weight, among the plastic or the static ones. */
  unsigned weight;
};

constexpr int PLASTIC = 2;

/**
 * The synapses onto a range of neurons, which blocks of threads share: block b has the neurons from b * neuronsPerBlock on. Each presynaptic
 * neuron has a list for each block, in the order in which charges are added.
 */
template <typename Real>
struct Synapses {
  /** Index of the first synapse: [presynaptic neuron][block]; a list ends where the next one begins. */
  const unsigned* begin;
  const Synapse* synapses;
  const Real* staticWeights;
  const Real* plasticWeights;
  int neuronsPerBlock;
  /** Length of the longest list. */
  int longestList;
  /** Number of spikes that are delivered together. */
  int spikesPerPass;
  /** Number of threads that deliver a spike: a power of two that divides the threads of a block, so that lists are about as long. */
  int threadsPerSpike;
  /** Whether plastic synapses deliver charge. */
  int plastic;
};

/**
 * Shared memory of a block during delivery. The charges that a neuron receives in a pass form a linked list in any order. Their numbers
 * ascend in the order in which they must be added: charge i of spike s has the number s * longestList + i. Links also have the current, in
 * their lowest two bits.
 */
template <typename Real>
struct Mail {
  static constexpr int END = 0x7FFFFFFF;

  Real* charge;
  int* next;
  /** First link of each neuron. */
  int* head;
  /** The spikes of this pass. */
  int* spikes;
  /** Spikes that the warps have counted. */
  int* counts;
  /** Whether the kernel goes on, see waitForBlocks. */
  int* goesOn;

  __device__ Mail(const Synapses<Real>& synapses, void* shared) {
    const int charges = synapses.longestList * synapses.spikesPerPass;
    charge = static_cast<Real*>(shared);
    next = reinterpret_cast<int*>(charge + charges);
    head = next + charges;
    spikes = head + synapses.neuronsPerBlock;
    counts = spikes + synapses.spikesPerPass;
    goesOn = counts + WORD;
    for (int i = threadIdx.x; i < synapses.neuronsPerBlock; i += blockDim.x) {
      head[i] = END;
    }
  }

  /** Removes the smallest link from a list, which must not be empty, and returns it. */
  __device__ int takeSmallest(int& first) const {
    int smallest = first;
    int beforeSmallest = END;
    for (int before = first, link = next[first >> 2]; link != END; before = link, link = next[link >> 2]) {
      if (link < smallest) {
        smallest = link;
        beforeSmallest = before;
      }
    }
    const int after = next[smallest >> 2];
    if (beforeSmallest == END) {
      first = after;
    } else {
      next[beforeSmallest >> 2] = after;
    }
    return smallest;
  }
};

/** Puts the charge of a spike into the lists of the neurons of this block. Several threads do so for a spike. */
template <typename Real>
__device__ void post(const Synapses<Real>& synapses, const Mail<Real>& mail, int spike) {
  const unsigned* begin = synapses.begin + size_t(mail.spikes[spike]) * gridDim.x + blockIdx.x;
  const unsigned first = begin[0];
  const unsigned end = begin[1];
  for (unsigned i = first + threadIdx.x % synapses.threadsPerSpike; i < end; i += synapses.threadsPerSpike) {
    const Synapse synapse = synapses.synapses[i];
    const int current = synapse.target & 3;
    if (current == PLASTIC && !synapses.plastic) {
      continue;
    }
    const int number = spike * synapses.longestList + int(i - first);
    mail.charge[number] = (current == PLASTIC ? synapses.plasticWeights : synapses.staticWeights)[synapse.weight];
    mail.next[number] = atomicExch(&mail.head[synapse.target >> 2], number << 2 | current);
  }
}

/**
 * Adds the charge of all spikes of a step to the neurons of this block. Each neuron receives it in ascending order of the presynaptic
 * neuron, so that the sum does not depend on threads and blocks. All threads of the block must call this.
 *
 * @param fired bitmap of the presynaptic neurons, of `words` words
 */
template <typename Real>
__device__ void deliver(
    const Synapses<Real>& synapses, const Currents<Real>& currents, const Mail<Real>& mail, const unsigned* fired, int words, int step) {
  const SpikeSearch search(fired, words);
  int total;
  const int before = search.countBefore(mail.counts, total);
  const int firstNeuron = blockIdx.x * synapses.neuronsPerBlock;
  for (int first = 0; first < total; first += synapses.spikesPerPass) {
    search.list(before - first, mail.spikes, synapses.spikesPerPass);
    __syncthreads();
    const int together = blockDim.x / synapses.threadsPerSpike;
    for (int i = threadIdx.x / synapses.threadsPerSpike; i < min(total - first, synapses.spikesPerPass); i += together) {
      post(synapses, mail, i);
    }
    __syncthreads();
    for (int i = threadIdx.x; i < synapses.neuronsPerBlock; i += blockDim.x) {
      for (int head = mail.head[i]; head != mail.END;) {
        const int link = mail.takeSmallest(head);
        currents.arriving(link & 3, step)[firstNeuron + i] += mail.charge[link >> 2];
      }
      mail.head[i] = mail.END;
    }
  }
}

/** Delivers the spikes of some steps, at most one synaptic delay. All threads of the block must call this. */
template <typename Real>
__device__ void deliverAll(
    const Synapses<Real>& synapses, const Currents<Real>& currents, const Mail<Real>& mail, const SpikeHistory& spikes, int first, int last) {
  for (int step = first; step <= last; step++) {
    deliver(synapses, currents, mail, spikes.at(step), spikes.words, step);
    if (step < last) {
      __syncthreads();
    }
  }
}
