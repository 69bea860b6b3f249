// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.cell.CellCheck;
import io.entrain.cell.FloatCells;
import io.entrain.config.NoiseModel;
import io.entrain.config.NumericsConfig;
import io.entrain.config.SynapticCurrent;
import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.FloatPlasticDelivery;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.NoRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.engine.synapse.FloatDecay;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatStaticSynapses;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A partition in single precision, for trials without learning. Other threads read its fields in every step, to find its spikes. A step
 * therefore writes none of them unless it is observed: they would have to be fetched from another processor each time.
 */
class FloatPartition implements ResumablePartition, RangeView {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final TimeConfig time;
  private final NumericsConfig numerics;
  private final int delay;
  private final FloatSynapticCurrents currents;
  private final FloatCells cells;
  private final FloatExternalInput external;
  private final @Nullable FloatNoise noise;
  private final @Nullable FloatStaticSynapses staticSynapses;
  private final FloatPlasticSynapses plasticSynapses;
  private final FloatPlasticDelivery plasticDelivery;
  private final SpikeList[] spikes;
  private final int[] counts;
  private final int[] fired;

  /** The spikes of a step with those of the feed-forward neurons, in a whole network; null if it has no such neurons. */
  private final @Nullable SpikeList joined;
  private final int silentSteps;

  private NeuronBlock[] blocks;
  private TrialKind kind = TrialKind.INITIAL;
  private @Nullable TrialInputs inputs;
  private RangeObserver observer = new RangeObserver() {};

  /** Null except in guided loops, and if neurons are held. */
  private @Nullable FloatGuidance guidance;
  private @Nullable NeuronPerturbation perturbation;
  private @Nullable FloatDrive drive;
  /** Spikes of the last step that was observed. */
  private SpikeList latest;

  /** The synapses may be shared with other partitions that do not learn. */
  FloatPartition(
      NetworkModel model, NeuronRange range, @Nullable FloatStaticSynapses staticSynapses, FloatPlasticSynapses plasticSynapses) {
    this.staticSynapses = staticSynapses;
    this.plasticSynapses = plasticSynapses;
    plasticDelivery = new FloatPlasticDelivery(plasticSynapses);
    time = model.time();
    numerics = model.numerics();
    delay = time.delaySteps();
    blocks = NeuronBlock.of(range);
    boolean noisy = model.constants().hasNoise(NoiseModel.CURRENT);
    currents = new FloatSynapticCurrents(model.constants().synapses(), range, noisy, model.learning().noiseInError());
    new CellCheck(model.constants()).requireStable(range);
    cells = FloatCells.of(model.constants(), range);
    external = new FloatExternalInput(time, currents);
    noise = model.constants().noise().map(white -> new FloatNoise(white, range)).orElse(null);
    spikes = new SpikeList[2 * delay];
    Arrays.setAll(spikes, _ -> new SpikeList(range.size()));
    latest = spikes[0];
    counts = new int[range.size()];
    fired = new int[currents.size];
    joined = model.feedForward() == 0 ? null : new SpikeList(range.size() + model.feedForward());
    silentSteps = time.silentSteps();
  }

  @Override
  public final NeuronRange range() {
    return currents.range;
  }

  final FloatPlasticSynapses plasticSynapses() {
    return plasticSynapses;
  }

  final FloatSynapticCurrents currents() {
    return currents;
  }

  @Override
  public void begin(TrialKind trialKind, TrialInputs inputs, RangeObserver trialObserver) {
    kind = trialKind;
    this.inputs = inputs;
    observer = trialObserver;
    double[] v0 = new double[range().size()];
    inputs.initialPotentials(range(), v0);
    currents.begin();
    plasticDelivery.begin(trialKind == TrialKind.TRAINING);
    cells.begin(v0);
    if (noise != null) {
      noise.begin(inputs.noise(range()));
      blocks = noise.blocks();
    }
    external.begin(trialKind, inputs);
    perturbation = inputs.perturbation().orElse(null);
    double share = trialKind == TrialKind.TRAINING ? inputs.guidance() : 0;
    boolean guided = share > 0 || perturbation != null && perturbation.holds();
    guidance = guided ? new FloatGuidance(share, perturbation, inputs.targets(), time, currents, plasticSynapses.layout()) : null;
    drive = perturbation == null ? null : new FloatDrive(perturbation, range());
    Arrays.fill(counts, 0);
  }

  @Override
  public void advance(int first, int last, boolean connected) {
    for (int step = first; step <= last; step++) {
      int firedCount = integrate(step);
      SpikeList list = spikes(step);
      list(step, firedCount, list);
      if (observer.observes(step)) {
        latest = list;
        observer.stepped(step, this);
      }
      cells.reset(step, fired, firedCount);
      fired(step, list);
      if (connected) {
        deliver(step, list, withFeedForward(step, list));
      }
    }
  }

  @Override
  public boolean handlesFeedForward() {
    return true;
  }

  private SpikeList withFeedForward(int step, SpikeList own) {
    if (joined == null || inputs == null || kind == TrialKind.INITIAL || step <= silentSteps) {
      return own;
    }
    joined.clear();
    for (int i = 0; i < own.size(); i++) {
      joined.add(own.neuron(i));
    }
    inputs.feedForwardSpikes(step, joined);
    return joined;
  }

  @Override
  public final Optional<List<RealArray>> state() {
    return cells.state()
        .map(ofCells -> Stream.concat(ofCells.stream(), currents.state().stream()).<RealArray>map(RealArray.Float32::new).toList());
  }

  @Override
  public final void resumed() {
    currents.balanced = staticSynapses != null;
  }

  @Override
  public final void computeAhead(int step) {
    if (noise != null) {
      noise.prepare(step);
    }
  }

  private void list(int step, int firedCount, SpikeList list) {
    list.clear();
    for (int i = 0; i < firedCount; i++) {
      int neuron = range().from() + fired[i];
      if (perturbation == null || !perturbation.silences(step, neuron)) {
        list.add(neuron);
        counts[fired[i]]++;
      }
    }
  }

  /** Returns the number of neurons in {@link #fired}. */
  private int integrate(int step) {
    if (FloatDecay.endsIn(step)) {
      FloatDecay.end(currents.ue);
      FloatDecay.end(currents.ui);
      FloatDecay.end(currents.up);
      cells.endDecay();
    }
    float[] input = drive == null ? external.at(step) : drive.add(step, external.at(step));
    int firedCount = 0;
    for (int index = 0; index < blocks.length; index++) {
      NeuronBlock block = blocks[index];
      FloatVoltageNoise pending = noise == null ? null : noise.add(step, index, cells.potentials(), currents.noise);
      float[] seen = guidance == null ? input : guidance.add(step, block, input);
      firedCount = pending == null
          ? cells.advance(currents, block, seen, step, fired, firedCount)
          : cells.advance(pending, currents, block, seen, step, fired, firedCount);
    }
    return firedCount;
  }

  /** Called after each step with the neurons that fired. */
  void fired(int step, SpikeList list) {}

  @Override
  public final SpikeList spikes(int step) {
    return spikes[delay == 1 ? step & 1 : step % spikes.length];
  }

  @Override
  public final void deliver(int step, SpikeList list) {
    deliver(step, list, list);
  }

  /**
   * Most of the time goes into waiting for memory, so the lists of both kinds of synapses are requested before any is used.
   *
   * @param all the spikes of the list, perhaps followed by those of feed-forward neurons, which have only plastic synapses
   */
  private void deliver(int step, SpikeList list, SpikeList all) {
    if (all.size() == 0) {
      return;
    }
    int slot = currents.slot(step);
    if (kind != TrialKind.INITIAL) {
      plasticDelivery.prefetch(all);
    }
    if (staticSynapses != null && list.size() > 0) {
      currents.prefetched = staticSynapses.prefetch(list);
    }
    if (kind != TrialKind.INITIAL) {
      plasticDelivery.deliver(all, currents.inP[slot]);
    }
    if (staticSynapses != null && list.size() > 0) {
      staticSynapses.deliver(list, currents, slot);
    }
  }

  @Override
  public final void deliverFeedForward(int step, SpikeList list) {
    plasticDelivery.deliver(list, currents.inP[currents.slot(step)]);
  }

  @Override
  public void end() {
    observer.ended(this);
  }

  @Override
  public final int[] spikeCounts() {
    return counts;
  }

  /** The switch is outside the loops, so that the JIT compiler can vectorise them. */
  @Override
  public final void copyCurrents(SynapticCurrent current, double[] out) {
    float[] ue = currents.ue;
    float[] ui = currents.ui;
    float[] up = currents.up;
    float[] ofNoise = currents.measuredNoise;
    int size = range().size();
    switch (current) {
      case TOTAL -> {
        for (int i = 0; i < size; i++) {
          out[i] = ((ue[BEGIN + i] + ui[BEGIN + i]) + ofNoise[BEGIN + i]) + up[BEGIN + i];
        }
      }
      case PLASTIC -> {
        for (int i = 0; i < size; i++) {
          out[i] = up[BEGIN + i];
        }
      }
      case BALANCED -> {
        for (int i = 0; i < size; i++) {
          out[i] = ue[BEGIN + i] + ui[BEGIN + i];
        }
      }
    }
  }

  @Override
  public final void addCurrents(SynapticCurrent current, double[] sums, double[] scratch) {
    if (current == SynapticCurrent.BALANCED || current == SynapticCurrent.TOTAL && (currents.balanced || currents.noisy)) {
      RangeView.super.addCurrents(current, sums, scratch);
      return;
    }
    float[] up = currents.up;
    for (int i = 0; i < sums.length; i++) {
      sums[i] += up[BEGIN + i];
    }
  }

  @Override
  public final void copyPotentials(double[] out) {
    for (int i = 0; i < range().size(); i++) {
      out[i] = cells.potentials()[BEGIN + i];
    }
  }

  @Override
  public final int spikeCount() {
    return latest.size();
  }

  @Override
  public final int spikingNeuron(int index) {
    return latest.neuron(index);
  }

  @Override
  public void copyTraces(double[] out) {
    throw new IllegalStateException("spike traces are computed in training only");
  }

  @Override
  public LearnedState learned() {
    NoRows nothing = new NoRows(numerics.covariancePrecision());
    return new LearnedState(range().size(), numerics.storesCovariance(), plasticSynapses, nothing, nothing);
  }
}
