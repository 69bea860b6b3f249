package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.FloatOperations.bits;
import static io.entrain.gpu.ptx.FloatOperations.d;
import static io.entrain.gpu.ptx.FloatOperations.f;
import static io.entrain.gpu.ptx.Operation.int1;
import static io.entrain.gpu.ptx.Operation.long1;
import static io.entrain.gpu.ptx.Operation.narrowing;
import static io.entrain.gpu.ptx.Operation.widening;

import java.util.List;

/** Conversions between types. Numbers that are too large for an integer give the largest one, NaN gives zero, as in Java. */
final class Conversions {
  private static final long UNSIGNED = 0xffffffffL;
  private static final List<String> SMALL = List.of("u8", "s8", "u16", "s16", "u32", "s32");

  private Conversions() {}

  static void define() {
    betweenIntegers();
    toFloatingPoint();
    toIntegers();
    halfPrecision();
  }

  private static void betweenIntegers() {
    for (String from : SMALL) {
      Type source = Type.parse(from);
      for (String to : SMALL) {
        Type target = Type.parse(to);
        int1("cvt." + to + "." + from, a -> (int) target.extend(source.extend(a)));
      }
    }
    widening("cvt.s64.s32 cvt.u64.s32", a -> a);
    widening("cvt.s64.u32 cvt.u64.u32", a -> a & UNSIGNED);
    widening("cvt.s64.s16 cvt.u64.s16", a -> (short) a);
    widening("cvt.s64.u16 cvt.u64.u16", a -> a & 0xffff);
    widening("cvt.s64.s8 cvt.u64.s8", a -> (byte) a);
    widening("cvt.s64.u8 cvt.u64.u8", a -> a & 0xff);
    narrowing("cvt.u32.u64 cvt.s32.s64 cvt.u32.s64 cvt.s32.u64", a -> (int) a);
    narrowing("cvt.u16.u64 cvt.u16.s64", a -> (int) a & 0xffff);
    narrowing("cvt.u8.u64 cvt.u8.s64", a -> (int) a & 0xff);
  }

  private static void toFloatingPoint() {
    int1("cvt.rn.f32.s32", a -> bits((float) a));
    int1("cvt.rn.f32.u32", a -> bits((float) (a & UNSIGNED)));
    int1("cvt.rn.f32.s16", a -> bits((float) (short) a));
    int1("cvt.rn.f32.u16", a -> bits((float) (a & 0xffff)));
    int1("cvt.rn.f32.s8", a -> bits((float) (byte) a));
    int1("cvt.rn.f32.u8", a -> bits((float) (a & 0xff)));
    narrowing("cvt.rn.f32.s64", a -> bits((float) a));
    widening("cvt.rn.f64.s32", a -> bits((double) a));
    widening("cvt.rn.f64.u32", a -> bits((double) (a & UNSIGNED)));
    widening("cvt.rn.f64.u16", a -> bits((double) (a & 0xffff)));
    widening("cvt.rn.f64.s16", a -> bits((double) (short) a));
    long1("cvt.rn.f64.s64", a -> bits((double) a));
    // An odd last bit keeps the half right when the lowest one is dropped.
    long1("cvt.rn.f64.u64", a -> bits(a >= 0 ? (double) a : 2 * (double) (a >>> 1 | a & 1)));
    widening("cvt.f64.f32", a -> bits((double) f(a)));
    narrowing("cvt.rn.f32.f64", a -> bits((float) d(a)));
  }

  private static void toIntegers() {
    int1("cvt.rzi.s32.f32", a -> (int) f(a));
    int1("cvt.rni.s32.f32", a -> (int) Math.rint(f(a)));
    int1("cvt.rmi.s32.f32", a -> (int) Math.floor(f(a)));
    int1("cvt.rpi.s32.f32", a -> (int) Math.ceil(f(a)));
    int1("cvt.rzi.u32.f32", a -> unsigned(f(a)));
    int1("cvt.rzi.f32.f32", a -> bits((float) truncate(f(a))));
    int1("cvt.rni.f32.f32", a -> bits((float) Math.rint(f(a))));
    int1("cvt.rmi.f32.f32", a -> bits((float) Math.floor(f(a))));
    int1("cvt.rpi.f32.f32", a -> bits((float) Math.ceil(f(a))));
    narrowing("cvt.rzi.s32.f64", a -> (int) d(a));
    narrowing("cvt.rni.s32.f64", a -> (int) Math.rint(d(a)));
    narrowing("cvt.rmi.s32.f64", a -> (int) Math.floor(d(a)));
    narrowing("cvt.rzi.u32.f64", a -> unsigned(d(a)));
    widening("cvt.rzi.s64.f32", a -> (long) f(a));
    widening("cvt.rni.s64.f32", a -> (long) Math.rint(f(a)));
    long1("cvt.rzi.s64.f64", a -> (long) d(a));
    long1("cvt.rni.s64.f64", a -> (long) Math.rint(d(a)));
    long1("cvt.rmi.s64.f64", a -> (long) Math.floor(d(a)));
    long1("cvt.rzi.f64.f64", a -> bits(truncate(d(a))));
    long1("cvt.rni.f64.f64", a -> bits(Math.rint(d(a))));
    long1("cvt.rmi.f64.f64", a -> bits(Math.floor(d(a))));
    long1("cvt.rpi.f64.f64", a -> bits(Math.ceil(d(a))));
  }

  private static void halfPrecision() {
    int1("cvt.f32.f16", a -> bits(Float.float16ToFloat((short) a)));
    int1("cvt.rn.f16.f32", a -> Float.floatToFloat16(f(a)) & 0xffff);
  }

  private static int unsigned(double value) {
    return (int) Math.min((long) Math.max(value, 0), UNSIGNED);
  }

  private static double truncate(double value) {
    return value < 0 ? Math.ceil(value) : Math.floor(value);
  }
}
