package io.entrain.gpu.shard;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.gpu.layout.PresynapticNeurons;
import io.entrain.gpu.layout.TrialSegments;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the spikes of the feed-forward neurons for the connected devices of a network, a segment ahead. They do not depend on the network.
 * The device that first needs a segment draws it for all. Thread-safe.
 */
final class FeedForwardSegments {
  private final TimeConfig time;
  private final PresynapticNeurons presynaptic;

  /** The segments that each device has not taken yet. */
  private final List<Queue<SpikeBitmaps>> waiting;

  private @Nullable TrialInputs inputs;

  FeedForwardSegments(TimeConfig time, PresynapticNeurons presynaptic, int devices) {
    this.time = time;
    this.presynaptic = presynaptic;
    waiting = Stream.<Queue<SpikeBitmaps>>generate(ArrayDeque::new).limit(devices).toList();
  }

  /** Prepares a trial, before any device simulates it. {@code trialInputs}: those of any of the devices; null: no neuron fires. */
  synchronized void begin(@Nullable TrialInputs trialInputs) {
    inputs = trialInputs;
  }

  /** Returns the segment that begins with {@code first}. Each device must take all segments of a trial, in order. */
  synchronized SpikeBitmaps take(int device, int first) {
    if (waiting.get(device).isEmpty()) {
      SpikeBitmaps drawn = draw(first, TrialSegments.end(first, time));
      waiting.forEach(queue -> queue.add(drawn));
    }
    return waiting.get(device).remove();
  }

  private SpikeBitmaps draw(int first, int last) {
    SpikeBitmaps bitmaps = SpikeBitmaps.empty(first, last, presynaptic.feedForwardWords());
    SpikeList list = new SpikeList(presynaptic.feedForward());
    for (int step = Math.max(first, time.silentSteps() + 1); inputs != null && step <= last; step++) {
      list.clear();
      inputs.feedForwardSpikes(step, list);
      for (int i = 0; i < list.size(); i++) {
        bitmaps.add(step, list.neuron(i) - presynaptic.neurons());
      }
    }
    return bitmaps;
  }
}
