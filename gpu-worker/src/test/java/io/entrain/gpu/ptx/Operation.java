package io.entrain.gpu.ptx;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.LongToIntFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an instruction computes in one lane.
 *
 * @param loop repeats it for all lanes
 * @param function the operation of one lane
 * @param kinds where result and operands are: {@code w} in a word, {@code l} in 64 bits, {@code p} in a predicate
 */
record Operation(Class<? extends Instruction> loop, Object function, String kinds) {
  private static final Map<String, Operation> ALL = new HashMap<>();

  static {
    IntegerOperations.define();
    FloatOperations.define();
    Conversions.define();
  }

  /** The operation of an opcode, or null if there is none. */
  static @Nullable Operation of(String opcode) {
    return ALL.get(opcode);
  }

  /** The opcodes that PTX has; the others stand for moves between a pair of registers and one. */
  static Set<String> opcodes() {
    return ALL.keySet().stream().filter(opcode -> !opcode.matches("(pack|low|high).*")).collect(Collectors.toSet());
  }

  static void int1(String opcodes, IntUnaryOperator function) {
    add(opcodes, new Operation(LaneLoops.Int1.class, function, "ww"));
  }

  static void int2(String opcodes, IntBinaryOperator function) {
    add(opcodes, new Operation(LaneLoops.Int2.class, function, "www"));
  }

  static void int3(String opcodes, LaneLoops.IntTernary function) {
    add(opcodes, new Operation(LaneLoops.Int3.class, function, "wwww"));
  }

  static void int4(String opcodes, LaneLoops.IntQuaternary function) {
    add(opcodes, new Operation(LaneLoops.Int4.class, function, "wwwww"));
  }

  static void long1(String opcodes, LongUnaryOperator function) {
    add(opcodes, new Operation(LaneLoops.Long1.class, function, "ll"));
  }

  static void long2(String opcodes, LongBinaryOperator function) {
    add(opcodes, new Operation(LaneLoops.Long2.class, function, "lll"));
  }

  static void long3(String opcodes, LaneLoops.LongTernary function) {
    add(opcodes, new Operation(LaneLoops.Long3.class, function, "llll"));
  }

  static void widening(String opcodes, IntToLongFunction function) {
    add(opcodes, new Operation(LaneLoops.Widening.class, function, "lw"));
  }

  static void widening2(String opcodes, LaneLoops.IntsToLong function) {
    add(opcodes, new Operation(LaneLoops.Widening2.class, function, "lww"));
  }

  static void widening3(String opcodes, LaneLoops.IntsAndLong function) {
    add(opcodes, new Operation(LaneLoops.Widening3.class, function, "lwwl"));
  }

  static void narrowing(String opcodes, LongToIntFunction function) {
    add(opcodes, new Operation(LaneLoops.Narrowing.class, function, "wl"));
  }

  static void shift(String opcodes, LaneLoops.LongShift function) {
    add(opcodes, new Operation(LaneLoops.Shift.class, function, "llw"));
  }

  static void compare(String opcodes, LaneLoops.IntTest function) {
    add(opcodes, new Operation(LaneLoops.IntComparison.class, function, "pww"));
  }

  static void compareLong(String opcodes, LaneLoops.LongTest function) {
    add(opcodes, new Operation(LaneLoops.LongComparison.class, function, "pll"));
  }

  private static void add(String opcodes, Operation operation) {
    for (String opcode : opcodes.split(" ")) {
      ALL.put(opcode, operation);
    }
  }
}
