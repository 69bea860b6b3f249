package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.comparison.Variability;
import io.entrain.comparison.VarianceShare;
import io.entrain.job.CompareJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outcome of fits to synthetic recordings with the difficulties of real ones. Units fire Poisson spikes at known rates. */
class FitQualityIT {
  private static final int FOLDS = 5;
  private static final int TRIAL_MS = 300;

  @TempDir
  Path folder;

  private interface Rates {
    double hz(int unit, int condition, int repetition, double ms);
  }

  /** Repetitions 0, 5, 10 and so on are held out. The random numbers of a trial do not depend on the rates of other trials. */
  private Path record(String name, int units, int conditions, int repetitions, Rates rates) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,stimulus\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int trial = 0; trial < conditions * repetitions; trial++) {
      trials.append(trial + "," + (trial + TRIAL_MS / 1000.0) + ",s" + trial % conditions + "\n");
      for (int ms = 0; ms < TRIAL_MS; ms++) {
        for (int unit = 0; unit < units; unit++) {
          if (random.nextDouble() < rates.hz(unit, trial % conditions, trial / conditions, ms) / 1000) {
            spikes.append(unit + "," + (trial + (ms + 0.5) / 1000) + "\n");
          }
        }
      }
    }
    ConvertOptions options = ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials))
        .window(0, TRIAL_MS / 1000.0).by("stimulus").folds(FOLDS);
    return Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve(name + ".h5"), options).file();
  }

  private CompareJob.Result fit(String name, Path recording, FitSpec spec) {
    FitRequest request = FitRequest.of(folder.resolve(name), recording, spec.withSeed(1L));
    return FitJob.run(request, JobContext.local(null, JobListener.NONE)).evaluation().orElseThrow().comparison().orElseThrow();
  }

  private VarianceShare fit(String name, Path recording, int loops) {
    return fit(name, recording, new FitSpec().withLoops(loops)).results().score();
  }

  /** Fits 40 unconnected units with six spikes in a trial. A random sign raises the rates of half of them, and lowers those of the rest. */
  private CompareJob.Result fitSharedInput(double changeHz) throws IOException {
    int[] signs = new SplittableRandom(2).ints(400, 0, 2).toArray();
    Path recording = record(
        "session", 40, 1, signs.length,
        (unit, _, trial, ms) -> 20 + 10 * Math.sin(2 * Math.PI * ms / TRIAL_MS + unit) + (signs[trial] == unit % 2 ? changeHz : -changeHz));
    return fit("network", recording, new FitSpec().withLoops(30).withVariability(true));
  }

  /**
   * The shared input adds a variance of 4 to that of 6 spikes, so the noise correlations are 0.4 or its negative. The first component has
   * 39 times this in excess, and each of the next four lacks it once.
   */
  @Test
  void shouldReproduceAKnownSharedVarianceAndNotTakeItForConnections() throws IOException {
    CompareJob.Result fit = fitSharedInput(2 * 1000.0 / TRIAL_MS);

    Variability.Measures network = fit.results().variability().orElseThrow().network();
    assertThat(network.sharedVariance()).isCloseTo(35 * 0.4 / 40, within(0.07));
    assertThat(network.fanoFactor()).isCloseTo(10 / 6.0, within(0.2));
    assertThat(network.noiseCorrelationMatch()).isGreaterThan(0.9);
    assertThat(fit.results().score().explained().value()).isGreaterThan(0.9);
    assertThat(fit.singleTrials()).as("a check, which needs couplings").isEmpty();
  }

  @Test
  void shouldAddNoSharedVarianceWhereThereIsNone() throws IOException {
    Variability.Measures network = fitSharedInput(0).results().variability().orElseThrow().network();

    assertThat(network.sharedVariance()).isCloseTo(0, within(0.015));
    assertThat(network.fanoFactor()).isCloseTo(1, within(0.1));
  }

  private static double bump(double ms, double peakMs, double widthMs) {
    return Math.exp(-Math.pow((ms - peakMs) / widthMs, 2) / 2);
  }

  /** The PSTH of a unit is mostly noise, but all units have the same time course, whose latency depends on the condition. */
  @Test
  void shouldUseThatUnitsShareTheirResponses() throws IOException {
    Path recording = record("shared", 150, 6, 15, (unit, condition, _, ms) -> 4 + unit % 10 * 3 * bump(ms, 50 + 40 * condition, 20));
    VarianceShare score = fit("network", recording, 120);
    assertThat(score.explained().value()).isGreaterThan(0.85).isGreaterThan(score.explainedByMean().value() + 0.15);
    assertThat(score.explainedByDenoised().value()).isCloseTo(score.explained().value(), within(0.05));
  }

  /** Each unit answers a few of the stimuli with a burst of about 15 ms. */
  @Test
  void shouldKeepTheTuningOfBriefResponsesToTwentyStimuli() throws IOException {
    Path recording = record("tuned", 12, 20, 30, (unit, stimulus, _, ms) -> 3 + 150 * bump(stimulus, 1.6 * unit, 2) * bump(ms, 75, 6));
    VarianceShare score = fit("network", recording, 200);
    assertThat(score.explained().value()).isGreaterThan(0.88);
    assertThat(score.explainedByDenoised().value()).isCloseTo(score.explained().value(), within(0.07));
  }

  @Test
  void shouldLearnTheSameWhateverHappensInTheHeldOutTrials() throws IOException {
    Rates usual = (unit, condition, _, ms) -> 10 + 40 * bump(ms, 80 + 10 * unit + 40 * condition, 40);
    Rates changed =
        (unit, condition, repetition, ms) -> repetition % FOLDS == 0
            ? 20 + 200 * bump(ms, 30, 5)
            : usual.hz(unit, condition, repetition, ms);
    assertThat(fit("usual", record("usual", 10, 2, 30, usual), 8).explained().value()).isGreaterThan(0.6);
    assertThat(fit("changed", record("changed", 10, 2, 30, changed), 8).explained().value()).isNegative();
    for (String file : List.of("entrain.conf", "utarg.h5", "wpWeightIn.h5", "X_trial.h5")) {
      assertThat(folder.resolve("changed").resolve(file)).hasSameBinaryContentAs(folder.resolve("usual").resolve(file));
    }
    assertThat(digests("changed")).hasSize(8).isEqualTo(digests("usual"));
  }

  private List<Long> digests(String name) {
    return Entrain.open(folder.resolve(name)).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }
}
