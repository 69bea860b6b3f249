// Trials of a small network that run together, each in one block of threads. The package io.entrain.gpu.batch writes these structures.
#pragma once
#include "normal.cuh"
#include "perturbation.cuh"

/** Threads of a warp. */
constexpr int WARP = 32;

/** Bits of the words in which a warp reads a bitmap. */
constexpr int LONG_WORD = 64;

/** The sizes of a network and of its trials. */
struct TrialLayout {
  int neurons;
  int inputs;
  /** Long words of the bitmap of a step, and the first of them that belongs to the feed-forward neurons. */
  int words;
  int firstInputWord;
  int steps;
  /** Rows of the targets. */
  int rows;
};

/** The model of the currents that vary between trials, see TrialCurrents and FluctuatingCurrents. */
struct CurrentModel {
  /** Keys of the constant parts, and of the fluctuating private part. */
  unsigned long long sharedKey;
  unsigned long long privateKey;
  unsigned long long fluctuationKey;
  /** The number of each group, and the key of its fluctuating factors. */
  const int* groups;
  const unsigned long long* groupKeys;
  /** For each neuron: the index of its group, its loadings as [factor][neuron], its private deviation, and the limit of its current. */
  const int* groupOfNeuron;
  const double* loadings;
  const double* privateDeviations;
  const double* limits;
  double constantAmplitude;
  /** The processes of the fluctuations: their standard deviation, and their decay and innovation from row to row. */
  float amplitude;
  float decay;
  float innovation;
  int groupCount;
  int factors;
  /** Rows of the fluctuations; 0 if the currents are constant. */
  int rows;
};

/** The rates of a feed-forward neuron in Hz, from the first row in which it fires to the last one. All rates follow these structures. */
struct RatePeriod {
  int firstRow;
  int rows;
  /** The index of its first rate, if structures and rates are taken as one array of doubles. */
  long long index;
};

/** The memory of one trial, in the order of TrialArray. */
template <typename Real>
struct TrialArrays {
  /** A bitmap for each step from 1 on: the neurons whose spikes others receive. */
  unsigned long long* spikes;
  Real* initialPotentials;
  /** External input without stimulus and drive: [row of the fluctuations][neuron]. */
  Real* external;
  /** Factors of the trial currents: [group][factor] for the constant parts, and [row][group][factor] for the others. */
  double* constantFactors;
  float* fluctuatingFactors;
  /** The state of the neurons between two launches, see Neuron::transfer. */
  double* suspended;
  /** Sums of successive samples of the correlated current that belong to the same rows, and the averages of the rows: [...][neuron]. */
  double* currentSums;
  double* averages;
  /** The results, as in SimulatedTrial. */
  float* keptAverages;
  double* correlations;
  Real* samples;
};

/** Samples of the state, see Probes.Sampling. */
struct Sampling {
  /** 0 for the potential, 1 for the total current, 2 for the plastic one. */
  const int* quantities;
  /** The first column of each neuron, and for each column the next one of the same neuron; -1 if there is none. */
  const int* firstColumn;
  const int* nextColumn;
  int quantityCount;
  int columns;
  int firstStep;
  int interval;
  int times;
  int padding;

  /** The first step with a sample from this one on; 0 if there is none. */
  __device__ int nextStep(int step) const {
    const int time = step <= firstStep ? 0 : (step - firstStep + interval - 1) / interval;
    return time < times ? firstStep + time * interval : 0;
  }
};

/** What is kept of a trial besides its spikes, see Probes. */
template <typename Real>
struct Probes {
  Sampling sampling;
  /** The targets with which the averages are compared: [row][neuron]. */
  const Real* targets;
  /** The sums of the condition, see addToSums; null if the trial is not added. */
  unsigned long long* sums;
  const int* averaged;
  /** For each period, the number of its rows and then these rows. */
  const int* periods;
  int averagedCount;
  int periodCount;
  int currentExponent;
  int squareExponent;
  int needsAverages;
  int inputSpikes;
};

/** A trial, see TrialDefinition. Tables have the form [row][neuron]. */
template <typename Real>
struct Trial {
  TrialArrays<Real> arrays;
  Probes<Real> probes;
  Perturbation perturbation;
  /** One number for each feed-forward neuron, which is not 0 if the perturbation silences it; null if it silences none. */
  const int* silencedInputs;
  /** The targets of held neurons; null if none is held. */
  const Real* heldTargets;
  const Real* stimulus;
  const RatePeriod* rates;
  /** Null without trial currents. */
  const CurrentModel* currents;
  unsigned long long potentialsKey;
  unsigned long long inputKey;
  unsigned long long noiseKey;
  int number;
  int currentsNumber;
  int currentsSign;
  int noiseFromTable;
  /** Whether the perturbation adds a current to any neuron. */
  int drives;

  __device__ unsigned long long* spikes(const TrialLayout& layout, int step) const {
    return arrays.spikes + size_t(step - 1) * layout.words;
  }
};

/** Sets some bits of a bitmap, from that of a neuron on. They must lie in one word of 32 bits. */
__device__ inline void addSpikes(unsigned long long* bitmap, unsigned neuron, unsigned bits) {
  atomicOr(reinterpret_cast<unsigned*>(bitmap) + neuron / WORD, bits << neuron % WORD);
}

/** The set bits of up to 32 long words, which the threads of a warp take together in ascending order. */
struct WarpBits {
  unsigned long long own;
  int ownFirst;

  /** Reads the words from `first` on that come before `end`. */
  __device__ WarpBits(const unsigned long long* bitmap, int first, int end) {
    const int word = first + threadIdx.x % WARP;
    own = word < end ? bitmap[word] : 0;
    ownFirst = word * LONG_WORD;
  }

  __device__ bool any() const { return __any_sync(~0u, own != 0); }

  /** Removes the lowest bit and returns its number in the bitmap; -1 if there is none. */
  __device__ int take() {
    const unsigned lanes = __ballot_sync(~0u, own != 0);
    if (lanes == 0) {
      return -1;
    }
    const int lane = __ffs(lanes) - 1;
    const int number = __shfl_sync(~0u, ownFirst + __ffsll(own) - 1, lane);
    own &= own - (threadIdx.x % WARP == lane);
    return number;
  }
};
