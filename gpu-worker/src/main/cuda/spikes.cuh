#pragma once

/** Neurons in a word of a bitmap. */
constexpr int WORD = 32;

/** Whether the bit of neuron i is set in a bitmap. */
__device__ inline bool isSet(const unsigned* bitmap, int i) { return bitmap[i / WORD] >> i % WORD & 1; }

/** Who fired in the last steps: a ring of bitmaps, one for each step. Bit i % 32 of word i / 32 stands for neuron i. */
struct SpikeHistory {
  unsigned* bits;
  /** Words of a bitmap, and steps in the ring. */
  int words;
  int steps;

  __device__ unsigned* at(int step) const { return bits + size_t(step % steps) * words; }

  __device__ bool fired(int step, int neuron) const { return isSet(at(step), neuron); }
};
