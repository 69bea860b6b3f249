#pragma once

/** Bits of a report: its place, and 0 for a positive number, 1 for a negative one, 2 for NaN. The step has the others. */
constexpr int KIND_BITS = 2;
constexpr int PLACE_BITS = 32;

/** The limit of all variables of a cell, as in CellFaults. */
constexpr double MAX_VALUE = 1e15;

/**
 * Reports a number that has diverged. The report with the earliest step and the lowest place is kept; DivergenceReport reads it. Returns
 * whether this one is kept so far.
 */
template <typename Real>
__device__ bool reportDivergence(unsigned long long* report, int step, int place, Real number) {
  unsigned kind = number > 0 ? 0 : number < 0 ? 1 : 2;
  const unsigned long long own = (unsigned long long) step << (PLACE_BITS + KIND_BITS) | (unsigned long long) place << KIND_BITS | kind;
  return own < atomicMin(report, own);
}
