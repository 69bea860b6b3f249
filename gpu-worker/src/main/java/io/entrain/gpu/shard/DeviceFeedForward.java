package io.entrain.gpu.shard;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.PresynapticNeurons;
import io.entrain.gpu.layout.TrialSegments;
import org.jspecify.annotations.Nullable;

/** The spikes of the feed-forward neurons in the present segment, on a device that delivers spikes itself. */
final class DeviceFeedForward {
  private final TimeConfig time;
  private final SpikeHistory spikes;

  /** Null if there are no feed-forward neurons, or if the host delivers their spikes. */
  private @Nullable FeedForwardSegments source;

  private int own;

  /** The last step of the segment that is loaded. */
  private int loaded;

  DeviceFeedForward(Device device, TimeConfig time, PresynapticNeurons presynaptic) {
    this.time = time;
    spikes = new SpikeHistory(device, presynaptic.feedForwardWords(), TrialSegments.STEPS);
  }

  /** Takes the spikes from a source, among whose devices this one has the index {@code index}. */
  void connect(FeedForwardSegments segments, int index) {
    source = segments;
    own = index;
  }

  void begin(TrialKind kind, TrialInputs inputs) {
    loaded = 0;
    if (source != null) {
      source.begin(kind == TrialKind.INITIAL ? null : inputs);
    }
  }

  /** Copies the segment of a step to the device, unless it is there. */
  void load(int step) {
    if (source != null && step > loaded) {
      loaded = TrialSegments.end(step, time);
      spikes.write(source.take(own, step), loaded);
    }
  }

  /** Adds the structure {@code SpikeHistory}. */
  void addTo(KernelArguments arguments) {
    spikes.addTo(arguments);
  }
}
