package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.LANES;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongBinaryOperator;

/** Instructions that read and write memory. */
final class MemoryInstructions {
  private MemoryInstructions() {}

  /**
   * An address in a register, or a fixed one, and an offset.
   *
   * @param isLong whether the register has 64 bits
   */
  record Address(boolean isLong, int register, long offset) {
    static Address parse(Registers registers, String operand) {
      String text = operand.substring(1, operand.length() - 1);
      int plus = text.indexOf('+');
      String base = plus < 0 ? text : text.substring(0, plus);
      long offset = plus < 0 ? 0 : Long.parseLong(text.substring(plus + 1));
      boolean isLong = !base.startsWith("%") || registers.isLong(base);
      return new Address(isLong, isLong ? registers.longWord(base) : registers.word(base), offset);
    }

    /** Computes the addresses of all lanes. */
    void resolve(Warp warp) {
      long[] target = warp.addresses;
      if (isLong) {
        long[] r = warp.longs;
        for (int i = 0; i < LANES; i++) {
          target[i] = r[register + i] + offset;
        }
      } else {
        int[] r = warp.words;
        for (int i = 0; i < LANES; i++) {
          target[i] = r[register + i] + offset & 0xffffffffL;
        }
      }
    }
  }

  /** Decodes {@code ld}. */
  static Instruction load(Statement statement, Registers registers) {
    Type type = Type.of(statement);
    boolean isLong = registers.isLong(statement.vector(0).getFirst());
    int[] targets = registers(statement.vector(0), isLong, registers);
    Order order = Order.of(statement);
    if (statement.has("param") && !statement.operand(1).startsWith("[%")) {
      return new ParameterLoad(Address.parse(registers, statement.operand(1)), type, isLong, targets);
    }
    if (isSimple(type, isLong, order) && targets.length == 1) {
      return new SimpleLoad(Space.of(statement), Address.parse(registers, statement.operand(1)), isLong, targets[0]);
    }
    return new Load(Space.of(statement), Address.parse(registers, statement.operand(1)), type, isLong, targets, order);
  }

  /** Whether a value needs no conversion. */
  private static boolean isSimple(Type type, boolean isLong, Order order) {
    return order == Order.NONE && type.bytes() == (isLong ? Long.BYTES : Integer.BYTES);
  }

  /** Decodes {@code st}. */
  static Instruction store(Statement statement, Registers registers) {
    Type type = Type.of(statement);
    boolean isLong = type.bytes() == Long.BYTES || registers.isLong(statement.vector(1).getFirst());
    int[] sources = registers(statement.vector(1), isLong, registers);
    Order order = Order.of(statement);
    if (isSimple(type, isLong, order) && sources.length == 1) {
      return new SimpleStore(Space.of(statement), Address.parse(registers, statement.operand(0)), isLong, sources[0]);
    }
    return new Store(Space.of(statement), Address.parse(registers, statement.operand(0)), type, isLong, sources, order);
  }

  /** Decodes {@code atom} and {@code red}, which is the same without a result. */
  static Instruction atomic(Statement statement, Registers registers) {
    Type type = Type.of(statement);
    int first = statement.opcode().startsWith("red") ? 0 : 1;
    boolean isLong = type.bytes() == Long.BYTES;
    int[] operands = registers(statement.operands().subList(first + 1, statement.operands().size()), isLong, registers);
    int target = first == 0 ? -1 : registers(List.of(statement.operand(0)), isLong, registers)[0];
    boolean swap = statement.has("cas");
    LongBinaryOperator operation = swap ? (a, b) -> b : AtomicOperation.of(statement, type);
    return new Atomic(
        Space.of(statement), Address.parse(registers, statement.operand(first)), type, target, operands, operation, Order.of(statement));
  }

  private static int[] registers(List<String> names, boolean isLong, Registers registers) {
    return names.stream().mapToInt(name -> isLong ? registers.longWord(name) : registers.word(name)).toArray();
  }

  private record SimpleLoad(Space space, Address address, boolean isLong, int target) implements Instruction {
    @Override
    public void run(Warp warp) {
      address.resolve(warp);
      warp.block.grid().counter().load(warp, space);
      if (isLong) {
        warp.block.memory(space).loadLongs(warp, target);
      } else {
        warp.block.memory(space).loadWords(warp, target);
      }
    }
  }

  /** All lanes read the same. */
  private record ParameterLoad(Address address, Type type, boolean isLong, int[] targets) implements Instruction {
    @Override
    public void run(Warp warp) {
      long at = warp.longs[address.register] + address.offset;
      for (int target : targets) {
        long value = type.extend(warp.block.memory(Space.PARAMETER).load(warp, 0, at, type.bytes(), false));
        int to = warp.target(target);
        if (isLong) {
          Arrays.fill(warp.longs, to, to + LANES, value);
          warp.keepLongs(target);
        } else {
          Arrays.fill(warp.words, to, to + LANES, (int) value);
          warp.keepWords(target);
        }
        at += type.bytes();
      }
    }
  }

  private record SimpleStore(Space space, Address address, boolean isLong, int source) implements Instruction {
    @Override
    public void run(Warp warp) {
      address.resolve(warp);
      warp.block.grid().counter().store(warp, space);
      if (isLong) {
        warp.block.memory(space).storeLongs(warp, source);
      } else {
        warp.block.memory(space).storeWords(warp, source);
      }
      warp.block.grid().progress();
    }
  }

  private record Load(Space space, Address address, Type type, boolean isLong, int[] targets, Order order) implements Instruction {
    @Override
    public void run(Warp warp) {
      Memory memory = warp.block.memory(space);
      address.resolve(warp);
      if (order == Order.NONE) {
        warp.block.grid().counter().load(warp, space);
      }
      int bytes = type.bytes();
      for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
        int lane = Integer.numberOfTrailingZeros(lanes);
        long at = warp.addresses[lane];
        for (int target : targets) {
          long value = memory.load(warp, lane, at, bytes, order != Order.NONE);
          if (isLong) {
            warp.longs[target + lane] = type.extend(value);
          } else {
            warp.words[target + lane] = (int) type.extend(value);
          }
          at += bytes;
        }
        order.afterRead(warp, lane, space);
      }
      if (order != Order.NONE) {
        warp.endTurn();
      }
    }
  }

  private record Store(Space space, Address address, Type type, boolean isLong, int[] sources, Order order) implements Instruction {
    @Override
    public void run(Warp warp) {
      Memory memory = warp.block.memory(space);
      address.resolve(warp);
      warp.block.grid().counter().store(warp, space);
      int bytes = type.bytes();
      for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
        int lane = Integer.numberOfTrailingZeros(lanes);
        long at = warp.addresses[lane];
        order.beforeWrite(warp, lane, space);
        for (int source : sources) {
          memory.store(warp, lane, at, bytes, isLong ? warp.longs[source + lane] : warp.words[source + lane], order != Order.NONE);
          at += bytes;
        }
      }
      warp.block.grid().progress();
    }
  }

  /** Lanes take their turns in an order that changes from time to time. */
  private record Atomic(Space space, Address address, Type type, int target, int[] operands, LongBinaryOperator operation, Order order)
      implements Instruction {
    @Override
    public void run(Warp warp) {
      Memory memory = warp.block.memory(space);
      address.resolve(warp);
      warp.block.grid().counter().store(warp, space);
      int rotation = warp.block.grid().lane();
      for (int i = 0; i < LANES; i++) {
        int lane = i + rotation & LANES - 1;
        if ((warp.active >>> lane & 1) != 0) {
          run(warp, lane, memory);
        }
      }
      warp.block.grid().progress();
    }

    private void run(Warp warp, int lane, Memory memory) {
      long at = warp.addresses[lane];
      long old = memory.load(warp, lane, at, type.bytes(), true);
      order.afterRead(warp, lane, space);
      order.beforeWrite(warp, lane, space);
      long value = type.extend(value(warp, lane, operands[0]));
      if (operands.length == 1) {
        memory.store(warp, lane, at, type.bytes(), operation.applyAsLong(type.extend(old), value), true);
      } else if (type.extend(old) == value) {
        memory.store(warp, lane, at, type.bytes(), value(warp, lane, operands[1]), true);
      }
      if (target >= 0 && type.bytes() == Long.BYTES) {
        warp.longs[target + lane] = old;
      } else if (target >= 0) {
        warp.words[target + lane] = (int) old;
      }
    }

    private long value(Warp warp, int lane, int register) {
      return type.bytes() == Long.BYTES ? warp.longs[register + lane] : warp.words[register + lane];
    }
  }
}
