package io.entrain.gpu.shard;

import io.entrain.engine.learning.InputPenalties;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PlasticLayout;

/**
 * Solves for the gain without a stored P, from the spike traces of the inputs in the last updates. These traces are the rows of the
 * neurons, oldest first.
 */
final class DeviceHistory implements DeviceGain {
  private static final int LANES = PlasticLayout.LANES;

  /** Unknowns of the linear system besides one for each update, as in history.cuh. */
  private static final int SIGNS = 2;

  private final PlasticLayout layout;
  private final GainVectors vectors;
  private final DeviceWeights weights;
  private final InputPenalties penalties;
  private final int window;
  private final DeviceBuffer batches;
  private final DeviceBuffer lanes;
  private final DeviceBuffer scaled;
  private final DeviceBuffer history;
  private final DeviceBuffer products;
  private final DeviceBuffer systems;
  private final DeviceRows rows;
  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();

  /** Slot of the oldest traces in the ring, and number of updates whose traces are kept. */
  private int oldest;

  private int count;

  /** Whether the history was replaced since the last update. */
  private boolean replaced;

  /** @param window number of updates whose traces are kept */
  DeviceHistory(Device device, DeviceInputs inputs, GainVectors vectors, InputPenalties penalties, int window) {
    this.vectors = vectors;
    this.penalties = penalties;
    this.window = window;
    layout = inputs.layout();
    weights = inputs.weights();
    batches = device.copyOf(layout.batchTable());
    lanes = device.copyOf(layout.laneTable());
    scaled = device.zeros(layout.inputsOfLanes());
    history = device.zeros((long) layout.inputsOfLanes() * window);
    products = device.zeros((long) layout.batches() * LANES * window * window);
    systems = device.zeros(layout.batches() * LANES * PlasticLayout.triangle(2 * (SIGNS + window) + 2));
    rows = new DeviceRows(device, layout.range().size(), new Places(0, 0), history, "copy_weights");
    kernel = device.kernel("gain_history");
  }

  /** The places of the traces while the oldest ones are in a certain slot. */
  private final class Places implements RowPlaces {
    private final int firstSlot;
    private final int updates;

    Places(int firstSlot, int updates) {
      this.firstSlot = firstSlot;
      this.updates = updates;
    }

    @Override
    public int length(int local) {
      return layout.inDegree(local);
    }

    @Override
    public long begin(int local, int piece) {
      long vector = layout.vector(local, 0);
      long lane = vector % LANES;
      int slot = (firstSlot + piece) % window;
      return (vector - lane) * window + (long) slot * layout.inputs(layout.batch(local)) * LANES + lane;
    }

    @Override
    public long sizes(int local) {
      return layout.sizes(local);
    }

    @Override
    public int pieces() {
      return updates;
    }

    @Override
    public int firstEqual(int local) {
      return layout.firstWithSameLane(local);
    }

    @Override
    public RowPlaces forRow(int local, int traces) {
      int newUpdates = traces / layout.inDegree(local);
      if (newUpdates > window || newUpdates * layout.inDegree(local) != traces) {
        throw new IllegalArgumentException(
            traces + " traces of a neuron with " + layout.inDegree(local) + " inputs: must be those of at most " + window + " updates");
      }
      replaced = true;
      if (oldest == 0 && count == newUpdates) {
        return this;
      }
      oldest = 0;
      count = newUpdates;
      return new Places(oldest, count);
    }
  }

  @Override
  public void update(DeviceBuffer spikeTraces) {
    if (layout.batches() > 0) {
      arguments.clear().pointer(batches).pointer(lanes).pointer(weights.buffer()).pointer(vectors.sources()).pointer(spikeTraces);
      arguments.pointer(vectors.r()).pointer(vectors.k()).pointer(scaled).pointer(history).pointer(products).pointer(systems);
      arguments.float64(penalties.penlamFF()).float64(penalties.penlambda()).float64(penalties.penmu()).int32(penalties.feedForward());
      arguments.int32(window).int32(oldest).int32(count).int32(replaced ? 1 : 0);
      kernel.launch(Launch.of(layout.batches(), LANES, 0), arguments);
    }
    replaced = false;
    if (count == window) {
      oldest = (oldest + 1) % window;
    } else {
      count++;
    }
  }

  /** There are no pending updates, but the rows are elsewhere now. */
  @Override
  public void flush() {
    rows.move(new Places(oldest, count));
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
