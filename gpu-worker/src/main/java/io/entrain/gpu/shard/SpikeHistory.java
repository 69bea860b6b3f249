package io.entrain.gpu.shard;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Who fired in the last steps: a ring of bitmaps on a device, one for each step. Bit {@code i % 32} of word {@code i / 32} stands for
 * neuron i.
 */
final class SpikeHistory {
  private final DeviceBuffer bits;
  private final int words;
  private final int steps;

  /**
   * @param words words of a bitmap
   * @param steps steps in the ring
   */
  SpikeHistory(Device device, int words, int steps) {
    this.words = words;
    this.steps = steps;
    bits = device.integers((long) words * steps);
  }

  void addTo(KernelArguments arguments) {
    arguments.pointer(bits).int32(words).int32(steps);
  }

  /** Copies the bitmap of a step, which must be one of the last ones. */
  void read(int step, int[] bitmap) {
    bits.read(at(step), MemorySegment.ofArray(bitmap));
  }

  void write(int step, int[] bitmap) {
    bits.write(at(step), MemorySegment.ofArray(bitmap));
  }

  int[] bitmap() {
    return new int[words];
  }

  /** Sets the bit of a neuron. */
  static void add(int[] bitmap, int neuron) {
    bitmap[neuron / Integer.SIZE] |= 1 << neuron % Integer.SIZE;
  }

  /** Passes the neurons whose bit is set, ascending. */
  static void forEach(int[] bitmap, IntConsumer neurons) {
    for (int word = 0; word < bitmap.length; word++) {
      for (int bits = bitmap[word]; bits != 0; bits &= bits - 1) {
        neurons.accept(word * Integer.SIZE + Integer.numberOfTrailingZeros(bits));
      }
    }
  }

  static void clear(int[] bitmap) {
    Arrays.fill(bitmap, 0);
  }

  private long at(int step) {
    return (long) (step % steps) * words * Integer.BYTES;
  }
}
