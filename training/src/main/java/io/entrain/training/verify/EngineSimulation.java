package io.entrain.training.verify;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.DividedNetwork;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkPart;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.input.RicciardiTransfer;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.metrics.CorrelationSum;
import io.entrain.training.metrics.FiringRate;
import java.util.Arrays;
import java.util.List;

/** Runs a case with the same kernels, observers and measurements as training. */
final class EngineSimulation implements CaseSimulation {
  private final CaseParameters parameters;
  private final CaseInputs inputs;
  private final ExperimentConfig config;
  private final TimeConfig time;
  private final CaseModel builder;
  private final NetworkModel model;
  private final NetworkPart network;
  private final LearnedTables learned;
  private final boolean[] learns;

  EngineSimulation(CaseParameters parameters, CaseInputs inputs, VerifyOptions options) {
    this.parameters = parameters;
    this.inputs = inputs;
    this.config = parameters.config();
    this.time = config.time();
    this.builder = new CaseModel(parameters, inputs, options.precision());
    this.model = builder.build();
    this.network = network(model, options, parameters.loops() > 0);
    this.learned = new LearnedTables(network.learned(), inputs.plasticSynapses(), inputs.feedForward().neurons());
    this.learns = new boolean[inputs.neurons()];
    for (int i = 0; i < learns.length; i++) {
      learns[i] = network.learned().inDegree(i) > 0;
    }
  }

  private static NetworkPart network(NetworkModel model, VerifyOptions options, boolean trainable) {
    int threads = options.threads();
    if (options.shards() > 1) {
      return trainable
          ? DividedNetwork.forTraining(options.backend(), model, options.shards(), threads)
          : DividedNetwork.withoutLearning(options.backend(), model, options.shards(), threads);
    }
    List<NeuronRange> partitions = new NeuronRange(0, model.neurons()).split(threads);
    return trainable
        ? LocalNetworkPart.forTraining(options.backend(), model, partitions, null)
        : LocalNetworkPart.withoutLearning(options.backend(), model, partitions, null);
  }

  @Override
  public CaseOutcome initialCovariance() {
    CaseOutcome outcome = new CaseOutcome();
    return network.learned().storesCovariance() ? outcome.with("P_offsets", learned.offsets()).with("P0", learned.covariances()) : outcome;
  }

  @Override
  public CaseOutcome trainingLoop(int loop) {
    int trial = loop - 1;
    int n = inputs.neurons();
    TrialInputs trialInputs = builder.trial(trial);
    int row = inputs.trials().tasks()[trial] * time.targetRows() * n;
    double[] targets = Arrays.copyOfRange(inputs.targets(), row, row + time.targetRows() * n);
    CaseTrialRecorder recorder = new CaseTrialRecorder(RollingWindow.of(time), n, targets, learns);
    CorrelationMeter meter =
        new CorrelationMeter(RollingWindow.of(time), config.dynamics().learning().correlatedCurrent(), trialInputs.targets(), n);
    TrialObserver both = range -> recorder.observe(range).and(meter.observe(range));
    int[] counts = network.run(TrialKind.TRAINING, trialInputs, both);
    CorrelationSum correlation = CorrelationSum.of(meter.correlations(), 0, n);
    CaseOutcome outcome =
        withRate(recorder.loop(), counts)
            .with("pcor", meter.correlations())
            .with("cor", correlation.mean())
            .with("n_nan", (double) correlation.nanNeurons());
    return learned.addTo(outcome);
  }

  @Override
  public void startFrom(CaseOutcome expected) {
    learned.replace(expected);
  }

  @Override
  public CaseOutcome testTrial(int trial, int task) {
    CaseTrialRecorder recorder = new CaseTrialRecorder(RollingWindow.of(time), inputs.neurons(), new double[0], learns);
    int[] counts = network.run(TrialKind.TEST, builder.trial(trial * parameters.tasks() + task), recorder);
    return withRate(recorder.trial(), counts);
  }

  /** Runs the pass twice: once as {@code init} does, and once to record its spikes. */
  @Override
  public CaseOutcome initialPass() {
    TrialInputs trialInputs = builder.trial(0);
    InitialActivity activity =
        InitialPass.run(network, model, trialInputs, config.population(), config.samples().initialPass());
    CaseTrialRecorder recorder = new CaseTrialRecorder(RollingWindow.of(time), inputs.neurons(), new double[0], learns);
    network.run(TrialKind.INITIAL, trialInputs, recorder);
    return withRate(new CaseOutcome().with(recorder.spikes()), activity.spikeCounts())
        .with("uavg", activity.meanCurrent())
        .with("ustd", activity.currentSpread())
        .with("rate_exc", activity.excitatoryRateHz())
        .with("rate_inh", activity.inhibitoryRateHz())
        .with("ricciardi_sigma", sigma(activity));
  }

  private double sigma(InitialActivity activity) {
    return config.dynamics().synapses().k() > 0
        ? RicciardiTransfer.sigmaOfCurrent(activity.currentSpread(), config.dynamics().synapses().tauBaleMs())
        : inputs.cells().sig()[0];
  }

  private CaseOutcome withRate(CaseOutcome outcome, int[] counts) {
    return outcome.with("ns", counts).with("mean_rate", FiringRate.hz(counts, 0, counts.length, time.dtMs(), time.steps()));
  }
}
