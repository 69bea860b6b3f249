package io.entrain.gpu.ptx;

/** One instruction of a kernel. It computes all lanes of a warp at once. */
interface Instruction {
  /** Number of threads in a warp. */
  int LANES = 32;

  /** All lanes. */
  int ALL = -1;

  /** Runs the instruction for the active lanes. The program counter of the warp already points to the next one. */
  void run(Warp warp);
}
