package io.entrain.job.fit;

import io.entrain.comparison.Ablation;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.VarianceShare;
import io.entrain.files.AtomicFile;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.fit.ScoringTrials;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.TypeContradictions;
import io.entrain.fit.signals.SignalScore;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.AblationStep;
import io.entrain.job.Checkpoints;
import io.entrain.job.CompareJob;
import io.entrain.job.FitVerdict;
import io.entrain.job.Identifiability;
import io.entrain.job.LearnedRecording;
import io.entrain.job.Reporter;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialEvents;
import io.entrain.request.CompareRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.TestRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.TestOptions;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last stage of a fit: selects a checkpoint, simulates trials with it, and scores them in the held-out fold. */
record FitEvaluation(
    ExperimentDirectory directory, FitDesign design, RecordingFile recording, EstimatesCache estimates, RecordedTrials trials,
    Reporter reporter) {
  /** The files of the simulated trials, and the decision that has their checksums. A later test may replace them. */
  private static final List<String> TRIAL_FILES = List.of(TestResultsFile.NAME, SpikeFormat.SONATA.fileName());

  private static final String TRIAL_CHECKSUMS = "trials_sha256";

  /** What the other files of a fit do not say, for programs that open the directory later. */
  private record Summary(
      int formatVersion, int checkpointLoop, @Nullable FitVerdict verdict, @Nullable SingleTrialScore singleTrials,
      @Nullable Ablation ablation, @Nullable SignalScore signals, @Nullable DecodingScore readout, List<Warning> warnings,
      ResultInputs inputs, Document document) {}

  /** Runs the stage, and records it in the plan. The caller must hold the lock of the directory. */
  FitJob.Evaluation run(FitPreparation.Prepared prepared) {
    warnIfLearned(prepared.plan().spec().predict);
    warnOfContradictedTypes(prepared);
    WeightsId selected = selectWeights(prepared.heldOutFold(), prepared.plan().spec().loops);
    boolean means = method().learnsMeanResponses();
    FitSpec spec = prepared.plan().spec();
    Path file = directory.path().resolve(ProvenanceFile.FIT_SUMMARY);
    boolean keepsReadout = isRepeated(prepared.plan()) && ReadoutStep.isStored(directory.path(), spec);
    FitJob.Evaluation network = means ? scoreMeans(prepared) : scoreSingleTrials(prepared, selected);
    Optional<ReadoutStep.Result> readout = spec.decoder().filter(_ -> !keepsReadout).map(
        choices -> new ReadoutStep(directory, recording, prepared.scoredFold(), choices, reporter)
            .run(network.loop(), spec.readoutFlags()));
    FitJob.Evaluation scored = network.with(keepsReadout ? DecodingScore.read(file) : readout.map(ReadoutStep.Result::score));
    scored.readout().ifPresent(score -> score.notes().forEach(note -> reporter.warn(Warning.Kind.READOUT, note)));
    ResultInputs inputs = means
        ? inputs(scored)
        : new ResultInputs(scored.loop(), selected.digest(), recording.sha256(), scored.heldOutFold(), 0);
    Summary summary = new Summary(
        1, scored.loop(), scored.verdict().orElse(null), scored.comparison().flatMap(CompareJob.Result::singleTrials).orElse(null),
        scored.ablation().orElse(null), scored.signals().orElse(null), scored.readout().orElse(null), reporter.warnings(),
        inputs, FitDocument.of(scored, reporter.warnings()));
    if (!keepsReadout) { // in this order, a readout never lies beside the scores of another one
      ResultFiles.READOUT.removeFrom(directory.path(), List.of());
      ResultFiles.OUTPUTS.removeFrom(directory.path(), List.of());
    }
    AtomicFile.writeText(file, Json.pretty(Json.of(summary)) + "\n");
    readout.ifPresent(made -> made.store().run());
    prepared.plan()
        .record(FitPlan.Stage.EVALUATION, true, Map.of("checkpoint_loop", scored.loop(), TRIAL_CHECKSUMS, trialChecksums()), List.of());
    return scored;
  }

  /** The stored network may have learned a stimulation that its options say to predict. */
  private void warnIfLearned(List<String> toPredict) {
    ExperimentFiles.stimulations(directory.path()).stream().filter(Stimulation::learned).map(Stimulation::name).distinct()
        .filter(toPredict::contains).forEach(
            name -> reporter.warn(
                "`predict` " + SafeText.printableWords(name) + ": this network has learned the stimulation all the "
                    + "same, so its effect is no prediction; fit again in a new directory"));
  }

  private void warnOfContradictedTypes(FitPreparation.Prepared prepared) {
    FitSpec spec = prepared.plan().spec();
    if (spec.excitatory != null && design.start().stimulations()) {
      TrainingSet training = estimates.of(prepared.heldOutFold().orElse(0), spec).training();
      TypeContradictions.of(training, spec.excitatory, ExperimentFiles.stimulations(directory.path()))
          .forEach(message -> reporter.warn(Warning.Kind.CELL_TYPES, message));
    }
  }

  private List<String> trialChecksums() {
    List<String> names = method().learnsMeanResponses() ? TRIAL_FILES : List.of(ResultFiles.HELD_OUT_TRIALS);
    return names.stream().map(directory.path()::resolve).filter(Files::exists).map(file -> Provenance.Recording.of(file).sha256()).toList();
  }

  private FitMethod method() {
    return FitMethod.of(directory.loaded().experiment());
  }

  /** Whether the directory still has the trials of an earlier evaluation of the same network. */
  private boolean isRepeated(FitPlan plan) {
    return plan.decisions(FitPlan.Stage.EVALUATION).stream().anyMatch(made -> trialChecksums().equals(made.get(TRIAL_CHECKSUMS)));
  }

  private TestJob.Result test(FitPreparation.Prepared prepared, boolean repeated) {
    if (repeated) {
      List<Path> files = TRIAL_FILES.stream().map(directory.path()::resolve).toList();
      return new TestJob.Result(TestResultsFile.read(files.getFirst()), Optional.empty(), files, List.of(), TestJob.Signals.NONE);
    }
    int simulated = ScoringTrials
        .of(
            recording, prepared.scoredFold(), RecordedUnits.of(directory.loaded().experiment()).hiddenCount(),
            CompareRequest.DEFAULT_BIN_MS,
            design);
    ResultFiles.FIT.removeFrom(directory.path(), List.of(directory.path().resolve(ProvenanceFile.FIT_SUMMARY)));
    TestRequest request = TestRequest.of(directory.path(), simulated);
    request.spikes = "all";
    return TestJob.run(request, TestOptions.Sampling.ANTITHETIC, directory, reporter.context());
  }

  /** A fit that was not compared has only its test. */
  private ResultInputs inputs(FitJob.Evaluation scored) {
    return scored.comparison().flatMap(_ -> ResultInputs.ofComparison(directory.path())).orElseGet(() -> {
      try (Hdf5File test = Hdf5File.open(directory.path().resolve(TestResultsFile.NAME))) {
        return ResultInputs.of(test, recording, 0);
      }
    });
  }

  private FitJob.Evaluation scoreMeans(FitPreparation.Prepared prepared) {
    boolean repeated = isRepeated(prepared.plan());
    TestJob.Result test = test(prepared, repeated);
    reporter.report(test);
    StoredNetwork network = StoredNetwork.in(directory);
    Optional<CompareJob.Result> comparison = compare(network, prepared.scoredFold(), prepared.plan().spec());
    Optional<String> alignment = LearnedRecording.estimatedRates(network.provenance())
        .flatMap(file -> ConvertedRecording.session(file).flatMap(learned -> TrialEvents.alignmentNote(file, learned)))
        .map(SafeText::printableWords);
    Optional<FitVerdict> verdict = comparison.filter(compared -> !Double.isNaN(compared.results().score().explainable().value()))
        .map(compared -> verdict(compared, method(), alignment));
    List<Path> files = Stream.concat(test.files().stream(), comparison.stream().flatMap(compared -> compared.files().stream())).toList();
    int loop = test.results().checkpointLoop();
    boolean determined = Identifiability.read(network).isDetermined(loop);
    Optional<VarianceShare> score = comparison.map(compared -> compared.results().score());
    Path summary = directory.path().resolve(ProvenanceFile.FIT_SUMMARY);
    Optional<Ablation> ablation = Ablation.read(summary).filter(_ -> repeated)
        .or(() -> new AblationStep(directory, recording, reporter).run(test.results(), score, prepared.scoredFold()));
    return new FitJob.Evaluation(
        directory.path(), method(), loop, comparison.map(CompareJob.Result::heldOutFold).orElse(0), comparison, verdict, ablation,
        Optional.empty(), new FitJob.Started(recording.session(), trials), determined, alignment.isPresent(), files, Optional.empty());
  }

  private FitJob.Evaluation scoreSingleTrials(FitPreparation.Prepared prepared, WeightsId weights) {
    int fold = prepared.scoredFold();
    Optional<SignalScore> score = new SignalEvaluation(directory, recording, reporter)
        .run(weights, () -> estimates.of(fold, prepared.plan().spec()), isRepeated(prepared.plan()));
    return new FitJob.Evaluation(
        directory.path(), method(), weights.loop(), fold, Optional.empty(), Optional.empty(), Optional.empty(), score,
        new FitJob.Started(recording.session(), trials), false, false, List.of(directory.path().resolve(ResultFiles.HELD_OUT_TRIALS)),
        Optional.empty());
  }

  private FitVerdict verdict(CompareJob.Result compared, FitMethod method, Optional<String> alignment) {
    ComparisonResults results = compared.results();
    if (alignment.isEmpty() && results.respondsOnlyToStimulations()) {
      return VerdictRules.ONLY_STIMULATIONS;
    }
    if (alignment.isEmpty() && results.isLimitedByDrift()) {
      return VerdictRules.DRIFT;
    }
    return VerdictRules
        .of(results.score(), results.comparison(), compared.heldOutFold() > 0, method, design.start().couplings(), alignment);
  }

  /** Records the weights that count. Those of a teacher are the initial ones. */
  private WeightsId selectWeights(OptionalInt heldOutFold, @Nullable Integer maxLoops) {
    Provenance before = ProvenanceFile.read(directory.path());
    boolean copied = directory.loaded().experiment().dynamics().learning().rule().hasCopiedWeights();
    WeightsId newest = copied ? WeightsId.UNTRAINED : WeightsId.of(Checkpoints.store(directory).list().getFirst());
    WeightsId selected = copied ? newest : selectCheckpoint(newest, before.selection());
    Provenance.Selection selection = new Provenance.Selection(selected.loop(), newest.loop(), newest.digest(), maxLoops);
    ProvenanceFile.replace(before.fitted(heldOutFold.isPresent() ? heldOutFold.getAsInt() : null, selection), directory.path());
    return selected;
  }

  /** The way to open the selected weights of this loop. Those of a teacher have the loop 0, and no checkpoint. */
  static @Nullable RestorePoint restorePoint(int loop) {
    return loop == 0 ? null : new RestorePoint.Loop(loop);
  }

  /** The best checkpoint. If the targets do not vary, because the recording is only noise, the newest one counts. */
  private WeightsId selectCheckpoint(WeightsId newest, Provenance.@Nullable Selection earlier) {
    CheckpointStore store = Checkpoints.store(directory);
    WeightsId selected = design.training().toLastLoop() ? newest : store.best(reporter::warn).map(WeightsId::of).orElse(newest);
    if (earlier == null || earlier.lastLoop() != newest.loop()) { // a repeated fit deletes nothing
      store.keepOnly(selected.loop());
    }
    return selected;
  }

  private Optional<CompareJob.Result> compare(StoredNetwork network, int fold, FitSpec spec) {
    if (!recording.hasTrials()) {
      reporter.warn(
          Warning.Kind.NOT_COMPARED,
          "The network is not compared with " + recording + ", which has mean rates only, not the activity in each trial.");
      return Optional.empty();
    }
    CompareRequest request = CompareRequest.of(directory.path(), recording.path());
    request.fold = fold;
    CompareJob.Result comparison =
        CompareJob.scoreFit(request, network, recording, heldOut -> estimates.of(heldOut, spec), reporter.context());
    reporter.report(comparison);
    if (comparison.results().isPoorFit()) {
      reporter.warn(
          Warning.Kind.FAILED_FIT,
          "This fit has failed: the network explains much less than the baseline. Do not rely on effects of perturbations in it.");
    }
    return Optional.of(comparison);
  }
}
