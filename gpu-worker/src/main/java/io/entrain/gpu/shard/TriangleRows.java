package io.entrain.gpu.shard;

import io.entrain.config.Precision;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;
import io.entrain.gpu.layout.TriangleLayout;

/**
 * Covariances that a device stores as the host does, so each is copied in one piece.
 *
 * @param device in the precision of P
 */
record TriangleRows(Device device, TriangleLayout layout, DeviceBuffer stored) implements LearnedRows {
  /** Allocates covariances of zeros. */
  TriangleRows(Device device, TriangleLayout layout) {
    this(device, layout, device.zeros(layout.length()));
  }

  @Override
  public Precision precision() {
    return device.precision();
  }

  @Override
  public int length(int local) {
    return Math.toIntExact(PlasticLayout.triangle(layout.plastic().inDegree(local)));
  }

  @Override
  public int firstEqual(int local) {
    return layout.plastic().firstWithSameLane(local);
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    device.run(() -> device.read(stored, layout.begin(local), target, at, length(local)));
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    device.run(() -> device.write(stored, layout.begin(local), source, at, length));
  }

  @Override
  public long bytes() {
    return stored.bytes();
  }

  @Override
  public LearnedRows allocateCopy() {
    return device.call(() -> new TriangleRows(device, layout));
  }

  @Override
  public void copyTo(LearnedRows blank) {
    device.run(() -> stored.copyTo(((TriangleRows) blank).stored));
  }
}
