package io.entrain.gpu.ptx;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Memory of the host that devices use while the host does. It finds accesses of two devices that may happen in any order although one of
 * them writes. What the host does is not checked.
 *
 * <p>Order between devices comes from fences of the whole system: a thread that makes one and then writes a word atomically passes on what
 * it knows; another one that reads the word and then makes such a fence knows it too. A launch also knows all that had ended before it.
 */
final class HostMemory {
  private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();
  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();

  /** All memory of this kind, by the address of the host. Each lives as long as a device that uses it. */
  private static final Map<Long, WeakReference<HostMemory>> ALL = new HashMap<>();

  private final MemorySegment memory;

  /** The last write of each word, and the reads after it, one for each thread. */
  private final Map<Long, Use> writes = new HashMap<>();

  private final Map<Long, List<Use>> reads = new HashMap<>();

  /** What threads have passed on, by the word. */
  private final Map<Long, VectorClock> passed = new HashMap<>();

  private HostMemory(MemorySegment memory) {
    this.memory = memory;
  }

  /** An access of a thread; {@code time} is that of its block, see {@link BlockClock}. */
  private record Use(Grid launch, int block, int time, int thread, boolean atomic) {
    static Use of(Warp warp, int lane, boolean atomic) {
      BlockClock clock = warp.block.clock();
      return new Use(warp.block.grid(), clock.block(), clock.time(), warp.thread(lane), atomic);
    }

    boolean isSameThread(Use other) {
      return launch == other.launch && block == other.block && thread == other.thread;
    }

    /** Whether this access happened before one of a running launch. */
    boolean isBefore(Use now, BlockClock clock) {
      if (isSameThread(now) || launch.hasEndedBefore(now.launch)) {
        return true;
      } else if (launch.memory() != now.launch.memory()) {
        return clock.knowsOther(now.thread, launch.memory(), block, time, thread);
      }
      return block == now.block ? time < now.time : clock.knows(now.thread, block, time, thread);
    }
  }

  /** The memory at an address of the host. */
  static synchronized HostMemory of(MemorySegment segment) {
    HostMemory host = Optional.ofNullable(ALL.get(segment.address())).map(WeakReference::get).orElseGet(() -> new HostMemory(segment));
    ALL.put(segment.address(), new WeakReference<>(host));
    return host;
  }

  long bytes() {
    return memory.byteSize();
  }

  synchronized long load(Warp warp, int lane, long at, int bytes, boolean atomic) {
    check(lane, at, bytes);
    Use now = Use.of(warp, lane, atomic);
    Use write = writes.get(at);
    if (write != null && isRace(write, now, warp)) {
      throw race(lane, at, "reads", write, "wrote");
    }
    List<Use> before = reads.computeIfAbsent(at, _ -> new ArrayList<>());
    before.removeIf(now::isSameThread);
    before.add(now);
    return bytes == Long.BYTES ? (long) LONG.getVolatile(memory, at) : (int) INT.getVolatile(memory, at) & 0xffffffffL;
  }

  synchronized void store(Warp warp, int lane, long at, int bytes, long value, boolean atomic) {
    check(lane, at, bytes);
    Use now = Use.of(warp, lane, atomic);
    Use write = writes.get(at);
    if (write != null && isRace(write, now, warp)) {
      throw race(lane, at, "writes", write, "wrote");
    }
    for (Use read : reads.getOrDefault(at, List.of())) {
      if (isRace(read, now, warp)) {
        throw race(lane, at, "writes", read, "read");
      }
    }
    reads.remove(at);
    writes.put(at, now);
    if (bytes == Long.BYTES) {
      LONG.setVolatile(memory, at, value);
    } else {
      INT.setVolatile(memory, at, (int) value);
    }
  }

  private void check(int lane, long at, int bytes) {
    if (at + bytes > memory.byteSize() || (at & bytes - 1) != 0 || bytes < Integer.BYTES) {
      throw new KernelError(lane, "accesses " + bytes + " bytes at " + describe(at));
    }
  }

  private static boolean isRace(Use before, Use now, Warp warp) {
    return !(before.atomic && now.atomic) && !before.isBefore(now, warp.block.clock());
  }

  private KernelError race(int lane, long at, String verb, Use other, String otherVerb) {
    return new KernelError(
        lane,
        "%s %s, which thread %d of block %d of %s %s with no fence between".formatted(
            verb, describe(at), other.thread, other.block, other.launch.program().name(), otherVerb));
  }

  String describe(long at) {
    return "offset " + at + " of mapped memory of " + memory.byteSize() + " bytes";
  }

  /** A thread has written a word atomically. */
  synchronized void passOn(long at, VectorClock clock) {
    passed.merge(at, clock, (before, now) -> {
      VectorClock joined = now.copy();
      joined.addOthers(before);
      return joined;
    });
  }

  /** What threads have passed on by a word; null if that is nothing. */
  @Nullable
  synchronized VectorClock passedOn(long at) {
    return passed.get(at);
  }
}
