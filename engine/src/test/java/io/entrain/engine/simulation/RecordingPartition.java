package io.entrain.engine.simulation;

import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;

/** A partition that computes nothing: its first neurons fire in every step. It records the calls of its thread. */
final class RecordingPartition implements TrainablePartition {
  private final NeuronRange range;
  private final int firing;
  private final SpikeList[] spikes;
  private final List<String> calls = new ArrayList<>();

  RecordingPartition(int from, int to, int delay) {
    this(from, to, delay, 1);
  }

  RecordingPartition(int from, int to, int delay, int firing) {
    this.firing = firing;
    range = new NeuronRange(from, to);
    spikes = new SpikeList[2 * delay];
    for (int i = 0; i < spikes.length; i++) {
      spikes[i] = new SpikeList(firing);
    }
  }

  /** All calls in order, for example {@code steps 3-3}, {@code traces 4} and {@code deliver 3: neuron 16}. */
  List<String> calls() {
    return calls;
  }

  @Override
  public NeuronRange range() {
    return range;
  }

  @Override
  public void begin(TrialKind kind, TrialInputs inputs, RangeObserver observer) {
    calls.add("begin");
  }

  @Override
  public void advance(int first, int last, boolean connected) {
    calls.add("steps " + first + "-" + last);
    for (int step = first; step <= last; step++) {
      spikes(step).clear();
      for (int i = 0; i < firing; i++) {
        spikes(step).add(range.from() + i);
      }
    }
  }

  @Override
  public void computeAhead(int step) {
    calls.add("ahead " + step);
  }

  @Override
  public void advanceTraces(int step) {
    calls.add("traces " + step);
  }

  @Override
  public void learn(int step, TrainablePartition partner) {
    calls.add("learn " + step + " with " + partner.range().from());
  }

  @Override
  public SpikeList spikes(int step) {
    return spikes[step % spikes.length];
  }

  @Override
  public void deliver(int step, SpikeList list) {
    for (int i = 0; i < list.size(); i++) {
      calls.add("deliver " + step + ": neuron " + list.neuron(i));
    }
  }

  @Override
  public void deliverFeedForward(int step, SpikeList list) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void end() {
    calls.add("end");
  }

  @Override
  public int[] spikeCounts() {
    throw new UnsupportedOperationException();
  }

  @Override
  public LearnedState learned() {
    throw new UnsupportedOperationException();
  }

  @Override
  public long weightDigest() {
    return 0;
  }

  @Override
  public long learnedBytes() {
    throw new UnsupportedOperationException();
  }
}
