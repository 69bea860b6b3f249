#pragma once
#include "covariances.cuh"

/** Updates of P that can be pending. They are applied together, when there is no room for another one, and at the end of a loop. */
constexpr int PENDING = 4;

/**
 * One lane, as its thread sees it. Element i of a vector is at index i * LANES; covarianceIndex has the order of P. Stored is the format of P,
 * and Real the precision in which it is multiplied.
 */
template <typename Real, typename Stored = Real>
struct Lane {
  int inputs;
  Stored* p;
  /** Spike traces r of the inputs, and the product P r. */
  const Real* r;
  Real* k;
  /** Pending vectors, oldest first, and their number. */
  Real* pending;
  int steps;

  __device__ Real* vector(int step) const { return pending + step * inputs * LANES; }

  /** Element of a pending vector; zero if there is no such vector. */
  __device__ Real deferred(int step, int input) const { return step < steps ? vector(step)[input * LANES] : Real(0); }
};

/** P = P - q q' for one element, over all pending vectors q, oldest first. */
template <typename Real>
__device__ Real applied(Real element, const Real (&row)[PENDING], const Real (&column)[PENDING]) {
#pragma unroll
  for (int step = 0; step < PENDING; step++) {
    element = fma(-row[step], column[step], element);
  }
  return element;
}

/** Some rows of P that a thread multiplies by r, from row `first` on, with their part of r and k. */
template <int N, typename Real>
struct Rows {
  int first;
  Real r[N];
  Real k[N];
  Real pending[N][PENDING];

  template <typename Stored>
  __device__ Rows(const Lane<Real, Stored>& lane, int first) : first(first) {
#pragma unroll
    for (int i = 0; i < N; i++) {
      r[i] = lane.r[(first + i) * LANES];
      k[i] = 0;
#pragma unroll
      for (int step = 0; step < PENDING; step++) {
        pending[i][step] = lane.deferred(step, first + i);
      }
    }
  }
};

/**
 * Multiplies COLUMNS columns of some rows, and the mirrored elements. All elements are loaded before the first one is used, to have many
 * loads on their way at a time.
 */
template <bool APPLY, int COLUMNS, int N, typename Real, typename Stored>
__device__ void multiplyColumns(const Lane<Real, Stored>& lane, Stored* p, Rows<N, Real>& rows, int begin) {
  Real element[COLUMNS][N];
  Real pending[COLUMNS][PENDING];
#pragma unroll
  for (int c = 0; c < COLUMNS; c++) {
#pragma unroll
    for (int i = 0; i < N; i++) {
      element[c][i] = p[((begin + c) * N + i) * LANES];
    }
#pragma unroll
    for (int step = 0; APPLY && step < PENDING; step++) {
      pending[c][step] = lane.deferred(step, begin + c);
    }
  }
#pragma unroll
  for (int c = 0; c < COLUMNS; c++) {
    Real r = lane.r[(begin + c) * LANES];
    Real k = lane.k[(begin + c) * LANES];
#pragma unroll
    for (int i = 0; i < N; i++) {
      if constexpr (APPLY) {
        element[c][i] = applied(element[c][i], rows.pending[i], pending[c]);
        p[((begin + c) * N + i) * LANES] = element[c][i];
      }
      rows.k[i] = fma(element[c][i], r, rows.k[i]);
      k = fma(element[c][i], rows.r[i], k);
    }
    lane.k[(begin + c) * LANES] = k;
  }
}

/** Multiplies the triangle of some rows at the diagonal. */
template <bool APPLY, int N, typename Real, typename Stored>
__device__ void multiplyDiagonal(Stored* p, Rows<N, Real>& rows) {
#pragma unroll
  for (int i = 0; i < N; i++) {
#pragma unroll
    for (int c = 0; c <= i; c++) {
      Stored* at = p + (i * (i + 1) / 2 + c) * LANES;
      Real element = *at;
      if constexpr (APPLY) {
        element = applied(element, rows.pending[i], rows.pending[c]);
        *at = element;
      }
      rows.k[i] = fma(element, rows.r[c], rows.k[i]);
      if (c < i) {
        rows.k[c] = fma(element, rows.r[i], rows.k[c]);
      }
    }
  }
}

/** Multiplies N rows of P, from `first` on, by r, and adds the product of the mirrored elements to k. */
template <bool APPLY, int N, int COLUMNS, typename Real, typename Stored>
__device__ void multiplyRows(const Lane<Real, Stored>& lane, Stored* p, int first) {
  Rows<N, Real> rows(lane, first);
  int column = 0;
  for (; column + COLUMNS <= first; column += COLUMNS) {
    multiplyColumns<APPLY, COLUMNS>(lane, p, rows, column);
  }
  for (; N % COLUMNS != 0 && column < first; column++) {
    multiplyColumns<APPLY, 1>(lane, p, rows, column);
  }
  multiplyDiagonal<APPLY>(p + first * N * LANES, rows);
#pragma unroll
  for (int i = 0; i < N; i++) {
    lane.k[(first + i) * LANES] = rows.k[i];
  }
}

/**
 * k = P r. Each element of k is a sum over all inputs in ascending order. If APPLY, applies the pending vectors to P in the same pass. With
 * more COLUMNS, more loads are on their way at a time, but a thread needs more registers.
 */
template <bool APPLY, int COLUMNS, typename Real, typename Stored>
__device__ void multiply(const Lane<Real, Stored>& lane) {
  Stored* p = lane.p;
  int row = 0;
  for (; row + ROWS <= lane.inputs; row += ROWS) {
    multiplyRows<APPLY, ROWS, COLUMNS>(lane, p, row);
    p += (row * ROWS + ROWS * (ROWS + 1) / 2) * LANES;
  }
  for (; row < lane.inputs; row++) {
    multiplyRows<APPLY, 1, COLUMNS>(lane, p, row);
    p += (row + 1) * LANES;
  }
}

/** k = k - q (q'r) over the pending vectors q, oldest first. */
template <typename Real>
__device__ void subtractPending(const Lane<Real>& lane) {
  for (int step = 0; step < lane.steps; step++) {
    const Real* q = lane.vector(step);
    Real sum = 0;
    for (int i = 0; i < lane.inputs; i++) {
      sum = fma(q[i * LANES], lane.r[i * LANES], sum);
    }
    for (int i = 0; i < lane.inputs; i++) {
      lane.k[i * LANES] = fma(-sum, q[i * LANES], lane.k[i * LANES]);
    }
  }
}

/** Adds a pending vector: q = k / sqrt(1 + r'k). Returns the factor of k. */
template <typename Real>
__device__ Real defer(const Lane<Real>& lane) {
  Real sum = 1;
  for (int i = 0; i < lane.inputs; i++) {
    sum = fma(lane.r[i * LANES], lane.k[i * LANES], sum);
  }
  Real scale = sqrt(1 / sum);
  Real* q = lane.vector(lane.steps);
  for (int i = 0; i < lane.inputs; i++) {
    q[i * LANES] = lane.k[i * LANES] * scale;
  }
  return scale;
}

/** State is the precision of the network, and Real that of P. */
template <typename State, typename Real>
struct GainArguments {
  const Batch* batches;
  Real* covariances;
  Real* pending;
  /** Presynaptic neuron of each input. */
  const unsigned* sources;
  /** Spike traces of all presynaptic neurons, and one that is always zero. */
  const State* traces;
  /** Spike traces of the inputs, and the gain; written. */
  State* r;
  State* k;
  /** Room for both in the precision of P, where shared memory does not suffice. */
  Real* wideR;
  Real* wideK;
  /** Number of pending vectors. */
  int steps;
  /** Whether to apply the pending vectors to P only, at the end of a loop. */
  int flush;
};

/**
 * Computes the gain k of each lane, and defers the update of P: k = P r; P = P - k k' / (1 + r'k). A block is a warp and computes a batch.
 * If SHARED, r and k are kept in shared memory meanwhile, which needs 2 * 32 numbers for each input.
 */
template <bool SHARED, typename State, typename Real>
__device__ void updateGain(const GainArguments<State, Real>& a) {
  constexpr int COLUMNS = SHARED ? 32 / sizeof(Real) : 2;
  extern __shared__ double shared[];
  const Batch batch = a.batches[blockIdx.x];
  const size_t at = batch.vectors + threadIdx.x;
  const int inputs = batch.inputs;
  Real* r = SHARED ? reinterpret_cast<Real*>(shared) + threadIdx.x : a.wideR + at;
  Real* k = SHARED ? r + inputs * LANES : a.wideK + at;
  for (int i = 0; a.flush && i < inputs; i++) {
    r[i * LANES] = 0;
  }
  forEachTrace(a.traces, a.sources + at, a.flush ? 0 : inputs, [&](int i, State trace) {
    a.r[at + i * LANES] = trace;
    r[i * LANES] = Real(trace);
  });
  Real* pending = a.pending + size_t(batch.vectors) * PENDING + threadIdx.x;
  Lane<Real> lane = {inputs, a.covariances + batch.covariances + threadIdx.x, r, k, pending, a.steps};
  if (a.flush || lane.steps == PENDING) {
    multiply<true, (COLUMNS + 1) / 2>(lane);
    lane.steps = 0;
  } else {
    multiply<false, COLUMNS>(lane);
    subtractPending(lane);
  }
  if (a.flush) {
    return;
  }
  defer(lane);
  for (int i = 0; i < inputs; i++) {
    a.k[at + i * LANES] = State(k[i * LANES]);
  }
}
