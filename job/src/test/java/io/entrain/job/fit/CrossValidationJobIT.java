package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.CrossValidation;
import io.entrain.Entrain;
import io.entrain.FitOptions;
import io.entrain.LearningCurve;
import io.entrain.Perturbation;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.FoldScore;
import io.entrain.comparison.VarianceShare;
import io.entrain.job.CoupledRecording;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.JoiningProcess;
import io.entrain.job.Warning;
import io.entrain.request.CompareRequest;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.result.table.FoldTables;
import io.entrain.training.FewTrials;
import io.entrain.verdict.FoldEffects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(FewTrials.class)
class CrossValidationJobIT {
  private static final FitSpec SPEC = new FitSpec().withLoops(6).withSeed(7L);

  @TempDir
  static Path shared;
  private static Path recording;
  private static Path study;
  private static CrossValidationJob.Result result;

  @TempDir
  Path temporary;

  @BeforeAll
  static void crossValidate() throws IOException {
    recording = CoupledRecording.write(shared);
    study = shared.resolve("study");
    result = run(study, SPEC, 2, JobListener.NONE);
  }

  private static CrossValidationJob.Result run(Path directory, FitSpec spec, @Nullable Integer seeds, JobListener listener) {
    return CrossValidationJob.run(CrossValidateRequest.of(directory, recording, spec, seeds), JobContext.local(2, listener));
  }

  private static List<Long> digests(Path directory) {
    return Entrain.open(directory).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  @ParameterizedTest
  @CsvSource({"1, 7", "2, 8", "3, 7"})
  void shouldGiveEachFoldTheWeightsAndTheScoreOfASingleFit(int fold, long seed) {
    Path single = temporary.resolve("single");
    FitJob.Result alone =
        FitJob.run(FitRequest.of(single, recording, SPEC.withFold(fold).withSeed(seed)), JobContext.local(1, JobListener.NONE));
    FoldScore score = result.fits().stream().filter(each -> each.fold() == fold && each.seed() == seed).findFirst().orElseThrow();
    assertThat(digests(score.directory())).hasSize(6).isEqualTo(digests(single));
    VarianceShare share = alone.evaluation().orElseThrow().comparison().orElseThrow().results().score();
    assertThat(score.explained()).isEqualTo(share.explained().value());
    assertThat(score.psthBaseline()).isEqualTo(share.explainedByMean().value());
  }

  @Test
  void shouldWeightTheFitsByTheirExplainableVariance() {
    double parts = 0;
    double wholes = 0;
    for (FoldScore fit : result.fits()) {
      AttributeTable shares = AttributeCsv.read(fit.directory().resolve("comparison-variance.csv"));
      double explainable = shares.number("explainable", shares.rows() - 1);
      parts += fit.explained() * explainable;
      wholes += explainable;
    }
    assertThat(result.explained().mean()).isCloseTo(parts / wholes, within(1e-12)).isGreaterThan(0.6);
    assertThat(result.files().getFirst()).content().hasLineCount(7).contains("fold3-seed8");
  }

  @Test
  void shouldGiveAWarningOfAllFoldsOnce() {
    assertThat(result.warnings()).extracting(Warning::message).filteredOn(message -> message.contains("weakened")).singleElement()
        .asString().startsWith("fold 1 (similarly 2, 3): ");
  }

  @Test
  void shouldContinueWithoutOptionsAfterItWasStopped() {
    AtomicBoolean stop = new AtomicBoolean();
    CrossValidationJob.Result stopped = run(temporary, SPEC, null, new JobListener() {
      @Override
      public void report(JobEvent event) {
        stop.compareAndSet(false, event instanceof CrossValidationJob.FitEnded);
      }

      @Override
      public boolean stopRequested() {
        return stop.get();
      }
    });
    assertThat(stopped.complete()).isFalse();
    assertThatThrownBy(() -> perturb(temporary)).hasMessageContaining("has no complete cross-validation");
    CrossValidateRequest recorded = CrossValidateRequest.of(temporary, null, new FitSpec(), null);
    assertThat(CrossValidationJob.run(recorded, JobContext.local(2, JobListener.NONE)).fits()).extracting(FoldScore::explained)
        .containsExactlyElementsOf(result.fits().stream().filter(score -> score.seed() == 7).map(FoldScore::explained).toList());
  }

  @Test
  void shouldGiveEachFitTheParametersInItsDirectory() throws IOException {
    Files.writeString(
        temporary.resolve("entrain.conf"), Files.readString(study.resolve("fold1-seed7/entrain.conf")) + "penlamFF = 0.5\nseed = 4\n");
    Path last = run(temporary, new FitSpec().withLoops(1), null, JobListener.NONE).fits().getLast().directory();
    assertThat(last).hasFileName("fold3-seed4");
    assertThat(Entrain.open(last).config().dynamics().learning().penlamFF()).isEqualTo(0.5);
  }

  @Test
  void shouldRefuseToCompareWithWhatIsNoCrossValidationOfTheSameRecording() {
    JobContext context = JobContext.local(1, JobListener.NONE);
    assertThatThrownBy(() -> CompareFoldsJob.run(CompareRequest.of(study, recording), context)).hasMessageContaining("name another one");
    CompareRequest request = CompareRequest.of(study, temporary);
    CrossValidationPlan plan = CrossValidationPlan.read(study).orElseThrow();
    plan.write(temporary);
    assertThatThrownBy(() -> CompareFoldsJob.run(request, context)).hasMessageContaining("fold1-seed7: has no current score");
    new CrossValidationPlan(plan.spec(), plan.folds(), plan.seeds(), "0".repeat(16), plan.designOverrides()).write(temporary);
    assertThatThrownBy(() -> CompareFoldsJob.run(request, context)).hasMessageContaining("have learned different recordings");
  }

  @Test
  void shouldGiveTheSameScoresAndEffectsInJava() {
    CrossValidation java = Entrain.crossValidate(temporary, recording, FitOptions.defaults().loops(6).seed(8));
    assertThat(java.minus(study).mean()).isCloseTo(java.explained().mean() - result.explained().mean(), within(1e-12)).isNotZero();
    assertThat(java.fits().getLast().weightsDigest()).isEqualTo(result.fits().getLast().weightsDigest());
    assertThat(java.psthDifference().mean()).isCloseTo(java.explained().mean() - java.psthBaseline().mean(), within(1e-12));
    assertThat(java.perturb(Perturbation.silence("1:5").trials(2)).groups().getFirst().fits()).hasSize(CoupledRecording.FOLDS);
  }

  @Test
  void shouldRefuseOtherOptionsForTrainedFits() {
    assertThatThrownBy(() -> run(study, SPEC.withSettings(List.of("sig = 0.3")), null, JobListener.NONE))
        .hasMessageStartingWith("the cross-validation in " + study + " was fitted with other parameters: sig was 0.65 and is now 0.3");
    assertThat(study.resolve(FoldTables.SCORES)).exists();
  }

  @Test
  void shouldLockItsDirectoryInAProcessThatJoinsIt() {
    JoiningProcess process =
        new JoiningProcess(_ -> assertThatThrownBy(() -> run(study, SPEC, 2, JobListener.NONE)).hasMessageContaining("is in use by"));
    assertThat(CrossValidationJob.run(CrossValidateRequest.of(study, recording, SPEC, 2), process.context()).fits())
        .isEqualTo(result.fits());
  }

  @Test
  void shouldNotMixTheDirectoriesOfFitsAndCrossValidations() {
    assertThatThrownBy(() -> run(study.resolve("fold1-seed7"), SPEC, null, JobListener.NONE)).hasMessageContaining("a single network");
    assertThatThrownBy(() -> FitJob.run(FitRequest.of(study, recording, SPEC), JobContext.local(1, JobListener.NONE)))
        .hasMessageContaining("is the directory of a cross-validation");
    assertThatThrownBy(() -> Entrain.open(study)).hasMessageEndingWith("such as " + study.resolve("fold1-seed7"));
  }

  private static PerturbFoldsJob.Result perturb(Path directory) {
    return PerturbFoldsJob.run(
        populateCommand(new PerturbRequest(), directory.toString(), "--silence=1:5", "-n=10"),
        JobContext.local(2, JobListener.NONE));
  }

  /** The silenced units excite the others. */
  @Test
  void shouldGiveTheEffectOfAPerturbationForEachFold() {
    PerturbFoldsJob.Result perturbed = perturb(study);
    FoldEffects others = perturbed.effects().getFirst();
    assertThat(others.fits()).extracting(FoldEffects.InFit::fold, FoldEffects.InFit::seed).hasSize(6).endsWith(tuple(3, 8L));
    assertThat(others.changeHz().mean()).isLessThan(-3 * others.changeHz().error());
    assertThat(perturbed.files().getFirst()).content().hasLineCount(7);
  }
}
