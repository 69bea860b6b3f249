package io.entrain.gpu.shard;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;

/** Copies columns of stored covariances P. */
final class CovarianceColumns {
  private static final int THREADS = 8 * PlasticLayout.LANES;

  private final PlasticLayout layout;
  private final DeviceBuffer batches;
  private final DeviceBuffer covariances;
  private final DeviceBuffer pending;
  private final int depth;
  private final double scale;
  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();

  /**
   * @param batches the structures {@code Batch} of the kernels
   * @param depth for how many updates there is room in {@code pending}
   * @param scale factor by which stored numbers are larger than P
   * @param kernel name of the kernel for the format of P
   */
  CovarianceColumns(
      Device device, PlasticLayout layout, DeviceBuffer batches, DeviceBuffer covariances, DeviceBuffer pending, int depth, double scale,
      String kernel) {
    this.layout = layout;
    this.batches = batches;
    this.covariances = covariances;
    this.pending = pending;
    this.depth = depth;
    this.scale = scale;
    this.kernel = device.kernel(kernel);
  }

  /** As {@link DeviceGain#copyColumns}. {@code steps}: number of pending updates. */
  void copy(int first, int steps, DeviceBuffer columns) {
    if (layout.batches() > 0) {
      arguments.clear().pointer(batches).pointer(covariances).pointer(pending).pointer(columns).float64(scale).int32(steps).int32(first);
      arguments.int32(depth);
      kernel.launch(Launch.of(layout.batches(), THREADS, 0), arguments);
    }
  }
}
