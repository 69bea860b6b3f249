package io.entrain.gpu.ptx;

import java.util.List;
import java.util.Map;
import java.util.function.LongBinaryOperator;

/** Makes instructions from the statements of one kernel. */
final class Decoder {
  private final Registers registers;
  private final Map<String, Integer> labels;

  /**
   * @param registers all that the kernel declares; constants are added
   * @param labels the number of the instruction behind each label
   */
  Decoder(Registers registers, Map<String, Integer> labels) {
    this.registers = registers;
    this.labels = labels;
  }

  Instruction decode(Statement statement) {
    try {
      Instruction instruction = decodeUnguarded(statement);
      if (statement.guard().isEmpty() || statement.opcode().startsWith("bra")) {
        return instruction;
      }
      boolean negated = statement.guard().startsWith("!");
      return guarded(registers.predicate(statement.guard().substring(negated ? 1 : 0)), negated ? Instruction.ALL : 0, instruction);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw e.getMessage().startsWith("line ") ? e : statement.error(e.getMessage());
    }
  }

  private static Instruction guarded(int predicate, int flip, Instruction instruction) {
    return warp -> {
      int all = warp.active;
      warp.active = all & (warp.predicates[predicate] ^ flip);
      if (warp.active != 0) {
        instruction.run(warp);
      }
      warp.active = all;
    };
  }

  private Instruction decodeUnguarded(Statement statement) {
    String opcode = statement.opcode();
    String name = opcode.substring(0, (opcode + ".").indexOf('.'));
    return switch (name) {
      case "ld", "ldu" -> MemoryInstructions.load(statement, registers);
      case "st" -> MemoryInstructions.store(statement, registers);
      case "atom", "red" -> MemoryInstructions.atomic(statement, registers);
      case "mov" -> move(statement);
      case "selp" -> select(statement);
      case "and", "or", "xor", "not" -> opcode.endsWith(".pred") ? logic(statement) : compute(statement);
      case "bfi" -> opcode.endsWith(".b64") ? insertBits(statement) : compute(statement);
      case "cvta" -> compute(statement);
      case "bra", "ret", "exit", "trap", "bar", "barrier", "membar", "fence", "nanosleep", "activemask", "vote", "shfl" ->
          ControlInstructions.decode(statement, registers, labels);
      default -> compute(statement);
    };
  }

  /** An operation on the values of each lane. */
  private Instruction compute(Statement statement) {
    Operation operation = Operation.of(statement.opcode());
    if (operation == null) {
      throw statement.error("unknown instruction " + statement.opcode());
    }
    String kinds = operation.kinds();
    if (kinds.length() != statement.operands().size()) {
      throw statement.error("expected " + kinds.length() + " operands");
    }
    int[] at = new int[kinds.length()];
    for (int i = 0; i < at.length; i++) {
      String operand = statement.operand(i);
      at[i] =
          switch (kinds.charAt(i)) {
            case 'w' -> registers.word(operand);
            case 'l' -> registers.longWord(operand);
            default -> registers.predicate(operand);
          };
    }
    return LaneLoops.of(operation.loop(), operation.function(), at);
  }

  private Instruction move(Statement statement) {
    List<String> targets = statement.vector(0);
    List<String> sources = statement.vector(1);
    if (statement.operand(1).startsWith("%clock") || statement.operand(1).startsWith("%globaltimer")) {
      return ControlInstructions.decode(statement, registers, labels);
    }
    boolean isLong = statement.opcode().endsWith("64");
    if (statement.opcode().equals("mov.pred")) {
      int target = registers.predicate(targets.getFirst());
      if (!sources.getFirst().startsWith("%")) {
        int constant = sources.getFirst().equals("0") ? 0 : Instruction.ALL;
        return warp -> warp.setPredicate(target, constant);
      }
      int source = registers.predicate(sources.getFirst());
      return warp -> warp.setPredicate(target, warp.predicates[source]);
    } else if (targets.size() == 2) {
      Instruction low = part(isLong ? "low.b64" : "low.b32", targets.getFirst(), sources.getFirst());
      Instruction high = part(isLong ? "high.b64" : "high.b32", targets.getLast(), sources.getFirst());
      return warp -> {
        low.run(warp);
        high.run(warp);
      };
    } else if (sources.size() == 2) {
      return compute(
          new Statement(
              statement.line(), statement.text(), "", isLong ? "pack.b64" : "pack.b32",
              List.of(targets.getFirst(), sources.getFirst(), sources.getLast())));
    }
    return compute(new Statement(statement.line(), statement.text(), "", isLong ? "mov.b64" : "mov.b32", statement.operands()));
  }

  private Instruction part(String opcode, String target, String source) {
    return compute(new Statement(0, opcode, "", opcode, List.of(target, source)));
  }

  private Instruction select(Statement statement) {
    int predicate = registers.predicate(statement.operand(3));
    boolean isLong = statement.opcode().endsWith("64");
    int[] at =
        statement.operands().subList(0, 3).stream().mapToInt(name -> isLong ? registers.longWord(name) : registers.word(name)).toArray();
    return isLong ? new LongSelection(predicate, at[0], at[1], at[2]) : new Selection(predicate, at[0], at[1], at[2]);
  }

  /** Puts the lowest bits of the first operand into the second. nvcc gives their place and number as constants. */
  private Instruction insertBits(Statement statement) {
    int from = Integer.parseInt(statement.operand(3));
    long mask = -1L >>> Long.SIZE - Integer.parseInt(statement.operand(4)) << from;
    LongBinaryOperator insertion = (bits, word) -> word & ~mask | bits << from & mask;
    return LaneLoops.of(LaneLoops.Long2.class, insertion, statement.operands().stream().limit(3).mapToInt(registers::longWord).toArray());
  }

  private Instruction logic(Statement statement) {
    int[] at = statement.operands().stream().mapToInt(registers::predicate).toArray();
    return switch (statement.opcode()) {
      case "and.pred" -> warp -> warp.setPredicate(at[0], warp.predicates[at[1]] & warp.predicates[at[2]]);
      case "or.pred" -> warp -> warp.setPredicate(at[0], warp.predicates[at[1]] | warp.predicates[at[2]]);
      case "xor.pred" -> warp -> warp.setPredicate(at[0], warp.predicates[at[1]] ^ warp.predicates[at[2]]);
      default -> warp -> warp.setPredicate(at[0], ~warp.predicates[at[1]]);
    };
  }

  private record Selection(int predicate, int target, int yes, int no) implements Instruction {
    @Override
    public void run(Warp warp) {
      int[] r = warp.words;
      int d = warp.target(target);
      int choice = warp.predicates[predicate];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = (choice >>> i & 1) != 0 ? r[yes + i] : r[no + i];
      }
      warp.keepWords(target);
    }
  }

  private record LongSelection(int predicate, int target, int yes, int no) implements Instruction {
    @Override
    public void run(Warp warp) {
      long[] r = warp.longs;
      int d = warp.target(target);
      int choice = warp.predicates[predicate];
      for (int i = 0; i < LANES; i++) {
        r[d + i] = (choice >>> i & 1) != 0 ? r[yes + i] : r[no + i];
      }
      warp.keepLongs(target);
    }
  }
}
