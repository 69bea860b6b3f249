// The steps of many trials of a small network. A block simulates a trial, and each of its threads keeps four neurons in its registers. So
// only spikes pass between threads, a step has one barrier, and blocks never wait for each other.
#pragma once
#include "batch.cuh"
#include "neuron.cuh"

/** Neurons of a thread. They follow each other, so that they share blocks of random numbers, and loads of weights. */
constexpr int OWN = 4;

/** Spikes whose weights a thread requests before it adds the first ones: it then waits for memory once. */
constexpr int SPIKES_TOGETHER = 4;

/** A number for each neuron of a thread. */
template <typename Real>
struct alignas(16) OwnNumbers {
  Real of[OWN];
};

/** What happens in a step of every trial. StepSchedule writes this structure. */
struct alignas(16) ScheduledStep {
  /** The row of the fluctuating currents that begins in this step; 0 if none does. */
  int currentsRow;
  /** The row of the targets that held neurons see; -1 before the end of the stimulus. */
  int targetRow;
  /** Whether the correlated current is sampled, and the sum of samples that ends with this one; -1 if none does. */
  int sampled;
  int completedSum;
};

template <typename Real, typename Cells>
struct TrialArguments {
  NeuronConstants<Real, Cells> constants;
  const Trial<Real>* trials;
  TrialLayout layout;
  const ScheduledStep* schedule;
  /** A row for each bit of a bitmap of spikes, with the weights onto the neurons of each thread; null if there are no such synapses. */
  const OwnNumbers<Real>* staticWeights;
  const OwnNumbers<Real>* plasticWeights;
  const float* normalTable;
  /** The last step that each trial has reached; written. */
  int* reached;
  /** Whether the trials go on from there. */
  int resumes;
  /** A block suspends its trial after this number of steps and of passes over weights, so that a launch is short at any firing rate. */
  int maxWork;
  /** The steps with a stimulus. */
  int firstStimulated;
  int lastStimulated;
};

/**
 * Passes the weights of some spikes onto each neuron of this thread to `add`, in ascending order of the spikes, as processors add them.
 * Returns the number of passes.
 */
template <typename Real, typename Add>
__device__ int forEachWeight(const OwnNumbers<Real>* weights, const unsigned long long* spikes, int words, Add add) {
  int passes = 0;
#pragma unroll 1
  for (int word = 0; weights != nullptr && word < words; word += WARP) {
#pragma unroll 1
    for (WarpBits bits(spikes, word, words); bits.any(); passes++) {
      OwnNumbers<Real> rows[SPIKES_TOGETHER] = {};
#pragma unroll
      for (int spike = 0; spike < SPIKES_TOGETHER; spike++) {
        const int source = bits.take();
        if (source < 0) {
          break;
        }
        rows[spike] = weights[source * blockDim.x + threadIdx.x];
      }
#pragma unroll
      for (int at = 0; at < SPIKES_TOGETHER * OWN; at++) {
        add(at % OWN, rows[at / OWN].of[at % OWN]);
      }
    }
  }
  return passes;
}

/** How often the code of a step is repeated for the neurons of a thread. That of equations is too long for this. */
template <typename Cells>
constexpr int UNROLLED = OWN;

template <typename Real>
constexpr int UNROLLED<EquationCells<Real>> = 1;

/** The part of a trial that one thread simulates. */
template <typename Real, typename Cells>
struct TrialThread {
  using Own = Neuron<Real, Cells>;

  const TrialArguments<Real, Cells>& a;
  const Trial<Real>& trial;
  /** The present step. */
  int step;
  const unsigned first = OWN * threadIdx.x;
  Own own[OWN] = {};
  /** For noise from the table: the signs, and the place of one of the present 32 steps, which each thread of a warp draws. */
  unsigned signs = 0;
  unsigned place = 0;

  /** Passes each neuron of this thread to `use`, with its number. */
  template <typename Use>
  __device__ void forOwn(Use use) {
#pragma unroll
    for (int k = 0; k < OWN; k++) {
      if (first + k < a.layout.neurons) {
        use(own[k], first + k);
      }
    }
  }

  /** The bits of the neurons of this thread in a bitmap. */
  __device__ unsigned ownBits(const unsigned* bitmap) const {
    return first < a.layout.neurons ? bitmap[first / WORD] >> first % WORD & (1 << OWN) - 1 : 0;
  }

  __device__ NoiseCounter counter() const { return {trial.noiseKey, trial.number, 0}; }

  __device__ void begin() {
    forOwn([&](Own& neuron, int i) {
      neuron.load(a.constants, i);
      neuron.v = trial.arrays.initialPotentials[i];
      neuron.background = trial.arrays.external[i];
      if (step > 0) {
        neuron.template transfer<false>(trial.arrays.suspended + i, a.layout.neurons);
      }
    });
    signs = tableSigns(counter(), first);
    place = tablePlace(counter(), step / WARP * WARP + threadIdx.x % WARP, first);
  }

  __device__ void drawNoise() {
    if (trial.noiseFromTable) {
      if (step % WARP == 0) {
        place = tablePlace(counter(), step + threadIdx.x % WARP, first);
      }
      const unsigned present = __shfl_sync(~0u, place, step % WARP);
#pragma unroll
      for (int k = 0; k < OWN; k++) {
        own[k].normal = tableNumber(a.normalTable, present, signs, first + k);
      }
    } else if (a.constants.noise.amplitude != nullptr) {
#pragma unroll
      for (int pair = 0; pair < OWN; pair += 2) {
        const RandomBlock block = normalBlock(counter(), step, first + pair, Real());
        own[pair].normal = normalNumber(block, first + pair, Real());
        own[pair + 1].normal = normalNumber(block, first + pair + 1, Real());
      }
    } else {
      own[0].normal = own[1].normal = own[2].normal = own[3].normal = 0;
    }
  }

  /** Adds up the external input in the order of FloatExternalInput and FloatDrive. */
  __device__ void addExternalInput(int currentsRow, bool perturbed) {
    if (currentsRow > 0 && trial.currents != nullptr && trial.currents->rows > 0) {
      const Real* row = trial.arrays.external + size_t(currentsRow) * a.layout.neurons;
      forOwn([&](Own& neuron, int i) { neuron.background = row[i]; });
    }
#pragma unroll
    for (int k = 0; k < OWN; k++) {
      own[k].external = own[k].background;
    }
    if (step >= a.firstStimulated && step <= a.lastStimulated) {
      const Real* row = trial.stimulus + size_t(step - a.firstStimulated) * a.layout.neurons;
      forOwn([&](Own& neuron, int i) { neuron.external += row[i]; });
    }
    if (perturbed && trial.drives) {
      const Perturbation perturbation = trial.perturbation;
      forOwn([&](Own& neuron, int i) { neuron.external = perturbation.driven(step, i, neuron.external); });
    }
  }

  /** Sets the charge that arrives: that of the spikes one synaptic delay earlier. Returns the number of passes over weights. */
  __device__ int receiveSpikes() {
#pragma unroll
    for (int k = 0; k < OWN; k++) {
      own[k].charge[0] = own[k].charge[1] = own[k].charge[PLASTIC] = 0;
    }
    if (step <= a.constants.currents.delay) {
      return 0;
    }
    const unsigned long long* spikes = trial.spikes(a.layout, step - a.constants.currents.delay);
    const int passes = forEachWeight(a.staticWeights, spikes, a.layout.firstInputWord, [&](int k, Real weight) {
      const bool inhibits = weight < 0 && !a.constants.currents.together;
      own[k].charge[0] += inhibits ? 0 : weight;
      own[k].charge[1] += inhibits ? weight : 0;
    });
    return passes + forEachWeight(a.plasticWeights, spikes, a.layout.words, [&](int k, Real weight) { own[k].charge[PLASTIC] += weight; });
  }

  /** Writes the sample of a neuron to all of its columns. */
  __device__ void write(const NeuronSample<Real>& sample, int i) const {
    const Sampling& sampling = trial.probes.sampling;
    Real* row = trial.arrays.samples + size_t((step - sampling.firstStep) / sampling.interval) * sampling.columns;
#pragma unroll 1
    for (int column = sampling.firstColumn[i]; column >= 0; column = sampling.nextColumn[column]) {
#pragma unroll 1
      for (int index = 0; index < sampling.quantityCount; index++) {
        const int quantity = sampling.quantities[index];
        row[size_t(index) * sampling.times * sampling.columns + column] =
            quantity == 0 ? sample.potential : quantity == 1 ? sample.totalCurrent : sample.plasticCurrent;
      }
    }
  }

  /** Simulates the step of each neuron. Returns a bit for each that fires; `held` has one for each that sees a row of the targets. */
  __device__ unsigned fire(const NeuronConstants<Real, Cells>& constants, unsigned held, int targetRow, bool summed, bool sampled) {
    unsigned fired = 0;
#pragma unroll(UNROLLED<Cells>)
    for (int k = 0; k < OWN; k++) {
      // Registers have no index, so the neurons take the first place in turn.
      Own present = own[0];
      const int i = first + k;
      if (!OwnCell<Real, Cells>::USES_MEMORY || i < a.layout.neurons) {
        const Real* target = held >> k & 1 ? trial.heldTargets + size_t(targetRow) * a.layout.neurons + i : nullptr;
        NeuronSample<Real> sample;
        fired |= present.simulate(constants, step, i, target, summed, sample) << k;
        if (sampled && i < a.layout.neurons) {
          write(sample, i);
        }
      }
#pragma unroll
      for (int next = 1; next < OWN; next++) {
        own[next - 1] = own[next];
      }
      own[OWN - 1] = present;
    }
    return fired;
  }

  /** Simulates steps until the trial ends, or the work of a launch is done. All threads of the block must call this. */
  __device__ void run() {
    NeuronConstants<Real, Cells> constants = a.constants;
    constants.cells = constants.cells.ofTrial(blockIdx.x);
    int nextSample = trial.probes.sampling.nextStep(step + 1);
#pragma unroll 1
    for (int work = 0; step < a.layout.steps && work < a.maxWork; work++) {
      const ScheduledStep scheduled = a.schedule[step++];
      const bool perturbed = trial.perturbation.acts(step);
      const bool averaged = trial.probes.needsAverages;
      const unsigned held = perturbed && trial.heldTargets != nullptr && scheduled.targetRow >= 0 ? ownBits(trial.perturbation.held) : 0;
      drawNoise();
      addExternalInput(scheduled.currentsRow, perturbed);
      __syncthreads();
      work += receiveSpikes();
      unsigned fired = fire(constants, held, scheduled.targetRow, averaged && scheduled.sampled, step == nextSample);
      if (fired != 0 && perturbed) {
        fired &= ~ownBits(trial.perturbation.silenced);
      }
      if (fired != 0) {
        addSpikes(trial.spikes(a.layout, step), first, fired);
      }
      if (averaged && scheduled.completedSum >= 0) {
        double* sums = trial.arrays.currentSums + size_t(scheduled.completedSum) * a.layout.neurons;
        forOwn([&](Own& neuron, int i) {
          sums[i] = neuron.sum;
          neuron.sum = 0;
        });
      }
      if (step == nextSample) {
        nextSample = trial.probes.sampling.nextStep(step + 1);
      }
    }
  }
};

/** Simulates trials until they end or are suspended. A block computes one trial, with enough whole warps for all neurons. */
template <typename Real, typename Cells>
__device__ void simulateTrials(const TrialArguments<Real, Cells>& a) {
  TrialThread<Real, Cells> thread{a, a.trials[blockIdx.x], a.resumes ? a.reached[blockIdx.x] : 0};
  if (thread.step == a.layout.steps) {
    return;
  }
  thread.begin();
  thread.run();
  if (thread.step < a.layout.steps) {
    thread.forOwn([&](auto& neuron, int i) { neuron.template transfer<true>(thread.trial.arrays.suspended + i, a.layout.neurons); });
  }
  if (threadIdx.x == 0) {
    a.reached[blockIdx.x] = thread.step;
  }
}
