package io.entrain.gpu.shard;

import io.entrain.config.NumericsConfig;
import io.entrain.config.Precision;
import io.entrain.engine.learning.GainState;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import org.jspecify.annotations.Nullable;

/** Covariances P in single or double precision, one for each list of inputs. As many updates of P can be pending as on processors. */
final class DeviceCovariances implements DeviceGain {
  private static final int LANES = PlasticLayout.LANES;

  private final PlasticLayout layout;
  private final GainVectors vectors;
  private final DeviceBuffer batches;
  private final DeviceBuffer covariances;
  private final DeviceBuffer pending;
  private final DeviceRows rows;
  private final Kernel kernel;
  private final int sharedBytes;
  private final CovarianceColumns columns;

  /** Room for r and k in the precision of P, if a block cannot keep them in shared memory. */
  private final DeviceBuffer wideR;

  private final DeviceBuffer wideK;

  /** Number of updates that can be pending. */
  private final int depth;

  /** With {@code PCompute = rows}, {@code 1 / sqrt(1 + r'k)} of each lane in the last update; otherwise null. */
  private final @Nullable DeviceBuffer scales;

  private final double decay;
  private final KernelArguments arguments = new KernelArguments();
  private int steps;

  /**
   * Allocates covariances of zeros. Their precision may differ from that of the state.
   *
   * @param decay factor by which a spike trace decays from one update to the next
   */
  DeviceCovariances(Device device, PlasticLayout layout, GainVectors vectors, NumericsConfig numerics, double decay) {
    Precision precision = numerics.covariancePrecision();
    boolean byRows = numerics.byRows();
    depth = GainState.pendingUpdates(numerics);
    this.decay = decay;
    this.layout = layout;
    this.vectors = vectors;
    Device numbers = device.in(precision);
    batches = device.copyOf(layout.batchTable());
    covariances = numbers.zeros(layout.covariances());
    pending = numbers.zeros((long) layout.inputsOfLanes() * depth);
    scales = byRows ? numbers.zeros((long) layout.batches() * LANES) : null;
    rows = new DeviceRows(numbers, layout.range().size(), RowPlaces.ofCovariances(layout), covariances, "copy_covariances");
    int bytes = 2 * layout.maxInputs() * LANES * numbers.realBytes();
    boolean shared = precision == device.precision() && bytes <= device.facts().sharedBytesPerBlock();
    sharedBytes = shared ? bytes : 0;
    wideR = numbers.zeros(shared ? 0 : layout.inputsOfLanes());
    wideK = numbers.zeros(shared ? 0 : layout.inputsOfLanes());
    kernel = device.kernel(precision != device.precision() ? "gain_other" : (byRows ? "gain_rows" : "gain") + (shared ? "" : "_global"));
    String copy = precision == device.precision() ? "columns" : "columns_other";
    columns = new CovarianceColumns(device, layout, batches, covariances, pending, depth, 1, copy);
  }

  DeviceBuffer buffer() {
    return covariances;
  }

  @Override
  public void update(DeviceBuffer spikeTraces) {
    launch(spikeTraces, false);
    steps = steps == depth ? 1 : steps + 1;
  }

  @Override
  public void flush() {
    launch(vectors.r(), true);
    steps = 0;
  }

  private void launch(DeviceBuffer spikeTraces, boolean flush) {
    if (layout.batches() == 0) {
      return;
    }
    arguments.clear().pointer(batches).pointer(covariances).pointer(pending).pointer(vectors.sources()).pointer(spikeTraces);
    arguments.pointer(vectors.r()).pointer(vectors.k()).pointer(wideR).pointer(wideK).int32(steps).int32(flush ? 1 : 0);
    if (scales != null) {
      arguments.pointer(scales).float64(decay);
    }
    kernel.launch(Launch.of(layout.batches(), LANES, sharedBytes), arguments);
  }

  @Override
  public void copyColumns(int first, DeviceBuffer target) {
    columns.copy(first, steps, target);
  }

  @Override
  public GainVectors vectors() {
    return vectors;
  }

  @Override
  public DeviceRows rows() {
    return rows;
  }
}
