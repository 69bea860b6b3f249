package io.entrain.gpu.shard;

import io.entrain.cell.WhiteNoise;
import io.entrain.config.NoiseGenerator;
import io.entrain.config.NoiseModel;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.TrialInputs.NoiseSource;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;
import io.entrain.random.NoiseCounter;
import io.entrain.random.NormalTable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** White noise of a range of neurons. The device draws its numbers, if they follow from a counter; otherwise they are copied to it. */
public final class DeviceNoise {
  private static final NoiseCounter UNUSED = new NoiseCounter(0, 0, 0, NoiseGenerator.COMPUTED);

  private final Device device;
  private final NeuronRange range;
  /** The field {@code current} of the structure {@code Noise}. */
  private final int current;
  private final @Nullable DeviceBuffer amplitude;
  private final int steps;
  private @Nullable DeviceBuffer numbers;
  private @Nullable DeviceBuffer table;
  private @Nullable NoiseSource source;
  private NoiseCounter counter = UNUSED;

  /**
   * @param noise empty: no noise
   * @param steps number of steps that are simulated at most at a time
   * @param inError whether errors and measured currents include a noise current
   */
  public DeviceNoise(Device device, Optional<WhiteNoise> noise, NeuronRange range, int steps, boolean inError) {
    this.device = device;
    this.range = range;
    this.steps = steps;
    int ofCurrent = inError ? 1 : 2;
    current = noise.filter(white -> white.model() == NoiseModel.CURRENT).isPresent() ? ofCurrent : 0;
    amplitude = noise.map(white -> device.reals(range.size(), i -> white.amplitude()[range.from() + i])).orElse(null);
  }

  boolean isPresent() {
    return amplitude != null;
  }

  /** Sets the numbers of a trial; called only if there is noise. */
  void begin(NoiseSource normals) {
    counter = normals.counter().orElse(UNUSED);
    source = normals.counter().isPresent() ? null : normals;
    if (source != null && numbers == null) {
      numbers = device.zeros((long) steps * range.size());
    }
    if (counter.generator() == NoiseGenerator.TABLE && table == null) {
      table = device.reals(NormalTable.SIZE, place -> NormalTable.doubleNumbers()[place]);
    }
  }

  /** Copies the numbers of some steps to the device, if it cannot draw them. */
  void load(int first, int last) {
    if (source == null || numbers == null) {
      return;
    }
    NeuronBlock all = new NeuronBlock(0, range.paddedSize());
    RealArray row = RealArray.allocate(device.precision(), range.paddedSize());
    for (int step = first; step <= last; step++) {
      switch (row) {
        case RealArray.Float32(float[] values) -> source.draw(step, all, values);
        case RealArray.Float64(double[] values) -> source.draw(step, all, values);
      }
      device.write(numbers, (long) (step - first) * range.size(), row, 0, range.size());
    }
  }

  /** Adds the structure {@code Noise}. */
  public void addTo(KernelArguments arguments) {
    add(arguments, amplitude);
    add(arguments, source == null ? null : numbers);
    add(arguments, counter.generator() == NoiseGenerator.TABLE ? table : null);
    arguments.int64(counter.key()).int32(counter.trial()).int32(counter.task()).int32(current).int32(range.from());
  }

  private static void add(KernelArguments arguments, @Nullable DeviceBuffer buffer) {
    if (buffer == null) {
      arguments.nullPointer();
    } else {
      arguments.pointer(buffer);
    }
  }
}
