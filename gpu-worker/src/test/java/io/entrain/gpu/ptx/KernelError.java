package io.entrain.gpu.ptx;

/** A kernel did what it must not do. The warp that ran it adds kernel, line and thread. */
final class KernelError extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The lane that failed, or -1 if it is not one alone. */
  final int lane;

  KernelError(int lane, String message) {
    super(message);
    this.lane = lane;
  }
}
