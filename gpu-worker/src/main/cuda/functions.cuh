// The exponential function in double precision and the logarithm follow fdlibm, which defines the results of Java's StrictMath:
// Copyright (C) 1993, 2004 by Sun Microsystems, Inc. All rights reserved. Permission to use, copy, modify, and distribute this software is
// freely granted, provided that this notice is preserved.
#pragma once

/** Limits of a precision. */
template <typename Real>
struct Limits {
  static constexpr Real EPSILON = sizeof(Real) == 4 ? 0x1p-23 : 0x1p-52;
  static constexpr Real MIN_SUBNORMAL = sizeof(Real) == 4 ? 0x1p-149 : 0x1p-1074;
  static constexpr Real MIN_NORMAL = sizeof(Real) == 4 ? 0x1p-126 : 0x1p-1022;
  static constexpr Real MAX = sizeof(Real) == 4 ? 0x1.fffffep127 : 0x1.fffffffffffffp1023;
};

__device__ inline int bitsOf(float x) { return __float_as_int(x); }
__device__ inline long long bitsOf(double x) { return __double_as_longlong(x); }
__device__ inline float fromBits(int bits) { return __int_as_float(bits); }
__device__ inline double fromBits(long long bits) { return __longlong_as_double(bits); }

/** Math.min of Java. Unlike min of CUDA, it keeps a NaN. Of two zeros, it returns the negative one. */
template <typename Real>
__device__ Real minimum(Real a, Real b) {
  return a < b ? a : b < a ? b : a == b ? fromBits(bitsOf(a) | bitsOf(b)) : a + b;
}

/** Math.max of Java. */
template <typename Real>
__device__ Real maximum(Real a, Real b) {
  return a > b ? a : b > a ? b : a == b ? fromBits(bitsOf(a) & bitsOf(b)) : a + b;
}

/** Math.signum of Java. */
template <typename Real>
__device__ Real signum(Real x) {
  return x > 0 ? 1 : x < 0 ? -1 : x;
}

/** Math.ulp of Java, for a finite number. */
template <typename Real>
__device__ Real ulp(Real x) {
  const Real powerOfTwo = fromBits(bitsOf(x) & bitsOf(Real(INFINITY)));
  return powerOfTwo == 0 ? Limits<Real>::MIN_SUBNORMAL : powerOfTwo * Limits<Real>::EPSILON;
}

/** The exponential function of ExponentialKernel, which explains the constants. */
__device__ inline float exponential(float argument) {
  constexpr float ROUNDER = 0x1.8p23f;
  const float x = argument < -88 ? -88 : argument > 89 ? 89 : argument;
  const float rounded = fma(x, 1.442695f, ROUNDER);
  const float k = rounded - ROUNDER;
  const float r = fma(k, 2.1219444e-4f, fma(k, -0.693359375f, x));
  const float series = fma(r, fma(r, fma(r, fma(r, 1.0f / 5040, 1.0f / 720), 1.0f / 120), 1.0f / 24), 1.0f / 6);
  return fma(r, fma(r, fma(r, series, 0.5f), 1.0f), 1.0f) * __uint_as_float((__float_as_uint(rounded) + 127) << 23);
}

/** ln 2 is the sum of both. The first has few digits, so that its multiples are exact. */
constexpr double LN2_HIGH = 0x1.62e42feep-1;
constexpr double LN2_LOW = 0x1.a39ef35793c76p-33;

/** StrictMath.exp of Java: exp(x) = 2^k exp(r), with a rational function for exp(r). */
__device__ inline double exponential(double x) {
  if (!(x <= 0x1.62e42fefa39efp9)) {
    return x + double(INFINITY);
  } else if (x < -0x1.74910d52d3051p9) {
    return 0;
  }
  const int size = int(bitsOf(x) >> 32) & 0x7fffffff;
  if (size < 0x3e300000) { // below 2^-28
    return 1 + x;
  }
  const int sign = x < 0 ? -1 : 1;
  const int k = size <= 0x3fd62e42 ? 0 : size < 0x3ff0a2b2 ? sign : int(0x1.71547652b82fep0 * x + 0.5 * sign);
  const double high = x - k * LN2_HIGH;
  const double low = k * LN2_LOW;
  const double r = high - low;
  const double t = r * r;
  const double tail = 0x1.1566aaf25de2cp-14 + t * (-0x1.bbd41c5d26bf1p-20 + t * 0x1.6376972bea4d0p-25);
  const double c = r - t * (0x1.555555555553ep-3 + t * (-0x1.6c16c16bebd93p-9 + t * tail));
  const double y = 1 - ((low - r * c / (2 - c)) - high);
  const bool subnormal = k < -1021;
  const double scaled = fromBits(bitsOf(y) + (subnormal ? k + 1000 : k) * (1ll << 52));
  return subnormal ? scaled * 0x1p-1000 : scaled;
}

/** StrictMath.log of Java: log(x) = k ln 2 + log(1 + f), with a series in f / (2 + f). */
__device__ inline double logarithm(double x) {
  if (!(x > 0 && x <= Limits<double>::MAX)) {
    return x == 0 ? -double(INFINITY) : x < 0 ? double(NAN) : x;
  }
  const bool subnormal = x < Limits<double>::MIN_NORMAL;
  const long long bits = bitsOf(subnormal ? x * 0x1p54 : x);
  const int fraction = int(bits >> 32) & 0xfffff;
  const int halved = fraction + 0x95f64 >> 20; // 1 if the significand is above the square root of 2
  const long long exponent = (bits >> 52) - 1023 + halved;
  const double k = int(exponent) - (subnormal ? 54 : 0);
  const double f = fromBits(bits - exponent * (1ll << 52)) - 1;
  if ((fraction + 2 & 0xfffff) < 3) { // |f| is below 2^-20
    return k * LN2_HIGH - ((f * f * (0.5 - 0.33333333333333333 * f) - k * LN2_LOW) - f);
  }
  const double s = f / (2 + f);
  const double z = s * s;
  const double w = z * z;
  const double even = w * (0x1.999999997fa04p-2 + w * (0x1.c71c51d8e78afp-3 + w * 0x1.39a09d078c69fp-3));
  const double odd = z * (0x1.5555555555593p-1 + w * (0x1.2492494229359p-2 + w * (0x1.7466496cb03dep-3 + w * 0x1.2f112df3e5244p-3)));
  const double series = odd + even;
  if (fraction >= 0x6147a && fraction <= 0x6b851) {
    const double halfSquare = 0.5 * f * f;
    return k * LN2_HIGH - ((halfSquare - (s * (halfSquare + series) + k * LN2_LOW)) - f);
  }
  return k * LN2_HIGH - ((s * (f - series) - k * LN2_LOW) - f);
}
