package io.entrain.gpu.shard;

import io.entrain.config.FeedForwardTraces;
import io.entrain.engine.learning.WeightStep;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.TrainablePartition;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronTable;
import org.jspecify.annotations.Nullable;

/** A range of neurons that a device simulates and trains. */
final class DeviceTrainablePartition extends DevicePartition implements TrainablePartition {
  /** More bytes than any heap has; sums of it do not overflow. */
  private static final long TOO_MUCH = Long.MAX_VALUE >> 16;

  private final DeviceTraces traces;

  /** Replaces the traces of the feed-forward neurons; null: they are those of their spikes. */
  private final @Nullable DeviceExpectedTraces expected;

  private final DeviceGain gain;
  private final WeightStep weightStep;
  private final @Nullable DeviceBounds bounds;
  private RangeObserver observer = TrialObserver.NOTHING;
  private boolean training;
  private NeuronTable table;
  private @Nullable TrialInputs trialInputs;
  private int loop;

  /** Step up to which the spike traces were updated, a multiple of the learning interval. */
  private int tracesReached;

  DeviceTrainablePartition(Device device, NetworkModel model, DeviceInputs inputs, DeviceGain gain) {
    super(device, model, inputs);
    this.gain = gain;
    traces = new DeviceTraces(device, model.constants().synapses(), inputs.presynaptic(), spikes);
    expected = model.feedForward() > 0 && model.learning().feedForwardTraces() == FeedForwardTraces.EXPECTED
        ? new DeviceExpectedTraces(device, model)
        : null;
    view.show(traces);
    weightStep = WeightStep.of(model.learning());
    bounds = model.learning().bounds().exist() ? new DeviceBounds(device, model, inputs) : null;
    table = NeuronTable.empty(range());
  }

  @Override
  public void begin(TrialKind kind, TrialInputs given, RangeObserver trialObserver) {
    super.begin(kind, given, trialObserver);
    observer = trialObserver;
    training = kind == TrialKind.TRAINING;
    if (training) {
      trialInputs = given;
      table = given.targets();
      loop = given.trial();
      tracesReached = 0;
      device.run(() -> {
        gain.synchronise();
        if (bounds != null) {
          bounds.rows().synchronise();
        }
        traces.begin();
        targets.begin(table);
      });
    }
  }

  /** Updates the spike traces at each multiple of the learning interval, and the weights if an update is due. */
  @Override
  int prepare(int step) {
    if (!training) {
      return super.prepare(step);
    }
    int interval = time.learningInterval();
    while (tracesReached + interval <= step) {
      tracesReached += interval;
      advanceTracesTo(tracesReached);
    }
    if (time.updatesWeights(step)) {
      learn(step);
    }
    return tracesReached + interval - 1;
  }

  private void advanceTracesTo(int step) {
    if (expected != null && trialInputs != null && time.updatesWeights(step)) {
      traces.advanceTo(step, expected.address(step, trialInputs));
    } else {
      traces.advanceTo(step, 0);
    }
  }

  private void learn(int step) {
    int row = time.targetRow(step);
    gain.update(traces.values());
    DeviceBuffer learned = bounds == null ? inputs.weights().buffer() : bounds.unlimited();
    inputs.weights().update(step, learned, gain.vectors(), neurons, targets.address(table, row), weightStep);
    if (bounds != null && weightStep != WeightStep.NONE) {
      bounds.apply((long) loop * time.targetRows() + row, gain);
    }
    if (observer.wantsErrors()) {
      observer.learned(step, row, inputs.weights().errors());
    }
  }

  /** Does nothing: this partition updates the traces of the whole network itself. */
  @Override
  public void advanceTraces(int step) {}

  @Override
  public void end() {
    if (training) {
      device.run(() -> {
        await();
        deliverCollected();
        traces.advanceTo(time.steps() + 1, 0);
        gain.flush();
        inputs.weights().requireFinite();
      });
    }
    super.end();
  }

  @Override
  public long takeSaturated() {
    return device.call(() -> gain.takeSaturated());
  }

  @Override
  public long weightDigest() {
    return device.call(() -> inputs.weights().digest());
  }

  @Override
  public LearnedState learned() {
    LearnedState weights = super.learned();
    return new LearnedState(
        weights.neurons(), weights.storesCovariance(), weights.weights(), gain.rows(), bounds == null ? weights.bounds() : bounds.rows());
  }

  /** The copy is on the device, so it needs nothing of the heap; but it does not fit there if the device has too little memory. */
  @Override
  public long learnedBytes() {
    LearnedState learned = learned();
    long bytes = learned.weights().bytes() + learned.gainState().bytes() + learned.bounds().bytes();
    return device.call(() -> device.hasRoomFor(bytes) ? 0 : TOO_MUCH);
  }
}
