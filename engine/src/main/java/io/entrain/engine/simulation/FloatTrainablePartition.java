// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.FloatBoundsKernel;
import io.entrain.engine.learning.FloatGainSolver;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.FloatRlsUpdater;
import io.entrain.engine.learning.FloatWeightBounds;
import io.entrain.engine.learning.FloatWeightKernel;
import io.entrain.engine.learning.WeightStep;
import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import io.entrain.engine.synapse.FloatSpikeTraces;
import io.entrain.engine.synapse.FloatStaticSynapses;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A partition in single precision that learns in training trials. */
final class FloatTrainablePartition extends FloatPartition implements TrainablePartition {
  private final TimeConfig time;
  private final FloatSpikeTraces traces;
  private final TraceUpdater traceUpdater;
  private final FloatGainSolver solver;
  private final @Nullable FloatWeightBounds bounds;
  private final FloatRlsUpdater rls;

  /** The updater with which the partner works on this partition; null if it cannot. */
  private final @Nullable FloatRlsUpdater helper;

  private final double[] errors;

  private boolean training;
  private boolean errorsNeeded;
  private RangeObserver observer = new RangeObserver() {};
  private float[][] targets = new float[0][];
  private int targetColumn;
  private int loop;
  private long learningNanos;

  /** Null if no neurons are held. */
  private @Nullable NeuronPerturbation holding;

  /**
   * @param traces spike traces of the network, shared by all partitions of the process
   */
  FloatTrainablePartition(
      NetworkModel model,
      NeuronRange range,
      @Nullable FloatStaticSynapses staticSynapses,
      FloatPlasticSynapses plasticSynapses,
      FloatGainSolver solver,
      FloatSpikeTraces traces) {
    super(model, range, staticSynapses, plasticSynapses);
    this.time = model.time();
    this.traces = traces;
    this.solver = solver;
    traceUpdater = traces.updater(range);
    bounds =
        model.learning().bounds().exist()
            ? new FloatWeightBounds(plasticSynapses, model.learning().bounds(), model.population(), FloatBoundsKernel.create())
            : null;
    rls = new FloatRlsUpdater(plasticSynapses, solver, FloatWeightKernel.create(), WeightStep.of(model.learning()), bounds);
    helper = rls.createHelper().orElse(null);
    errors = new double[range.size()];
    Arrays.fill(errors, Double.NaN);
  }

  @Override
  public void begin(TrialKind kind, TrialInputs inputs, RangeObserver trialObserver) {
    super.begin(kind, inputs, trialObserver);
    observer = trialObserver;
    training = kind == TrialKind.TRAINING;
    errorsNeeded = training && observer.wantsErrors();
    if (training) {
      targets = FloatExternalInput.rows(inputs.targets());
      targetColumn = inputs.targets().column(range().from());
      loop = inputs.trial();
      holding = inputs.perturbation().filter(NeuronPerturbation::holds).orElse(null);
      traceUpdater.begin();
      learningNanos = 0;
    }
  }

  @Override
  public void advance(int first, int last, boolean connected) {
    if (errorsNeeded && time.updatesWeights(first)) {
      observer.learned(first, time.targetRow(first), errors);
    }
    super.advance(first, last, connected);
  }

  /** Their traces are updated outside of the partitions. */
  @Override
  public boolean handlesFeedForward() {
    return false;
  }

  @Override
  void fired(int step, SpikeList list) {
    for (int i = 0; training && i < list.size(); i++) {
      traceUpdater.addSpike(list.neuron(i), step);
    }
  }

  @Override
  public void prepareLearning() {
    long begin = System.nanoTime();
    solver.prepare(plasticSynapses().sources(), traces.values());
    learningNanos += System.nanoTime() - begin;
  }

  @Override
  public void learn(int step, TrainablePartition partner) {
    long begin = System.nanoTime();
    if (bounds != null) {
      bounds.begin((long) loop * time.targetRows() + time.targetRow(step));
    }
    update(rls, step);
    if (partner instanceof FloatTrainablePartition other && other.helper != null) {
      other.update(other.helper, step);
    }
    learningNanos += System.nanoTime() - begin;
  }

  /** The thread of the partner may call this, too. */
  private void update(FloatRlsUpdater updater, int step) {
    NeuronPerturbation held = holding != null && holding.acts(step - 1) ? holding : null; // the currents are those of the step before
    updater.update(
        step, currents(), traces.values(), targets[time.targetRow(step)], targetColumn, held == null ? null : held::holds,
        errorsNeeded ? errors : null);
  }

  @Override
  public void advanceTraces(int step) {
    traceUpdater.advanceTo(step);
  }

  @Override
  public void end() {
    if (training) {
      traceUpdater.advanceTo(time.steps() + 1);
      solver.flush();
    }
    super.end();
  }

  @Override
  public long takeSaturated() {
    return solver.takeSaturated();
  }

  @Override
  public long learningNanos() {
    return learningNanos;
  }

  @Override
  public long weightDigest() {
    return WeightDigest.of(plasticSynapses(), range(), range().from());
  }

  @Override
  public void copyTraces(double[] out) {
    for (int i = 0; i < range().size(); i++) {
      out[i] = traces.values()[range().from() + i];
    }
  }

  @Override
  public LearnedState learned() {
    LearnedState unbounded = super.learned();
    return new LearnedState(
        unbounded.neurons(),
        unbounded.storesCovariance(),
        unbounded.weights(),
        solver,
        bounds == null ? unbounded.bounds() : bounds.state());
  }

  @Override
  public long learnedBytes() {
    return solver.bytes() + (bounds == null ? plasticSynapses().bytes() : bounds.state().bytes());
  }
}
