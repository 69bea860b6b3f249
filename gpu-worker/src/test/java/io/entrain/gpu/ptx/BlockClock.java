package io.entrain.gpu.ptx;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the threads of a block know of each other and of other blocks. Time passes at each barrier of the block; what happened before it is
 * known to all of its threads.
 *
 * <p> Between blocks, knowledge passes by atomic accesses to global memory: a thread passes on what its block did before the last barrier,
 * and another one that reads the same word knows it, provided that both have a fence: before the write, and after the read. The other
 * threads know it after the next barrier. Between devices, it passes in the same way by memory of the host and fences of the system.
 */
final class BlockClock {
  /** Only so many blocks can be told apart. */
  private static final int MAX_BLOCKS = 4096;

  private final DeviceMemory device;
  private final int block;
  private final int blocks;

  /** Time at the beginning of the launch. All before is known. */
  private final int begin;

  private int time;

  /** What all threads know; null if that is nothing. */
  private @Nullable VectorClock known;

  /** The time of the last fence of each thread, or zero; and of the last one of the system. */
  private final int[] fences;

  private final int[] systemFences;

  /** What single threads have read since the last barrier, without a fence and with one. */
  private final Map<Integer, VectorClock> read = new HashMap<>();

  /** What single threads have read from memory of the host without a fence of the system. */
  private final Map<Integer, VectorClock> readFromHost = new HashMap<>();

  private final Map<Integer, VectorClock> learned = new HashMap<>();

  BlockClock(Grid launch, int block, int threads) {
    this.device = launch.memory();
    int blocks = launch.launch().blocks();
    this.block = block % MAX_BLOCKS;
    this.blocks = Math.min(blocks, MAX_BLOCKS);
    this.begin = launch.begin();
    this.time = begin;
    if (launch.known().hasOthers()) {
      VectorClock clock = new VectorClock(device, this.blocks, begin);
      clock.addOthers(launch.known());
      known = clock;
    }
    this.fences = new int[threads];
    this.systemFences = new int[threads];
  }

  int block() {
    return block;
  }

  int begin() {
    return begin;
  }

  int time() {
    return time;
  }

  /** All threads have met. */
  void passBarrier() {
    time++;
    for (VectorClock each : learned.values()) {
      known = known == null ? each : known;
      known.add(each);
    }
    learned.clear();
  }

  /** Whether a thread sees what a thread of another block did. */
  boolean knows(int thread, int otherBlock, int otherTime, int otherThread) {
    if (otherTime < begin || known != null && known.covers(otherBlock, otherTime, otherThread)) {
      return true;
    }
    VectorClock own = learned.isEmpty() ? null : learned.get(thread);
    return own != null && own.covers(otherBlock, otherTime, otherThread);
  }

  /** As {@link #knows}, for a thread of another device. */
  boolean knowsOther(int thread, DeviceMemory other, int otherBlock, int otherTime, int otherThread) {
    VectorClock own = learned.get(thread);
    return known != null && known.coversOther(other, otherBlock, otherTime, otherThread)
        || own != null && own.coversOther(other, otherBlock, otherTime, otherThread);
  }

  /** A fence of a thread. */
  void fence(int thread) {
    fences[thread] = time;
    learn(thread, read);
  }

  /** A fence of a thread for all devices and the host. */
  void systemFence(int thread) {
    fence(thread);
    systemFences[thread] = time;
    learn(thread, readFromHost);
  }

  private void learn(int thread, Map<Integer, VectorClock> from) {
    VectorClock seen = from.isEmpty() ? null : from.remove(thread);
    if (seen != null) {
      merge(learned, thread, seen);
    }
  }

  private static void merge(Map<Integer, VectorClock> clocks, int thread, VectorClock clock) {
    clocks.merge(thread, clock, (before, now) -> {
      before.add(now);
      return before;
    });
  }

  /**
   * What a thread passes on by an atomic write; null if it has made no fence.
   *
   * @param toOthers whether other devices can read it
   */
  @Nullable
  VectorClock passOn(int thread, boolean toOthers) {
    int fence = (toOthers ? systemFences : fences)[thread];
    if (fence == 0) {
      return null;
    }
    VectorClock passed = known == null ? new VectorClock(device, blocks, begin) : known.copy();
    VectorClock own = learned.get(thread);
    if (own != null) {
      passed.add(own);
    }
    passed.set(block, fence - 1, thread);
    return passed;
  }

  /** A thread has read atomically what others have passed on. It knows it after its next fence. */
  void receive(int thread, VectorClock passed) {
    merge(read, thread, passed.copy());
  }

  /** A thread has read atomically what threads of any device have passed on. It knows it after its next fence of the system. */
  void receiveFromHost(int thread, VectorClock passed) {
    VectorClock clock = new VectorClock(device, blocks, begin);
    clock.addOthers(passed);
    merge(readFromHost, thread, clock);
  }

  /** Adds what the threads know of other devices. */
  void addTo(VectorClock clock) {
    if (known != null) {
      clock.addOthers(known);
    }
    learned.values().forEach(clock::addOthers);
  }
}
