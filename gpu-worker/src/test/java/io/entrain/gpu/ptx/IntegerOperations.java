package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Operation.compare;
import static io.entrain.gpu.ptx.Operation.compareLong;
import static io.entrain.gpu.ptx.Operation.int1;
import static io.entrain.gpu.ptx.Operation.int2;
import static io.entrain.gpu.ptx.Operation.int3;
import static io.entrain.gpu.ptx.Operation.int4;
import static io.entrain.gpu.ptx.Operation.long1;
import static io.entrain.gpu.ptx.Operation.long2;
import static io.entrain.gpu.ptx.Operation.long3;
import static io.entrain.gpu.ptx.Operation.narrowing;
import static io.entrain.gpu.ptx.Operation.shift;
import static io.entrain.gpu.ptx.Operation.widening2;
import static io.entrain.gpu.ptx.Operation.widening3;

/** Operations on integers and bits. A division by zero gives all bits, as on a device. */
final class IntegerOperations {
  private static final long UNSIGNED = 0xffffffffL;

  private IntegerOperations() {}

  static void define() {
    words();
    multiplications();
    bits();
    longs();
    comparisons();
  }

  private static void words() {
    int1("mov.b32", a -> a);
    int1("neg.s32", a -> -a);
    int1("abs.s32", Math::abs);
    int2("add.s32 add.u32 add.s16 add.u16", (a, b) -> a + b);
    int2("sub.s32 sub.u32 sub.s16 sub.u16", (a, b) -> a - b);
    int2("min.s32", Math::min);
    int2("max.s32", Math::max);
    int2("min.u32", (a, b) -> Integer.compareUnsigned(a, b) < 0 ? a : b);
    int2("max.u32", (a, b) -> Integer.compareUnsigned(a, b) > 0 ? a : b);
    int2("div.s32", (a, b) -> b == 0 ? -1 : a / b);
    int2("rem.s32", (a, b) -> b == 0 ? -1 : a % b);
    int2("div.u32", (a, b) -> b == 0 ? -1 : Integer.divideUnsigned(a, b));
    int2("rem.u32", (a, b) -> b == 0 ? -1 : Integer.remainderUnsigned(a, b));
  }

  private static void multiplications() {
    int2("mul.lo.s32 mul.lo.u32 mul.lo.s16 mul.lo.u16", (a, b) -> a * b);
    int2("mul.hi.s32", (a, b) -> (int) ((long) a * b >> 32));
    int2("mul.hi.u32", (a, b) -> (int) ((a & UNSIGNED) * (b & UNSIGNED) >>> 32));
    int2("mul.wide.s16", (a, b) -> (short) a * (short) b);
    int2("mul.wide.u16", (a, b) -> (char) a * (char) b);
    int3("mad.lo.s32 mad.lo.u32", (a, b, c) -> a * b + c);
    widening2("mul.wide.s32", (a, b) -> (long) a * b);
    widening2("mul.wide.u32", (a, b) -> (a & UNSIGNED) * (b & UNSIGNED));
    widening3("mad.wide.s32", (a, b, c) -> (long) a * b + c);
    widening3("mad.wide.u32", (a, b, c) -> (a & UNSIGNED) * (b & UNSIGNED) + c);
    long2("mul.lo.s64 mul.lo.u64", (a, b) -> a * b);
    long2("mul.hi.s64", Math::multiplyHigh);
    long2("mul.hi.u64", Math::unsignedMultiplyHigh);
    long3("mad.lo.s64 mad.lo.u64", (a, b, c) -> a * b + c);
  }

  private static void bits() {
    int1("not.b32 not.b16", a -> ~a);
    int2("and.b32 and.b16", (a, b) -> a & b);
    int2("or.b32 or.b16", (a, b) -> a | b);
    int2("xor.b32 xor.b16", (a, b) -> a ^ b);
    int2("shl.b32", (a, b) -> Integer.compareUnsigned(b, 31) > 0 ? 0 : a << b);
    int2("shr.u32 shr.b32", (a, b) -> Integer.compareUnsigned(b, 31) > 0 ? 0 : a >>> b);
    int2("shr.s32", (a, b) -> a >> (Integer.compareUnsigned(b, 31) > 0 ? 31 : b));
    int1("popc.b32", Integer::bitCount);
    int1("clz.b32", Integer::numberOfLeadingZeros);
    int1("brev.b32", Integer::reverse);
    int1("bfind.u32", a -> 31 - Integer.numberOfLeadingZeros(a));
    int1("bfind.shiftamt.u32", a -> a == 0 ? -1 : Integer.numberOfLeadingZeros(a));
    int3("shf.l.wrap.b32", (low, high, by) -> (int) (((long) high << 32 | low & UNSIGNED) << (by & 31) >>> 32));
    int3("shf.r.wrap.b32", (low, high, by) -> (int) (((long) high << 32 | low & UNSIGNED) >>> (by & 31)));
    int3("bfe.u32", (a, from, length) -> extract(a & UNSIGNED, from & 255, length & 255));
    int4("bfi.b32", IntegerOperations::insert);
    int3("prmt.b32", IntegerOperations::permute);
    int4("lop3.b32", IntegerOperations::logic);
    int2("pack.b32", (low, high) -> low & 0xffff | high << 16);
    int1("low.b32", a -> a & 0xffff);
    int1("high.b32", a -> a >>> 16);
  }

  private static void longs() {
    long1("mov.b64", a -> a);
    long1("cvta.to.global.u64 cvta.global.u64", a -> a);
    long1("cvta.shared.u64", a -> a | GenericMemory.SHARED);
    long1("cvta.to.shared.u64", a -> a & ~GenericMemory.SHARED);
    long1("neg.s64", a -> -a);
    long1("abs.s64", Math::abs);
    long1("not.b64", a -> ~a);
    long2("add.s64 add.u64", Long::sum);
    long2("sub.s64 sub.u64", (a, b) -> a - b);
    long2("min.s64", Math::min);
    long2("max.s64", Math::max);
    long2("min.u64", (a, b) -> Long.compareUnsigned(a, b) < 0 ? a : b);
    long2("max.u64", (a, b) -> Long.compareUnsigned(a, b) > 0 ? a : b);
    long2("div.s64", (a, b) -> b == 0 ? -1 : a / b);
    long2("rem.s64", (a, b) -> b == 0 ? -1 : a % b);
    long2("div.u64", (a, b) -> b == 0 ? -1 : Long.divideUnsigned(a, b));
    long2("rem.u64", (a, b) -> b == 0 ? -1 : Long.remainderUnsigned(a, b));
    long2("and.b64", (a, b) -> a & b);
    long2("or.b64", (a, b) -> a | b);
    long2("xor.b64", (a, b) -> a ^ b);
    shift("shl.b64", (a, b) -> Integer.compareUnsigned(b, 63) > 0 ? 0 : a << b);
    shift("shr.u64 shr.b64", (a, b) -> Integer.compareUnsigned(b, 63) > 0 ? 0 : a >>> b);
    shift("shr.s64", (a, b) -> a >> (Integer.compareUnsigned(b, 63) > 0 ? 63 : b));
    narrowing("popc.b64", Long::bitCount);
    narrowing("clz.b64", Long::numberOfLeadingZeros);
    long1("brev.b64", Long::reverse);
    widening2("pack.b64", (low, high) -> low & UNSIGNED | (long) high << 32);
    narrowing("low.b64", a -> (int) a);
    narrowing("high.b64", a -> (int) (a >>> 32));
  }

  private static void comparisons() {
    compare("setp.eq.s32 setp.eq.u32 setp.eq.b32", (a, b) -> a == b);
    compare("setp.ne.s32 setp.ne.u32 setp.ne.b32", (a, b) -> a != b);
    compare("setp.lt.s32", (a, b) -> a < b);
    compare("setp.le.s32", (a, b) -> a <= b);
    compare("setp.gt.s32", (a, b) -> a > b);
    compare("setp.ge.s32", (a, b) -> a >= b);
    compare("setp.lt.u32 setp.lo.u32", (a, b) -> Integer.compareUnsigned(a, b) < 0);
    compare("setp.le.u32 setp.ls.u32", (a, b) -> Integer.compareUnsigned(a, b) <= 0);
    compare("setp.gt.u32 setp.hi.u32", (a, b) -> Integer.compareUnsigned(a, b) > 0);
    compare("setp.ge.u32 setp.hs.u32", (a, b) -> Integer.compareUnsigned(a, b) >= 0);
    compare("setp.eq.s16 setp.eq.u16 setp.eq.b16", (a, b) -> (short) a == (short) b);
    compare("setp.ne.s16 setp.ne.u16 setp.ne.b16", (a, b) -> (short) a != (short) b);
    compareLong("setp.eq.s64 setp.eq.u64 setp.eq.b64", (a, b) -> a == b);
    compareLong("setp.ne.s64 setp.ne.u64 setp.ne.b64", (a, b) -> a != b);
    compareLong("setp.lt.s64", (a, b) -> a < b);
    compareLong("setp.le.s64", (a, b) -> a <= b);
    compareLong("setp.gt.s64", (a, b) -> a > b);
    compareLong("setp.ge.s64", (a, b) -> a >= b);
    compareLong("setp.lt.u64", (a, b) -> Long.compareUnsigned(a, b) < 0);
    compareLong("setp.le.u64", (a, b) -> Long.compareUnsigned(a, b) <= 0);
    compareLong("setp.gt.u64", (a, b) -> Long.compareUnsigned(a, b) > 0);
    compareLong("setp.ge.u64", (a, b) -> Long.compareUnsigned(a, b) >= 0);
  }

  private static int extract(long a, int from, int length) {
    return from > 31 ? 0 : (int) (a >>> from & (1L << Math.min(length, 32)) - 1);
  }

  /** Puts the lowest bits of a into b. */
  private static int insert(int a, int b, int position, int length) {
    int from = position & 255;
    if (from > 31) {
      return b;
    }
    long mask = (1L << Math.min(length & 255, 32)) - 1 << from;
    return (int) (b & ~mask | (long) a << from & mask);
  }

  /** Chooses bytes of two words; bit 3 of a choice copies the sign of the byte. */
  private static int permute(int a, int b, int choices) {
    long bytes = a & UNSIGNED | (long) b << 32;
    int result = 0;
    for (int i = 0; i < 4; i++) {
      int choice = choices >>> 4 * i;
      int value = (int) (bytes >>> 8 * (choice & 7)) & 255;
      result |= ((choice & 8) == 0 ? value : value > 127 ? 255 : 0) << 8 * i;
    }
    return result;
  }

  /** Any function of three bits, from its table of eight results. */
  private static int logic(int a, int b, int c, int table) {
    int result = 0;
    for (int i = 0; i < 8; i++) {
      if ((table >>> i & 1) != 0) {
        result |= ((i & 4) != 0 ? a : ~a) & ((i & 2) != 0 ? b : ~b) & ((i & 1) != 0 ? c : ~c);
      }
    }
    return result;
  }
}
