package io.entrain.gpu.ptx;

import io.entrain.gpu.driver.GpuException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a device. An address is the number of an allocation and an offset in it, so that each access out of bounds is seen, however
 * far out it is. Numbers are not used again, so that an access after the release is seen too.
 */
final class DeviceMemory extends CheckedMemory {
  /** From this number on, allocations are memory of the host. */
  private static final int FIRST_MAPPED = 1 << 20;

  /** Number i is at i - 1; null after the release. */
  private @Nullable Allocation[] allocations = new Allocation[16];

  private int count;
  private final List<HostMemory> mapped = new ArrayList<>();
  private final long capacity;
  private long used;

  /** Time at the beginning of the next launch, see {@link BlockClock}. */
  private int time = 1;

  private final VectorClock known = new VectorClock(this, 0, 0);

  /** Shared memory of blocks that have ended. */
  private final List<SharedMemory> spareShared = new ArrayList<>();

  /** @param capacity size in bytes */
  DeviceMemory(long capacity) {
    this.capacity = capacity;
  }

  long free() {
    return capacity - used;
  }

  /** Shared memory for a block, which nobody has written. */
  SharedMemory takeShared(int bytes) {
    for (int i = spareShared.size() - 1; i >= 0; i--) {
      if (spareShared.get(i).bytes() == bytes) {
        SharedMemory found = spareShared.remove(i);
        found.clear();
        return found;
      }
    }
    return new SharedMemory(bytes);
  }

  void releaseShared(SharedMemory shared) {
    spareShared.add(shared);
  }

  int time() {
    return time;
  }

  /** What the next launch knows of other devices. */
  VectorClock known() {
    return known;
  }

  /** A block has ended. What it knew of other devices is known to later launches. */
  void end(BlockClock clock) {
    time = Math.max(time, clock.time() + 1);
    clock.addTo(known);
  }

  boolean hasMappedMemory() {
    return !mapped.isEmpty();
  }

  /** Returns the address of new memory, which nobody has written. */
  long allocate(long bytes) {
    if (bytes == 0) {
      return 0;
    }
    if (bytes > free()) {
      throw GpuException.outOfMemory(bytes + " bytes are needed, " + free() + " are free");
    }
    used += bytes;
    if (count == allocations.length) {
      allocations = java.util.Arrays.copyOf(allocations, 2 * count);
    }
    allocations[count++] = new Allocation(bytes, "an allocation of " + bytes + " bytes");
    return (long) count << OFFSET_BITS;
  }

  /** Makes memory of the host accessible, which must be aligned to 8 bytes. Returns its address. */
  long map(MemorySegment memory) {
    HostMemory host = HostMemory.of(memory);
    if (!mapped.contains(host)) {
      mapped.add(host);
    }
    return (long) (FIRST_MAPPED + mapped.indexOf(host) + 1) << OFFSET_BITS;
  }

  void release(long address) {
    if (address == 0) {
      return;
    }
    used -= find(address, 0).bytes;
    allocations[(int) (address >>> OFFSET_BITS) - 1] = null;
  }

  /** For copies by the host: the allocation that contains a range. */
  Allocation find(long address, long bytes) {
    Allocation found = allocation(address);
    if (found == null || offset(address) + bytes > found.bytes) {
      throw new GpuException("a copy or fill of " + bytes + " bytes at " + describe(address));
    }
    return found;
  }

  @Override
  @Nullable
  Allocation allocation(long address) {
    long index = (address >>> OFFSET_BITS) - 1;
    return index >= 0 && index < count ? allocations[(int) index] : null;
  }

  @Override
  public long load(Warp warp, int lane, long address, int bytes, boolean atomic) {
    HostMemory host = host(address);
    return host == null ? super.load(warp, lane, address, bytes, atomic) : host.load(warp, lane, offset(address), bytes, atomic);
  }

  @Override
  public void store(Warp warp, int lane, long address, int bytes, long value, boolean atomic) {
    HostMemory host = host(address);
    if (host == null) {
      super.store(warp, lane, address, bytes, value, atomic);
    } else {
      host.store(warp, lane, offset(address), bytes, value, atomic);
    }
  }

  /** The memory of the host at an address; null if there is none. */
  @Nullable
  HostMemory host(long address) {
    long index = (address >>> OFFSET_BITS) - 1 - FIRST_MAPPED;
    return index >= 0 && index < mapped.size() ? mapped.get((int) index) : null;
  }

  @Override
  String describe(long address) {
    long number = address >>> OFFSET_BITS;
    long offset = offset(address);
    if (number == 0) {
      return "address " + offset + ", which is near a null pointer";
    }
    if (number > FIRST_MAPPED) {
      HostMemory host = host(address);
      return host == null ? "an address that is no memory" : host.describe(offset);
    }
    if (number > count) {
      return "an address that is no memory: " + Long.toHexString(address);
    }
    Allocation found = allocations[(int) number - 1];
    return "offset " + offset + (found == null ? " of released memory" : " of " + found.name);
  }
}
