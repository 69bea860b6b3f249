package io.entrain.gpu.kernel;

import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;

/**
 * A kernel that all networks on a device use. Each launch gets the shared memory that it needs, and the limit is never lowered, because
 * another network may need more. Only for work that {@link SharedDevice#call} runs.
 */
final class SharedKernel implements Kernel {
  private final Kernel kernel;
  private int permittedBytes = DEFAULT_SHARED_BYTES;

  SharedKernel(Kernel kernel) {
    this.kernel = kernel;
  }

  @Override
  public String name() {
    return kernel.name();
  }

  @Override
  public void permitSharedBytes(int bytes) {
    if (bytes > permittedBytes) {
      kernel.permitSharedBytes(bytes);
      permittedBytes = bytes;
    }
  }

  @Override
  public void launch(Launch launch, KernelArguments arguments) {
    permitSharedBytes(launch.sharedBytes());
    kernel.launch(launch, arguments);
  }
}
