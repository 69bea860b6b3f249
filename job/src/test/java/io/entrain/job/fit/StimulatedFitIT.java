package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.Entrain;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import io.entrain.comparison.StimulationScore;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.job.CalibrationStage;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks learn two stimulations of a {@link LightRecording}, and predict both together. */
class StimulatedFitIT {
  private static final DesignOverrides FEW_TRIALS =
      FitSettings.parse("max_pilot_trials=400,max_test_trials=100,weak_response_factor=1");

  @TempDir
  static Path shared;

  private static Path recording;
  private static Path network;
  private static FitJob.Result fitted;

  @TempDir
  Path folder;

  @BeforeAll
  static void fitOnce() {
    recording = LightRecording.write(shared, 1);
    network = shared.resolve("network");
    fitted = fit(network, recording, spec(false, "both"), JobContext.local(2, JobListener.NONE));
  }

  private static FitSpec spec(boolean noCouplings, String... predicted) {
    FitSpec spec = new FitSpec().withSeed(3L);
    spec.predict = List.of(predicted);
    spec.noCouplings = noCouplings;
    return spec;
  }

  private static FitJob.Result fit(Path directory, Path file, FitSpec spec, JobContext context) {
    return FitJob.run(FitRequest.of(directory, file, spec), FEW_TRIALS, context);
  }

  private FitJob.Result fit(Path file, FitSpec spec) {
    return fit(folder.resolve("network"), file, spec, JobContext.local(1, JobListener.NONE));
  }

  private static List<StimulationScore> scores(FitJob.Result result) {
    return result.evaluation().orElseThrow().comparison().orElseThrow().results().stimulationScores();
  }

  private static PerturbationEffect drive(Path directory, String neurons) {
    return Entrain.open(directory).perturb(Perturbation.drive(neurons, 0.8).between("200ms", "500ms").trials(20));
  }

  private static EffectVerdict on(String area, PerturbationEffect effect) {
    return effect.verdicts().stream().filter(each -> each.group().equals(area)).findFirst().orElseThrow();
  }

  private static void assertLearnedAndPredicted(FitJob.Result result, Path directory) {
    List<StimulationScore> scores = scores(result);
    assertThat(scores).extracting(StimulationScore::learned).containsExactly(true, true, false);
    assertThat(scores.subList(0, 2))
        .allSatisfy(each -> assertThat(each.networkHz() / each.commonFactorHz()).as(each.text()).isCloseTo(1, within(0.2)));
    assertThat(scores.getLast().explained()).isGreaterThan(0.8);
    assertThat(scores.getLast().commonFactorExplained()).isLessThan(0.2);
    EffectVerdict inhibited = on("A", drive(directory, "area == 'I'"));
    assertThat(inhibited.verdictText()).isEqualTo("supported, learned from perturbation trials");
    assertThat(inhibited.reason()).isEqualTo(Reason.SIGN_ONLY);
    assertThat(inhibited.highHz()).isNegative();
  }

  @Test
  void shouldLearnEachAtItsSizeAndPredictBothWithCouplings() {
    assertThat(StoredDesign.of(StoredNetwork.in(network)).keepsCouplings()).isTrue();
    assertLearnedAndPredicted(fitted, network);
    assertThat(StimulationScore.read(List.of(network))).isEqualTo(scores(fitted));
  }

  @Test
  void shouldDoSoWithoutCouplings() {
    assertLearnedAndPredicted(fit(recording, spec(true, "both")), folder.resolve("network"));
  }

  @Test
  void shouldDoSoWithPulsesWhereLightReachesTheHiddenNeuronsOfAnArea() {
    assertLearnedAndPredicted(fit(recording, spec(false, "both").withInputs(Inputs.PULSES).withHidden(100)), folder.resolve("network"));
    assertThat(ExperimentFiles.stimulations(folder.resolve("network")).getFirst().neurons().cardinality()).isEqualTo(6 + 20);
    assertThat(on("A", drive(folder.resolve("network"), "area == 'I' || role == 'hidden'")).verdictText()).doesNotContain("learned");
  }

  @Test
  void shouldConfirmOnlyWhatWasNotLearned() {
    fit(recording, spec(false, "excite", "both"));
    assertThat(on("C", drive(folder.resolve("network"), "area == 'S'")).verdictText())
        .isEqualTo("supported, confirmed by perturbation trials");
  }

  @Test
  void shouldLearnNothingFromHeldOutOrPredictedTrials() {
    fit(LightRecording.write(folder, 1.5), spec(false, "both"));
    assertThat(Entrain.open(folder.resolve("network")).learningCurve().loops().getLast().digest())
        .isEqualTo(Entrain.open(network).learningCurve().loops().getLast().digest());
  }

  @Test
  void shouldGiveTheSameScoresAfterAKillInTheSecondPilotRun() {
    JobListener killer = new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        if (Files.exists(folder.resolve("network").resolve(CalibrationStage.FOLDER).resolve("run-2"))) {
          throw new AssertionError("killed");
        }
      }
    };
    assertThatThrownBy(() -> fit(folder.resolve("network"), recording, spec(false, "both"), JobContext.local(1, killer)))
        .hasMessage("killed");
    assertThat(scores(fit(recording, spec(false, "both")))).isEqualTo(scores(fitted));
  }

  @Test
  void shouldBeJudgedByTheStimulationsIfThereAreNoOtherResponses() {
    assertThat(fitted.evaluation().orElseThrow().verdict()).hasValue(VerdictRules.ONLY_STIMULATIONS);
  }

  @Test
  void shouldSayThatInferredSignsAreNoCellTypesWhereTheyAreUsed() {
    assertThat(drive(network, "excitatory && area == 'S'").warnings()).anyMatch(each -> each.message().contains("not cell types"));
    assertThat(drive(network, "area == 'S'").warnings()).noneMatch(each -> each.message().contains("not cell types"));
  }
}
