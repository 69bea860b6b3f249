#pragma once
#include "gain.cuh"

/** Updates of P that can be pending with PCompute = rows. */
constexpr int PENDING_WITH_ROWS = 13;

template <typename Real>
struct ChangeArguments {
  /** Its r has the traces of the last update at first. */
  GainArguments<Real, Real> gain;
  /** 1 / sqrt(1 + r'k) of each lane in the last update; modified. */
  Real* scales;
  /** Factor by which a trace decays from one update to the next. */
  double decay;
};

/** Applies all pending vectors to P, a few in each pass. Overwrites k. */
template <int COLUMNS, typename Real>
__device__ void applyInPasses(const Lane<Real>& lane) {
  for (int done = 0; done < lane.steps; done += PENDING) {
    multiply<true, COLUMNS>(Lane<Real>{lane.inputs, lane.p, lane.r, lane.k, lane.vector(done), min(PENDING, lane.steps - done)});
  }
}

/**
 * As updateGain, with the bits of FloatRowCovariance: the last gain decays, and P is multiplied by the changes of the traces
 * only. Processors skip the rows whose change is zero. Here P stays a triangle and is read as a whole, because the threads of a warp would
 * need different rows; the zeros change nothing.
 */
template <bool SHARED, typename Real>
__device__ void updateGainFromChanges(const ChangeArguments<Real>& arguments) {
  constexpr int COLUMNS = SHARED ? 32 / sizeof(Real) : 2;
  extern __shared__ double shared[];
  const GainArguments<Real, Real>& a = arguments.gain;
  const Batch batch = a.batches[blockIdx.x];
  const size_t at = batch.vectors + threadIdx.x;
  const int inputs = batch.inputs;
  Real* r = SHARED ? reinterpret_cast<Real*>(shared) + threadIdx.x : a.wideR + at;
  Real* k = SHARED ? r + inputs * LANES : a.wideK + at;
  Real* pending = a.pending + size_t(batch.vectors) * PENDING_WITH_ROWS + threadIdx.x;
  Lane<Real> lane = {inputs, a.covariances + batch.covariances + threadIdx.x, r, k, pending, a.steps};
  if (a.flush || lane.steps == PENDING_WITH_ROWS) {
    for (int i = 0; i < inputs; i++) {
      r[i * LANES] = 0;
    }
    applyInPasses<(COLUMNS + 1) / 2>(lane);
    lane.steps = 0;
  }
  if (a.flush) {
    return;
  }
  const Real decay = lane.steps == 0 ? 0 : Real(arguments.decay);
  forEachTrace(a.traces, a.sources + at, inputs, [&](int i, Real trace) {
    r[i * LANES] = trace - a.r[at + i * LANES] * decay;
    a.r[at + i * LANES] = trace;
  });
  multiply<false, COLUMNS>(lane);
  Real& scale = arguments.scales[size_t(blockIdx.x) * LANES + threadIdx.x];
  for (int step = 0; step < lane.steps; step++) {
    const Real* q = lane.vector(step);
    Real factor = step == lane.steps - 1 ? decay * scale : 0;
    for (int i = 0; i < inputs; i++) {
      factor = fma(-r[i * LANES], q[i * LANES], factor);
    }
    for (int i = 0; i < inputs; i++) {
      k[i * LANES] = fma(factor, q[i * LANES], k[i * LANES]);
    }
  }
  for (int i = 0; i < inputs; i++) {
    r[i * LANES] = a.r[at + i * LANES];
  }
  scale = defer(lane);
  for (int i = 0; i < inputs; i++) {
    a.k[at + i * LANES] = k[i * LANES];
  }
}
