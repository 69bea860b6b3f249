#pragma once
#include "grid.cuh"
#include "spikes.cuh"

/** A device that simulates a range of the network, as the others see it. Both pointers are to memory of the host. */
struct Peer {
  /** Spikes of the range in the last two synaptic delays. */
  SpikeHistory spikes;
  /** The last step of which all spikes are there. */
  unsigned* reached;
  /** First neuron of the range, a multiple of 16. */
  int firstNeuron;

  /** The spikes that word `word` of the bitmap of the whole network has from this device. */
  __device__ unsigned word(int step, int word) const {
    const unsigned* fired = spikes.at(step);
    const int own = word - firstNeuron / WORD;
    const int shift = firstNeuron % WORD;
    unsigned bits = own >= 0 && own < spikes.words ? fired[own] << shift : 0;
    if (shift > 0 && own > 0 && own <= spikes.words) {
      bits |= fired[own - 1] >> (WORD - shift);
    }
    return bits;
  }
};

/** How the blocks of all devices get the spikes of the whole network. */
struct Exchange {
  /** Number of arrivals of blocks in this launch; zero before it. */
  unsigned* arrived;
  WaitLimit limit;
  /** The devices that simulate the network, in ascending order of neuron; none if this one simulates all of it. */
  const Peer* peers;
  int count;
  /** Index of this device. */
  int own;

  /** Passes the spikes of some steps to the other devices and adds theirs. One block does so; returns false if the kernel must end. */
  __device__ bool withPeers(const SpikeHistory& fired, const SpikeHistory& all, int words, int first, int last, int* goesOn) const {
    const Peer& self = peers[own];
    for (int step = first; step <= last; step++) {
      for (int i = threadIdx.x; i < fired.words; i += blockDim.x) {
        self.spikes.at(step)[i] = fired.at(step)[i];
      }
    }
    __syncthreads();
    if (threadIdx.x == 0) {
      __threadfence_system();
      *static_cast<volatile unsigned*>(self.reached) = last;
      bool complete = true;
      for (int i = 0; i < count && complete; i++) {
        complete = waitForCount(peers[i].reached, last, limit, SILENT_DEVICE + i);
      }
      __threadfence_system();
      *goesOn = complete;
    }
    __syncthreads();
    if (!*goesOn) {
      return false;
    }
    for (int step = first; step <= last; step++) {
      for (int i = threadIdx.x; i < words; i += blockDim.x) {
        unsigned bits = 0;
        for (int peer = 0; peer < count; peer++) {
          bits |= peers[peer].word(step, i);
        }
        all.at(step)[i] = bits;
      }
    }
    return true;
  }

  /**
   * Waits until the spikes of some steps, at most one synaptic delay, are complete. All threads of all blocks must call this.
   *
   * @param fired spikes of the range that this device simulates
   * @param all spikes of the whole network; the same as `fired` if there are no other devices
   * @param words words of `all` without those of feed-forward neurons
   * @param round number of this call in the launch, from 1
   * @param goesOn in shared memory; overwritten
   * @return false if the kernel must end
   */
  __device__ bool complete(
      const SpikeHistory& fired, const SpikeHistory& all, int words, int first, int last, int round, int* goesOn) const {
    __syncthreads();
    if (count == 0 && gridDim.x == 1) {
      return true;
    }
    arrive(arrived);
    if (count == 0) {
      return waitForBlocks(arrived, round * gridDim.x, limit, goesOn);
    }
    // The first block arrives a second time when it has the spikes of all devices.
    const unsigned arrivals = round * (gridDim.x + 1);
    if (blockIdx.x == 0) {
      if (!waitForBlocks(arrived, arrivals - 1, limit, goesOn) || !withPeers(fired, all, words, first, last, goesOn)) {
        return false;
      }
      __syncthreads();
      arrive(arrived);
    }
    return waitForBlocks(arrived, arrivals, limit, goesOn);
  }
};
