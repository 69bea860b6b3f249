package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.ALL;
import static io.entrain.gpu.ptx.Instruction.LANES;

import java.util.Arrays;

/**
 * 32 threads of a block. Those with the same program counter run together. Where they differ, the lowest program counter runs first, so
 * that threads that took different branches meet again.
 */
final class Warp {
  /** What a warp is waiting for. */
  enum State {
    RUNNING, AT_BARRIER, ENDED
  }

  /** Registers of 32 bits and less; lane i of register r is at 32 r + i. The first register takes what is not kept. */
  final int[] words;

  /** Registers of 64 bits. */
  final long[] longs;

  /** Predicates: a bit for each lane. */
  final int[] predicates;

  /** Where the lanes read or write, for the current instruction. */
  final long[] addresses = new long[LANES];

  final ThreadBlock block;

  /** Number of this warp in its block. */
  final int number;

  /** The lanes that run the current instruction. */
  int active;

  /** The next instruction. */
  int next;

  /** Times that lanes of this warp have waited for each other by {@code bar.warp.sync}. */
  int synchronisations;

  State state = State.RUNNING;

  private final Program.RegisterFile registers;

  /** Lanes that have threads. */
  private final int members;

  /** Lanes that have not ended, wherever they are. */
  private int alive;

  private final Instruction[] code;

  /** Lanes that wait at another instruction: where, which, and whether they wait there for others. */
  private final int[] waitingAt = new int[LANES];

  private final int[] waiting = new int[LANES];
  private final boolean[] parked = new boolean[LANES];
  private int waitingGroups;

  /** The lowest program counter at which lanes wait: there the warp must look who runs next. */
  private int meeting = Integer.MAX_VALUE;

  private boolean pause;

  Warp(ThreadBlock block, int number, int threads) {
    Program program = block.program();
    this.block = block;
    this.number = number;
    this.members = threads >= LANES ? ALL : (1 << threads) - 1;
    this.code = program.code();
    this.registers = program.takeRegisters();
    this.words = registers.words();
    this.longs = registers.longs();
    this.predicates = program.predicates().clone();
    this.alive = members;
    this.active = members;
    Registers.setSpecial(words, number, block);
  }

  /** Gives the registers to other warps. */
  void release() {
    block.program().spare().add(registers);
  }

  /** Where an instruction writes its results: to the register, or, if other lanes still need theirs, to the first one. */
  int target(int register) {
    return active == alive ? register : 0;
  }

  /** Takes the results of the active lanes from the first register, if they were written there. */
  void keepWords(int register) {
    if (active != alive) {
      for (int lanes = active; lanes != 0; lanes &= lanes - 1) {
        int lane = Integer.numberOfTrailingZeros(lanes);
        words[register + lane] = words[lane];
      }
    }
  }

  /** As {@link #keepWords}. */
  void keepLongs(int register) {
    if (active != alive) {
      for (int lanes = active; lanes != 0; lanes &= lanes - 1) {
        int lane = Integer.numberOfTrailingZeros(lanes);
        longs[register + lane] = longs[lane];
      }
    }
  }

  void setPredicate(int register, int value) {
    predicates[register] = predicates[register] & ~active | value & active;
  }

  /** The thread of a lane, counted in its block. */
  int thread(int lane) {
    return number * LANES + lane;
  }

  /** All lanes that have threads. */
  int members() {
    return members;
  }

  /**
   * Runs instructions until the warp has to wait, ends, or has had its turn.
   *
   * @param instructions length of the turn
   * @return how many it has run
   */
  int run(int instructions) {
    int left = instructions;
    pause = false;
    try {
      while (left > 0 && !pause) {
        if (next >= meeting) {
          regroup();
        }
        left--;
        code[next++].run(this);
      }
    } catch (KernelError e) {
      throw block.failure(this, next - 1, e);
    }
    return instructions - left;
  }

  /** Ends the turn of this warp after the current instruction. */
  void endTurn() {
    pause = true;
  }

  /** Sends some of the active lanes to another instruction. */
  void branch(int lanes, int target) {
    if (lanes == 0) {
      return;
    }
    if (lanes != active) {
      put(next, active & ~lanes, false);
      active = lanes;
    }
    next = target;
    if (waitingGroups > 0) {
      meeting = 0;
    }
  }

  /** Ends the active lanes. */
  void exit() {
    alive &= ~active;
    active = 0;
    if (waitingGroups > 0) {
      meeting = 0;
    } else {
      state = State.ENDED;
      pause = true;
    }
  }

  /**
   * Waits for lanes that the current instruction needs.
   *
   * @param lanes must all come to this instruction
   * @return whether they are here; otherwise the instruction does nothing and runs again when more lanes have come
   */
  boolean together(int lanes) {
    if ((lanes & ~active) == 0) {
      return true;
    }
    if ((lanes & ~alive) != 0) {
      throw new KernelError(-1, "waits for lanes that have ended: " + describe(lanes & ~alive));
    }
    put(next - 1, active, true);
    active = 0;
    meeting = 0;
    return false;
  }

  private void put(int at, int lanes, boolean park) {
    waitingAt[waitingGroups] = at;
    waiting[waitingGroups] = lanes;
    parked[waitingGroups++] = park;
  }

  /** Joins lanes that have met at one instruction, and chooses those that run next. */
  private void regroup() {
    if (active != 0) {
      put(next, active, false);
    }
    join();
    int lowest = -1;
    for (int i = 0; i < waitingGroups; i++) {
      if (!parked[i] && (lowest < 0 || waitingAt[i] < waitingAt[lowest])) {
        lowest = i;
      }
    }
    if (lowest < 0) {
      next = waitingAt[0] + 1;
      throw new KernelError(-1, "lanes " + describe(waiting[0]) + " wait for others that do not come");
    }
    next = waitingAt[lowest];
    active = waiting[lowest];
    remove(lowest);
    meeting = Integer.MAX_VALUE;
    for (int i = 0; i < waitingGroups; i++) {
      if (waitingAt[i] > next) {
        meeting = Math.min(meeting, waitingAt[i]);
      }
    }
  }

  private void join() {
    for (int i = 0; i < waitingGroups; i++) {
      for (int j = waitingGroups - 1; j > i; j--) {
        if (waitingAt[i] == waitingAt[j]) {
          waiting[i] |= waiting[j];
          parked[i] = false;
          remove(j);
        }
      }
    }
  }

  private void remove(int group) {
    waitingGroups--;
    waitingAt[group] = waitingAt[waitingGroups];
    waiting[group] = waiting[waitingGroups];
    parked[group] = parked[waitingGroups];
  }

  /** Names lanes for a message. */
  static String describe(int lanes) {
    return Arrays.toString(java.util.stream.IntStream.range(0, LANES).filter(lane -> (lanes >>> lane & 1) != 0).toArray());
  }
}
