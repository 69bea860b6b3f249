package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.Entrain;
import io.entrain.ExportOptions;
import io.entrain.LearningCurve;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.Probes;
import io.entrain.files.Directories;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.hdf5.Hdf5File;
import io.entrain.job.CoupledRecording;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.Reporter;
import io.entrain.job.TestJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.network.NeuronRange;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.Recipe;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.FewTrials;
import io.entrain.training.PilotRun;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fit with couplings gives the same results however it is interrupted. */
@ExtendWith(FewTrials.class)
class FitJobIT {
  private static final FitSpec SPEC = new FitSpec().withFold(2).withLoops(12).withSeed(7L);

  /** With so large a penalty on its inputs, and no tonic ones, a network follows the responses badly and gives up couplings. */
  private static final FitSpec HAMPERED =
      new FitSpec().withFold(2).withLoops(4).withSeed(7L).withSettings(List.of("penlamFF = 1000", "feedforward_rates.args.tonic = 0"));

  private static final String PILOT_TRIALS = "trials of the pilot run";

  @TempDir
  static Path shared;
  private static Path recording;
  private static FitJob.Result undisturbed;

  @TempDir
  Path temporary;

  /** The number of trainings that the trainer of the context has begun. */
  private final AtomicInteger trainings = new AtomicInteger();

  /** The number of pilot runs whose trials have begun. */
  private final AtomicInteger pilotRuns = new AtomicInteger();

  /** Stands for the end of the process: nothing is saved after it. */
  private static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  @BeforeAll
  static void fit() throws IOException {
    recording = CoupledRecording.write(shared);
    undisturbed = FitJob.run(FitRequest.of(shared.resolve("network"), recording, SPEC), JobContext.local(null, JobListener.NONE));
  }

  private Path network() {
    return temporary.resolve("network");
  }

  /** A request without any option names no recording either, and so goes on with the recorded ones. */
  private FitJob.Result fit(Path directory, FitSpec spec, JobListener listener) {
    JobContext.Trainer counting = (request, backend, threads, events) -> {
      trainings.incrementAndGet();
      return JobContext.Trainer.LOCAL.train(request, backend, threads, events);
    };
    return FitJob.run(
        FitRequest.of(directory, spec.equals(new FitSpec()) ? null : recording, spec), new JobContext(1, null, counting, listener));
  }

  private FitJob.Result fit(FitSpec spec) {
    return fit(network(), spec);
  }

  private FitJob.Result fit(Path directory, FitSpec spec) {
    return fit(directory, spec, new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        pilotRuns.addAndGet(phase.equals(PILOT_TRIALS) && done == 1 ? 1 : 0);
      }
    });
  }

  /** Kills a fit when it has reported a phase for this number of times. */
  private void kill(FitSpec spec, String phase, int times) {
    AtomicInteger remaining = new AtomicInteger(times);
    JobListener killer = new JobListener() {
      @Override
      public void advanced(String current, long done, long total) {
        if (current.equals(phase) && remaining.decrementAndGet() == 0) {
          throw new Kill();
        }
      }
    };
    assertThatThrownBy(() -> fit(network(), spec, killer)).isInstanceOf(Kill.class);
  }

  private static List<Long> digests(Path directory) {
    return Entrain.open(directory).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  private void assertEqualTo(Path expected, FitJob.Result ofExpected, FitJob.Result result) {
    for (String file : List.of("entrain.conf", "utarg.h5", "wpWeightIn.h5", "X_trial.h5", "comparison-variance.csv", FitPlan.FILE)) {
      assertThat(network().resolve(file)).hasSameBinaryContentAs(expected.resolve(file));
    }
    assertThat(digests(network())).isEqualTo(digests(expected));
    assertThat(result.warnings()).isEqualTo(ofExpected.warnings());
    assertThat(network().resolve(".calibration")).doesNotExist();
  }

  private void assertSweepHasTheSameTargets() {
    SweepJob.run(
        populateCommand(new SweepRequest(), network().toString(), "--set=seed = 7", "-n=2", "--ntrials=2"),
        JobContext.local(1, JobListener.NONE));
    assertThat(network().resolve("sweep/seed=7/utarg.h5")).hasSameBinaryContentAs(network().resolve("utarg.h5"));
    assertThat(digests(network().resolve("sweep/seed=7"))).isEqualTo(digests(network()).subList(0, 2));
  }

  @Test
  void shouldLearnWithCouplingsAndWarnThatTheyAreWeakened() {
    assertThat(shared.resolve("network/wpPenalty.h5")).exists();
    assertThat(undisturbed.warnings()).anyMatch(warning -> warning.message().contains("weakened"));
    assertThat(undisturbed.evaluation().orElseThrow().comparison().orElseThrow().results().score().explained().value()).isGreaterThan(0.6);
  }

  @Test
  void shouldKeepTheChoiceAgainstTrialCurrents() {
    kill(SPEC.withLoops(2).withVariability(false), PILOT_TRIALS, 1);

    fit(new FitSpec());

    assertThat(network().resolve("X_trial.h5")).doesNotExist();
    assertThat(Recipe.of(StoredNetwork.in(network()), 2).getLast()).contains("--no-variability");
    assertThatThrownBy(() -> fit(new FitSpec().withVariability(true))).hasMessageContaining("was fitted without trial currents");
  }

  @Test
  void shouldGiveBothTrialsOfAPerturbationTheSameCurrentsAndPilotTrialsOppositeOnes() {
    Experiment network = Experiment.read(ExperimentDirectory.open(shared.resolve("network")));
    NeuronRange all = new NeuronRange(0, network.model().neurons());
    BiFunction<TrialBatch, Integer, double[]> input = (batch, trial) -> {
      double[] sum = batch.inputs(network, trial).constantInput(all).orElseThrow();
      Vectors.addScaled(sum, batch.inputs(network, trial).fluctuatingInput(all).orElseThrow().at(100), 1);
      return sum;
    };
    TrialBatch test = TrialBatch.of("test", false, 4, 1);
    TrialBatch perturbed =
        test.with(new TrialBatch.Setting(new NeuronPerturbation(1, 2, new double[10], new BitSet()), List.of(), Probes.SPIKES));
    TrialBatch pilot = TrialBatch.of(PilotRun.STREAM, true, 4, 1);
    double[] mean = new double[all.size()];
    IntStream.range(0, 4).forEach(trial -> Vectors.addScaled(mean, input.apply(pilot, trial), 0.25));

    assertThat(input.apply(perturbed, 2)).isEqualTo(input.apply(test, 2)).isNotEqualTo(input.apply(test, 3));
    assertThat(mean).containsExactly(network.model().constants().synapses().externalInput(), within(1e-12));
  }

  @Test
  void shouldExportTheTrialCurrentsOfATestTrialAndTheirModel() {
    Experiment network = Experiment.read(ExperimentDirectory.open(shared.resolve("network")));
    double[] input = TrialBatch.of("test", false, 1, 1).inputs(network, 0).constantInput(new NeuronRange(0, 10)).orElseThrow();

    List<Path> files = Entrain.open(shared.resolve("network")).export(ExportOptions.to("sonata").into(temporary.resolve("exported")));

    try (Hdf5File nodes = Hdf5File.open(files.stream().filter(file -> file.endsWith("nodes.h5")).findFirst().orElseThrow())) {
      String ofNeurons = "nodes/network/0/dynamics_params/I_e"; // left out if the currents have no constant part
      assertThat(nodes.doubles(nodes.exists(ofNeurons) ? ofNeurons : "nodes/network/0/external_mean")).isEqualTo(input);
      double[] constant = nodes.doubles("nodes/network/0/external_private");
      double[] fluctuating = nodes.doubles("nodes/network/0/fluctuating_private");
      assertThat(IntStream.range(0, 10).mapToDouble(i -> Math.hypot(constant[i], fluctuating[i])).toArray())
          .containsExactly(network.trialCurrents().orElseThrow().privateDeviations(), within(1e-12));
    }
    try (Hdf5File file = Hdf5File.open(temporary.resolve("exported/inputs/stimulus.h5"))) {
      double[] expected = TrialBatch.testInputs(network, 0, 0).fluctuatingInput(new NeuronRange(0, 10)).orElseThrow().at(100);
      assertThat(file.array(double[][].class, "stimulus", network.config().time().steps(), 10)[99])
          .containsExactly(expected, within(1e-12)).isNotEqualTo(new double[10]);
    }
  }

  /** {@code repeated}: the pilot runs that are still needed. The first one has 20 trials. */
  @ParameterizedTest
  @CsvSource({
    "estimating the recorded rates, 1, 2",
    "initial pass, 1, 2",
    "trials of the pilot run, 3, 2",
    "trials of the pilot run, 23, 1",
    "writing the network, 1, 0",
    "training, 5, 0",
    "comparing with the recording, 1, 0"
  })
  void shouldContinueWithoutOptionsAfterAKillInEachStage(String phase, int times, int repeated) {
    kill(SPEC, phase, times);
    trainings.set(0);
    assertEqualTo(shared.resolve("network"), undisturbed, fit(new FitSpec()));
    assertThat(pilotRuns).hasValue(repeated);
    assertThat(trainings).hasValue(1);
    assertSweepHasTheSameTargets();
  }

  @Test
  void shouldRefuseTrialCurrentsThatTheNetworkCannotHave() {
    Path network = temporary.resolve("balanced");
    FitSpec spec = populateCommand(new FitSpec(), "--no-couplings").withFold(2).withInputs(RecordedNetwork.Inputs.NONE).withLoops(2)
        .withSeed(7L).withSettings(List.of("K = 2"));
    assertThatThrownBy(() -> fit(network, spec.withVariability(true))).hasMessageContainingAll("static synapses", "`no_variability`");
    assertThat(network.resolve("learning-curve.csv")).doesNotExist();
  }

  /** Without inputs, there is no regression, so the pilot runs are trained. */
  @Test
  void shouldContinueAPilotRunThatWasCancelledFromItsCheckpoint() {
    FitSpec spec = populateCommand(new FitSpec(), "--no-couplings").withFold(2).withInputs(RecordedNetwork.Inputs.NONE).withLoops(12)
        .withSeed(7L).withVariability(true);
    FitJob.Result expected = fit(temporary.resolve("undisturbed"), spec);
    int pilots = trainings.getAndSet(0) - 1;
    List<Long> loops = new ArrayList<>();
    JobListener listener = new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        if (phase.equals(Reporter.PILOT_RUN) && done > 0) {
          loops.add(done);
        }
      }

      @Override
      public boolean cancelRequested() {
        return loops.size() == 5 && trainings.get() == 1;
      }
    };
    assertThatThrownBy(() -> fit(network(), spec, listener)).isInstanceOf(CancellationException.class);
    trainings.incrementAndGet();
    assertEqualTo(temporary.resolve("undisturbed"), expected, fit(network(), new FitSpec(), listener));
    assertThat(loops).isEqualTo(LongStream.range(0, 12L * pilots).map(loop -> loop % 12 + 1).boxed().toList());
  }

  @Test
  void shouldLoseOnlyOneRoundOfACalibrationThatGivesUpCouplings() {
    FitJob.Result expected = fit(temporary.resolve("undisturbed"), HAMPERED);
    assertThat(expected.warnings()).anyMatch(warning -> warning.message().contains("are given up"));
    int all = pilotRuns.getAndSet(0);
    kill(HAMPERED, PILOT_TRIALS, 20 + 40 + 2);
    assertEqualTo(temporary.resolve("undisturbed"), expected, fit(new FitSpec()));
    assertThat(pilotRuns).hasValue(all - 2);
    assertSweepHasTheSameTargets();
  }

  @Test
  void shouldKeepOnlyTheCheckpointThatItScoresWhenItIsTrainedOn() {
    fit(network(), SPEC.withLoops(4), JobListener.NONE);
    FitJob.run(FitRequest.of(network(), null, SPEC), JobContext.local(1, JobListener.NONE));
    assertThat(Directories.names(network())).filteredOn(name -> name.contains("ckpt"))
        .containsExactlyInAnyOrder("ckpt12.json", "ckpt-best.json", "P-ckpt12.h5", "wpWeightIn-ckpt12.h5");
  }

  @Test
  void shouldKeepItsWarningsWhenItIsRepeated() {
    fit(SPEC);
    assertEqualTo(shared.resolve("network"), undisturbed, fit(SPEC));
    assertThat(network().resolve(ProvenanceFile.FIT_SUMMARY)).content().contains("weakened");
  }

  @ParameterizedTest
  @CsvSource({"estimating the recorded rates", PILOT_TRIALS})
  void shouldAdviseToRepeatAKilledFitAndDrawNoOtherSeed(String phase) throws IOException {
    kill(SPEC, phase, 1);
    Map<Path, String> left = checksums();
    assertThatThrownBy(() -> TestJob.run(TestRequest.of(network(), 2), JobContext.local(1, JobListener.NONE)))
        .hasMessageContainingAll("repeat it", "'entrain fit ").hasMessageNotContaining("entrain init");
    assertThatThrownBy(() -> ConfigLoader.load(network())).hasMessageContaining("'entrain fit ");
    assertThat(checksums()).isEqualTo(left);
  }

  @Test
  void shouldKeepADrawnSeedAndTheChoiceAgainstCouplings() {
    kill(populateCommand(new FitSpec(), "--no-couplings").withFold(3).withLoops(2), "estimating the recorded rates", 1);
    Long seed = FitPlan.read(network()).orElseThrow().spec().seed;
    assertThat(fit(new FitSpec()).evaluation().orElseThrow().comparison().orElseThrow().heldOutFold()).isEqualTo(3);
    assertThat(Entrain.open(network()).config().seed()).isEqualTo(seed);
    assertThat(network().resolve("wpPenalty.h5")).doesNotExist();
  }

  @Test
  void shouldChooseParametersAgainIfAnUntrainedFitGetsOtherOptions() {
    kill(SPEC.withFold(1).withInputs(Inputs.NONE), "training", 1);
    fit(SPEC.withInputs(Inputs.TILED));
    assertThat(digests(network())).isEqualTo(digests(shared.resolve("network")));
  }

  @Test
  void shouldEstimateAgainIfTheUserHasEditedTheParameters() throws IOException {
    kill(SPEC, PILOT_TRIALS, 2);
    Files.writeString(network().resolve("entrain.conf"), "penlamFF = 0.5\n", StandardOpenOption.APPEND);
    fit(new FitSpec());
    assertThat(Entrain.open(network()).config().dynamics().learning().penlamFF()).isEqualTo(0.5);
  }

  private Map<Path, String> checksums() throws IOException {
    try (Stream<Path> files = Files.walk(network())) {
      return files.filter(file -> Files.isRegularFile(file) && !file.endsWith("run.lock"))
          .collect(Collectors.toMap(file -> file, file -> Provenance.Recording.of(file).sha256()));
    }
  }

  @Test
  void shouldForgetAnOptionThatWasRefused() throws IOException {
    FitSpec wrong = populateCommand(new FitSpec(), "--events=typo");
    assertThatThrownBy(() -> fit(wrong)).isInstanceOf(ConfigException.class);
    assertThat(network()).doesNotExist();
    kill(SPEC, PILOT_TRIALS, 2);
    Map<Path, String> before = checksums();
    assertThatThrownBy(() -> fit(wrong)).isInstanceOf(ConfigException.class);
    assertThat(checksums()).isEqualTo(before);
    assertEqualTo(shared.resolve("network"), undisturbed, fit(new FitSpec()));
  }

  @Test
  void shouldDoAllWorkOnTheOneThreadThatItIsGiven() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    fit(network(), SPEC, new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        threads.addAll(Parallel.map(100, _ -> Thread.currentThread()));
      }
    });
    assertThat(threads).containsExactly(Thread.currentThread());
  }

  @Test
  void shouldAskForTheGpusOfItsContextInTheInitialPass() {
    JobContext context = new JobContext(1, 2, JobContext.Trainer.LOCAL, JobListener.NONE);
    assertThatThrownBy(() -> FitJob.run(FitRequest.of(network(), recording, SPEC), context)).hasMessageStartingWith("`gpu`=2");
    assertThat(FitPlan.read(network())).isEmpty();
  }
}
