package io.entrain.gpu.driver;

/**
 * The functions of NVIDIA's driver that Entrain calls. Each returns an error code of CUDA; zero is success. Addresses and handles are
 * numbers. A result is written to the first element of an array. Copies, fills and launches are only queued, in a stream of the current
 * context.
 */
interface DriverLibrary {
  int SUCCESS = 0;
  int OUT_OF_MEMORY = 2;
  int NO_DEVICE = 100;
  int NOT_READY = 600;

  /** The stream that every context has. */
  long DEFAULT_STREAM = 0;

  /** Flag of a stream: it does not wait for the default stream. */
  int NON_BLOCKING = 1;

  /** Flags and attributes, as {@code cuda.h} numbers them. */
  int MULTIPROCESSORS = 16;

  int WATCHDOG = 17;
  int CAPABILITY_MAJOR = 75;
  int CAPABILITY_MINOR = 76;
  int COOPERATIVE_LAUNCHES = 95;
  int SHARED_BYTES_PER_BLOCK = 97;

  /** Memory of the host that all devices can reach. */
  int PORTABLE = 1;

  int MAPPED = 2;

  /** Attribute of a kernel: the dynamic shared memory that it may use. */
  int KERNEL_SHARED_BYTES = 8;

  /** Options of the compiler. */
  int ERROR_LOG = 5;

  int ERROR_LOG_BYTES = 6;

  /** Name of an error, as in {@code CUDA_ERROR_LAUNCH_FAILED}. */
  String error(int code);

  int initialise();

  /** As in 12040 for CUDA 12.4. */
  int version(long[] version);

  int devices(long[] count);

  int device(long[] device, int number);

  /** @param name receives the name, with a zero at the end */
  int name(byte[] name, long device);

  int memory(long[] bytes, long device);

  int attribute(long[] value, int attribute, long device);

  int createContext(long[] context, long device);

  int destroyContext(long context);

  /** Makes a context the one that the following calls of this thread mean. */
  int enter(long context);

  int createStream(long[] stream);

  /** {@link #NOT_READY} while the stream has work that has not ended. */
  int query(long stream);

  int free(long[] bytes);

  int allocate(long[] address, long bytes);

  int release(long address);

  /** Allocates memory of the host that all devices can use. */
  int allocateMapped(long[] address, long bytes);

  /** The address at which kernels see memory of the host. */
  int mappedAddress(long[] address, long host);

  int copyToDevice(long target, long source, long bytes, long stream);

  int copyToHost(long target, long source, long bytes, long stream);

  int copy(long target, long source, long bytes, long stream);

  int fill(long target, int value, long words, long stream);

  /**
   * Compiles kernels.
   *
   * @param text ends with a zero
   * @param log receives messages of the compiler, with a zero at the end
   */
  int load(long[] module, byte[] text, byte[] log);

  int unload(long module);

  int kernel(long[] kernel, long module, String name);

  int permitSharedBytes(long kernel, int bytes);

  /** @param structure address of the only parameter of the kernel */
  int launch(long kernel, Launch launch, long structure, long stream);
}
