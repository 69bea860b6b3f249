package io.entrain.engine.simulation;

import io.entrain.config.RollingWindow;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records what {@link Probes} need of one partition in one trial. */
public final class RangeRecorder implements TrialObserver.RangeObserver {
  private final NeuronRange range;
  private final Probes.Sampling sampling;
  private final Consumer<RangeRecord> result;
  private final SimulatedSpikes.Builder spikes = new SimulatedSpikes.Builder();

  /** Null if the probes need no averages. */
  private final @Nullable CurrentObserver averaging;
  private final double[][] averages;

  /** The indices in the range of the sampled neurons. */
  private final int[] sampled;
  private final List<RealArray> samples;
  private final double[] state;

  /** {@code result}: receives the record at the end of the trial. */
  public RangeRecorder(NetworkModel model, Probes probes, NeuronRange range, Consumer<RangeRecord> result) {
    this.range = range;
    this.result = result;
    sampling = probes.sampling();
    RollingWindow window = RollingWindow.of(model.time());
    averages = new double[probes.needsAverages() ? window.rows() : 0][];
    averaging = probes.needsAverages() ? new Averaging(window, model.learning().correlatedCurrent()) : null;
    sampled = Arrays.stream(sampling.neurons()).filter(range::contains).map(neuron -> neuron - range.from()).toArray();
    samples = sampling.quantities().stream()
        .map(_ -> RealArray.allocate(model.numerics().state(), Math.multiplyExact(sampling.times(), sampled.length))).toList();
    state = new double[sampled.length == 0 ? 0 : range.size()];
  }

  @Override
  public boolean readsState(int step) {
    return isSampled(step) || averaging != null && averaging.readsState(step);
  }

  private boolean isSampled(int step) {
    return sampled.length > 0 && sampling.samples(step);
  }

  @Override
  public Optional<CurrentObserver> currentObserver() {
    return Optional.ofNullable(averaging);
  }

  @Override
  public void stepped(int step, RangeView view) {
    for (int spike = 0; spike < view.spikeCount(); spike++) {
      spikes.add(step, view.spikingNeuron(spike));
    }
    if (averaging != null && averaging.observes(step)) {
      averaging.stepped(step, view);
    }
    if (isSampled(step)) {
      sample((step - sampling.firstStep()) / sampling.interval(), view);
    }
  }

  /** The spikes so far. */
  SimulatedSpikes spikes() {
    return spikes.build();
  }

  /** Takes the spikes of the first steps, which are not simulated. */
  void addEarlier(SimulatedSpikes earlier) {
    spikes.addAll(earlier);
  }

  private void sample(int time, RangeView view) {
    for (int quantity = 0; quantity < samples.size(); quantity++) {
      switch (sampling.quantities().get(quantity)) {
        case POTENTIAL -> view.copyPotentials(state);
        case TOTAL_CURRENT -> view.copyCurrents(SynapticCurrent.TOTAL, state);
        case PLASTIC_CURRENT -> view.copyCurrents(SynapticCurrent.PLASTIC, state);
      }
      RealArray values = samples.get(quantity);
      for (int i = 0; i < sampled.length; i++) {
        values.set(time * sampled.length + i, state[sampled[i]]);
      }
    }
  }

  @Override
  public void ended(RangeView view) {
    if (averaging != null) {
      averaging.ended(view);
    }
    result.accept(new RangeRecord(range, spikes.build(), averages, samples));
  }

  private final class Averaging extends CurrentObserver {
    Averaging(RollingWindow window, SynapticCurrent current) {
      super(window, current, range);
    }

    @Override
    protected void complete(int row, int count, double[] values) {
      averages[row] = values.clone();
    }

    @Override
    protected void allComplete(double[] scratch) {}
  }
}
