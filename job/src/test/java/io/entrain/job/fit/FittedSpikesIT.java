package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.method.FitSettings;
import io.entrain.hdf5.Hdf5File;
import io.entrain.input.TimeCourse;
import io.entrain.input.TransferFunction;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.TestJob;
import io.entrain.network.SynapseTable;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.TestRequest;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The spikes and the weights of default fits, for synthetic recordings whose truth is known. */
class FittedSpikesIT {
  /** The time constant of the true couplings. */
  private double traceMs = 20;

  private FitSpec spec = new FitSpec().withSeed(1L);

  @TempDir
  Path folder;

  /** The rate of a unit, Hz. {@code tracesHz}: the spike traces of all units. */
  private interface Rates {
    double hz(int unit, int ms, double[] tracesHz);
  }

  private FitJob.Result fit(int units, int trials, int durationMs, Rates rates, String design) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder table = new StringBuilder("start_time,stop_time\n");
    SplittableRandom random = new SplittableRandom(1);
    double[] tracesHz = new double[units];
    for (int trial = 0; trial < trials; trial++) {
      table.append(3 * trial + "," + (3 * trial + durationMs / 1000.0) + "\n");
      for (int ms = 0; ms < durationMs; ms++) {
        for (int unit = 0; unit < units; unit++) {
          tracesHz[unit] *= 1 - 1 / traceMs;
          if (random.nextDouble() < rates.hz(unit, ms, tracesHz) / 1000) {
            spikes.append(unit + "," + (3 * trial + (ms + 0.5) / 1000) + "\n");
            tracesHz[unit] += 1000 / traceMs;
          }
        }
      }
    }
    ConvertOptions options =
        ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), table)).window(0, durationMs / 1000.0).folds(5);
    Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), options);
    return fit("network", design);
  }

  private FitJob.Result fit(String name, String design) {
    FitRequest request = FitRequest.of(folder.resolve(name), folder.resolve("session.h5"), spec);
    return FitJob.run(request, FitSettings.parse(design), JobContext.local(1, JobListener.NONE));
  }

  private SpikeTrains spikes(String file) {
    return SpikeTrains.read(folder.resolve(file));
  }

  private static double medianFano(SpikeTrains trials, double windowMs) {
    return Quantiles.of(CountResiduals.of(trials, IntStream.range(0, trials.neurons()).toArray(), trials.periodMs(), windowMs).fano())
        .median();
  }

  /** The rate of each unit switches at random between 5 and 35 Hz, so its autocorrelation decays with 100 ms. */
  @Test
  void shouldFindAKnownTimeConstantAndMatchTheFanoFactorInAllWindows() throws IOException {
    SplittableRandom random = new SplittableRandom(2);
    boolean[] high = new boolean[16];
    fit(high.length, 200, 2000, (unit, _, _) -> {
      high[unit] ^= random.nextDouble() < 1 / 200.0;
      return high[unit] ? 35 : 5;
    }, "max_pilot_trials=200,max_test_trials=200");

    TimeCourse course = Experiment.read(ExperimentDirectory.open(folder.resolve("network"))).trialCurrents().orElseThrow().timeCourse();
    assertThat(course.tauMs()).isBetween(70.0, 140.0);
    assertThat(course.constantShare()).isLessThan(0.03);
    SpikeTrains simulated = spikes("network/spikes.h5");
    SpikeTrains recorded = spikes("session.h5");
    assertThat(simulated.antithetic()).isTrue();
    for (int windowMs : List.of(100, 400, 2000)) {
      assertThat(medianFano(simulated, windowMs) / medianFano(recorded, windowMs)).as("in %d ms", windowMs).isBetween(0.85, 1.15);
    }

    TestJob.run(
        populateCommand(new TestRequest(), folder.resolve("network").toString(), "-n=600", "--spikes=all"),
        JobContext.local(1, JobListener.NONE));
    SpikeTrains requested = spikes("network/spikes.h5");
    assertThat(correlationInPairs(simulated)).isLessThan(-0.4);
    assertThat(correlationInPairs(requested)).isCloseTo(0, within(0.25));
    assertThat(requested.antithetic()).isFalse();
  }

  /** The mean response is weak beside a shared fluctuation, which the couplings pass on, and which cancels in each pair of trials. */
  @Test
  @Tag("slow")
  void shouldNotSubtractNoiseThatAntitheticPairsHaveCancelled() throws IOException {
    SplittableRandom random = new SplittableRandom(2);
    boolean[] high = new boolean[1];
    fit(8, 150, 500, (unit, ms, tracesHz) -> {
      high[0] ^= unit == 0 && random.nextDouble() < 1 / 200.0;
      return (high[0] ? 30 : 5) + 3 * Math.sin(Math.PI * ms / 250) + 0.3 * tracesHz[unit ^ 1];
    }, "max_pilot_trials=200,max_test_trials=200");

    Path network = folder.resolve("network");
    double scored = TestResultsFile.read(network.resolve(TestResultsFile.NAME)).correlations().getFirst().explainedShare();
    double validated = Objects.requireNonNull(LearningCurveFile.read(network).getLast().validation()).explained().mean();
    double independent = TestJob.run(TestRequest.of(network, 2000), JobContext.local(1, JobListener.NONE)).results().correlations()
        .getFirst().explainedShare();
    assertThat(scored).isCloseTo(independent, within(0.01));
    assertThat(validated).isCloseTo(independent, within(0.1));
  }

  /** The correlation between the spike counts of the trials that are antithetic pairs in the score of a fit. */
  private static double correlationInPairs(SpikeTrains spikes) {
    double[] counts = spikes.trials().stream().mapToDouble(trial -> trial.neurons().length).toArray();
    double mean = Vectors.mean(counts);
    double covariance = 0;
    double variance = 0;
    for (int trial = 0; trial < counts.length; trial++) {
      covariance += (counts[trial] - mean) * (counts[trial ^ 2] - mean);
      variance += (counts[trial] - mean) * (counts[trial] - mean);
    }
    return covariance / variance;
  }

  /** All units have a peak of 150 Hz at 100 ms. Within 5 ms of it, their mean rate is 134 Hz. */
  @Test
  void shouldKeepTheTimeAndTheHeightOfABriefPeak() throws IOException {
    fit(8, 300, 200, (_, ms, _) -> 3 + 147 * Math.exp(-Math.pow((ms + 0.5 - 100) / 6, 2) / 2), "");

    List<SpikeTrains.Trial> trials = spikes("network/spikes.h5").trials();
    double[] lateMs = trials.stream().flatMapToDouble(trial -> Arrays.stream(trial.timesMs())).map(time -> time - 100).toArray();
    assertThat(Arrays.stream(lateMs).filter(ms -> Math.abs(ms) < 25).average().orElseThrow()).isCloseTo(0, within(0.8));
    assertThat(Arrays.stream(lateMs).filter(ms -> Math.abs(ms) < 5).count() * 100.0 / 8 / trials.size()).isCloseTo(134, within(15.0));
  }

  /** Each of four units at 20 Hz excites one partner with a coupling of 0.5, which raises it from 10 to 20 Hz. */
  @Test
  void shouldEndWithTheWeightsOfKnownCouplingsAndInventNoInhibition() throws IOException {
    spec = new FitSpec().withSettings(List.of("tau_plas = " + traceMs + " ms")).withSeed(1L);
    fit(8, 600, 500, (unit, ms, tracesHz) -> unit < 4 ? 20 + 8 * Math.sin(Math.PI * ms / 250 + unit) : 10 + 0.5 * tracesHz[unit - 4], "");

    Experiment network = Experiment.read(ExperimentDirectory.open(folder.resolve("network")));
    TransferFunction cell = TransferFunctions.withWhiteNoise(network.config(), PluginLoader.ofAnySource())[0];
    double slope = (cell.rate(cell.meanInput(20) + 0.01) - 20) / 0.01 / 1000;
    SynapseTable synapses = network.model().plasticSynapses();
    double fromPartner = 0;
    double fromOthers = 0;
    try (Hdf5File file = Hdf5File.open(folder.resolve("network/wpWeightIn-ckpt4.h5"))) {
      double[] trained = file.doubles("wpWeightIn/values");
      for (int target = 4; target < 8; target++) {
        for (int synapse = synapses.begin(target); synapse < synapses.end(target); synapse++) {
          int source = synapses.partners()[synapse];
          fromPartner += source == target - 4 ? slope * trained[synapse] / 4 : 0;
          fromOthers += source != target - 4 && source < 8 ? slope * trained[synapse] / 4 : 0;
        }
      }
    }
    assertThat(fromPartner).isCloseTo(0.5, within(0.05));
    assertThat(fromOthers).isCloseTo(0, within(0.04));
  }

  /** Pairs of units at 3 Hz excite each other. That is stable for these linear units, but not for cells whose slope grows. */
  @Test
  void shouldPreventARunawayAndReportOneThatIsNotPrevented() throws IOException {
    traceMs = 40;
    Rates rates = (unit, ms, tracesHz) -> 2 + Math.sin(Math.PI * ms / 250) + 0.3 * tracesHz[unit ^ 1];
    FitJob.Result limited = fit(16, 300, 1000, rates, "max_pilot_trials=400");
    FitJob.Result unlimited = fit("unlimited", "max_loop_gain_at_high_rates=100,calibration=false");

    assertThat(limited.warnings()).noneMatch(warning -> warning.message().contains("Runaway") || warning.message().contains("given up"));
    assertThat(unlimited.warnings()).anyMatch(warning -> warning.message().startsWith("Runaway activity in"));
  }
}
