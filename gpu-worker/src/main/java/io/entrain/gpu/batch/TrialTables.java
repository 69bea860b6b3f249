package io.entrain.gpu.batch;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.StimulusSource;
import io.entrain.engine.simulation.TrialDefinition;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.input.SparseRates;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronTable;
import java.nio.DoubleBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The tables that trials share, on a device. Each object is copied once. If the copies take too much memory, as when each trial has its
 * own signals, those that were not used for the longest time are dropped.
 */
final class TrialTables {
  /** What counts for a table besides its numbers: a driver rounds each allocation up. */
  private static final int OVERHEAD_BYTES = 1 << 10;

  private final Device device;
  private final TrialLayout layout;
  private final Map<Key, Copy> copies = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  /** The number of the present group of trials, and the bytes of the copies that it uses. */
  private int group;

  private long bytesOfGroup;

  /** An object by its identity, and what else its copy depends on. */
  private record Key(Object source, Object variant) {
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && key.source == source && key.variant.equals(variant);
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(source) + variant.hashCode();
    }
  }

  private static final class Copy {
    private final Object value;
    private final long bytes;
    private int lastGroup = -1;

    Copy(Object value, long bytes) {
      this.value = value;
      this.bytes = bytes + OVERHEAD_BYTES;
    }
  }

  TrialTables(Device device, TrialLayout layout) {
    this.device = device;
    this.layout = layout;
  }

  /** Begins a group of trials, after the kernels of the last one have ended. At most {@code keptBytes} of the copies stay. */
  void beginGroup(long keptBytes) {
    for (Iterator<Copy> oldest = copies.values().iterator(); bytes > keptBytes; oldest.remove()) {
      bytes -= oldest.next().bytes;
    }
    group++;
    bytesOfGroup = 0;
  }

  /** The memory of the copies that the present group has asked for. */
  long bytesOfGroup() {
    return bytesOfGroup;
  }

  private <T> T copy(Object source, Object variant, Class<T> type, Supplier<T> upload, ToLongFunction<T> size) {
    Copy copy = copies.computeIfAbsent(new Key(source, variant), _ -> {
      T value = upload.get();
      return new Copy(value, size.applyAsLong(value));
    });
    bytes += copy.lastGroup < 0 ? copy.bytes : 0;
    bytesOfGroup += copy.lastGroup < group ? copy.bytes : 0;
    copy.lastGroup = group;
    return type.cast(copy.value);
  }

  private long address(Object source, String variant, Supplier<DeviceBuffer> upload) {
    return copy(source, variant, DeviceBuffer.class, upload, DeviceBuffer::bytes).address();
  }

  /** The address of a table {@code [row][neuron]}. */
  long targets(NeuronTable targets) {
    return address(targets, "targets", () -> upload(StimulusRows.of(targets, layout.range()), targets.rows().length));
  }

  /** The address of the rows of a stimulus. The last row is left out, because no step uses it. */
  long stimulus(StimulusSource stimulus) {
    int rows = layout.time().stimulusRows() - 1;
    return rows <= 0 ? 0 : address(stimulus, "stimulus", () -> upload(stimulus.rows(layout.range()), rows));
  }

  private DeviceBuffer upload(StimulusRows source, int rows) {
    RealArray all = RealArray.allocate(layout.precision(), Math.multiplyExact(rows, layout.neurons()));
    for (int row = 0; row < rows; row++) {
      System.arraycopy(source.row(row).array(), source.column(), all.array(), row * layout.neurons(), layout.neurons());
    }
    return device.copyOf(all);
  }

  /** The address of the structures {@code RatePeriod}. */
  long rates(SparseRates rates) {
    return layout.inputs() == 0 ? 0 : address(rates, "rates", () -> device.copyOf(RatePeriods.of(rates)));
  }

  DeviceTrialCurrents currents(TrialCurrents currents, TrialDefinition.Streams streams) {
    TrialCurrents.Streams own = new TrialCurrents.Streams(streams.seed(), streams.kind());
    return copy(
        currents, own, DeviceTrialCurrents.class, () -> DeviceTrialCurrents.of(device, layout, currents, own), DeviceTrialCurrents::bytes);
  }

  /** Equal perturbations share a copy, because each trial of a condition with stimulated neurons has its own object. */
  DeviceChange change(NeuronPerturbation change) {
    Optional<?> course = Optional.ofNullable(change.course());
    Object content = List.of(change.first(), change.last(), DoubleBuffer.wrap(change.drive()), change.silenced(), change.held(), course);
    return copy(DeviceChange.class, content, DeviceChange.class, () -> DeviceChange.of(device, layout, change), DeviceChange::bytes);
  }

  /** The address of some numbers of neurons. */
  long neurons(int[] neurons) {
    return neurons.length == 0 ? 0 : address(neurons, "neurons", () -> device.copyOf(neurons));
  }

  /** The address of the length and the rows of each period, one period after the other. */
  long periods(int[][] periods) {
    Supplier<IntStream> all =
        () -> Arrays.stream(periods).flatMapToInt(rows -> IntStream.concat(IntStream.of(rows.length), IntStream.of(rows)));
    return periods.length == 0 ? 0 : address(periods, "periods", () -> device.copyOf(all.get().toArray()));
  }

  /** Adds the structure {@code Sampling}. */
  void addSampling(Probes.Sampling sampling, KernelArguments arguments) {
    int quantities = sampling.quantities().size();
    int times = quantities == 0 || sampling.neurons().length == 0 ? 0 : sampling.times();
    long address = times == 0 ? 0 : address(sampling, "sampling", () -> device.copyOf(samplingLists(sampling)));
    long firstColumns = address + (long) quantities * Integer.BYTES;
    arguments.int64(address).int64(firstColumns).int64(firstColumns + (long) layout.neurons() * Integer.BYTES);
    arguments.int32(quantities).int32(sampling.neurons().length).int32(sampling.firstStep()).int32(sampling.interval()).int32(times)
        .int32(0);
  }

  /** The three arrays of the structure {@code Sampling}, one after the other. */
  private int[] samplingLists(Probes.Sampling sampling) {
    int[] firstColumn = new int[layout.neurons()];
    int[] nextColumn = new int[sampling.neurons().length];
    Arrays.fill(firstColumn, -1);
    for (int column = 0; column < nextColumn.length; column++) {
      nextColumn[column] = firstColumn[sampling.neurons()[column]];
      firstColumn[sampling.neurons()[column]] = column;
    }
    IntStream quantities = sampling.quantities().stream().mapToInt(quantity -> switch (quantity) {
      case POTENTIAL -> 0;
      case TOTAL_CURRENT -> 1;
      case PLASTIC_CURRENT -> 2;
    });
    return IntStream.concat(quantities, IntStream.concat(IntStream.of(firstColumn), IntStream.of(nextColumn))).toArray();
  }
}
