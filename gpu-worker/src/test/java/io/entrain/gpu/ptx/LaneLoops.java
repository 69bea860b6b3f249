package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.LANES;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntBinaryOperator;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.LongToIntFunction;
import java.util.function.LongUnaryOperator;

/**
 * Instructions without side effects: an operation of one lane, repeated for all lanes. Inactive lanes are computed too, but not kept.
 *
 * <p>
 * Each class below is loaded once for every operation. The JIT compiler then sees a loop that always calls the same operation, and inlines
 * it. This makes the interpreter several times faster.
 */
final class LaneLoops {
  private static final Map<Object, Class<?>> COPIES = new HashMap<>();

  private LaneLoops() {}

  /** An operation on three 32-bit words. */
  @FunctionalInterface
  interface IntTernary {
    int apply(int a, int b, int c);
  }

  /** An operation on four 32-bit words. */
  @FunctionalInterface
  interface IntQuaternary {
    int apply(int a, int b, int c, int d);
  }

  /** An operation on three 64-bit words. */
  @FunctionalInterface
  interface LongTernary {
    long apply(long a, long b, long c);
  }

  /** Two 32-bit words make one of 64 bits. */
  @FunctionalInterface
  interface IntsToLong {
    long apply(int a, int b);
  }

  /** Two 32-bit words and one of 64 bits. */
  @FunctionalInterface
  interface IntsAndLong {
    long apply(int a, int b, long c);
  }

  /** A shift of a 64-bit word. */
  @FunctionalInterface
  interface LongShift {
    long apply(long a, int b);
  }

  /** A comparison of 32-bit words. */
  @FunctionalInterface
  interface IntTest {
    boolean apply(int a, int b);
  }

  /** A comparison of 64-bit words. */
  @FunctionalInterface
  interface LongTest {
    boolean apply(long a, long b);
  }

  /**
   * Creates an instruction.
   *
   * @param loop one of the classes below
   * @param operation what a lane computes; the same object for all instructions with the same code
   * @param registers the result, then the operands
   */
  static synchronized Instruction of(Class<? extends Instruction> loop, Object operation, int... registers) {
    try {
      Class<?> copy = COPIES.get(operation);
      if (copy == null) {
        copy = copy(loop);
        COPIES.put(operation, copy);
      }
      return (Instruction) copy.getDeclaredConstructors()[0].newInstance(operation, registers);
    } catch (ReflectiveOperationException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Class<?> copy(Class<?> loop) throws IOException, IllegalAccessException {
    String file = loop.getName().substring(loop.getPackageName().length() + 1) + ".class";
    try (InputStream code = Objects.requireNonNull(loop.getResourceAsStream(file))) {
      return MethodHandles.lookup().defineHiddenClass(code.readAllBytes(), true).lookupClass();
    }
  }

  /** The registers of an instruction: the result, then the operands. */
  abstract static class Loop implements Instruction {
    final int[] at;

    Loop(int[] at) {
      this.at = at;
    }
  }

  static final class Int1 extends Loop {
    private final IntUnaryOperator operation;

    Int1(IntUnaryOperator operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      int d = warp.target(at[0]);
      int a = at[1];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = operation.applyAsInt(r[a + i]);
      }
      warp.keepWords(at[0]);
    }
  }

  static final class Int2 extends Loop {
    private final IntBinaryOperator operation;

    Int2(IntBinaryOperator operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = operation.applyAsInt(r[a + i], r[b + i]);
      }
      warp.keepWords(at[0]);
    }
  }

  static final class Int3 extends Loop {
    private final IntTernary operation;

    Int3(IntTernary operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      int c = at[3];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = operation.apply(r[a + i], r[b + i], r[c + i]);
      }
      warp.keepWords(at[0]);
    }
  }

  static final class Int4 extends Loop {
    private final IntQuaternary operation;

    Int4(IntQuaternary operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      int target = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      int c = at[3];
      int d = at[4];
      for (int i = 0; i < LANES; i++) {
        r[target + i] = operation.apply(r[a + i], r[b + i], r[c + i], r[d + i]);
      }
      warp.keepWords(at[0]);
    }
  }

  static final class Long1 extends Loop {
    private final LongUnaryOperator operation;

    Long1(LongUnaryOperator operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      long[] r = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = operation.applyAsLong(r[a + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class Long2 extends Loop {
    private final LongBinaryOperator operation;

    Long2(LongBinaryOperator operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      long[] r = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = operation.applyAsLong(r[a + i], r[b + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class Long3 extends Loop {
    private final LongTernary operation;

    Long3(LongTernary operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      long[] r = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      int c = at[3];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = operation.apply(r[a + i], r[b + i], r[c + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class Widening extends Loop {
    private final IntToLongFunction operation;

    Widening(IntToLongFunction operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      long[] to = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      for (int i = 0; i < LANES; i++) {
        to[d + i] = operation.applyAsLong(r[a + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class Narrowing extends Loop {
    private final LongToIntFunction operation;

    Narrowing(LongToIntFunction operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      long[] r = warp.longs;
      int[] to = warp.words;
      int d = warp.target(at[0]);
      int a = at[1];
      for (int i = 0; i < LANES; i++) {
        to[d + i] = operation.applyAsInt(r[a + i]);
      }
      warp.keepWords(at[0]);
    }
  }

  static final class Widening2 extends Loop {
    private final IntsToLong operation;

    Widening2(IntsToLong operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      long[] to = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      for (int i = 0; i < LANES; i++) {
        to[d + i] = operation.apply(r[a + i], r[b + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class Widening3 extends Loop {
    private final IntsAndLong operation;

    Widening3(IntsAndLong operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      long[] to = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      int c = at[3];
      for (int i = 0; i < LANES; i++) {
        to[d + i] = operation.apply(r[a + i], r[b + i], to[c + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class Shift extends Loop {
    private final LongShift operation;

    Shift(LongShift operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      long[] to = warp.longs;
      int d = warp.target(at[0]);
      int a = at[1];
      int b = at[2];
      for (int i = 0; i < LANES; i++) {
        to[d + i] = operation.apply(to[a + i], r[b + i]);
      }
      warp.keepLongs(at[0]);
    }
  }

  static final class IntComparison extends Loop {
    private final IntTest operation;

    IntComparison(IntTest operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      int a = at[1];
      int b = at[2];
      int result = 0;
      for (int i = 0; i < LANES; i++) {
        result |= (operation.apply(r[a + i], r[b + i]) ? 1 : 0) << i;
      }
      warp.setPredicate(at[0], result);
    }
  }

  static final class LongComparison extends Loop {
    private final LongTest operation;

    LongComparison(LongTest operation, int[] at) {
      super(at);
      this.operation = operation;
    }

    @Override
    public void run(Warp warp) {
      long[] r = warp.longs;
      int a = at[1];
      int b = at[2];
      int result = 0;
      for (int i = 0; i < LANES; i++) {
        result |= (operation.apply(r[a + i], r[b + i]) ? 1 : 0) << i;
      }
      warp.setPredicate(at[0], result);
    }
  }
}
