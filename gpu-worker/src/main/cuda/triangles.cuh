#pragma once
#include "gain.cuh"

/** Threads of a block in all kernels of this file. */
constexpr int TRIANGLE_THREADS = 64;

/**
 * A few large covariances P, with a thread for each row. Each is a packed lower triangle, row by row, without padding. Every sum has the
 * order that it has in gain.cuh, so the bits are the same. State is the precision of the network, and Real that of P.
 */
template <typename State, typename Real>
struct TriangleArguments {
  /** Where the data of each P begin. Its sources, r and k are a lane of the vectors of a batch. */
  const Batch* triangles;
  Real* covariances;
  /** For each P: r, k and the pending vectors, each with room for `maxInputs` numbers. */
  Real* vectors;
  const unsigned* sources;
  /** Spike traces of all presynaptic neurons. */
  const State* traces;
  /** Spike traces of the inputs, and the gain; written. */
  State* r;
  State* k;
  /** Columns of P from `firstColumn` on, as in bounds.cuh; written. */
  State* columns;
  int firstColumn;
  int maxInputs;
  /** Number of successive blocks that work on each P. */
  int blocks;
  /** Number of pending vectors. */
  int steps;
};

/** The P on which a block works. */
template <typename Real>
struct Triangle {
  int inputs;
  /** Index of its first input in the vectors of the batches. */
  size_t lane;
  Real* p;
  Real* r;
  Real* k;
  /** Number of this block among those of the same P. */
  int block;

  template <typename State>
  __device__ explicit Triangle(const TriangleArguments<State, Real>& a) {
    const int number = blockIdx.x / a.blocks;
    const Batch batch = a.triangles[number];
    inputs = batch.inputs;
    lane = batch.vectors;
    p = a.covariances + batch.covariances;
    r = a.vectors + size_t(number) * (2 + PENDING) * a.maxInputs;
    k = r + inputs;
    block = blockIdx.x % a.blocks;
  }

  /** The row of this thread, if there is a thread for each. */
  __device__ int ownRow() const { return block * TRIANGLE_THREADS + threadIdx.x; }

  __device__ Real* pending(int step) const { return k + (1 + step) * inputs; }

  __device__ Real& element(int row, int column) const {
    const unsigned lower = max(row, column);
    return p[lower * (lower + 1) / 2 + min(row, column)];
  }

  /** An element of P - q q', over the pending vectors q, oldest first. */
  __device__ Real updated(int row, int column, int steps) const {
    Real value = element(row, column);
#pragma unroll
    for (int step = 0; step < PENDING; step++) {
      if (step < steps) {
        value = fma(-pending(step)[row], pending(step)[column], value);
      }
    }
    return value;
  }

  /** sum + x'r, in ascending order of the inputs. `x` returns an element. */
  template <typename Vector>
  __device__ Real dot(Vector x, Real sum) const {
#pragma unroll READ_TOGETHER
    for (int i = 0; i < inputs; i++) {
      sum = fma(x(i), r[i], sum);
    }
    return sum;
  }
};

/** Copies the spike traces of the inputs. A thread copies one. */
template <typename State, typename Real>
__device__ void gatherTraces(const TriangleArguments<State, Real>& a) {
  const Triangle<Real> triangle(a);
  const int input = triangle.ownRow();
  if (input < triangle.inputs) {
    const State trace = a.traces[a.sources[triangle.lane + input * LANES]];
    a.r[triangle.lane + input * LANES] = trace;
    triangle.r[input] = Real(trace);
  }
}

/** Applies the pending vectors to P. A block updates a row. */
template <typename State, typename Real>
__device__ void applyToTriangles(const TriangleArguments<State, Real>& a) {
  const Triangle<Real> triangle(a);
  const int row = triangle.block;
#pragma unroll 1
  for (int column = threadIdx.x; row < triangle.inputs && column <= row; column += TRIANGLE_THREADS) {
    triangle.element(row, column) = triangle.updated(row, column, a.steps);
  }
}

/** k = P r, without the pending vectors. A thread multiplies a row. */
template <typename State, typename Real>
__device__ void multiplyTriangles(const TriangleArguments<State, Real>& a) {
  const Triangle<Real> triangle(a);
  const int row = triangle.ownRow();
  if (row < triangle.inputs) {
    triangle.k[row] = triangle.dot([&](int column) { return triangle.element(row, column); }, Real(0));
  }
}

/**
 * Completes the gain, k = k - q (q'r) over the pending vectors q, and adds the pending vector k / sqrt(1 + r'k). A block computes a P, and
 * one thread each scalar product. Needs shared memory for PENDING numbers.
 */
template <typename State, typename Real>
__device__ void deferTriangles(const TriangleArguments<State, Real>& a) {
  extern __shared__ double shared[];
  Real* scalars = reinterpret_cast<Real*>(shared);
  const Triangle<Real> triangle(a);
  if (threadIdx.x < a.steps) {
    scalars[threadIdx.x] = triangle.dot([&](int i) { return triangle.pending(threadIdx.x)[i]; }, Real(0));
  }
  __syncthreads();
#pragma unroll 1
  for (int i = threadIdx.x; i < triangle.inputs; i += TRIANGLE_THREADS) {
    Real k = triangle.k[i];
#pragma unroll 1
    for (int step = 0; step < a.steps; step++) {
      k = fma(-scalars[step], triangle.pending(step)[i], k);
    }
    triangle.k[i] = k;
    a.k[triangle.lane + i * LANES] = State(k);
  }
  __syncthreads();
  if (threadIdx.x == 0) {
    scalars[0] = sqrt(1 / triangle.dot([&](int i) { return triangle.k[i]; }, Real(1)));
  }
  __syncthreads();
#pragma unroll 1
  for (int i = threadIdx.x; i < triangle.inputs; i += TRIANGLE_THREADS) {
    triangle.pending(a.steps)[i] = triangle.k[i] * scalars[0];
  }
}

/** As copyColumns in bounds.cuh. A thread copies from a row. */
template <typename State, typename Real>
__device__ void copyTriangleColumns(const TriangleArguments<State, Real>& a) {
  const Triangle<Real> triangle(a);
  const int row = triangle.ownRow();
  State* columns = a.columns + triangle.lane / LANES * LANES * ROWS + triangle.lane % LANES;
#pragma unroll 1
  for (int column = a.firstColumn; row < triangle.inputs && column < min(a.firstColumn + ROWS, triangle.inputs); column++) {
    columns[(row * ROWS + column - a.firstColumn) * LANES] = State(triangle.updated(row, column, a.steps));
  }
}
