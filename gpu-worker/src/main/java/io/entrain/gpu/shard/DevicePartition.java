package io.entrain.gpu.shard;

import io.entrain.config.NumericsConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.NoRows;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.MeanCurrentObserver;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.Partition;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.layout.PresynapticNeurons;
import io.entrain.gpu.layout.TrialSegments;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A range of neurons that a device simulates, for trials without learning. */
class DevicePartition implements Partition {
  final Device device;

  final TimeConfig time;
  private final NumericsConfig numerics;
  final DeviceNeurons neurons;
  final DeviceInputs inputs;
  final DeviceView view;

  /** Spikes of all presynaptic neurons in the last steps. */
  final SpikeHistory spikes;

  final DeviceTargets targets;

  private final PresynapticNeurons presynaptic;
  private final DeviceExchange exchange;

  /** Spikes of the range, if other partitions have to get them. */
  private final SpikeHistory ownSpikes;

  private final SpikeList[] lists;

  /** Spikes that were delivered to this partition but are not yet on the device, and their last step. */
  private SpikeBitmaps collected;

  private int lastCollected;
  private final int[] counts;
  private RangeObserver observer = TrialObserver.NOTHING;

  /** The last step that was shown to the observer. */
  private int lastShown;

  /** Samples currents in place of the observer; null: nothing does. */
  private @Nullable DeviceSampler sampler;

  /** Sums the currents of all steps in place of the observer; null: nothing does. */
  private @Nullable DeviceMeanCurrents means;
  private final DeviceBuffer currentSums;

  /** @param inputs the synapses onto the range, which several partitions may share */
  DevicePartition(Device device, NetworkModel model, DeviceInputs inputs) {
    this.device = device;
    this.inputs = inputs;
    time = model.time();
    numerics = model.numerics();
    presynaptic = inputs.presynaptic();
    NeuronRange range = inputs.layout().range();
    exchange = new DeviceExchange(device);
    targets = new DeviceTargets(device, range, time.targetRows());
    neurons = new DeviceNeurons(device, model, inputs, exchange, targets);
    int delay = time.delaySteps();
    spikes = new SpikeHistory(device, presynaptic.words(), time.learningInterval() + 2 * delay + 1);
    ownSpikes = new SpikeHistory(device, Math.ceilDiv(range.size(), Blocks.WARP), delay);
    collected = noSpikesAfter(0);
    currentSums = device.doubles((long) TrialSegments.CURRENT_SUMS * range.size());
    lists = new SpikeList[2 * delay];
    Arrays.setAll(lists, _ -> new SpikeList(range.size()));
    counts = new int[range.size()];
    view = new DeviceView(range, neurons);
  }

  @Override
  public final NeuronRange range() {
    return inputs.layout().range();
  }

  /** Connects partitions if each has its own device, and if their kernels may wait for each other as long as it takes. */
  @Override
  public final boolean connect(List<? extends Partition> all) {
    List<DevicePartition> partitions = all.stream().map(DevicePartition.class::cast).toList();
    List<Device> devices = partitions.stream().map(partition -> partition.device).toList();
    if (devices.stream().map(Device::shared).distinct().count() < all.size()) {
      return false;
    }
    if (all.size() > 1) {
      if (devices.stream().anyMatch(each -> each.call(each::facts).watchdog())) {
        return false;
      }
      Peers peers = new Peers(devices, all.stream().map(Partition::range).toList(), time.delaySteps());
      partitions.forEach(partition -> partition.exchange.connect(peers, partitions.indexOf(partition)));
    }
    if (presynaptic.feedForward() > 0) {
      FeedForwardSegments segments = new FeedForwardSegments(time, presynaptic, all.size());
      partitions.forEach(partition -> partition.neurons.feedForward().connect(segments, partitions.indexOf(partition)));
    }
    return true;
  }

  @Override
  public final boolean handlesFeedForward() {
    return true;
  }

  @Override
  public void begin(TrialKind kind, TrialInputs trialInputs, RangeObserver trialObserver) {
    observer = trialObserver;
    lastShown = 0;
    collected = noSpikesAfter(0);
    lastCollected = 0;
    device.run(() -> {
      inputs.weights().rows().synchronise();
      exchange.begin();
      neurons.begin(kind, trialInputs);
      means = null;
      if (trialObserver instanceof MeanCurrentObserver ofMeans) {
        observer = TrialObserver.NOTHING;
        sampler = null;
        means = new DeviceMeanCurrents(device, ofMeans, neurons.currents(), range().size());
      } else if (trialObserver instanceof CorrelationMeter.OfRange meter) {
        observer = TrialObserver.NOTHING;
        sampler = new DeviceCorrelation(device, meter, range(), targets, currentSums);
      } else {
        sampler = observer.currentObserver().map(currents -> new CurrentSums(currents, range().size(), currentSums)).orElse(null);
      }
    });
  }

  @Override
  public final void advance(int first, int last, boolean connected) {
    exchange.inTurn(() -> device.run(() -> simulate(first, last, connected)));
  }

  @Override
  public final void abort() {
    exchange.abort();
  }

  private void simulate(int first, int last, boolean connected) {
    exchange.requireComplete();
    deliverCollected();
    SpikeHistory fired = connected && !exchange.hasPeers() ? spikes : ownSpikes;
    int step = first;
    while (step <= last) {
      int end = endOfLaunch(step, Math.min(last, prepare(step)));
      end = Math.min(end, neurons.advanceInputsTo(step));
      if (sampler != null) {
        end = sampler.prepare(step, end);
      }
      end = means == null ? end : Math.min(end, means.nextSample(step));
      neurons.simulate(step, end, fired, spikes, sampler, connected);
      if (means != null) {
        means.after(end);
      }
      if (end == TrialSegments.end(end, time) || observer.readsState(end)) {
        view.replay(lastShown + 1, end, fired, observer);
        lastShown = end;
      }
      step = end + 1;
    }
    if (!connected) {
      SpikeBitmaps bitmaps = ownSpikes.read(first, last);
      IntStream.rangeClosed(first, last).forEach(next -> bitmaps.list(next, range(), spikes(next)));
    }
  }

  /** Called before the first of the steps that are simulated together. Returns the last step that may be among them. */
  int prepare(int step) {
    return time.steps();
  }

  /** A launch ends with its segment, and in steps whose state the observer reads. */
  private int endOfLaunch(int first, int last) {
    int end = Math.min(last, TrialSegments.end(first, time));
    for (int step = first; step < end; step++) {
      if (observer.readsState(step)) {
        return step;
      }
    }
    return end;
  }

  private SpikeBitmaps noSpikesAfter(int step) {
    return SpikeBitmaps.empty(step + 1, step + time.delaySteps(), presynaptic.words());
  }

  @Override
  public final SpikeList spikes(int step) {
    return lists[step % lists.length];
  }

  @Override
  public final void deliver(int step, SpikeList list) {
    lastCollected = step;
    for (int i = 0; i < list.size(); i++) {
      collected.add(step, presynaptic.number(list.neuron(i)));
    }
  }

  @Override
  public final void deliverFeedForward(int step, SpikeList list) {
    deliver(step, list);
  }

  /** Copies the collected spikes to the device and delivers them. */
  final void deliverCollected() {
    if (lastCollected >= collected.first()) {
      spikes.write(collected, lastCollected);
      neurons.deliver(collected.first(), lastCollected, spikes);
      collected = noSpikesAfter(lastCollected);
    }
  }

  /** Waits until all steps have been simulated, and refuses cells that have diverged in them. */
  final void await() {
    device.synchronise();
    exchange.requireComplete();
    neurons.requireBounded();
  }

  @Override
  public void end() {
    device.run(() -> {
      await();
      neurons.copySpikeCounts(counts);
      if (sampler != null) {
        sampler.end();
      }
      if (means != null) {
        means.end();
      }
      view.showEnd();
      observer.ended(view);
    });
  }

  @Override
  public final int[] spikeCounts() {
    return counts;
  }

  @Override
  public LearnedState learned() {
    NoRows nothing = new NoRows(numerics.covariancePrecision());
    return new LearnedState(range().size(), numerics.storesCovariance(), inputs.weights().rows(), nothing, nothing);
  }

  @Override
  public final void release() {
    device.release();
  }
}
