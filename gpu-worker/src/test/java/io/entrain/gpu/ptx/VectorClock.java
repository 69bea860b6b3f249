package io.entrain.gpu.ptx;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What some thread knows of the blocks of a launch, and of other devices: up to which time it sees all that they did. */
final class VectorClock {
  private final DeviceMemory device;
  private final int begin;
  private final int[] times;

  /** Of the time after that, it sees what this thread did. */
  private final int[] threads;

  /** What is known of the last launch of each other device. These clocks do not change, and know of no others. */
  private final Map<DeviceMemory, VectorClock> others = new HashMap<>();

  /** Nothing is known but what happened on the device before the launch. */
  VectorClock(DeviceMemory device, int blocks, int begin) {
    this.device = device;
    this.begin = begin;
    times = new int[blocks];
    threads = new int[blocks];
    Arrays.fill(times, begin - 1);
    Arrays.fill(threads, -1);
  }

  private VectorClock(VectorClock other) {
    device = other.device;
    begin = other.begin;
    times = other.times.clone();
    threads = other.threads.clone();
  }

  VectorClock copy() {
    VectorClock copy = new VectorClock(this);
    copy.others.putAll(others);
    return copy;
  }

  void set(int block, int time, int thread) {
    times[block] = time;
    threads[block] = thread;
  }

  /** Adds what another thread of the same launch knows. */
  void add(VectorClock other) {
    addTimes(other);
    other.others.values().forEach(this::addOther);
  }

  private void addTimes(VectorClock other) {
    for (int i = 0; i < times.length; i++) {
      if (other.times[i] > times[i] || other.times[i] == times[i] && threads[i] < 0) {
        set(i, other.times[i], other.threads[i]);
      }
    }
  }

  /** Adds what a thread of any device knows, except about this one. */
  void addOthers(VectorClock other) {
    addOther(other);
    other.others.values().forEach(this::addOther);
  }

  private void addOther(VectorClock other) {
    if (other.device == device) {
      return;
    }
    VectorClock known = others.get(other.device);
    if (known == null || known.begin < other.begin) {
      others.put(other.device, new VectorClock(other));
    } else if (known.begin == other.begin) {
      VectorClock joined = new VectorClock(known);
      joined.addTimes(other);
      others.put(other.device, joined);
    }
  }

  boolean hasOthers() {
    return !others.isEmpty();
  }

  boolean covers(int block, int time, int thread) {
    return time < begin || time <= times[block] || time == times[block] + 1 && thread == threads[block];
  }

  /** As {@link #covers}, for another device. */
  boolean coversOther(DeviceMemory other, int block, int time, int thread) {
    @Nullable VectorClock known = others.get(other);
    return known != null && known.covers(block, time, thread);
  }
}
