// A neuron whose state is in the registers of a thread.
#pragma once
#include "steps.cuh"

/** The cell of one neuron, as that of a range that has no other neurons. */
template <typename Real, typename Cells>
struct OneCell {
  Cells cells;
  int neuron;

  __device__ void begin(int, Real& v) const { cells.begin(neuron, v); }
  __device__ void endDecays(int, Real& v) const { cells.endDecays(neuron, v); }
  __device__ void reset(int step, int, Real& v) const { cells.reset(step, neuron, v); }

  __device__ bool advance(int step, int, bool refractory, Real input, Real& v) const {
    return cells.advance(step, neuron, refractory, input, v);
  }
};

/** What a thread keeps of a cell: usually nothing, since constants and state are in memory. */
template <typename Real, typename Cells>
struct OwnCell {
  static constexpr bool USES_MEMORY = true;

  __device__ void load(const Cells&, int) {}
  __device__ OneCell<Real, Cells> view(const Cells& cells, int i) const { return {cells, i}; }
};

/** The two constants of a leaky integrate-and-fire cell fit into registers. */
template <typename Real>
struct OwnCell<Real, LifCells<Real>> {
  static constexpr bool USES_MEMORY = false;

  Real gain;
  Real threshold;

  __device__ void load(const LifCells<Real>& cells, int i) {
    gain = cells.gain[i];
    threshold = cells.threshold[i];
  }

  __device__ LifCells<Real> view(const LifCells<Real>& cells, int) const { return {&gain, &threshold, cells.resetPotential}; }
};

/** The constants of all neurons. The arrays for the state in `currents`, and the counter of `noise`, are not used. */
template <typename Real, typename Cells>
struct NeuronConstants {
  Cells cells;
  Currents<Real> currents;
  Noise<Real> noise;
  int refractorySteps;
  /** The correlated current, numbered as in Currents::measured. */
  int correlated;
};

/** What can be sampled of a neuron at the end of a step, before its reset. */
template <typename Real>
struct NeuronSample {
  Real potential;
  Real totalCurrent;
  Real plasticCurrent;
};

/** If all its numbers are zero, a leaky integrate-and-fire neuron never fires. */
template <typename Real, typename Cells>
struct Neuron {
  OwnCell<Real, Cells> cell;
  Real leakP;
  Real gainP;
  Real noiseAmplitude;

  /** The state. `background` is the external input without stimulus and drive, and `sum` adds samples of the correlated current. */
  Real v;
  Real ue;
  Real ui;
  Real up;
  Real background;
  int refractoryUntil;
  double sum;

  /** What arrives in the present step: the charge of each current, a normal number, and the whole external input. */
  Real charge[3];
  Real normal;
  Real external;

  __device__ void load(const NeuronConstants<Real, Cells>& constants, int i) {
    cell.load(constants.cells, i);
    leakP = constants.currents.leakP[i];
    gainP = constants.currents.gainP[i];
    noiseAmplitude = constants.noise.amplitude == nullptr ? 0 : constants.noise.amplitude[i];
  }

  /** Writes the state to a column of an array [number][neuron], or reads it from there. */
  template <bool WRITES>
  __device__ void transfer(double* column, int neurons) {
    const auto copy = [&](auto& number) {
      if (WRITES) {
        *column = number;
      } else {
        number = *column;
      }
      column += neurons;
    };
    copy(v), copy(ue), copy(ui), copy(up), copy(background), copy(refractoryUntil), copy(sum);
  }

  /**
   * Simulates a step of neuron i, and returns whether it fires. The function advance of steps.cuh computes it, as a launch of one step for
   * a range of one neuron whose arrays are these registers. The compiler removes the pointers.
   *
   * @param heldTarget the target that the neuron sees in place of its synaptic current; null if it is not held
   * @param summed whether the correlated current is added to `sum`
   */
  __device__ bool simulate(
      const NeuronConstants<Real, Cells>& constants, int step, int i, const Real* heldTarget, bool summed, NeuronSample<Real>& sample) {
    const Real wholeTarget = 1;
    Real noiseCurrent = 0;
    int spikes = 0;
    StepArguments<Real, decltype(cell.view(constants.cells, i))> one{cell.view(constants.cells, i), constants.currents};
    one.currents.ue = &ue;
    one.currents.ui = &ui;
    one.currents.up = &up;
    one.currents.noise = &noiseCurrent;
    one.currents.charge = charge;
    one.currents.leakP = &leakP;
    one.currents.gainP = &gainP;
    one.currents.external = &external;
    one.currents.neurons = one.currents.delay = 1;
    one.noise = {&noiseAmplitude, &normal, nullptr, {}, constants.noise.current};
    one.stimulus = {nullptr, 1, 0};
    one.perturbation.first = 1;
    one.perturbation.last = 0;
    one.guidance = {&wholeTarget, heldTarget, heldTarget == nullptr ? INT_MAX : 0};
    one.samples = {&sum, constants.correlated, 1, summed ? 0 : INT_MAX};
    one.potentials = &v;
    one.refractoryUntil = &refractoryUntil;
    one.spikeCounts = &spikes;
    one.potentialsBeforeReset = &sample.potential;
    one.refractorySteps = constants.refractorySteps;
    one.first = one.last = step;
    __builtin_assume(step > 0 && step < INT_MAX);
    const bool fires = advance(one, step, 0);
    sample.totalCurrent = one.currents.measured(0, 0);
    sample.plasticCurrent = up;
    return fires;
  }
};
