package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.TrainOptions;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.Json;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.glm.SignalFilter;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.signals.SignalScore;
import io.entrain.fit.teacher.Teacher;
import io.entrain.job.CompareJob;
import io.entrain.job.CompareRatesJob;
import io.entrain.job.EmbedJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.CompareRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.result.table.PredictedTrials;
import io.entrain.result.table.PredictedTrialsFile;
import io.entrain.training.FewTrials;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A task of accumulation: the rate of each unit follows the number of right clicks minus that of left ones, long after the last. */
@ExtendWith(FewTrials.class)
class SignalFitIT {
  private static final int UNITS = 8;
  private static final int TRIALS = 150;
  private static final int WINDOW_MS = 800;
  private static final int CLICKS_MS = 250;
  private static final FitSpec SPEC = new FitSpec().withFold(1).withSeed(1L);

  @TempDir
  static Path folder;
  private static Path recording;
  private static FitJob.Result tiled;

  private static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  /** {@code doubled}: the trials in which the units fire twice as fast. {@code sensitivity}: the effect of a click on the rates. */
  private static Path convert(String name, double sensitivity, IntPredicate doubled) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder clicks = new StringBuilder("time,side\n");
    StringBuilder trials = new StringBuilder("start_time,block\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int trial = 0; trial < TRIALS; trial++) {
      trials.append(trial).append(',').append(trial % 3 + 1).append('\n');
      int evidence = 0;
      for (int ms = 0; ms < 1000; ms++) {
        double timeS = trial + (ms + 0.5) / 1000;
        if (ms < CLICKS_MS && random.nextDouble() < 0.03) {
          boolean right = random.nextBoolean();
          evidence += right ? 1 : -1;
          clicks.append(timeS).append(right ? ",right\n" : ",left\n");
        }
        for (int unit = 0; unit < UNITS; unit++) {
          double rateHz = 30 * (1 + Math.tanh(sensitivity * (unit % 2 == 0 ? evidence : -evidence))) * (doubled.test(trial) ? 2 : 1);
          if (1000 * random.nextDouble() < rateHz) {
            spikes.append(unit).append(',').append(timeS).append('\n');
          }
        }
      }
    }
    ConvertOptions options = ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials))
        .window(0, WINDOW_MS / 1000.0).foldColumn("block").signals(Files.writeString(folder.resolve("clicks.csv"), clicks).toString());
    return Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve(name + ".h5"), options).file();
  }

  private static FitJob.Result fit(String name, Path source, FitSpec spec, int threads, JobListener listener) {
    return FitJob.run(FitRequest.of(folder.resolve(name), source, spec), JobContext.local(threads, listener));
  }

  private static SignalScore score(FitJob.Result result) {
    return result.evaluation().orElseThrow().signals().orElseThrow();
  }

  @BeforeAll
  static void fitWithCopies() throws IOException {
    recording = convert("session", 0.3, _ -> false);
    tiled = fit("tiled", recording, SPEC, 2, JobListener.NONE);
  }

  private static void assertSameWeights(String name) {
    for (String file : List.of("entrain.conf", "signals.h5", "wpWeightIn.h5")) {
      assertThat(folder.resolve(name).resolve(file)).hasSameBinaryContentAs(folder.resolve("tiled").resolve(file));
    }
    assertThat(digests(name)).isNotEmpty().isEqualTo(digests("tiled"));
  }

  private static List<Long> digests(String name) {
    return Entrain.open(folder.resolve(name)).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  @Test
  void shouldReachTheGlmWithDelayedCopies() {
    SignalScore score = score(tiled);
    assertThat(score.glmGain().value()).isGreaterThan(0.1);
    assertThat(score.networkGain().value()).isGreaterThan(0.9 * score.glmGain().value());
    assertThat(Json.of(tiled.document().orElseThrow()).toString()).contains("beats the PSTH", "the GLM in spikes");
  }

  @Test
  void shouldStoreTheRatesThatGiveItsScores() {
    PredictedTrials stored = PredictedTrialsFile.read(folder.resolve("tiled"), TRIALS);

    assertThat(stored.trials()).extracting(PredictedTrials.Trial::row)
        .containsExactlyElementsOf(IntStream.range(0, TRIALS).filter(row -> row % 3 == 0).boxed().toList());
    assertThat(bitsPerSpike(stored, PredictedTrials.Trial::networkHz)).isCloseTo(score(tiled).network(), within(1e-6));
    assertThat(bitsPerSpike(stored, PredictedTrials.Trial::glmHz)).isCloseTo(score(tiled).glm(), within(1e-6));
    assertThat(Vectors.sum(stored.units().networkBits()) / Vectors.sum(stored.units().spikes()))
        .isCloseTo(score(tiled).network(), within(1e-9));
  }

  private static double bitsPerSpike(PredictedTrials stored, Function<PredictedTrials.Trial, float[]> model) {
    double nats = 0;
    double spikes = 0;
    for (PredictedTrials.Trial trial : stored.trials()) {
      float[] ratesHz = model.apply(trial);
      for (int i = 0; i < ratesHz.length; i++) {
        double meanHz = stored.units().meanHz()[i % UNITS];
        nats += trial.counts()[i] * Math.log(ratesHz[i] / meanHz) - (ratesHz[i] - meanHz) * stored.timing().binWidthS();
      }
      spikes += trial.spikesMs().length;
    }
    return nats / spikes / Math.log(2);
  }

  @Test
  void shouldMeasureNoMeansOverTrials() {
    assertThat(tiled.evaluation().orElseThrow().comparison()).isEmpty();
    assertThat(Json.of(tiled.document().orElseThrow()).toString()).doesNotContain("R\u00b2", "median", "Fano", "respond sharply");
    assertThat(LearningCurveFile.read(folder.resolve("tiled"))).isNotEmpty().extracting(LoopSummary::validation).containsOnlyNulls();
  }

  @Test
  void shouldStoreNoCorrelationsWithMeanTargetsInATest() {
    TestJob.run(TestRequest.of(folder.resolve("tiled"), 2), JobContext.local(1, JobListener.NONE));

    TestCorrelations stored = TestResultsFile.read(folder.resolve("tiled").resolve(TestResultsFile.NAME)).correlations().getFirst();
    assertThat(Vectors.defined(stored.singleTrials())).isEmpty();
    assertThat(Vectors.defined(stored.meanOfTrials())).isEmpty();
    assertThat(stored.explainedShare()).isNaN();
  }

  @Test
  void shouldRefuseToCompareMeansOverTrials() {
    JobContext context = JobContext.local(1, JobListener.NONE);
    Path network = folder.resolve("tiled");

    assertThatThrownBy(() -> CompareJob.run(CompareRequest.of(network, recording), context)).hasMessageContaining("bits per spike");
    assertThatThrownBy(() -> CompareRatesJob.run(network, CompareRequest.DEFAULT_BIN_MS, context)).hasMessageContaining("bits per spike");
  }

  @Test
  void shouldRepeatItsResultWithoutSimulating() {
    List<String> phases = new ArrayList<>();
    JobListener listener = new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        phases.add(phase);
      }
    };

    assertThat(score(fit("tiled", recording, SPEC, 1, listener))).isEqualTo(score(tiled));
    assertThat(phases).doesNotContain("held-out trials");
  }

  @Test
  void shouldKeepOnlyTheFiltersIfNoTrialIsHeldOut() {
    FitJob.Result result = fit("all", recording, SPEC.withFold(0), 2, JobListener.NONE);

    PredictedTrials stored = PredictedTrialsFile.read(folder.resolve("all"), TRIALS);
    assertThat(result.document().orElseThrow().answer()).contains("no held-out score");
    assertThat(stored.trials()).isEmpty();
    assertThat(stored.filters()).extracting(SignalFilter::channel).containsExactly("left", "right");
  }

  @Test
  void shouldNotScoreASweepByMeanTargets() {
    SweepRequest request = populateCommand(new SweepRequest(), folder.resolve("tiled").toString(), "--seeds=1", "-n=2", "--ntrials=2");
    SweepJob.Result sweep = SweepJob.run(request, JobContext.local(1, JobListener.NONE));

    assertThat(sweep.networks().getFirst().rateHz()).isPositive();
    assertThat(sweep.networks().getFirst().explained()).isNaN();
    assertThat(sweep.networks().getFirst().correlation()).isNaN();
    assertThat(sweep.warnings()).anyMatch(warning -> warning.message().contains("cross-validate"));
  }

  @Test
  void shouldRefuseToEmbedSignals() {
    EmbedRequest request = populateCommand(new EmbedRequest(), folder.resolve("embedded").toString(), recording.toString());

    assertThatThrownBy(() -> EmbedJob.run(request, JobContext.local(1, JobListener.NONE))).hasMessageContaining("has signals");
    assertThat(folder.resolve("embedded").resolve("entrain.conf")).doesNotExist();
  }

  /** All that fits with signals say, and what is said of their networks. A refusal counts without the option that it begins with. */
  @Test
  void shouldAdviseNoOptionThatSignalsRuleOut() throws IOException {
    JobContext context = JobContext.local(1, JobListener.NONE);
    Path network = folder.resolve("tiled");
    List<Object> said = new ArrayList<>(List.of(tiled.document().orElseThrow()));
    TestRequest test = TestRequest.of(network, 2);
    test.spikes = "all";
    said.add(TestJob.run(test, context).document());
    said.add(resultOrAdvice(() -> CompareJob.run(CompareRequest.of(network, recording), context).document()));
    for (String neurons : List.of("25%", "excitatory")) {
      PerturbRequest perturb = populateCommand(new PerturbRequest(), network.toString(), "--silence", neurons, "-n", "2");
      said.add(resultOrAdvice(() -> PerturbJob.run(perturb, context).document()));
    }
    for (Inputs inputs : Inputs.values()) {
      RecordedNetwork.method(inputs).withSignals().flatMap(FitMethod::adviceBelowBaseline).ifPresent(said::add);
      for (String options : List.of("--couplings", "--variability", "--excitatory=rate>1")) {
        said.add(adviceOfFit(inputs, options));
      }
    }
    for (String setting : List.of("K=5", "weight_bound=9ms", "Linh=3")) {
      said.add(adviceOfFit(Inputs.PULSES, "--set=" + setting));
    }

    assertThat(said).extracting(each -> Json.of(Map.of("text", each)).toString()).allSatisfy(
        text -> assertThat(text).doesNotContainPattern("(`|--)(couplings|variability|excitatory|stimulations|shift|strength|mix)\\b")
            .doesNotContainPattern("(use|with) `inputs` (cues|none)").doesNotContain("or use `inputs` tiled"));
  }

  private static Object adviceOfFit(Inputs inputs, String option) {
    FitRequest request = populateCommand(
        new FitRequest(), folder.resolve("refused").toString(), recording.toString(), "--inputs=" + inputs.text(), "--seed=1", option);
    Object advice = resultOrAdvice(() -> FitJob.run(request, JobContext.local(1, JobListener.NONE)));
    assertThat(advice).as(option).isInstanceOf(String.class);
    return advice;
  }

  private static Object resultOrAdvice(Supplier<Object> job) {
    try {
      return job.get();
    } catch (ConfigException e) {
      return String.valueOf(e.getMessage()).replaceFirst("^.*?: ", "");
    }
  }

  private static FitJob.Result fitWithPulses(String name, Path source, int hidden, int batches, int threads, JobListener listener) {
    FitRequest request = FitRequest.of(folder.resolve(name), source, SPEC.withInputs(Inputs.PULSES).withHidden(hidden));
    return FitJob.run(request, FitSettings.parse("teacher_batches=" + batches), JobContext.local(threads, listener));
  }

  @Test
  void shouldKeepTheWeightsOfATeacherWhateverTheThreadsKillsAndHeldOutSpikes() throws IOException {
    JobListener killer = new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        if (phase.equals(Teacher.PHASE) && 2 * done > total) {
          throw new Kill();
        }
      }
    };
    SignalScore score = score(fitWithPulses("taught", recording, 8, 10, 2, JobListener.NONE));
    Path changed = convert("other-spikes", 0.3, trial -> trial % 3 == 0);
    assertThatThrownBy(() -> fitWithPulses("retaught", changed, 8, 10, 1, killer)).isInstanceOf(Kill.class);
    fitWithPulses("retaught", changed, 8, 10, 1, JobListener.NONE);

    assertThat(score(fitWithPulses("taught", recording, 8, 10, 2, killer))).as("a complete fit has no teacher").isEqualTo(score);
    assertThatThrownBy(() -> fitWithPulses("taught", recording, 16, 10, 2, JobListener.NONE)).hasMessageContaining("hidden");
    for (String name : List.of("taught", "looped")) {
      FitRequest looped = FitRequest.of(folder.resolve(name), recording, SPEC.withInputs(Inputs.PULSES).withHidden(8).withLoops(10));
      assertThatThrownBy(() -> FitJob.run(looped, FitSettings.parse("teacher_batches=10"), JobContext.local(1, JobListener.NONE)))
          .hasMessageContaining("`nloops`");
    }
    assertThatThrownBy(() -> Entrain.open(folder.resolve("taught")).train(TrainOptions.loops(1)))
        .hasMessageContaining("copied from a teacher");
    assertThat(folder.resolve("retaught/wpWeightIn.h5")).hasSameBinaryContentAs(folder.resolve("taught/wpWeightIn.h5"));
  }

  @Test
  void shouldAccumulateClicksInHiddenNeurons() {
    SignalScore score = score(fitWithPulses("pulses", recording, 128, 300, 2, JobListener.NONE));
    assertThat(score.networkGain().value()).isGreaterThan(0.7 * score.glmGain().value());
    assertThat(score.withoutRecurrence()).isLessThan(score.network() / 2);
    PerturbRequest perturb = populateCommand(new PerturbRequest(), folder.resolve("pulses").toString(), "--silence", "50%", "-n", "2");
    assertThat(Json.of(PerturbJob.run(perturb, JobContext.local(1, JobListener.NONE)).document()).toString())
        .contains("not determined by this recording");
  }

  @Test
  void shouldSayIfTheSignalsAddNothing() throws IOException {
    FitJob.Result result = fit("deaf", convert("deaf", 0, _ -> false), SPEC, 2, JobListener.NONE);
    assertThat(result.document().orElseThrow().answer()).startsWith("The signals add nothing");
  }

  @Test
  void shouldLearnNothingOfHeldOutSpikes() throws IOException {
    FitJob.Result changed = fit("changed", convert("changed", 0.3, trial -> trial % 3 == 0), SPEC, 2, JobListener.NONE);
    assertThat(score(changed).network()).isNotEqualTo(score(tiled).network());
    assertSameWeights("changed");
  }

  @Test
  void shouldGiveTheSameBitsOnOneThreadAfterEachKill() {
    for (String phase : List.of("fitting the GLM", "targets of single trials", "writing the network", "held-out trials")) {
      JobListener killer = new JobListener() {
        @Override
        public void advanced(String current, long done, long total) {
          if (current.equals(phase)) {
            throw new Kill();
          }
        }
      };
      assertThatThrownBy(() -> fit("killed", recording, SPEC, 1, killer)).as(phase).isInstanceOf(Kill.class);
    }
    assertThat(score(fit("killed", recording, SPEC, 1, JobListener.NONE))).isEqualTo(score(tiled));
    assertSameWeights("killed");
  }

  /** The rates of all units at the end of the trials. */
  private static float[] ratesHz(String clicks) throws IOException {
    TestRequest request = TestRequest.of(folder.resolve("tiled"), 40);
    request.signals = List.of("clicks=" + Files.writeString(folder.resolve("new.csv"), "time,side\n" + clicks));
    request.saveIn = folder.resolve("new");
    request.meanRates = true;
    TestResults results = TestJob.run(request, JobContext.local(2, JobListener.NONE)).results();
    float[][] rows = results.overview().rates().orElseThrow().modelHz()[0];
    float[] means = new float[UNITS];
    for (int row = rows.length - 10; row < rows.length; row++) {
      for (int unit = 0; unit < UNITS; unit++) {
        means[unit] += rows[row][unit] / 10;
      }
    }
    return means;
  }

  @Test
  void shouldFollowNewClicks() throws IOException {
    float[] right = ratesHz("0.05,right\n0.1,right\n0.2,right\n");
    float[] left = ratesHz("0.05,left\n0.1,left\n0.2,left\n");
    for (int unit = 0; unit < UNITS; unit++) {
      assertThat(unit % 2 == 0 ? right[unit] - left[unit] : left[unit] - right[unit]).isGreaterThan(20);
    }
    assertThatThrownBy(() -> ratesHz("0.05,up\n0.1,down\n")).hasMessageContaining("left, right");
  }

  @Test
  void shouldRefuseWhatDoesNotApply() {
    FitSpec coupled = SPEC.withFold(1);
    coupled.couplings = true;
    assertThatThrownBy(() -> fit("coupled", recording, coupled, 1, JobListener.NONE)).hasMessageContaining("has no couplings");
    assertThatThrownBy(() -> fit("cues", recording, SPEC.withInputs(Inputs.CUES), 1, JobListener.NONE))
        .hasMessageContaining("cannot learn the signals");
    PerturbRequest shift = populateCommand(new PerturbRequest(), folder.resolve("tiled").toString(), "--shift", "start_time: 50ms");
    assertThatThrownBy(() -> PerturbJob.run(shift, JobContext.local(1, JobListener.NONE))).hasMessageContaining("give it other");
    TestRequest stored = TestRequest.of(folder.resolve("tiled"), 1);
    stored.signals = List.of("clicks=clicks.csv");
    assertThatThrownBy(() -> TestJob.run(stored, JobContext.local(1, JobListener.NONE))).hasMessageContaining("save_in");
  }
}
