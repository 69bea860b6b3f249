package io.entrain.job;

import io.entrain.comparison.AblatedTrials;
import io.entrain.comparison.Ablation;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.RescaledPsths;
import io.entrain.comparison.ShiftScore;
import io.entrain.comparison.ShiftedTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.VarianceShare;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.method.FitMethod;
import io.entrain.recordings.RecordedTrials;
import io.entrain.request.CompareRequest;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResults;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The step of a fit that measures its {@link Ablation}, after the test and the comparison. */
public record AblationStep(ExperimentDirectory directory, RecordingFile recording, Reporter reporter) {
  /** Each ablation has this fraction of the trials of the test. Its score then varies by less than the standard error of the main one. */
  private static final double TRIAL_FRACTION = 0.2;

  /**
   * Returns the ablation; empty if the intact score is too uncertain, or if the recording is embedded in a balanced network.
   *
   * @param score that of the comparison, in the trials of {@code fold}. Without a fold, the learned rates are scored
   */
  public Optional<Ablation> run(TestResults test, Optional<VarianceShare> score, int fold) {
    ExperimentConfig config = directory.loaded().experiment();
    Optional<VarianceShare> inTrials = score.filter(share -> fold > 0 && !Double.isNaN(share.explainable().value()));
    boolean scored = inTrials.map(share -> share.hasSignal() && share.explained().isKnown()).orElse(true);
    if (!scored || RecordedUnits.of(config).count() != recording.session().neurons().rows()) {
      return Optional.empty();
    }
    int conditions = test.scored().undisturbed();
    SpikeTrains tested =
        SpikeTrains.read(directory.path().resolve(SpikeFormat.SONATA.fileName())).firstTasks(conditions);
    double[] ratesPerMs = RescaledPsths.ratesPerMs(tested);
    ToDoubleFunction<SpikeTrains> scoring = trials -> {
      RescaledPsths psths = new RescaledPsths(trials, ratesPerMs, CompareRequest.DEFAULT_BIN_MS);
      return inTrials.isPresent()
          ? psths.score(recording.trials(fold), fold)
          : psths.scoreOfRates(directory.files().readRates(), config.time().learnEveryMs());
    };
    double intact = inTrials.isPresent() ? inTrials.get().explained().value() : scoring.applyAsDouble(tested);
    if (!Double.isFinite(intact)) {
      return Optional.empty();
    }
    int block = 2 * TrialBatch.PAIR_DISTANCE;
    int trials = block * (int) Math.ceil(TRIAL_FRACTION * test.trials() / block);
    int hidden = RecordedUnits.of(config).hiddenCount();
    JobContext context = reporter.context();
    return HardwareChoice.run(HardwareChoice.backend(context, directory, trials), backend -> {
      TestedNetwork network =
          TestedNetwork.open(
              context.experiment(directory, backend), new RestorePoint.Loop(test.checkpointLoop()), context.parallelism(), reporter::warn);
      AblatedTrials ablated =
          new AblatedTrials(network, NeuronAttributes.read(directory.path(), ratesPerMs.length), ratesPerMs, trials, reporter);
      return Optional.of(
          new Ablation(
              inTrials.isEmpty(), hidden, intact, scoring.applyAsDouble(ablated.withoutRecurrence()),
              hidden == 0 ? null : scoring.applyAsDouble(ablated.withoutRecordedOutputs()),
              inTrials.isPresent() ? shifts(network, tested, fold, trials) : List.of()));
    }, context);
  }

  private List<ShiftScore> shifts(TestedNetwork network, SpikeTrains tested, int fold, int trials) {
    return RecordedTrials.in(directory.path().resolve(ExperimentFiles.RATES))
        .filter(_ -> FitMethod.of(network.experiment().config()).generatesActivity())
        .map(learned -> new ShiftedTrials(network, learned, recording.trials(fold), fold, CompareRequest.DEFAULT_BIN_MS, trials, reporter))
        .map(shifted -> shifted.scores(tested)).orElse(List.of());
  }
}
