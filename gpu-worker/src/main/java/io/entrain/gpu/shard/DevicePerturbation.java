package io.entrain.gpu.shard;

import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** A change to some neurons of a range in a part of a trial. */
public final class DevicePerturbation {
  /** The pointers {@code factors}, {@code rows} and {@code columns}. */
  private static final int COURSE_ARRAYS = 3;

  private final NeuronPerturbation change;
  private final int first;
  private final int last;
  private final DeviceBuffer drive;
  private final DeviceBuffer silenced;
  private final DeviceBuffer held;

  /** The arrays of the course; empty if the drive is constant. */
  private final List<DeviceBuffer> course;

  /** {@code steps}: the number of steps of a trial. */
  public DevicePerturbation(Device device, NeuronPerturbation change, NeuronRange range, int steps) {
    this.change = change;
    first = Math.max(1, change.first());
    last = Math.min(steps, change.last());
    drive = device.doubles(range.size(), i -> change.drive()[range.from() + i]);
    silenced = bitmap(device, change.silenced(), range);
    held = bitmap(device, change.held(), range);
    NeuronPerturbation.Course factors = change.course();
    course = factors == null ? List.of() : copy(device, factors, range);
  }

  private static DeviceBuffer bitmap(Device device, BitSet neurons, NeuronRange range) {
    SpikeBitmaps bitmap = SpikeBitmaps.empty(0, 0, Math.ceilDiv(range.size(), Blocks.WARP));
    neurons.get(range.from(), range.to()).stream().forEach(local -> bitmap.add(0, local));
    return device.copyOf(bitmap.bits());
  }

  private List<DeviceBuffer> copy(Device device, NeuronPerturbation.Course factors, NeuronRange range) {
    double[][] rows = factors.rows();
    int width = rows[0].length;
    return List.of(
        device.doubles(Math.multiplyExact(rows.length, width), i -> rows[i / width][i % width]),
        device.copyOf(IntStream.rangeClosed(first, last).map(step -> change.row(step) * width).toArray()),
        device.copyOf(Arrays.copyOfRange(factors.columns(), range.from(), range.to())));
  }

  NeuronPerturbation change() {
    return change;
  }

  /** The address of the bitmap of the neurons that are held in a step; 0 if the change does not act in it. */
  long heldIn(int step) {
    return change.holds() && change.acts(step) ? held.address() : 0;
  }

  /** Adds the structure {@code Perturbation}. */
  public void addTo(KernelArguments arguments) {
    arguments.pointer(drive).pointer(silenced).pointer(held);
    IntStream.range(0, COURSE_ARRAYS).forEach(index -> arguments.int64(course.isEmpty() ? 0 : course.get(index).address()));
    arguments.int32(first).int32(last);
  }

  /** Adds the structure of a trial without changes. */
  public static void addNoneTo(KernelArguments arguments) {
    arguments.nullPointer().nullPointer().nullPointer();
    IntStream.range(0, COURSE_ARRAYS).forEach(_ -> arguments.nullPointer());
    arguments.int32(Integer.MAX_VALUE).int32(0);
  }
}
