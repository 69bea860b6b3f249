#pragma once
#include "divergence.cuh"
#include "instructions.cuh"

/**
 * Cells that are written as equations. The functions follow FloatEquationCells, FloatEquationCheck and FloatStabilityCheck, which give the
 * reasons for their rules and constants. The interface is that of cells.cuh.
 */
template <typename Real>
struct EquationCells {
  /** The first variables, as CellEquations numbers them. */
  enum { POTENTIAL, INPUT, NOT_REFRACTORY, ABOVE_THRESHOLD, NOT_HELD, FIRST_STATE };

  /** The numbers of a neuron behind its variables. From SAVED on, each state variable has a copy and a peak. */
  enum { NEEDS_CROSSING, WAS_ABOVE, FAULTY_STATE, FAULTY_SLOPE, SAVED };

  /** The checks, in the order in which processors make them for all neurons. A report has the check in the highest bits of its place. */
  enum Check { SLOPE, SLOPE_AT_EQUILIBRIUM, THRESHOLD, STEP, RESET };

  static constexpr int CHECK_SHIFT = 28;
  static constexpr int INSPECTION_STEPS = 29;
  static constexpr int BISECTIONS = 16;
  static constexpr Real NEGLIGIBLE_RATIO = 1 / (Limits<Real>::EPSILON * Limits<Real>::EPSILON);
  static constexpr double MAX_POTENTIAL = 1e4;

  Program beginProgram;
  Program stepProgram;
  Program resetProgram;
  const Real* constants;
  /** Parameters that differ between neurons: [parameter][neuron]. */
  const Real* parameters;
  /** The size of the initial potentials of each neuron, which raises the limit of its potential. */
  const double* initialSizes;
  /** The state variables that have a time constant, and those that the threshold reads. */
  const int* integrated;
  const int* compared;
  /** Everything that changes: [trial][number][neuron]. */
  Real* state;
  /** The first fault of each trial. */
  unsigned long long* divergence;
  int integratedCount;
  int comparedCount;
  int parameterCount;
  /** Number of state variables, with the potential as the first one. */
  int states;
  /** Number of all variables, with intermediate results. */
  int variables;
  int neurons;

  __device__ EquationCells ofTrial(int trial) const {
    EquationCells cells = *this;
    cells.state += size_t(trial) * (variables + SAVED + 2 * states) * neurons;
    cells.divergence += trial;
    return cells;
  }

  __device__ void begin(int i, Real& v) const {
    const Variables<Real> x = of(i);
#pragma unroll 1
    for (int parameter = 0; parameter < parameterCount; parameter++) {
      x[variable(states) + parameter] = parameters[size_t(parameter) * neurons + i];
    }
#pragma unroll 1
    for (int s = 0; s < states; s++) {
      peak(i, s) = Limits<Real>::MIN_NORMAL * NEGLIGIBLE_RATIO;
    }
    extra(i, NEEDS_CROSSING) = 0;
    x[POTENTIAL] = v;
    x.run(beginProgram, constants);
    v = x[POTENTIAL];
  }

  /** Does nothing: equations have their own rule, in flush. */
  __device__ void endDecays(int, Real&) const {}

  __device__ bool advance(int step, int i, bool refractory, Real input, Real& v) const {
    const Variables<Real> x = of(i);
    x[POTENTIAL] = v;
    x[INPUT] = input;
    x[NOT_REFRACTORY] = refractory ? 0 : 1;
    if (!refractory) {
      x[NOT_HELD] = 1;
    }
    const bool inspects = step % INSPECTION_STEPS == 1;
    if (inspects) {
      flush(i);
    }
    save(i);
    if (inspects && integratedCount > 0) {
      checkStability(step, i, integrated[step / INSPECTION_STEPS % integratedCount]);
      restore(i);
    }
    const Excess excess = integrate(i);
    const Real above = x[ABOVE_THRESHOLD];
    const bool stillAbove = extra(i, NEEDS_CROSSING) != 0 && extra(i, WAS_ABOVE) != 0;
    const bool fires = above > 0 && !refractory && !stillAbove;
    extra(i, WAS_ABOVE) = above;
    if (isnan(above) || excess == NOT_A_NUMBER || excess == TOO_LARGE && !fires) {
      checkStep(step, i, isnan(above) ? THRESHOLD : STEP);
    }
    v = x[POTENTIAL];
    return fires;
  }

  __device__ void reset(int step, int i, Real& v) const {
    const Variables<Real> x = of(i);
    save(i);
    x.run(resetProgram, constants);
    checkLimits(step, i, RESET);
    bool changed = false;
#pragma unroll 1
    for (int at = 0; at < comparedCount; at++) {
      changed |= wasReset(i, compared[at]);
    }
    extra(i, NEEDS_CROSSING) = changed ? 0 : 1;
    x[NOT_HELD] = changed || wasReset(i, 0) ? 0 : 1;
    v = x[POTENTIAL];
  }

 private:
  enum Excess { NONE, TOO_LARGE, NOT_A_NUMBER };

  __device__ Variables<Real> of(int i) const { return {state + i, neurons}; }

  /** The variable of the state variable number s. */
  __device__ static int variable(int s) { return s == 0 ? POTENTIAL : FIRST_STATE + s - 1; }

  __device__ Real& value(int i, int s) const { return of(i)[variable(s)]; }
  __device__ Real& extra(int i, int number) const { return of(i)[variables + number]; }
  __device__ Real& saved(int i, int s) const { return extra(i, SAVED + 2 * s); }
  __device__ Real& peak(int i, int s) const { return extra(i, SAVED + 2 * s + 1); }

  __device__ void save(int i) const {
#pragma unroll 1
    for (int s = 0; s < states; s++) {
      saved(i, s) = value(i, s);
    }
  }

  __device__ void restore(int i) const {
#pragma unroll 1
    for (int s = 0; s < states; s++) {
      value(i, s) = saved(i, s);
    }
  }

  /** Sets negligible state variables to zero. */
  __device__ void flush(int i) const {
#pragma unroll 1
    for (int s = 0; s < states; s++) {
      const Real size = fabs(value(i, s));
      peak(i, s) = min(Real(1), max(peak(i, s), size));
      value(i, s) *= size * NEGLIGIBLE_RATIO > peak(i, s) ? 1 : 0;
    }
  }

  __device__ bool wasReset(int i, int s) const { return fabs(value(i, s) - saved(i, s)) > 2 * ulp(value(i, s)); }

  /** Computes a step from the saved state. A step that gives NaN is repeated once, from a potential right beside the singularity. */
  __device__ Excess integrate(int i) const {
#pragma unroll 1
    for (bool repeated = false;; repeated = true) {
      of(i).run(stepProgram, constants);
      int excess = NONE;
#pragma unroll 1
      for (int s = 0; s < states; s++) {
        const Real factor = s == 0 ? Limits<Real>::MAX / Real(MAX_POTENTIAL) : Limits<Real>::MAX / Real(MAX_VALUE);
        excess = max(excess, isnan(value(i, s)) ? NOT_A_NUMBER : isinf(value(i, s) * factor) ? TOO_LARGE : NONE);
      }
      if (excess != NOT_A_NUMBER || repeated) {
        return Excess(excess);
      }
      saved(i, 0) += 8 * ulp(max(Real(1), fabs(saved(i, 0))));
      restore(i);
    }
  }

  /** Keeps what the host needs for its message, unless an earlier fault is known. The state variable -1 stands for the threshold. */
  __device__ void report(int step, int i, Check check, int s, Real number) const {
    if (reportDivergence(divergence, step, check << CHECK_SHIFT | i, number)) {
      extra(i, FAULTY_STATE) = s;
      extra(i, FAULTY_SLOPE) = number;
    }
  }

  /** Reports the first state variable that is beyond the limit of all variables. Returns whether there is none. */
  __device__ bool checkLimits(int step, int i, Check check) const {
    const double limit = MAX_VALUE * maximum(1.0, fabs(double(of(i)[INPUT])));
#pragma unroll 1
    for (int s = 0; s < states; s++) {
      if (!isfinite(value(i, s)) || fabs(double(value(i, s))) > limit) {
        report(step, i, check, s, value(i, s));
        return false;
      }
    }
    return true;
  }

  /** Examines a step whose threshold is NaN, or whose state is suspiciously large. */
  __device__ void checkStep(int step, int i, Check check) const {
    if (!checkLimits(step, i, check)) {
      return;
    }
    const double size = fabs(double(value(i, 0)));
    const double limit = MAX_POTENTIAL * maximum(1.0, maximum(initialSizes[i], fabs(double(of(i)[INPUT]))));
    if (check == THRESHOLD) {
      report(step, i, check, -1, Real(NAN));
    } else if (size > limit && size > fabs(double(saved(i, 0)))) {
      report(step, i, check, 0, value(i, 0));
    }
  }

  /** A state variable after a step from the value `from`, and from the saved state of the others. */
  __device__ Real stepFrom(int i, int s, Real from) const {
    restore(i);
    value(i, s) = from;
    of(i).run(stepProgram, constants);
    return value(i, s);
  }

  /** Whether the steps from both sides of a value overshoot. If so, `slope` is the larger of their slopes. */
  __device__ bool overshoots(int i, int s, Real from, Real next, Real shift, Real minSlope, Real& slope) const {
    slope = -Real(INFINITY);
#pragma unroll 1
    for (int sign = 1; sign >= -1; sign -= 2) {
      slope = maximum(slope, (stepFrom(i, s, from + sign * shift) - next) / (sign * shift));
      if (!(slope < minSlope)) {
        return false;
      }
    }
    return true;
  }

  /** The equilibrium of a state variable between two values, by bisection. */
  __device__ Real equilibrium(int i, int s, Real from, Real beyond) const {
#pragma unroll 1
    for (int bisection = 0; bisection < BISECTIONS; bisection++) {
      const Real probe = (from + beyond) / 2;
      const bool before = signum(stepFrom(i, s, probe) - probe) == signum(beyond - from);
      from = before ? probe : from;
      beyond = before ? beyond : probe;
    }
    return from;
  }

  /** Reports a state variable that is too fast for the steps, at its value or at an equilibrium over which its step leaps. */
  __device__ void checkStability(int step, int i, int s) const {
    Real from = saved(i, s);
    Real shift = 0;
    bool fires = false;
#pragma unroll 1
    for (int check = SLOPE;; check++) {
      const Real next = stepFrom(i, s, from);
      const Real above = of(i)[ABOVE_THRESHOLD];
      if (check == SLOPE) {
        fires = above > 0;
        shift = Real(1) / 256 * maximum(fabs(from), fabs(next));
      }
      Real slope;
      if (overshoots(i, s, from, next, shift, fires && above == 0 ? Real(-0.01) : Real(-1.01), slope)) {
        report(step, i, Check(check), s, slope);
        return;
      }
      if (check != SLOPE || !(fabs(next - from) > shift) || signum(stepFrom(i, s, next) - next) != -signum(next - from)) {
        return;
      }
      from = equilibrium(i, s, from, next);
    }
  }
};
