package io.entrain.gpu.ptx;

/**
 * What the warps of kernels have done: a measure of speed that is the same on every machine. Memory of the device is read and written in
 * sectors of 32 bytes. A sector that several lanes use in one instruction counts once.
 *
 * @param instructions instructions that warps have run, also while they waited for others
 * @param loads sectors that they have read; without those that they have read to see whether others are ready
 * @param stores sectors that they have written
 */
public record Work(long instructions, long loads, long stores) {
  Work plus(Work other) {
    return new Work(instructions + other.instructions, loads + other.loads, stores + other.stores);
  }
}
