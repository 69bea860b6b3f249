package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Operation.compare;
import static io.entrain.gpu.ptx.Operation.compareLong;
import static io.entrain.gpu.ptx.Operation.int1;
import static io.entrain.gpu.ptx.Operation.int2;
import static io.entrain.gpu.ptx.Operation.int3;
import static io.entrain.gpu.ptx.Operation.long1;
import static io.entrain.gpu.ptx.Operation.long2;
import static io.entrain.gpu.ptx.Operation.long3;

/** Floating-point operations, each rounded once to the nearest number. Java computes them in the same way; small numbers are not lost. */
final class FloatOperations {
  private FloatOperations() {}

  static void define() {
    singlePrecision();
    doublePrecision();
    comparisons();
    doubleComparisons();
  }

  private static void singlePrecision() {
    int2("add.rn.f32", (a, b) -> bits(f(a) + f(b)));
    int2("sub.rn.f32", (a, b) -> bits(f(a) - f(b)));
    int2("mul.rn.f32", (a, b) -> bits(f(a) * f(b)));
    int2("div.rn.f32", (a, b) -> bits(f(a) / f(b)));
    int3("fma.rn.f32", (a, b, c) -> bits(Math.fma(f(a), f(b), f(c))));
    int1("sqrt.rn.f32", a -> bits((float) Math.sqrt(f(a))));
    int1("rcp.rn.f32", a -> bits(1 / f(a)));
    int1("neg.f32", a -> a ^ Integer.MIN_VALUE);
    int1("abs.f32", a -> a & Integer.MAX_VALUE);
    int2("min.f32", (a, b) -> Float.isNaN(f(a)) ? b : Float.isNaN(f(b)) ? a : bits(Math.min(f(a), f(b))));
    int2("max.f32", (a, b) -> Float.isNaN(f(a)) ? b : Float.isNaN(f(b)) ? a : bits(Math.max(f(a), f(b))));
  }

  private static void doublePrecision() {
    long2("add.rn.f64", (a, b) -> bits(d(a) + d(b)));
    long2("sub.rn.f64", (a, b) -> bits(d(a) - d(b)));
    long2("mul.rn.f64", (a, b) -> bits(d(a) * d(b)));
    long2("div.rn.f64", (a, b) -> bits(d(a) / d(b)));
    long3("fma.rn.f64", (a, b, c) -> bits(Math.fma(d(a), d(b), d(c))));
    long1("sqrt.rn.f64", a -> bits(Math.sqrt(d(a))));
    long1("rcp.rn.f64", a -> bits(1 / d(a)));
    long1("neg.f64", a -> a ^ Long.MIN_VALUE);
    long1("abs.f64", a -> a & Long.MAX_VALUE);
    long2("min.f64", (a, b) -> Double.isNaN(d(a)) ? b : Double.isNaN(d(b)) ? a : bits(Math.min(d(a), d(b))));
    long2("max.f64", (a, b) -> Double.isNaN(d(a)) ? b : Double.isNaN(d(b)) ? a : bits(Math.max(d(a), d(b))));
  }

  /** With a u at the end, a comparison also holds if one of the numbers is NaN. */
  private static void comparisons() {
    compare("setp.eq.f32", (a, b) -> f(a) == f(b));
    compare("setp.ne.f32", (a, b) -> f(a) < f(b) || f(a) > f(b));
    compare("setp.lt.f32", (a, b) -> f(a) < f(b));
    compare("setp.le.f32", (a, b) -> f(a) <= f(b));
    compare("setp.gt.f32", (a, b) -> f(a) > f(b));
    compare("setp.ge.f32", (a, b) -> f(a) >= f(b));
    compare("setp.equ.f32", (a, b) -> !(f(a) < f(b) || f(a) > f(b)));
    compare("setp.neu.f32", (a, b) -> f(a) != f(b));
    compare("setp.ltu.f32", (a, b) -> !(f(a) >= f(b)));
    compare("setp.leu.f32", (a, b) -> !(f(a) > f(b)));
    compare("setp.gtu.f32", (a, b) -> !(f(a) <= f(b)));
    compare("setp.geu.f32", (a, b) -> !(f(a) < f(b)));
    compare("setp.num.f32", (a, b) -> !Float.isNaN(f(a)) && !Float.isNaN(f(b)));
    compare("setp.nan.f32", (a, b) -> Float.isNaN(f(a)) || Float.isNaN(f(b)));
  }

  private static void doubleComparisons() {
    compareLong("setp.eq.f64", (a, b) -> d(a) == d(b));
    compareLong("setp.ne.f64", (a, b) -> d(a) < d(b) || d(a) > d(b));
    compareLong("setp.lt.f64", (a, b) -> d(a) < d(b));
    compareLong("setp.le.f64", (a, b) -> d(a) <= d(b));
    compareLong("setp.gt.f64", (a, b) -> d(a) > d(b));
    compareLong("setp.ge.f64", (a, b) -> d(a) >= d(b));
    compareLong("setp.equ.f64", (a, b) -> !(d(a) < d(b) || d(a) > d(b)));
    compareLong("setp.neu.f64", (a, b) -> d(a) != d(b));
    compareLong("setp.ltu.f64", (a, b) -> !(d(a) >= d(b)));
    compareLong("setp.leu.f64", (a, b) -> !(d(a) > d(b)));
    compareLong("setp.gtu.f64", (a, b) -> !(d(a) <= d(b)));
    compareLong("setp.geu.f64", (a, b) -> !(d(a) < d(b)));
    compareLong("setp.num.f64", (a, b) -> !Double.isNaN(d(a)) && !Double.isNaN(d(b)));
    compareLong("setp.nan.f64", (a, b) -> Double.isNaN(d(a)) || Double.isNaN(d(b)));
  }

  static float f(int bits) {
    return Float.intBitsToFloat(bits);
  }

  static double d(long bits) {
    return Double.longBitsToDouble(bits);
  }

  static int bits(float value) {
    return Float.floatToRawIntBits(value);
  }

  static long bits(double value) {
    return Double.doubleToRawLongBits(value);
  }
}
