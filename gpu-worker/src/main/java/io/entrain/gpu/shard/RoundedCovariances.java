package io.entrain.gpu.shard;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import java.lang.foreign.MemorySegment;
import java.util.Locale;

/** Covariances P that are stored in half precision or as integers. Each update is rounded at once. */
final class RoundedCovariances implements DeviceGain {
  private final PlasticLayout layout;
  private final GainVectors vectors;
  private final double scale;
  private final DeviceBuffer batches;
  private final DeviceBuffer covariances;
  private final DeviceBuffer saturated;
  private final DeviceRows rows;
  private final Kernel kernel;
  private final CovarianceColumns columns;
  private final KernelArguments arguments = new KernelArguments();

  /**
   * Allocates covariances of zeros.
   *
   * @param stored format FLOAT16, INT32 or INT16, and the scale
   */
  RoundedCovariances(Device device, PlasticLayout layout, GainVectors vectors, CovarianceConfig.Stored stored) {
    this.layout = layout;
    this.vectors = vectors;
    scale = stored.scale();
    String format = stored.format().name().toLowerCase(Locale.ROOT);
    batches = device.copyOf(layout.batchTable());
    covariances = device.integers(stored.format() == CovarianceFormat.INT32 ? layout.covariances() : layout.covariances() / 2);
    saturated = device.copyOf(new long[1]);
    Device numbers = device.in(stored.copyPrecision(device.precision()));
    rows = new DeviceRows(numbers, layout.range().size(), RowPlaces.ofCovariances(layout), covariances, "copy_" + format);
    kernel = device.kernel("gain_" + format);
    columns = new CovarianceColumns(device, layout, batches, covariances, device.zeros(0), 0, scale, "columns_" + format);
  }

  @Override
  public void update(DeviceBuffer spikeTraces) {
    if (layout.batches() == 0) {
      return;
    }
    arguments.clear().pointer(batches).pointer(covariances).pointer(vectors.sources()).pointer(spikeTraces);
    arguments.pointer(vectors.r()).pointer(vectors.k()).pointer(saturated).float64(scale);
    kernel.launch(Launch.of(layout.batches(), PlasticLayout.LANES, 0), arguments);
  }

  @Override
  public void flush() {}

  @Override
  public void copyColumns(int first, DeviceBuffer target) {
    columns.copy(first, 0, target);
  }

  @Override
  public GainVectors vectors() {
    return vectors;
  }

  @Override
  public DeviceRows rows() {
    return rows;
  }

  @Override
  public long takeSaturated() {
    long[] count = new long[1];
    saturated.read(0, MemorySegment.ofArray(count));
    saturated.fill(0);
    return count[0];
  }
}
