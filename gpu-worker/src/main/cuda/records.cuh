// What the host gets of simulated trials. TrialReducer computes the same on processors.
#pragma once
#include "batch.cuh"

/** The sums of samples that belong to a row, from `first` to `end - 1`, and the number of these samples. */
struct RowWindow {
  int first;
  int end;
  int samples;
};

template <typename Real>
struct AveragingArguments {
  const Trial<Real>* trials;
  TrialLayout layout;
  const RowWindow* windows;
};

/** The averages and the targets of one neuron in some rows. */
template <typename Real>
struct Series {
  const double* averages;
  const Real* targets;
  /** Null: all rows. */
  const int* rows;
  int length;
  int neurons;

  __device__ size_t place(int index) const { return size_t(rows == nullptr ? index : rows[index]) * neurons; }
  __device__ double x(int index) const { return averages[place(index)]; }
  __device__ double y(int index) const { return targets[place(index)]; }

  /** See TargetCorrelation. */
  __device__ double correlation() const {
    double sumX = 0;
    double sumY = 0;
    bool variesX = false;
    bool variesY = false;
#pragma unroll 2
    for (int i = 0; i < length; i++) {
      sumX += x(i);
      sumY += y(i);
      variesX |= x(i) != x(0);
      variesY |= y(i) != y(0);
    }
    double xy = 0;
    double xx = 0;
    double yy = 0;
#pragma unroll 2
    for (int i = 0; i < length; i++) {
      const double dx = x(i) - sumX / length;
      const double dy = y(i) - sumY / length;
      xy += dx * dy;
      xx += dx * dx;
      yy += dy * dy;
    }
    const double r = xy / sqrt(xx * yy);
    return variesX && variesY && !isnan(r) ? fmin(1.0, fmax(-1.0, r)) : __longlong_as_double(0x7FF8000000000000);
  }
};

/** Adds a number times a power of two to a sum in fixed point. It is rounded as by Math.round of Java. */
__device__ inline void addScaled(unsigned long long* sum, double number, int exponent) {
  const double scaled = ldexp(number, exponent);
  const double below = floor(scaled);
  if (!isnan(scaled)) {
    atomicAdd(sum, (unsigned long long) (__double2ll_rd(below) + (scaled - below >= 0.5)));
  }
}

/** Adds a neuron to the ConditionSums: a row of all neurons for each row of currents, then for correlations, their number, and squares. */
template <typename Real>
__device__ void addToSums(const Probes<Real>& probes, const Series<Real>& series, int neuron) {
  unsigned long long* sums = probes.sums + neuron;
  double squares = 0;
#pragma unroll 1
  for (int row = 0; row < series.length; row++, sums += series.neurons) {
    const double error = series.x(row) - series.y(row);
    squares += error * error;
    addScaled(sums, series.x(row), probes.currentExponent);
  }
  const double correlation = series.correlation();
  addScaled(sums, correlation, 40);
  atomicAdd(sums + series.neurons, isnan(correlation) ? 0ull : 1ull);
  addScaled(sums + 2 * series.neurons, squares, probes.squareExponent);
}

/** Averages the correlated current over the window of each row, and reduces the averages as the probes say. A block computes one trial. */
template <typename Real>
__device__ void reduceCurrents(const AveragingArguments<Real>& a) {
  const TrialArrays<Real> arrays = a.trials[blockIdx.x].arrays;
  const Probes<Real> probes = a.trials[blockIdx.x].probes;
  const int neurons = a.layout.neurons;
  if (!probes.needsAverages) {
    return;
  }
#pragma unroll 1
  for (int i = threadIdx.x; i < neurons; i += blockDim.x) {
#pragma unroll 1
    for (int row = 0; row < a.layout.rows; row++) {
      const RowWindow window = a.windows[row];
      double sum = 0;
      for (int part = window.first; part < window.end; part++) {
        sum += arrays.currentSums[size_t(part) * neurons + i];
      }
      arrays.averages[size_t(row) * neurons + i] = sum / window.samples;
    }
    const int* rows = probes.periods;
#pragma unroll 1
    for (int period = 0; period < probes.periodCount; period++, rows += 1 + rows[0]) {
      arrays.correlations[size_t(period) * neurons + i] =
          Series<Real>{arrays.averages + i, probes.targets + i, rows + 1, rows[0], neurons}.correlation();
    }
    if (probes.sums != nullptr) {
      addToSums(probes, {arrays.averages + i, probes.targets + i, nullptr, a.layout.rows, neurons}, i);
    }
  }
  __syncthreads();
#pragma unroll 1
  for (int at = threadIdx.x; at < a.layout.rows * probes.averagedCount; at += blockDim.x) {
    const double* row = arrays.averages + size_t(at / probes.averagedCount) * neurons;
    arrays.keptAverages[at] = float(row[probes.averaged[at % probes.averagedCount]]);
  }
}

template <typename Real>
struct ListingArguments {
  const Trial<Real>* trials;
  TrialLayout layout;
  /** For each warp, the index of its first spike in the lists. If the lists are null, the number of its spikes is written there. */
  int* places;
  int* steps;
  int* neurons;
};

/**
 * Counts or lists the spikes of trials. A block computes one trial. The first half of its warps divides the steps among them for the
 * neurons of the network, and the second half for the feed-forward neurons.
 */
template <typename Real>
__device__ void listSpikes(const ListingArguments<Real>& a) {
  const Trial<Real>& trial = a.trials[blockIdx.x];
  const int parts = blockDim.x / WARP / 2;
  const int warp = threadIdx.x / WARP;
  const bool ofInputs = warp >= parts;
  const int firstWord = ofInputs ? a.layout.firstInputWord : 0;
  const int endWord = ofInputs ? (trial.probes.inputSpikes ? a.layout.words : 0) : a.layout.firstInputWord;
  const int renumbering = ofInputs ? a.layout.neurons - firstWord * LONG_WORD : 0;
  const int length = (a.layout.steps + parts - 1) / parts;
  const bool writes = threadIdx.x % WARP == 0;
  int* place = a.places + blockIdx.x * 2 * parts + warp;
  int next = a.steps == nullptr ? 0 : *place;
#pragma unroll 1
  for (int step = warp % parts * length + 1; step <= min((warp % parts + 1) * length, a.layout.steps); step++) {
#pragma unroll 1
    for (int word = firstWord; word < endWord; word += WARP) {
      WarpBits bits(trial.spikes(a.layout, step), word, endWord);
      for (int neuron = bits.take(); neuron >= 0; neuron = bits.take(), next++) {
        if (writes && a.steps != nullptr) {
          a.steps[next] = step;
          a.neurons[next] = neuron + renumbering;
        }
      }
    }
  }
  if (writes && a.steps == nullptr) {
    *place = next;
  }
}
