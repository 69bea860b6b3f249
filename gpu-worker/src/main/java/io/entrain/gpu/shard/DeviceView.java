package io.entrain.gpu.shard;

import io.entrain.config.SynapticCurrent;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Shows observers the spikes of a step, and the state in the last step that the device has simulated, which is copied on demand. */
final class DeviceView implements RangeView {
  private final NeuronRange range;
  private final DeviceNeurons neurons;
  private @Nullable DeviceTraces traces;
  private final SpikeList spiking;

  /** Whether the last step of the trial has ended, so that the neurons are reset. */
  private boolean ended;

  DeviceView(NeuronRange range, DeviceNeurons neurons) {
    this.range = range;
    this.neurons = neurons;
    spiking = new SpikeList(range.size());
  }

  /** Also shows these spike traces. */
  void show(DeviceTraces spikeTraces) {
    traces = spikeTraces;
  }

  /** Shows the state after the trial. */
  void showEnd() {
    ended = true;
  }

  /** Passes some of the last steps to an observer, with one copy of their spikes. It may read the state in the last one only. */
  void replay(int first, int last, SpikeHistory spikes, TrialObserver.RangeObserver observer) {
    int[] observed = IntStream.rangeClosed(first, last).filter(observer::observes).toArray();
    if (observed.length > 0) {
      SpikeBitmaps bitmaps = spikes.read(observed[0], last);
      ended = false;
      for (int step : observed) {
        bitmaps.list(step, range, spiking);
        observer.stepped(step, this);
      }
    }
  }

  @Override
  public void copyCurrents(SynapticCurrent kind, double[] out) {
    neurons.currents().copy(kind, out);
  }

  @Override
  public void copyPotentials(double[] out) {
    neurons.copyPotentials(ended, out);
  }

  @Override
  public int spikeCount() {
    return spiking.size();
  }

  @Override
  public int spikingNeuron(int index) {
    return spiking.neuron(index);
  }

  @Override
  public void copyTraces(double[] out) {
    if (traces == null) {
      throw new IllegalStateException("spike traces are computed in training only");
    }
    traces.copy(range, out);
  }
}
