package io.entrain.gpu.ptx;

/** Addresses that may be in the memory of the device or in the shared memory of a block. */
final class GenericMemory implements Memory {
  /** Where the shared memory begins. */
  static final long SHARED = 1L << 62;

  private final Memory device;
  private final Memory shared;

  GenericMemory(Memory device, Memory shared) {
    this.device = device;
    this.shared = shared;
  }

  @Override
  public long load(Warp warp, int lane, long address, int bytes, boolean atomic) {
    return (address & SHARED) == 0
        ? device.load(warp, lane, address, bytes, atomic)
        : shared.load(warp, lane, address ^ SHARED, bytes, atomic);
  }

  @Override
  public void store(Warp warp, int lane, long address, int bytes, long value, boolean atomic) {
    if ((address & SHARED) == 0) {
      device.store(warp, lane, address, bytes, value, atomic);
    } else {
      shared.store(warp, lane, address ^ SHARED, bytes, value, atomic);
    }
  }
}
