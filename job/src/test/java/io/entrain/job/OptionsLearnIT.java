package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static picocli.CommandLine.populateCommand;

import io.entrain.Entrain;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.job.fit.FitJob;
import io.entrain.request.AnalyseRequest;
import io.entrain.request.CompareRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import io.entrain.request.TestRequest;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Trains a small network with each option, and asserts what it learns. */
@Tag("slow")
class OptionsLearnIT {
  private static final int LOOPS = 40;
  private static final double MIN_CORRELATION = 0.6;

  @TempDir
  Path directory;

  private final JobContext context = JobContext.local(1, JobListener.NONE);

  private InitJob.Result initialise(String parameters, InitSources sources) throws IOException {
    Files.writeString(directory.resolve(ConfigLoader.FILE_NAME), parameters);
    return InitJob.run(InitRequest.of(directory, sources), context);
  }

  private InitJob.Result initialise(String settings) throws IOException {
    return initialise(LearningCases.NETWORK + settings, new InitSources());
  }

  private TrainJob.Result train(int loops) {
    return TrainJob.run(new TrainJob.Request(directory, TrainOptions.ofLoops(loops), false), context);
  }

  private void assertLearns(int loops) {
    assertLearns(loops, MIN_CORRELATION);
  }

  private void assertLearns(int loops, double minCorrelation) {
    TrainJob.Result training = train(loops);
    List<LoopSummary> last = training.loops().subList(loops - 5, loops);
    // The median, because a single trial can have a burst.
    assertThat(last.stream().mapToDouble(LoopSummary::correlation).sorted().toArray()[2]).isGreaterThan(minCorrelation);
    assertThat(last).allSatisfy(loop -> assertThat(loop.rateHz()).isBetween(1.0, 30.0));
    assertThat(training.warnings()).isEmpty();
  }

  @ParameterizedTest
  @FieldSource("io.entrain.job.LearningCases#NETWORKS")
  void shouldLearnWithASetting(String settings) throws IOException {
    assertThat(initialise(settings).warnings()).noneMatch(warning -> warning.kind() == Warning.Kind.SYNCHRONY);
    assertLearns(LOOPS);
  }

  @ParameterizedTest
  @FieldSource("io.entrain.job.LearningCases#WITH_REMEDY")
  void shouldLearnWithTheRemedyThatInitNames(String settings) throws IOException {
    Matcher remedy = Pattern.compile("sig = \\d+(\\.\\d+)?").matcher(initialise(settings).warnings().getFirst().message());
    assertThat(remedy.find()).isTrue();
    assertThat(initialise(settings + ", " + remedy.group()).warnings()).isEmpty();
    assertLearns(LOOPS);
  }

  @ParameterizedTest
  @FieldSource("io.entrain.job.LearningCases#SLOWER")
  void shouldLearnMoreSlowlyWithASetting(LearningCases.Slower row) throws IOException {
    assertThat(initialise(row.settings()).warnings()).isEmpty();
    assertLearns(LOOPS, row.minCorrelation());
  }

  /** Both remedies have a row: the first one among the slower networks, and the second one in all others. */
  @Test
  void shouldAdviseMoreInputForASparseNetworkThatIsSilent() throws IOException {
    assertThat(initialise("pree = 0.05").warnings().getFirst().message())
        .endsWith("use a larger X_bale and X_bali, or more static inputs (pree)");
  }

  @Test
  void shouldSayAtTheEndThatNothingWasLearned() throws IOException {
    initialise("K = 0, sig = 0.65, L = 20, noise_model = current, noise_in_error = true, penlambda = 1000");
    assertThat(train(12).warnings()).anyMatch(warning -> warning.message().startsWith("loop 12: the network has learned hardly anything"));
  }

  @ParameterizedTest
  @FieldSource("io.entrain.job.LearningCases#EXAMPLES")
  void shouldLearnAnExample(String example) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("../examples", example), "*.{java,conf}")) {
      for (Path file : files) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    int tasks = example.equals("two-tasks") ? 2 : 1;
    assertThat(InitJob.run(InitRequest.of(directory, InitSources.generated(tasks)), context).warnings()).isEmpty();
    assertLearns(tasks * LOOPS);
  }

  private Path recording() {
    Path file = directory.resolve("recording.h5");
    Examples.prepareRecording(file);
    return file;
  }

  @ParameterizedTest
  @FieldSource("io.entrain.job.LearningCases#FITS")
  void shouldFitARecording(LearningCases.Fit fit) {
    FitSpec spec = fit.spec().seed == null ? fit.spec().withSeed(1L) : fit.spec();
    FitJob.Result result = FitJob.run(FitRequest.of(directory, recording(), spec), context);
    assertThat(result.evaluation().orElseThrow().comparison().orElseThrow().results().score().explained().value())
        .isGreaterThan(fit.minScore());
  }

  @Test
  void shouldEmbedARecording() throws IOException {
    Path recording = recording();
    initialise("seed = 1, Ncells = 600", InitSources.ofLines(List.of("--rates=" + recording, "--fold=1", "--embed")));
    train(60);
    TestJob.run(populateCommand(new TestRequest(), directory.toString(), "-n=60", "--spikes=all"), context);
    assertThat(CompareRatesJob.run(directory, 100, context).scores()).hasSize(4).allSatisfy(score -> {
      assertThat(score.neurons()).isEqualTo(100);
      assertThat(score.networkHz()).isCloseTo(score.recordedHz(), withinPercentage(12));
      assertThat(score.explainedAroundMean()).isGreaterThan(0.45);
    });
    CompareJob.Result heldOut =
        CompareJob.run(populateCommand(new CompareRequest(), directory.toString(), recording.toString(), "--bin=100"), context);
    assertThat(heldOut.heldOutFold()).isEqualTo(1);
    assertThat(heldOut.results().score().neuronCount()).isEqualTo(100);
    assertThat(heldOut.results().score().explained().value()).isGreaterThan(0.5);
    assertThat(
        AnalyseJob.run(populateCommand(new AnalyseRequest(), directory.toString(), "-n=40"), context).networks().getFirst().analysis()
            .components())
        .hasSize(8).filteredOn(each -> each.population().equals("trained")).allMatch(each -> each.correlations()[0] > 0.8);
    PerturbationEffect silenced = Entrain.open(directory).perturb(Perturbation.silence("50%").between("-300ms", "0ms").trials(4));
    assertThat(silenced.recovery()).as("the inputs restore the condition").isNaN();
    assertThat(silenced.warnings()).extracting(Warning::kind).contains(Warning.Kind.BUILT_IN_RECOVERY);
  }
}
