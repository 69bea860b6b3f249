package io.entrain.gpu.driver;

/** A function that runs on a device. It has one parameter: a structure, see {@link KernelArguments}. */
public interface Kernel {
  /** The dynamic shared memory that a block may use until {@link #permitSharedBytes} is called. */
  int DEFAULT_SHARED_BYTES = 48 << 10;

  /** The name in the source. */
  String name();

  /** This kernel, for launches in another stream of its device. */
  Kernel in(GpuDriver stream);

  /**
   * Lets the blocks of later launches use this much dynamic shared memory. A driver has one limit for each kernel of a module, however
   * often the kernel is looked up: the value that was set last, even if it is lower.
   *
   * @throws GpuException if a block of the device cannot have that much
   */
  void permitSharedBytes(int bytes);

  /**
   * Starts the kernel after all work before it in its stream. Returns at once.
   *
   * @param arguments may be changed and used again afterwards
   * @throws GpuException if the device refuses the launch, for example because it needs more shared memory than is permitted
   */
  void launch(Launch launch, KernelArguments arguments);
}
