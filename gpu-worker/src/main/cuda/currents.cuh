#pragma once

/** Synaptic currents of all neurons of a range, their constants, and the charge that will arrive. FloatCurrentKernel has the equations. */
template <typename Real>
struct Currents {
  Real* ue;
  Real* ui;
  Real* up;
  /** Noise current of the last step; zero without current noise. */
  Real* noise;
  /**
   * Arriving charge: [current][step % delay][neuron]. The step in which it arrives consumes and clears it. The currents are the balanced
   * excitatory one, the balanced inhibitory one and the plastic one.
   */
  Real* charge;
  const Real* leakP;
  const Real* gainP;
  const Real* external;
  double leakE;
  double gainE;
  double leakI;
  double gainI;
  int neurons;
  int delay;
  /** Whether both balanced currents decay equally. The first one then receives all their charge, and the second one stays zero. */
  int together;

  /** Arriving charge of a current, 0 to 2, for all neurons. */
  __device__ Real* arriving(int current, int step) const { return charge + size_t(current * delay + step % delay) * neurons; }

  __device__ Real take(int current, int step, int neuron) const {
    Real* at = arriving(current, step) + neuron;
    Real arrived = *at;
    if (arrived != 0) {
      *at = 0;
    }
    return arrived;
  }

  /** A current of a neuron after its step: 0 for the total one, 1 for the plastic one, 2 for the balanced ones. */
  __device__ Real measured(int current, int i) const {
    const Real balanced = ue[i] + ui[i];
    return current == 0 ? (balanced + noise[i]) + up[i] : current == 1 ? up[i] : balanced;
  }

  /** Computes one step of a neuron. Returns its total synaptic current, to which `noiseCurrent` belongs. */
  __device__ Real advance(int step, int i, Real noiseCurrent) const {
    Real e = ue[i];
    Real inhibitory = 0;
    Real p = up[i];
    e += fma(e, Real(leakE), take(0, step, i) * Real(gainE));
    if (!together) {
      inhibitory = ui[i];
      inhibitory += fma(inhibitory, Real(leakI), take(1, step, i) * Real(gainI));
      ui[i] = inhibitory;
    }
    p += fma(p, leakP[i], take(2, step, i) * gainP[i]);
    ue[i] = e;
    up[i] = p;
    return ((e + inhibitory) + noiseCurrent) + p;
  }
};
