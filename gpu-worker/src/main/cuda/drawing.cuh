// The inputs of trials that do not depend on the network. DrawnInputs draws the same numbers on processors.
#pragma once
#include "batch.cuh"

template <typename Real>
struct DrawingArguments {
  const Trial<Real>* trials;
  TrialLayout layout;
  /** An initial potential is a normal number times the spread, plus the centre. Null: the host has written the potentials. */
  const double* spreads;
  const double* centres;
  /** The constant external input of each neuron in the model. */
  const double* external;
  const float* normalTable;
  double dtMs;
  /** The last step before the feed-forward neurons begin to fire, the last one of the stimulus, and the steps of a row of rates. */
  int silentSteps;
  int stimOff;
  int stepsPerRow;
  /** Whether they fire regular spikes, and not Poisson spikes. */
  int regular;
};

/** A number of the sequence of a neuron or a group, see RandomStream.normals. */
__device__ inline double sequenceNumber(unsigned long long key, int owner, int trial, int index) {
  return normalNumber(NoiseCounter{key, trial, 0}, owner, index, double());
}

/** The number of a neuron in a step, see UniformField. */
__device__ inline double uniformNumber(unsigned long long key, int trial, int step, int neuron) {
  const RandomBlock block = philox<10>(key, neuron / 2, step, trial, 0);
  return double((long long) block.first(neuron & 1) << 21 | block.last(neuron & 1) >> 11) * 0x1p-53;
}

/** An Ornstein-Uhlenbeck process of the trial currents, see FluctuatingCurrents. */
template <typename Real>
struct Fluctuation {
  const Trial<Real>& trial;
  const float* normalTable;
  NoiseCounter counter;
  int number;
  unsigned signs = tableSigns(counter, number);
  float value = 0;

  /** Returns the value in a row. The rows must follow each other from 0 on. */
  __device__ float advance(int row) {
    const CurrentModel& model = *trial.currents;
    const float innovation = trial.currentsSign * (row == 0 ? model.amplitude : model.innovation);
    value = model.decay * value + innovation * tableNumber(normalTable, tablePlace(counter, row, number), signs, number);
    return value;
  }
};

/** Draws the factors of all groups of the trial currents. */
template <typename Real>
__device__ void drawFactors(const Trial<Real>& trial, const float* normalTable) {
  const CurrentModel& model = *trial.currents;
  const int count = model.groupCount * model.factors;
  for (int i = threadIdx.x; i < count; i += blockDim.x) {
    const int group = i / model.factors;
    const int factor = i % model.factors;
    trial.arrays.constantFactors[i] = sequenceNumber(model.sharedKey, model.groups[group], trial.currentsNumber, factor);
    Fluctuation<Real> process{trial, normalTable, {model.groupKeys[group], trial.currentsNumber, 0}, factor};
#pragma unroll 1
    for (int row = 0; row < model.rows; row++) {
      trial.arrays.fluctuatingFactors[size_t(row) * count + i] = process.advance(row);
    }
  }
}

/** The sum over the factors of the group of a neuron, each times its loading. */
template <typename Number>
__device__ Number sharedCurrent(const CurrentModel& model, const Number* factors, int neurons, int i) {
  const Number* ofGroup = factors + model.groupOfNeuron[i] * model.factors;
  Number sum = 0;
#pragma unroll 2
  for (int factor = 0; factor < model.factors; factor++) {
    sum += Number(model.loadings[factor * neurons + i]) * ofGroup[factor];
  }
  return sum;
}

/** Writes the external input of a neuron with its trial currents. It is rounded as in FloatExternalInput. */
template <typename Real>
__device__ void drawCurrents(const DrawingArguments<Real>& a, const Trial<Real>& trial, int i) {
  const CurrentModel& model = *trial.currents;
  const int neurons = a.layout.neurons;
  const double privatePart = model.privateDeviations[i] * sequenceNumber(model.privateKey, i, trial.currentsNumber, 0);
  const double constant =
      trial.currentsSign * (model.constantAmplitude * (sharedCurrent(model, trial.arrays.constantFactors, neurons, i) + privatePart));
  const Real rounded = Real(a.external[i] + constant);
  trial.arrays.external[i] = rounded;
  Fluctuation<Real> process{trial, a.normalTable, {model.fluctuationKey, trial.currentsNumber, 0}, i};
#pragma unroll 1
  for (int row = 0; row < model.rows; row++) {
    const float* factors = trial.arrays.fluctuatingFactors + size_t(row) * model.groupCount * model.factors;
    const double current = sharedCurrent(model, factors, neurons, i) + float(model.privateDeviations[i]) * process.advance(row);
    const double clipped = fmin(model.limits[i] - constant, fmax(-model.limits[i] - constant, current));
    trial.arrays.external[size_t(row) * neurons + i] = Real(rounded + clipped);
  }
}

/** Adds the spikes of a feed-forward neuron to the bitmaps, see RegularSpikes and PoissonSpikes. */
template <typename Real>
__device__ void drawSpikes(const DrawingArguments<Real>& a, const Trial<Real>& trial, int input) {
  const unsigned long long key = trial.inputKey;
  const int number = trial.number;
  const bool silenced = trial.silencedInputs != nullptr && trial.silencedInputs[input];
  double phase = uniformNumber(key, number, 0, input);
  const RatePeriod period = trial.rates[input];
  const double* rate = reinterpret_cast<const double*>(trial.rates) + period.index;
#pragma unroll 1
  for (int row = period.firstRow; row < period.firstRow + period.rows; row++) {
    const int first = (row == 0 ? a.silentSteps : a.stimOff + row * a.stepsPerRow) + 1;
    const int last = min(a.stimOff + (row + 1) * a.stepsPerRow, a.layout.steps);
    const double rateHz = *rate++;
    const double expected = a.regular ? fmin(rateHz * a.dtMs / 1000, 1.0) : rateHz * (a.dtMs / 1000);
#pragma unroll 1
    for (int step = first; rateHz > 0 && step <= last; step++) {
      bool fires;
      if (a.regular) {
        phase += expected;
        fires = phase >= 1;
        phase -= fires ? 1 : 0;
      } else {
        fires = uniformNumber(key, number, step, input) < expected;
      }
      if (fires && !(silenced && trial.perturbation.acts(step))) {
        addSpikes(trial.spikes(a.layout, step) + a.layout.firstInputWord, input, 1);
      }
    }
  }
}

/** Draws the inputs of trials, and clears their other spikes and their samples. A block computes one trial. */
template <typename Real>
__device__ void drawInputs(const DrawingArguments<Real>& a) {
  const Trial<Real>& trial = a.trials[blockIdx.x];
  unsigned long long* spikes = trial.arrays.spikes;
  for (size_t word = threadIdx.x; word < size_t(a.layout.steps) * a.layout.words; word += blockDim.x) {
    spikes[word] = 0;
  }
  const Sampling& sampling = trial.probes.sampling;
  for (size_t at = threadIdx.x; at < size_t(sampling.quantityCount) * sampling.times * sampling.columns; at += blockDim.x) {
    trial.arrays.samples[at] = 0;
  }
  if (trial.currents != nullptr) {
    drawFactors(trial, a.normalTable);
  }
  __syncthreads();
#pragma unroll 1
  for (int i = threadIdx.x; i < a.layout.neurons; i += blockDim.x) {
    if (a.spreads != nullptr) {
      trial.arrays.initialPotentials[i] = Real(sequenceNumber(trial.potentialsKey, i, trial.number, 0) * a.spreads[i] + a.centres[i]);
    }
    if (trial.currents != nullptr) {
      drawCurrents(a, trial, i);
    } else {
      trial.arrays.external[i] = Real(a.external[i]);
    }
  }
#pragma unroll 1
  for (int input = threadIdx.x; input < a.layout.inputs; input += blockDim.x) {
    drawSpikes(a, trial, input);
  }
}
