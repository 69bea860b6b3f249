#pragma once

/** Whether negligible numbers are set to zero at the beginning of this step, as processors do it. FloatDecay has the reason. */
__device__ inline bool decayEndsIn(int step) { return unsigned(step) % 512 == 0; }

template <typename Real>
__device__ void endDecay(Real& number) {
  number = fabs(number) < Real(0x1p-100) ? 0 : number;
}
