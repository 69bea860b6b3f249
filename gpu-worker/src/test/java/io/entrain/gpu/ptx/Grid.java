package io.entrain.gpu.ptx;

import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.driver.Launch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/** All blocks of a launch. */
final class Grid {
  /** Turns in which nothing happened but waiting, for each block. */
  private static final int MAX_IDLE_TURNS = 20_000;

  private static final long MAX_WAIT_NANOS = 10_000_000_000L;

  /** After so many of these turns, for each block, threads of other devices get the processor. */
  private static final int PATIENT_TURNS = 20;

  private static final long PAUSE_NANOS = 10_000;
  private static final AtomicLong EVENTS = new AtomicLong();
  private final Program program;
  private final Launch launch;
  private final DeviceMemory memory;
  private final ParameterMemory parameters;
  private final RandomGenerator random;

  /** Turns since something happened that can end the waiting of a thread. */
  private long idleTurns;

  private final WorkCounter counter = new WorkCounter();

  /** Time at the beginning, see {@link BlockClock}. */
  private final int begin;

  /** What is known of other devices at the beginning. */
  private final VectorClock known;

  /** When this launch began and ended, among those of all devices; zero until then. */
  private final long began = EVENTS.incrementAndGet();

  private volatile long ended;

  /** What threads have passed on by atomic writes, by the address. */
  private final Map<Long, VectorClock> passed = new HashMap<>();

  Grid(Program program, Launch launch, DeviceMemory memory, ParameterMemory parameters, RandomGenerator random) {
    this.program = program;
    this.launch = launch;
    this.memory = memory;
    this.parameters = parameters;
    this.random = random;
    this.begin = memory.time();
    this.known = memory.known().copy();
  }

  Program program() {
    return program;
  }

  Launch launch() {
    return launch;
  }

  DeviceMemory memory() {
    return memory;
  }

  ParameterMemory parameters() {
    return parameters;
  }

  int begin() {
    return begin;
  }

  VectorClock known() {
    return known;
  }

  /** Whether this launch had ended when another one began, on any device. */
  boolean hasEndedBefore(Grid other) {
    return ended != 0 && ended < other.began;
  }

  /** A thread has written atomically. */
  void passOn(Warp warp, int lane, long address) {
    HostMemory host = memory.host(address);
    VectorClock clock = warp.block.clock().passOn(warp.thread(lane), host != null);
    if (clock != null && host != null) {
      host.passOn(DeviceMemory.offset(address), clock);
    } else if (clock != null) {
      passed.merge(address, clock, (before, now) -> {
        before.add(now);
        return before;
      });
    }
  }

  /** A thread has read atomically. */
  void receive(Warp warp, int lane, long address) {
    HostMemory host = memory.host(address);
    VectorClock clock = host != null ? host.passedOn(DeviceMemory.offset(address)) : passed.isEmpty() ? null : passed.get(address);
    if (clock != null && host != null) {
      warp.block.clock().receiveFromHost(warp.thread(lane), clock);
    } else if (clock != null) {
      warp.block.clock().receive(warp.thread(lane), clock);
    }
  }

  WorkCounter counter() {
    return counter;
  }

  /** A lane at random. */
  int lane() {
    return random.nextInt(Instruction.LANES);
  }

  /** Notes that something happened that can end the waiting of a thread. */
  void progress() {
    idleTurns = 0;
  }

  /** Runs all blocks: at the same time if they may wait for each other, else one after another. */
  void run() {
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < launch.blocks(); i++) {
      order.add(random.nextInt(i + 1), i);
    }
    if (launch.cooperative()) {
      List<ThreadBlock> blocks = new ArrayList<>();
      order.forEach(number -> blocks.add(new ThreadBlock(this, number)));
      runTogether(blocks);
    } else {
      order.forEach(number -> runTogether(new ArrayList<>(List.of(new ThreadBlock(this, number)))));
    }
    ended = EVENTS.incrementAndGet();
  }

  private void runTogether(List<ThreadBlock> blocks) {
    long begin = 0;
    while (!blocks.isEmpty()) {
      if (++idleTurns <= (long) MAX_IDLE_TURNS * blocks.size()) {
        begin = 0;
        if (idleTurns > (long) PATIENT_TURNS * blocks.size()) {
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      } else if (begin == 0) {
        begin = System.nanoTime();
      } else if (!memory.hasMappedMemory() || System.nanoTime() - begin > MAX_WAIT_NANOS) {
        throw new GpuException("kernel " + program.name() + ": all threads wait, and none can go on");
      } else {
        // The host or another device may still answer.
        Thread.yield();
      }
      int choice = random.nextInt(blocks.size());
      ThreadBlock block = blocks.get(choice);
      block.turn(random);
      if (block.hasEnded()) {
        memory.end(block.clock());
        block.release();
        blocks.set(choice, blocks.getLast());
        blocks.removeLast();
        progress();
      }
    }
  }
}
