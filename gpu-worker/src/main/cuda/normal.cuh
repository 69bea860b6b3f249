#pragma once

/** Words of a block of Philox4x32. */
struct RandomBlock {
  unsigned word[4];

  /** Words 0 and 1 if `second` is false, else words 2 and 3. Selected without an index, which would need local memory. */
  __device__ unsigned first(bool second) const { return second ? word[2] : word[0]; }
  __device__ unsigned last(bool second) const { return second ? word[3] : word[1]; }
};

/** Random bits as a function of a counter and a key, see Philox. */
template <int ROUNDS>
__device__ RandomBlock philox(unsigned long long key, unsigned c0, unsigned c1, unsigned c2, unsigned c3) {
  unsigned k0 = unsigned(key);
  unsigned k1 = unsigned(key >> 32);
#pragma unroll
  for (int round = 0; round < ROUNDS; round++) {
    const unsigned long long product0 = 0xD2511F53ull * c0;
    const unsigned long long product1 = 0xCD9E8D57ull * c2;
    c0 = unsigned(product1 >> 32) ^ c1 ^ k0;
    c2 = unsigned(product0 >> 32) ^ c3 ^ k1;
    c1 = unsigned(product1);
    c3 = unsigned(product0);
    k0 += 0x9E3779B9u;
    k1 += 0xBB67AE85u;
  }
  return {c0, c1, c2, c3};
}

/** c[0] + x (c[1] + x (c[2] + ...)). */
template <int N, typename Real>
__device__ Real polynomial(const Real (&coefficients)[N], Real x) {
  Real value = coefficients[N - 1];
#pragma unroll
  for (int i = N - 2; i >= 0; i--) {
    value = fma(value, x, coefficients[i]);
  }
  return value;
}

/** Where a normal number is in the stream of its trial. */
struct NoiseCounter {
  unsigned long long key;
  int trial;
  int task;
};

/** The random bits of a neuron in a step. Four blocks give the numbers of 16 neurons: each pair of words those of neurons i and i + 8. */
__device__ inline RandomBlock normalBlock(const NoiseCounter& counter, int step, int neuron, float) {
  return philox<7>(counter.key, neuron / 16 * 4 + neuron % 8 / 2, step, counter.trial, counter.task);
}

/** In double precision, a block gives the numbers of four neurons. */
__device__ inline RandomBlock normalBlock(const NoiseCounter& counter, int step, int neuron, double) {
  return philox<10>(counter.key, neuron / 4, step, counter.trial, counter.task);
}

/** The normal number of a neuron from its block in single precision, see ScalarSingleNormalKernel. */
__device__ inline float normalNumber(const RandomBlock& block, int neuron, float) {
  const float logarithm[] = {
    -2.0f, 0.99999976f, -0.66668373f, 0.5000415f, -0.39913666f, 0.33124804f, -0.29904565f, 0.28733575f, -0.17444487f};
  const float sines[] = {-0.16666655f, 0.008332181f, -0.0001951756f};
  const float cosines[] = {-0.49999896f, 0.041656315f, -0.0013598057f};
  const int sqrtHalf = 0x3F3504F3;
  const int one = 0x3F800000;
  const unsigned first = block.first(neuron & 1);
  const int second = block.last(neuron & 1);
  const float uniform = (float(first >> 1) + 0.5f) * 0x1p-31f;
  const int shifted = __float_as_int(uniform) + (one - sqrtHalf);
  const float exponent = float((shifted >> 23) - 127);
  const float f = __int_as_float((shifted & 0x7FFFFF) + sqrtHalf) - 1;
  const float radius = sqrt(fma(exponent, -1.3862944f, polynomial(logarithm, f) * f));
  const int rest = int(unsigned(second) << 2) >> 2;
  const unsigned turn = unsigned(second) - unsigned(rest);
  const float angle = float(rest) * (1.5707964f * 0x1p-30f);
  const float square = angle * angle;
  const float sine = fma(polynomial(sines, square) * square, angle, angle);
  const float cosine = fma(polynomial(cosines, square), square, 1.0f);
  const bool odd = turn & 1u << 30;
  const bool upper = neuron & 8;
  const unsigned sign = (upper ? turn : turn + (1u << 30)) & 1u << 31;
  return __int_as_float(__float_as_int(radius * (odd == upper ? cosine : sine)) ^ sign);
}

/** Natural logarithm, see BoxMuller. */
__device__ inline double ln(double x) {
  const double series[] = {1.0, 1.0 / 3, 1.0 / 5, 1.0 / 7, 1.0 / 9, 1.0 / 11, 1.0 / 13, 1.0 / 15};
  const long long bits = __double_as_longlong(x);
  const int exponent = int(bits >> 52) - 1022;
  const double mantissa = __longlong_as_double((bits & 0x000FFFFFFFFFFFFFll) | 0x3FE0000000000000ll);
  const bool low = mantissa < 0.7071067811865476;
  const double m = low ? 2 * mantissa : mantissa;
  const double s = (m - 1) / (m + 1);
  return fma(double(low ? exponent - 1 : exponent), 0.6931471805599453, 2 * s * polynomial(series, s * s));
}

/** The same in double precision, see BoxMuller. */
__device__ inline double normalNumber(const RandomBlock& block, int neuron, double) {
  const double sines[] = {-1.0 / 6, 1.0 / 120, -1.0 / 5040, 1.0 / 362880, -1.0 / 39916800};
  const double cosines[] = {1.0, -0.5, 1.0 / 24, -1.0 / 720, 1.0 / 40320, -1.0 / 3628800, 1.0 / 479001600};
  const double uniform = (block.first(neuron & 2) + 0.5) * 0x1p-32;
  const double radius = sqrt(-2 * ln(uniform));
  const double quarterTurns = int(block.last(neuron & 2)) * 0x1p-30;
  const double quadrant = rint(quarterTurns);
  const double angle = (quarterTurns - quadrant) * 1.5707963267948966;
  const double square = angle * angle;
  const double sine = fma(polynomial(sines, square) * square, angle, angle);
  const double cosine = polynomial(cosines, square);
  const int turn = int(quadrant) & 3;
  const bool second = neuron & 1;
  const double value = (turn & 1) == second ? cosine : sine;
  return radius * ((second ? turn >= 2 : turn == 1 || turn == 2) ? -value : value);
}

/** The normal number of a neuron in a step. */
template <typename Real>
__device__ Real normalNumber(const NoiseCounter& counter, int step, int neuron, Real) {
  return normalNumber(normalBlock(counter, step, neuron, Real()), neuron, Real());
}

/** Numbers in the table of normal numbers, and neurons whose numbers follow each other there, see NormalTable. */
constexpr unsigned TABLE_SIZE = 1 << 15;
constexpr unsigned TABLE_GROUP = 1024;

/** The place in the table at which the group of a neuron begins in a step. */
__device__ inline unsigned tablePlace(const NoiseCounter& counter, int step, unsigned neuron) {
  return philox<10>(counter.key, neuron / TABLE_GROUP, step, counter.trial, 0).word[0];
}

/** The signs that a neuron and its neighbours have in a trial. */
__device__ inline unsigned tableSigns(const NoiseCounter& counter, unsigned neuron) {
  return philox<10>(counter.key, neuron / 32, 0, counter.trial, 1).word[0];
}

template <typename Real>
__device__ Real tableNumber(const Real* table, unsigned place, unsigned signs, unsigned neuron) {
  const Real number = table[(place + neuron % TABLE_GROUP) % TABLE_SIZE];
  return int(signs << neuron % 32) < 0 ? -number : number;
}

/** The normal number of a neuron in a step from the table. */
template <typename Real>
__device__ Real tableNumber(const Real* table, const NoiseCounter& counter, int step, unsigned neuron) {
  return tableNumber(table, tablePlace(counter, step, neuron), tableSigns(counter, neuron), neuron);
}
