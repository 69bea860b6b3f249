package io.entrain.gpu.ptx;

import java.util.List;
import java.util.Queue;

/**
 * A kernel, ready to run.
 *
 * @param name its name in the source
 * @param code its instructions
 * @param statements what they were made from
 * @param registers the registers when a warp starts
 * @param spare registers of warps that have ended, for others; the constants are still in them
 * @param predicates the predicates when a warp starts
 * @param parameterBytes size of the structure that it gets
 * @param staticSharedBytes shared memory that it declares itself; the dynamic one follows
 * @param maxThreads the largest block for which it was compiled
 */
record Program(
    String name,
    Instruction[] code,
    List<Statement> statements,
    RegisterFile registers,
    Queue<RegisterFile> spare,
    int[] predicates,
    int parameterBytes,
    int staticSharedBytes,
    int maxThreads) {
  /**
   * The registers of a warp; lane i of register r is at 32 r + i.
   *
   * @param words those of 32 bits and less
   * @param longs those of 64 bits
   */
  record RegisterFile(int[] words, long[] longs) {}

  /** Registers for a warp. What it has not written yet is undefined. */
  RegisterFile takeRegisters() {
    RegisterFile found = spare.poll();
    return found == null ? new RegisterFile(registers.words().clone(), registers.longs().clone()) : found;
  }
}
