package io.entrain.gpu.driver;

import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;

/** Kernels that the driver has compiled. It keeps the result on disk, so that this is slow only once. */
final class CudaModule implements KernelModule {
  private static final int LOG_BYTES = 8192;
  private final CudaDriver driver;
  private final DriverLibrary library;
  private final long module;

  CudaModule(CudaDriver driver, String ptx) {
    this.driver = driver;
    library = driver.library();
    byte[] log = new byte[LOG_BYTES];
    long[] handle = new long[1];
    int result = library.load(handle, (ptx + "\0").getBytes(StandardCharsets.US_ASCII), log);
    String messages = new String(log, StandardCharsets.US_ASCII).split("\0", 2)[0].strip();
    driver.check(result, "the driver refuses the kernels" + (messages.isEmpty() ? "" : ": " + messages));
    module = handle[0];
  }

  @Override
  public Kernel kernel(String name) {
    driver.enter();
    long[] function = new long[1];
    driver.check(library.kernel(function, module, name), "there is no kernel " + name);
    return new CudaKernel(driver, name, function[0]);
  }

  @Override
  public void close() {
    driver.enter();
    driver.check(library.unload(module), "kernels cannot be released");
  }

  private record CudaKernel(CudaDriver driver, String name, long function) implements Kernel {
    @Override
    public Kernel in(GpuDriver stream) {
      return new CudaKernel((CudaDriver) stream, name, function);
    }

    @Override
    public void permitSharedBytes(int bytes) {
      driver.enter();
      int result = driver.library().permitSharedBytes(function, bytes);
      driver.check(result, "kernel " + name + " gets no " + bytes + " bytes of shared memory");
    }

    @Override
    public void launch(Launch launch, KernelArguments arguments) {
      driver.enter();
      int result;
      try {
        result = driver.library().launch(function, launch, arguments.structure().address(), driver.stream());
      } finally {
        Reference.reachabilityFence(arguments);
      }
      driver.check(result, "kernel " + name + " cannot be started with " + launch);
    }
  }
}
