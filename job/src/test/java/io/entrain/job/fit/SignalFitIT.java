package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.files.Json;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.request.TestRequest;
import io.entrain.training.FewTrials;
import io.entrain.training.metrics.TestResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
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
  void shouldAccumulateClicksInHiddenNeurons() {
    FitSpec spec = SPEC.withInputs(Inputs.PULSES).withLoops(100);
    spec.hidden = 128;
    SignalScore score = score(fit("pulses", recording, spec, 2, JobListener.NONE));
    assertThat(score.networkGain().value()).isGreaterThan(0.7 * score.glmGain().value());
    assertThat(score.withoutRecurrence()).isLessThan(score.network() / 2);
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
