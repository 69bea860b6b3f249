package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.ALL;
import static io.entrain.gpu.ptx.Instruction.LANES;

import java.util.Map;

/** Instructions that decide what runs next, and those with which threads wait for each other or exchange values. */
final class ControlInstructions {
  private ControlInstructions() {}

  /** Decodes an instruction, whose guard counts only for {@code bra}. */
  static Instruction decode(Statement statement, Registers registers, Map<String, Integer> labels) {
    return switch (statement.opcode()) {
      case "bra", "bra.uni" -> branch(statement, registers, labels);
      case "ret", "exit", "ret.uni" -> Warp::exit;
      case "trap" -> warp -> {
        throw new KernelError(Integer.numberOfTrailingZeros(warp.active), "the kernel has stopped itself");
      };
      case "bar.sync", "barrier.sync", "barrier.sync.aligned" -> barrier(statement);
      case "bar.warp.sync" -> {
        int mask = registers.word(statement.operand(0));
        yield warp -> {
          if (warp.together(lanes(warp, mask))) {
            warp.synchronisations++;
          }
        };
      }
      case "membar.gl", "fence.acq_rel.gpu", "fence.sc.gpu" ->
          warp -> forActive(warp, lane -> warp.block.clock().fence(warp.thread(lane)));
      case "membar.sys", "fence.acq_rel.sys", "fence.sc.sys" ->
          warp -> forActive(warp, lane -> warp.block.clock().systemFence(warp.thread(lane)));
      case "membar.cta", "fence.acq_rel.cta" -> warp -> {};
      case "nanosleep.u32" -> Warp::endTurn;
      case "activemask.b32" -> {
        int target = registers.word(statement.operand(0));
        yield warp -> forActive(warp, lane -> warp.words[target + lane] = warp.active);
      }
      case "mov.u64" -> clock(statement, registers);
      case "vote.sync.ballot.b32", "vote.sync.any.pred", "vote.sync.all.pred" -> vote(statement, registers);
      case "shfl.sync.idx.b32", "shfl.sync.up.b32", "shfl.sync.down.b32", "shfl.sync.bfly.b32" -> shuffle(statement, registers);
      default -> throw statement.error("unknown instruction");
    };
  }

  private interface LaneAction {
    void run(int lane);
  }

  private static void forActive(Warp warp, LaneAction action) {
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      action.run(Integer.numberOfTrailingZeros(lanes));
    }
  }

  /** The value of a register that must be the same in all active lanes. */
  private static int lanes(Warp warp, int register) {
    return warp.words[register + Integer.numberOfTrailingZeros(warp.active)];
  }

  private static Instruction branch(Statement statement, Registers registers, Map<String, Integer> labels) {
    Integer target = labels.get(statement.operand(0));
    if (target == null) {
      throw statement.error("unknown label");
    }
    int to = target;
    if (statement.guard().isEmpty()) {
      return warp -> warp.branch(warp.active, to);
    }
    boolean negated = statement.guard().startsWith("!");
    int predicate = registers.predicate(statement.guard().substring(negated ? 1 : 0));
    int flip = negated ? ALL : 0;
    return warp -> warp.branch(warp.active & (warp.predicates[predicate] ^ flip), to);
  }

  private static Instruction barrier(Statement statement) {
    if (statement.operands().size() > 1) {
      throw statement.error("barriers for a part of the block are not supported");
    }
    return warp -> {
      if (warp.together(warp.members())) {
        warp.state = Warp.State.AT_BARRIER;
        warp.endTurn();
      }
    };
  }

  private static Instruction clock(Statement statement, Registers registers) {
    int target = registers.longWord(statement.operand(0));
    return warp -> {
      long now = System.nanoTime();
      forActive(warp, lane -> warp.longs[target + lane] = now);
    };
  }

  private static Instruction vote(Statement statement, Registers registers) {
    boolean negated = statement.operand(1).startsWith("!");
    int predicate = registers.predicate(statement.operand(1).substring(negated ? 1 : 0));
    int flip = negated ? ALL : 0;
    int mask = registers.word(statement.operand(2));
    if (statement.has("ballot")) {
      int target = registers.word(statement.operand(0));
      return warp -> {
        int lanes = lanes(warp, mask);
        if (warp.together(lanes)) {
          int result = (warp.predicates[predicate] ^ flip) & lanes;
          forActive(warp, lane -> warp.words[target + lane] = result);
        }
      };
    }
    boolean all = statement.has("all");
    int target = registers.predicate(statement.operand(0));
    return warp -> {
      int lanes = lanes(warp, mask);
      if (warp.together(lanes)) {
        int votes = (warp.predicates[predicate] ^ flip) & lanes;
        warp.setPredicate(target, (all ? votes == lanes : votes != 0) ? ALL : 0);
      }
    };
  }

  private static Instruction shuffle(Statement statement, Registers registers) {
    String[] results = statement.operand(0).split("\\|");
    int target = registers.word(results[0]);
    int inRange = results.length == 1 ? -1 : registers.predicate(results[1]);
    int source = registers.word(statement.operand(1));
    int distance = registers.word(statement.operand(2));
    int limits = registers.word(statement.operand(3));
    int mask = registers.word(statement.operand(4));
    String mode = statement.opcode().split("\\.")[2];
    return warp -> {
      if (!warp.together(lanes(warp, mask))) {
        return;
      }
      int[] values = new int[LANES];
      int valid = 0;
      for (int lane = 0; lane < LANES; lane++) {
        int from = source(mode, lane, warp.words[distance + lane] & 31, warp.words[limits + lane]);
        boolean found = from >= 0;
        int other = found ? from : lane;
        if ((warp.active >>> lane & 1) != 0 && (warp.active >>> other & 1) == 0) {
          throw new KernelError(lane, "takes a value from lane " + other + ", which does not take part");
        }
        values[lane] = warp.words[source + other];
        valid |= (found ? 1 : 0) << lane;
      }
      forActive(warp, lane -> warp.words[target + lane] = values[lane]);
      if (inRange >= 0) {
        warp.setPredicate(inRange, valid);
      }
    };
  }

  /** The lane from which a lane takes its value, or -1 if that is out of range. */
  private static int source(String mode, int lane, int b, int limits) {
    int clamp = limits & 31;
    int segment = limits >>> 8 & 31;
    int last = lane & segment | clamp & ~segment;
    int first = lane & segment;
    int from = switch (mode) {
      case "up" -> lane - b;
      case "down" -> lane + b;
      case "bfly" -> lane ^ b;
      default -> first | b & ~segment;
    };
    boolean found = mode.equals("up") ? from >= last : from <= last;
    return found ? from : -1;
  }
}
