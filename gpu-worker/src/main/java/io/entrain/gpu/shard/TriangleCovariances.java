package io.entrain.gpu.shard;

import io.entrain.config.NumericsConfig;
import io.entrain.engine.learning.GainState;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.TriangleLayout;

/** A few large covariances P, as fits have them, with a thread for each row. The bits are those of {@link DeviceCovariances}. */
final class TriangleCovariances implements DeviceGain {
  /** Threads of a block, as in triangles.cuh. */
  private static final int THREADS = 64;

  private final GainVectors vectors;
  private final TriangleRows rows;
  private final int maxInputs;
  private final DeviceBuffer table;

  /** For each P, in its precision: r, k and the pending updates. */
  private final DeviceBuffer workspace;

  private final Kernel gather;
  private final Kernel apply;
  private final Kernel multiply;
  private final Kernel defer;
  private final Kernel columns;
  private final KernelArguments arguments = new KernelArguments();

  /** Number of updates that can be pending, and of those that are. */
  private final int depth;

  private int steps;

  /** Allocates covariances of zeros. Their precision may differ from that of the state. */
  TriangleCovariances(Device device, TriangleLayout layout, GainVectors vectors, NumericsConfig numerics) {
    this.vectors = vectors;
    Device numbers = device.in(numerics.covariancePrecision());
    rows = new TriangleRows(numbers, layout);
    maxInputs = layout.plastic().maxInputs();
    depth = GainState.pendingUpdates(numerics);
    table = device.copyOf(layout.table());
    workspace = numbers.zeros((long) layout.count() * (2 + depth) * maxInputs);
    String suffix = numbers.precision() == device.precision() ? "_triangles" : "_triangles_other";
    gather = device.kernel("gather" + suffix);
    apply = device.kernel("apply" + suffix);
    multiply = device.kernel("gain" + suffix);
    defer = device.kernel("defer" + suffix);
    columns = device.kernel("columns" + suffix);
  }

  @Override
  public void update(DeviceBuffer spikeTraces) {
    if (steps == depth) {
      flush();
    }
    launch(gather, Math.ceilDiv(maxInputs, THREADS), spikeTraces.address(), 0, 0);
    launch(multiply, Math.ceilDiv(maxInputs, THREADS));
    launch(defer, 1);
    steps++;
  }

  @Override
  public void flush() {
    launch(apply, maxInputs);
    steps = 0;
  }

  @Override
  public void copyColumns(int first, DeviceBuffer target) {
    launch(columns, Math.ceilDiv(maxInputs, THREADS), 0, target.address(), first);
  }

  private void launch(Kernel kernel, int blocksEach) {
    launch(kernel, blocksEach, 0, 0, 0);
  }

  /** Launches this number of blocks for each P. An address that the kernel does not use is 0. */
  private void launch(Kernel kernel, int blocksEach, long tracesAddress, long columnsAddress, int firstColumn) {
    arguments.clear().pointer(table).pointer(rows.stored()).pointer(workspace).pointer(vectors.sources()).int64(tracesAddress);
    arguments.pointer(vectors.r()).pointer(vectors.k()).int64(columnsAddress).int32(firstColumn);
    arguments.int32(maxInputs).int32(blocksEach).int32(steps);
    kernel.launch(Launch.of(rows.layout().count() * blocksEach, THREADS, depth * Double.BYTES), arguments);
  }

  @Override
  public GainVectors vectors() {
    return vectors;
  }

  @Override
  public LearnedRows rows() {
    return rows;
  }
}
