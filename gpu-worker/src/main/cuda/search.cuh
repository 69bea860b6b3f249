#pragma once
#include "spikes.cuh"

/** Sum of a number over the lanes of the warp up to this one. */
__device__ inline int sumUpToLane(int number) {
  for (int distance = 1; distance < WORD; distance *= 2) {
    const int other = __shfl_up_sync(~0u, number, distance);
    number += int(threadIdx.x % WORD) >= distance ? other : 0;
  }
  return number;
}

/** The part of a bitmap in which a warp looks for spikes: successive words, which it reads 32 at a time. */
struct SpikeSearch {
  const unsigned* fired;
  int begin;
  int end;

  /** Divides a bitmap among the warps of the block. */
  __device__ SpikeSearch(const unsigned* fired, int words) : fired(fired) {
    const int wordsPerWarp = (words + blockDim.x - 1) / blockDim.x * WORD;
    begin = min(int(threadIdx.x) / WORD * wordsPerWarp, words);
    end = min(begin + wordsPerWarp, words);
  }

  /** Counts the spikes that warps before this one find; `total` is what all find. All threads of the block must call this. */
  __device__ int countBefore(int* counts, int& total) const {
    int count = 0;
    for (int index = begin + threadIdx.x % WORD; index < end; index += WORD) {
      count += __popc(fired[index]);
    }
    count = sumUpToLane(count);
    if (threadIdx.x % WORD == WORD - 1) {
      counts[threadIdx.x / WORD] = count;
    }
    __syncthreads();
    const int ofWarp = threadIdx.x % WORD < blockDim.x / WORD ? counts[threadIdx.x % WORD] : 0;
    const int upToWarp = sumUpToLane(ofWarp);
    total = __shfl_sync(~0u, upToWarp, WORD - 1);
    return __shfl_sync(~0u, upToWarp - ofWarp, threadIdx.x / WORD);
  }

  /** Writes the neurons that fired, ascending. The first one has the place `place`; places below zero and from `count` on are left out. */
  __device__ void list(int place, int* neurons, int count) const {
    for (int row = begin; row < end && place < count; row += WORD) {
      const int index = row + threadIdx.x % WORD;
      const unsigned word = index < end ? fired[index] : 0;
      if (__any_sync(~0u, word != 0)) {
        const int spikes = sumUpToLane(__popc(word));
        int next = place + spikes - __popc(word);
        for (unsigned bits = word; bits != 0; bits &= bits - 1, next++) {
          if (next >= 0 && next < count) {
            neurons[next] = index * WORD + __ffs(bits) - 1;
          }
        }
        place += __shfl_sync(~0u, spikes, WORD - 1);
      }
    }
  }
};
