package io.entrain.gpu.shard;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.TrialSegments;
import java.lang.foreign.MemorySegment;
import java.util.function.BiConsumer;

/** Who fired in the last steps: a ring of {@link SpikeBitmaps} on a device. */
final class SpikeHistory {
  private final DeviceBuffer bits;
  private final int words;
  private final int steps;

  /**
   * @param words words of a bitmap
   * @param minSteps steps that the ring must hold; it has at least a segment
   */
  SpikeHistory(Device device, int words, int minSteps) {
    this.words = words;
    steps = TrialSegments.roundUp(minSteps);
    bits = device.integers((long) words * steps);
  }

  void addTo(KernelArguments arguments) {
    arguments.pointer(bits).int32(words).int32(steps);
  }

  /** Copies the bitmaps of some of the last steps. */
  SpikeBitmaps read(int first, int last) {
    SpikeBitmaps bitmaps = SpikeBitmaps.empty(first, last, words);
    copy(bitmaps, last, bits::read);
    return bitmaps;
  }

  /** Copies bitmaps to the device, up to that of step {@code last}. */
  void write(SpikeBitmaps bitmaps, int last) {
    copy(bitmaps, last, bits::write);
  }

  /** The second piece is empty unless the steps wrap around. */
  private void copy(SpikeBitmaps bitmaps, int last, BiConsumer<Long, MemorySegment> transfer) {
    MemorySegment host = MemorySegment.ofArray(bitmaps.bits()).asSlice(0, bytes(last - bitmaps.first() + 1));
    long at = bytes(bitmaps.first() % steps);
    long untilEnd = Math.min(host.byteSize(), bits.bytes() - at);
    transfer.accept(at, host.asSlice(0, untilEnd));
    transfer.accept(0L, host.asSlice(untilEnd));
  }

  private long bytes(int bitmaps) {
    return (long) bitmaps * words * Integer.BYTES;
  }
}
