package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.LANES;

import io.entrain.gpu.driver.GpuException;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Threads that share memory and wait for each other at barriers. */
final class ThreadBlock {
  /** The longest turn of a warp, in instructions. */
  private static final int MAX_TURN = 1000;

  private final Grid grid;
  private final int number;
  private final SharedMemory shared;
  private final Memory generic;
  private final Warp[] warps;

  private final BlockClock clock;

  private int ended;
  private int waiting;

  ThreadBlock(Grid grid, int number) {
    this.grid = grid;
    this.number = number;
    this.clock = new BlockClock(grid, number, threads());
    this.shared = grid.memory().takeShared(grid.program().staticSharedBytes() + grid.launch().sharedBytes());
    this.generic = new GenericMemory(grid.memory(), shared);
    this.warps = new Warp[(threads() + LANES - 1) / LANES];
    for (int i = 0; i < warps.length; i++) {
      warps[i] = new Warp(this, i, threads() - LANES * i);
    }
  }

  Grid grid() {
    return grid;
  }

  Program program() {
    return grid.program();
  }

  int threads() {
    return grid.launch().threads();
  }

  int number() {
    return number;
  }

  int blocks() {
    return grid.launch().blocks();
  }

  BlockClock clock() {
    return clock;
  }

  boolean isCooperative() {
    return grid.launch().cooperative();
  }

  Memory memory(Space space) {
    return switch (space) {
      case GLOBAL -> grid.memory();
      case SHARED -> shared;
      case PARAMETER -> grid.parameters();
      case GENERIC -> generic;
    };
  }

  /** Whether all threads have ended. */
  boolean hasEnded() {
    return ended == warps.length;
  }

  /** Gives memory and registers to other blocks. All threads must have ended. */
  void release() {
    grid.memory().releaseShared(shared);
    for (Warp warp : warps) {
      warp.release();
    }
  }

  /** Lets one of the warps run that need not wait. */
  void turn(RandomGenerator random) {
    int choice = random.nextInt(warps.length - ended - waiting);
    for (Warp warp : warps) {
      if (warp.state == Warp.State.RUNNING && choice-- == 0) {
        grid.counter().ran(warp.run(1 + random.nextInt(MAX_TURN)));
        if (warp.state == Warp.State.ENDED) {
          ended++;
        } else if (warp.state == Warp.State.AT_BARRIER) {
          waiting++;
        }
        break;
      }
    }
    if (waiting > 0 && waiting + ended == warps.length) {
      passBarrier();
    }
  }

  private void passBarrier() {
    Warp first = Arrays.stream(warps).filter(warp -> warp.state == Warp.State.AT_BARRIER).findFirst().orElseThrow();
    for (Warp warp : warps) {
      if (warp.state != Warp.State.AT_BARRIER || warp.next != first.next) {
        throw failure(
            first, first.next - 1,
            new KernelError(-1, "warp " + first.number + " waits at a barrier that warp " + warp.number + " misses"));
      }
    }
    for (Warp warp : warps) {
      warp.state = Warp.State.RUNNING;
    }
    waiting = 0;
    clock.passBarrier();
    grid.progress();
  }

  /** Says which thread did what is wrong, and where. */
  GpuException failure(Warp warp, int instruction, KernelError error) {
    Statement statement = program().statements().get(instruction);
    String thread = error.lane < 0 ? "" : ", thread " + warp.thread(error.lane);
    return new GpuException(
        "kernel " + program().name() + ", line " + statement.line() + " (" + statement.text() + "), block " + number + thread + ": "
            + error.getMessage(),
        error);
  }
}
