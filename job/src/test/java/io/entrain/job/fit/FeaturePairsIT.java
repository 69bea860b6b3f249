package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.attributes.AttributeCsv;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitCase.Feature;
import io.entrain.job.sweep.SweepJob;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.Stimulation;
import io.entrain.request.FitRequest;
import io.entrain.request.ReportRequest;
import io.entrain.request.SweepRequest;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A property test: with any combination of features, a fit is refused with its cause, or it keeps four invariants. */
class FeaturePairsIT {
  private static final long SEED = 1;
  private static final DesignOverrides FEW_TRIALS = FitSettings.parse("max_pilot_trials=100,max_test_trials=60,weak_response_factor=1");

  @TempDir
  Path folder;

  static List<FitCase> sample() {
    return FitCase.sample(new SplittableRandom(SEED));
  }

  static List<FitCase> allPairs() {
    return FitCase.allPairs(new SplittableRandom(SEED));
  }

  static List<FitCase> withParadoxicalLight() {
    return FitCase.withParadoxicalLight(new SplittableRandom(SEED));
  }

  @ParameterizedTest
  @MethodSource("sample")
  void shouldKeepTheInvariantsInASample(FitCase fitCase) throws IOException {
    check(fitCase);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource({"allPairs", "withParadoxicalLight"})
  void shouldKeepTheInvariantsInAllPairs(FitCase fitCase) throws IOException {
    check(fitCase);
  }

  @Test
  void shouldPredictAStimulationFromMeanRatesOnly() throws IOException {
    check(new FitCase(Inputs.TILED, Set.of(Feature.PREDICTED_STIMULATION, Feature.MEAN_RATES_ONLY), SEED));
  }

  @ParameterizedTest
  @EnumSource(names = {"TILED", "PULSES"})
  void shouldLoseNoOrdinaryResponsesByLearningAStimulation(Inputs inputs) throws IOException {
    FitCase fitCase = new FitCase(inputs, Set.of(Feature.POOLED, Feature.PREDICTED_STIMULATION), SEED);
    Path recording = new CaseRecording(fitCase, folder, false).write();
    double ifPredicted = score(fit(folder.resolve("predicted"), recording, fitCase));
    double ifLearned = score(fit(folder.resolve("learned"), recording, new FitCase(inputs, Set.of(), SEED)));
    assertThat(ifLearned).isGreaterThan(ifPredicted - 0.025);
  }

  @Test
  void shouldScoreASweepOnlyInTheTrainedTasks() throws IOException {
    FitCase fitCase = new FitCase(Inputs.TILED, Set.of(Feature.LEARNED_STIMULATION, Feature.PREDICTED_STIMULATION), SEED);
    Path network = folder.resolve("network");
    fit(network, new CaseRecording(fitCase, folder, false).write(), fitCase);
    SweepRequest sweep = populateCommand(new SweepRequest(), network.toString(), "--set=seed = 2", "-n=10", "--ntrials=10");
    assertThat(SweepJob.run(sweep, JobContext.local(1, JobListener.NONE)).networks().getFirst().explained()).isGreaterThan(0.9);
  }

  private static double score(FitJob.Result result) {
    return result.evaluation().orElseThrow().comparison().orElseThrow().results().score().explained().value();
  }

  private void check(FitCase fitCase) throws IOException {
    Path network = folder.resolve("network");
    Path recording = new CaseRecording(fitCase, folder.resolve("recorded"), false).write();
    if (fitCase.inputs() == Inputs.PULSES && fitCase.has(Feature.GIVEN_TYPES)) {
      assertThatThrownBy(() -> fit(network, recording, fitCase)).hasMessageContainingAll("`excitatory`", "pulses has no cell types");
      assertThat(network).doesNotExist();
      return;
    }
    FitJob.Result result = fit(network, recording, fitCase);
    TestResults test = TestResultsFile.read(network.resolve(TestResultsFile.NAME));

    assertNearTargetsOrExplained(fitCase, result, SpikeTrains.read(network.resolve("spikes.h5")), targets(network, recording));
    assertMeansAreThoseOfTheSpikes(fitCase, network, test);
    assertMethodsDescribeTheNetwork(fitCase, network, test);
    if (!fitCase.has(Feature.NO_FOLDS) || fitCase.has(Feature.PREDICTED_STIMULATION)) {
      Path other = folder.resolve("other");
      fit(other, new CaseRecording(fitCase, folder.resolve("changed"), true).write(), fitCase);
      assertThat(TestResultsFile.read(other.resolve(TestResultsFile.NAME)).weightsId()).as("weights after a change of unseen trials")
          .isEqualTo(test.weightsId());
    }
  }

  private static FitJob.Result fit(Path network, Path recording, FitCase fitCase) {
    return FitJob.run(FitRequest.of(network, recording, fitCase.spec()), FEW_TRIALS, JobContext.local(1, JobListener.NONE));
  }

  private static RateTable targets(Path network, Path recording) {
    Path estimated = network.resolve(ProvenanceFile.ESTIMATED_RATES);
    Path file = Files.exists(estimated) ? estimated : recording;
    return RateTable.ofStored(ConvertedRecording.rates(file, 1), ConvertedRecording.neurons(file).orElseThrow().rows());
  }

  /** The fraction of the variance of the targets that spikes explain in the first two conditions, in quarters of a trial. */
  private static double explainedVariance(SpikeTrains spikes, RateTable targets) {
    int trials = spikes.trials().size() / spikes.tasks();
    double quarterMs = spikes.periodMs() / 4;
    double[][] targetHz = new double[targets.neurons()][8];
    double[][] modelHz = new double[spikes.neurons()][8];
    for (int side = 0; side < 2; side++) {
      int condition = side;
      for (int bin = 0; bin < targets.bins(); bin++) {
        for (int unit = 0; unit < targets.neurons(); unit++) {
          targetHz[unit][4 * side + 4 * bin / targets.bins()] += targets.hz(condition, bin, unit) * 4.0 / targets.bins();
        }
      }
      for (SpikeTrains.Trial trial : spikes.select(each -> each.task() == condition).trials()) {
        for (int spike = 0; spike < trial.neurons().length; spike++) {
          modelHz[trial.neurons()[spike]][4 * side + (int) (trial.timesMs()[spike] / quarterMs)] += 1000 / quarterMs / trials;
        }
      }
    }
    double squaredError = 0;
    double variance = 0;
    for (int unit = 0; unit < targets.neurons(); unit++) {
      for (int bin = 0; bin < 8; bin++) {
        squaredError += Math.pow(modelHz[unit][bin] - targetHz[unit][bin], 2);
        variance += Math.pow(targetHz[unit][bin] - Vectors.mean(targetHz[unit]), 2);
      }
    }
    return 1 - squaredError / variance;
  }

  /** Only a network without inputs has a reason to miss these easy targets. */
  private static void assertNearTargetsOrExplained(FitCase fitCase, FitJob.Result result, SpikeTrains spikes, RateTable targets) {
    double explained = explainedVariance(spikes, targets);
    List<String> summary = new ArrayList<>(result.warnings().stream().map(Warning::message).toList());
    result.evaluation().orElseThrow().verdict().ifPresent(verdict -> summary.add(verdict.text()));

    if (fitCase.inputs() != Inputs.NONE) {
      assertThat(explained).as("explained variance of the targets").isGreaterThan(0.75);
    } else if (!(explained > 0.75)) {
      assertThat(summary).as("why only %.2f is explained", explained).anyMatch(text -> text.contains("nothing tells it the time"));
    }
    if (fitCase.has(Feature.RARE_CONDITION)) {
      assertThat(summary).as("note on the rare condition").anyMatch(text -> text.contains(CaseRecording.RARE));
    }
  }

  private static double meanOverTime(float[][] ratesHz, int unit) {
    return Arrays.stream(ratesHz).mapToDouble(row -> row[unit]).average().orElseThrow();
  }

  private static int units(FitCase fitCase) {
    return CaseRecording.TYPES.size() * (fitCase.has(Feature.POOLED) ? 2 : 1);
  }

  private static void assertMeansAreThoseOfTheSpikes(FitCase fitCase, Path network, TestResults test) {
    int units = units(fitCase);
    SpikeTrains spikes = SpikeTrains.read(network.resolve("spikes.h5"));
    PopulationRates stored = test.overview().rates().orElseThrow();
    double[][] countedHz = new double[test.tasks().size()][units];
    for (SpikeTrains.Trial trial : spikes.trials()) {
      Arrays.stream(trial.neurons()).filter(neuron -> neuron < units)
          .forEach(unit -> countedHz[trial.task()][unit] += 1000 / spikes.periodMs() / test.trials());
    }
    assertThat(stored.neurons()).isEqualTo(IntStream.range(0, units).toArray());
    for (int task = 0; task < countedHz.length; task++) {
      for (int unit = 0; unit < units; unit++) {
        double storedHz = meanOverTime(stored.modelHz()[task], unit);
        assertThat(storedHz).as("PSTH of unit %d in task %d", unit, task).isCloseTo(countedHz[task][unit], within(1e-3));
      }
      assertThat(test.tasks().get(task).meanRateHz()).as("rate of task %d", task)
          .isCloseTo(wholeTrialRateHz(network, test, task, units), within(1e-3));
    }
    if (!fitCase.has(Feature.MEAN_RATES_ONLY)) {
      assertThat(AttributeCsv.read(network.resolve("comparison.csv")).numbers("model_hz")).as("rates of the comparison")
          .containsExactly(meanOfConditions(countedHz, test.tasks().size() - ExperimentFiles.stimulations(network).size()), within(1e-3));
    }
  }

  private static double[] meanOfConditions(double[][] ratesHz, int conditions) {
    double[] meanHz = new double[ratesHz[0].length];
    for (int condition = 0; condition < conditions; condition++) {
      Vectors.addScaled(meanHz, ratesHz[condition], 1.0 / conditions);
    }
    return meanHz;
  }

  /** The rate that a test prints includes the time before the recorded window. */
  private static double wholeTrialRateHz(Path network, TestResults test, int task, int units) {
    try (Hdf5File file = Hdf5File.open(network.resolve("spikes.h5"))) {
      int[] offsets = file.ints("trials/offsets");
      long spikes = Arrays.stream(file.ints("spikes/network/node_ids"), offsets[task * test.trials()], offsets[(task + 1) * test.trials()])
          .filter(neuron -> neuron < units).count();
      return 1000.0 * spikes / units / test.trials() / (test.timing().steps() * test.timing().dtMs());
    }
  }

  private static void assertMethodsDescribeTheNetwork(FitCase fitCase, Path network, TestResults test) throws IOException {
    Path page = ReportJob.run(ReportRequest.of(network), JobContext.local(1, JobListener.NONE)).file();
    String methods = Pattern.compile("We fitted a recurrent network[^\"]*").matcher(Files.readString(page)).results().findFirst()
        .orElseThrow().group();
    Experiment stored = Experiment.read(ExperimentDirectory.open(network));
    List<Stimulation> lights = ExperimentFiles.stimulations(network);
    int neurons = stored.config().population().neurons();
    BiConsumer<String, Boolean> says =
        (clause, holds) -> assertThat(methods.contains(clause)).as("'%s' in: %s", clause, methods).isEqualTo(holds);

    assertThat(lights).allMatch(light -> light.learned() == light.name().equals(CaseRecording.LEARNED));
    assertThat(methods).contains("network of " + neurons + " leaky", "weights after " + test.checkpointLoop() + " simulated");
    says.accept(neurons - units(fitCase) + " of the neurons were hidden", fitCase.inputs() == Inputs.PULSES);
    says.accept("fired in sequence", fitCase.inputs() == Inputs.TILED);
    says.accept("with a stimulation entered the fit", fitCase.has(Feature.LEARNED_STIMULATION));
    says.accept("were simulated as currents", fitCase.paradoxical());
    says.accept("were not learned: som.", fitCase.has(Feature.PREDICTED_STIMULATION));
    says.accept("were pooled", fitCase.has(Feature.POOLED));
    says.accept("No trials were held out", fitCase.has(Feature.NO_FOLDS));
    says.accept("deconvolved", fitCase.has(Feature.IMAGING));
    says.accept("from the denoised", !fitCase.has(Feature.MEAN_RATES_ONLY));
    says.accept("taken to be excitatory", fitCase.has(Feature.GIVEN_TYPES));
    says.accept("obeyed Dale", stored.config().dynamics().learning().bounds().exist());
    says.accept("initialised with couplings", StoredDesign.of(StoredNetwork.in(network)).keepsCouplings());
    says.accept("variability was modelled", stored.trialCurrents().isPresent());
    says.accept("antithetic pairs", SpikeTrains.read(network.resolve("spikes.h5")).antithetic());
  }
}
