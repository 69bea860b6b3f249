package io.entrain.training;

import static io.entrain.training.ArrayComparison.wholeArrays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.VectorSupport;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.files.DataFileException;
import io.entrain.files.RunLock;
import io.entrain.hdf5.Hdf5File;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.experiment.EditedFile;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalTrainerIT {
  private static final RestorePoint LATEST = new RestorePoint.Latest();

  @TempDir
  Path directory;

  private SmallExperiment experiment(String name, String more) throws IOException {
    return new SmallExperiment(directory.resolve(name), more).init();
  }

  private static void assertSameCheckpoint(SmallExperiment one, SmallExperiment other, int loop) {
    for (String file : new String[] {"wpWeightIn", "P"}) {
      try (Hdf5File a = Hdf5File.open(one.file(file + "-ckpt" + loop + ".h5"));
          Hdf5File b = Hdf5File.open(other.file(file + "-ckpt" + loop + ".h5"))) {
        assertThat(a.datasets()).isEqualTo(b.datasets()).hasSizeGreaterThan(1);
        for (String dataset : a.datasets()) {
          assertThat(a.doubles(dataset)).as(dataset).isEqualTo(b.doubles(dataset));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"sig = 0.3", "LX = 5, wpX = 2", "PPrecision = int16, PScale = 8192",
        "plastic_wiring.plugin = io.entrain.network.SharedPlasticWiring", "PCompute = small, LX = 3, wpX = 1", "guided_loops = 12",
        "plastic_wiring.sign = dale, LX = 2, wpX = 1, sweep_parts = 7", "PCompute = rows"})
  void shouldContinueAfterARestoreAsIfItHadNeverStopped(String more) throws IOException {
    SmallExperiment whole = experiment("whole", more);
    SmallExperiment pieces = experiment("pieces", more);
    List<LoopSummary> atOnce = whole.train(20, null, 1);
    List<LoopSummary> inPieces = new ArrayList<>(pieces.train(7, null, 2));
    inPieces.addAll(pieces.train(13, LATEST, 1));
    assertThat(SmallExperiment.digests(inPieces)).isEqualTo(SmallExperiment.digests(atOnce));
    assertThat(inPieces.getLast().loop()).isEqualTo(20);
    assertThat(inPieces.getLast().correlation()).isEqualTo(atOnce.getLast().correlation());
    assertSameCheckpoint(whole, pieces, 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "sig = 0.4", "LX = 7, wpX = 2, synaptic_delay = 0.3 ms", "PCompute = rows, LX = 3, wpX = 1"})
  @Tag("slow")
  void shouldGiveTheSameBitsForAnyNumberOfThreads(String more) throws IOException {
    assertSameBitsForAnyNumberOfThreads(more);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sig = 0.4, noise_model = current",
        "K = 0, L = 12, sig = 0.6",
        "synaptic_delay = 0.7 ms",
        "learn_every = 0.1 ms, train_duration = 50 ms",
        "tau_plas = { distribution = uniform, min = 50 ms, max = 200 ms }",
        "FloatPrecision = float64, PPrecision = float64",
        "FloatPrecision = float32, PPrecision = float64",
        "FloatPrecision = float64, PPrecision = float32",
        "refrac = 2 ms, frac = 0.5",
        "LX = 3, wpX = 1, PCompute = small, sig = 0.2",
        "PPrecision = float16",
        "PCompute = rows, plastic_wiring.sign = dale, FloatPrecision = float64, PPrecision = float64",
        "plastic_wiring.plugin = io.entrain.network.SharedPlasticWiring, plastic_wiring.args.group = 7",
        "plastic_wiring.plugin = io.entrain.network.SharedPlasticWiring, PCompute = small, penmu = 0",
        "PPrecision = int32, PScale = 1e6, FloatPrecision = float64",
        "plastic_wiring.sign = dale",
        "weight_bound = 1 ms, LX = 3, wpX = 1, FloatPrecision = float64, PPrecision = float32",
        "plastic_wiring { sign = dale, plugin = io.entrain.network.SharedPlasticWiring, args.group = 17 }, PPrecision = float64",
      })
  @Tag("slow")
  void shouldGiveTheSameBitsForAnyNumberOfThreadsWithEachFeature(String more) throws IOException {
    assertSameBitsForAnyNumberOfThreads(more);
  }

  private void assertSameBitsForAnyNumberOfThreads(String more) throws IOException {
    SmallExperiment experiment = experiment("e", more);
    List<Long> one = SmallExperiment.digests(experiment.train(3, null, 1));
    assertThat(one).doesNotHaveDuplicates();
    for (int threads : new int[] {2, 3, 7}) {
      assertThat(SmallExperiment.digests(experiment.train(3, null, threads))).as("%d threads", threads).isEqualTo(one);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sig = 0.2", "sig = 0.2, noise_model = current", "tau_plas = { distribution = uniform, min = 50 ms, max = 200 ms }",
        "FloatPrecision = float64, PPrecision = float64", "PCompute = small, LX = 2, wpX = 1",
        "plastic_wiring.sign = dale, weight_bound = 1.5 ms", "PCompute = rows, weight_bound = 1.5 ms"
      })
  @Tag("slow")
  void shouldGiveTheSameBitsWithoutTheVectorApi(String more) throws IOException {
    SmallExperiment experiment = experiment("e", more);
    List<Long> vector = SmallExperiment.digests(experiment.train(3, null, 2));
    System.setProperty(VectorSupport.KERNELS_PROPERTY, "scalar");
    try {
      assertThat(SmallExperiment.digests(experiment.train(3, null, 2))).isEqualTo(vector);
    } finally {
      System.clearProperty(VectorSupport.KERNELS_PROPERTY);
    }
  }

  @Test
  @Tag("slow")
  void shouldLearn() throws IOException {
    String calm = "Ncells = 800, L = 30, train_duration = 1 s, stim_on = 800 ms, stim_off = 1 s, u0_skip_time = 1 s, penlambda = 0.8";
    List<LoopSummary> loops = experiment("e", calm).train(40, null, 2);
    assertThat(loops.getFirst().correlation()).isLessThan(0.1);
    assertThat(loops.getLast().correlation()).isGreaterThan(0.3);
  }

  @Test
  void shouldNotTouchWeightsInBenchmarkMode() throws IOException {
    List<Long> digests = SmallExperiment.digests(experiment("e", "benchmark = true").train(3, null, 1));
    assertThat(digests.stream().distinct()).hasSize(1);
  }

  @Test
  void shouldStopAfterTheLoopWithACheckpoint() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    List<LoopSummary> loops =
        experiment.train(
            50,
            null,
            1,
            new TrainingListener() {
              private int done;

              @Override
              public void loopCompleted(LoopSummary summary) {
                done = summary.loop();
              }

              @Override
              public boolean stopRequested() {
                return done == 3;
              }
            });
    assertThat(loops).hasSize(3);
    assertThat(experiment.file("ckpt3.json")).exists();
    assertThat(experiment.train(1, LATEST, 1).getFirst().loop()).isEqualTo(4);
  }

  @Test
  void shouldTrainTheSameRandomTasksAfterARestore() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "choose_task = random");
    LocalExperiment.open(experiment.file("")).init(new InitOptions(3, null, 2), ProgressListener.NONE);
    List<LoopSummary> atOnce = experiment.train(12, null, 1);
    List<LoopSummary> inPieces = new ArrayList<>(experiment.train(5, null, 2));
    inPieces.addAll(experiment.train(7, LATEST, 1));
    assertThat(inPieces).extracting(LoopSummary::task).isEqualTo(atOnce.stream().map(LoopSummary::task).toList()).contains(0, 1, 2);
    assertThat(SmallExperiment.digests(inPieces)).isEqualTo(SmallExperiment.digests(atOnce));
  }

  private static CheckpointStore store(LocalExperiment entrain) {
    return new CheckpointStore(entrain.directory().path(), entrain.config().digest());
  }

  /** The loop with the highest mean over tasks, as training must have marked it. */
  private static int best(List<LoopSummary> loops) {
    return loops.stream()
        .filter(loop -> !Double.isNaN(loop.score()))
        .max(Comparator.comparingDouble(LoopSummary::score))
        .orElseThrow()
        .loop();
  }

  @ParameterizedTest
  @ValueSource(strings = {"choose_task = in_turn", "choose_task = random"})
  void shouldMarkTheSameBestCheckpointAfterARestore(String more) throws IOException {
    List<Integer> marked = new ArrayList<>();
    for (int[] pieces : new int[][] {{14}, {5, 2, 7}}) {
      SmallExperiment experiment = new SmallExperiment(directory.resolve("e" + pieces.length), more);
      LocalExperiment entrain = LocalExperiment.open(experiment.file(""));
      entrain.init(new InitOptions(2, null, 1), ProgressListener.NONE);
      List<LoopSummary> loops = new ArrayList<>();
      for (int count : pieces) {
        TrainOptions options = new TrainOptions(count, 1, true, loops.isEmpty() ? null : LATEST, Duration.ofHours(1), 0);
        loops.addAll(entrain.train(options, 1, new TrainingListener() {}));
      }
      Checkpoint best = store(entrain).best(damage -> fail(damage)).orElseThrow();
      assertThat(best.loop()).isEqualTo(best(loops));
      assertThat(best.correlations()).isEqualTo(loops.get(best.loop() - 1).correlations());
      marked.add(best.loop());
    }
    assertThat(marked.get(1)).isEqualTo(marked.get(0));
  }

  @Test
  void shouldWarnOnceInALoopThatNumbersOfPExceedTheirFormat() throws IOException {
    SmallExperiment experiment = experiment("e", "learning = original, PPrecision = int16, PScale = 16, L = 20, X_bale = 20, X_bali = 20");
    List<String> warnings = new ArrayList<>();
    List<Integer> warned = new ArrayList<>();
    experiment.train(5, null, 2, new TrainingListener() {
      @Override
      public void loopCompleted(LoopSummary summary) {
        warned.add(warnings.size());
      }

      @Override
      public void warn(String message) {
        warnings.add(message);
      }
    });
    assertThat(warned).first().isEqualTo(0);
    assertThat(warnings).last().asString()
        .matches("loop 5: numbers of the covariance P exceeded the range of int16 \\d+ times?, because P is rounded too coarsely; .*");
    assertThat(warnings).extracting(warning -> warning.split(":")[0]).doesNotHaveDuplicates();
  }

  @Test
  void shouldContinueFromAnOlderCheckpointIfRestoredWeightsHaveAnotherDigest() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    List<Long> expected = SmallExperiment.digests(experiment.train(4, null, 1));
    experiment.train(2, null, 1);
    ExperimentDirectory opened = ExperimentDirectory.open(experiment.file(""));
    LearnedState untrained = NetworkTrainer.whole(Backend.processors(), Experiment.read(opened), 1).state();
    new CheckpointStore(experiment.file(""), opened.loaded().experiment().digest()).save(3, untrained, TaskCorrelations.single(0.5), 7);
    List<String> warnings = new ArrayList<>();
    List<LoopSummary> loops = experiment.train(2, LATEST, 1, new TrainingListener() {
      @Override
      public void warn(String message) {
        warnings.add(message);
      }
    });
    assertThat(SmallExperiment.digests(loops)).isEqualTo(expected.subList(2, 4));
    assertThat(warnings).singleElement().asString()
        .contains("ckpt3.json: the restored weights have the digest ")
        .endsWith(": must be 0000000000000007; the checkpoint of loop 2 is used instead");
  }

  @Test
  void shouldKeepTheLearningCurveAcrossARestore() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    experiment.train(3, null, 1);
    experiment.train(2, LATEST, 1);
    assertThat(LearningCurveFile.read(directory.resolve("e"))).extracting(LoopSummary::loop).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void shouldRefuseParametersThatChangedSinceInit() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    Files.writeString(experiment.file("entrain.conf"), SmallExperiment.PARAMETERS + "penmu = 0.5");
    assertThatThrownBy(() -> experiment.train(1, null, 1)).hasMessageContaining("penmu was 0.01 and is now 0.5");
  }

  @Test
  void shouldAskForInitFirst() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    assertThatThrownBy(() -> experiment.train(1, null, 1)).hasMessageContaining("entrain init");
  }

  @Test
  void shouldRefuseToInitialiseADirectoryWithCheckpoints() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    experiment.train(1, null, 1);
    assertThatThrownBy(experiment::init).hasMessageContaining("holds checkpoints of a training");
  }

  @Test
  void shouldRefuseToInitialiseADirectoryWithCheckpointsOfOtherParameters() throws IOException {
    experiment("e", "").train(1, null, 1);
    SmallExperiment changed = new SmallExperiment(directory.resolve("e"), "wpee = 0.3");
    assertThatThrownBy(changed::init).hasMessageContaining("holds checkpoints of a training (highest loop: 1)");
  }

  @Test
  void shouldWarnBeforeAnEarlierRunIsReplaced() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    experiment.train(2, null, 1);
    assertThat(warningsOfATraining(experiment)).singleElement().asString().contains("highest loop: 2").contains("latest");
  }

  @Test
  void shouldWarnBeforeAnEarlierRunWithDamagedManifestsIsReplaced() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    experiment.train(2, null, 1);
    Files.writeString(experiment.file("ckpt2.json"), "{");
    assertThat(warningsOfATraining(experiment)).singleElement().asString().contains("highest loop: 2");
  }

  private static List<String> warningsOfATraining(SmallExperiment experiment) {
    List<String> warnings = new ArrayList<>();
    experiment.train(
        1,
        null,
        1,
        new TrainingListener() {
          @Override
          public void warn(String message) {
            warnings.add(message);
          }
        });
    return warnings;
  }

  @Test
  void shouldNameNeuronLoopAndStepWhereTrainingDiverges() throws IOException {
    SmallExperiment experiment = experiment("e", "penlambda = 1e-9, penmu = 0");
    assertThatThrownBy(() -> experiment.train(30, null, 2))
        .isInstanceOf(io.entrain.engine.learning.DivergenceException.class)
        .hasMessageMatching("loop \\d+: the error of neuron \\d+ at step \\d+ is .*");
  }

  @Test
  void shouldNeitherInitialiseNorTrainInADirectoryInUse() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    try (RunLock _ = RunLock.forCommand(directory.resolve("e"), warning -> fail(warning))) {
      assertThatThrownBy(experiment::init).isInstanceOf(ConfigException.class).hasMessageContaining("e: is in use by process");
      assertThatThrownBy(() -> experiment.train(1, null, 1)).isInstanceOf(ConfigException.class)
          .hasMessageContaining("e: is in use by process");
    }
  }

  @Test
  @Tag("slow")
  void shouldGiveTheSameTestResultsForAnyNumberOfParallelTrials() throws IOException {
    SmallExperiment experiment = experiment("e", "sig = 0.2");
    experiment.train(2, null, 1);
    LocalExperiment entrain = LocalExperiment.open(directory.resolve("e"));
    TestResults one = entrain.test(new TestOptions(5, new int[] {3, 0, 99}, null, 1), ProgressListener.NONE);
    TestResults three = entrain.test(new TestOptions(5, new int[] {3, 0, 99}, null, 3), ProgressListener.NONE);
    assertThat(three.tasks()).usingRecursiveComparison(wholeArrays()).isEqualTo(one.tasks());
    assertThat(three.correlations()).usingRecursiveComparison(wholeArrays()).isEqualTo(one.correlations());
    assertThat(one.checkpointLoop()).isEqualTo(2);
    assertThat(one.tasks().getFirst().trials().get(0).current(0)).isNotEqualTo(one.tasks().getFirst().trials().get(1).current(0));
    assertThat(experiment.file("test.h5")).exists();
  }

  @Test
  void shouldMeasureInTestsHowWellAllNeuronsFollowTheirTargets() throws IOException {
    SmallExperiment experiment = experiment("e", "K = 0, X_bale = 1.3, X_bali = 1.3, L = 12, penlambda = 0.1, sig = 0.1");
    LocalExperiment entrain = LocalExperiment.open(directory.resolve("e"));
    TestOptions options = new TestOptions(4, new int[] {3}, null, 2);
    TestCorrelations untrained = entrain.test(options, ProgressListener.NONE).correlations().getFirst();
    experiment.train(30, null, 1);
    TestCorrelations trained = entrain.test(options, ProgressListener.NONE).correlations().getFirst();
    TestCorrelations.Summary single = TestCorrelations.Summary.of(trained.singleTrials());
    assertThat(single.neurons()).isEqualTo(100);
    assertThat(single.mean()).isGreaterThan(TestCorrelations.Summary.of(untrained.singleTrials()).mean() + 0.2);
    assertThat(TestCorrelations.Summary.of(trained.meanOfTrials()).mean()).isGreaterThan(single.mean());
  }

  @Test
  void shouldReportParallelTestTrialsInOrder() throws IOException {
    SmallExperiment experiment = new SmallExperiment(directory.resolve("e"), "");
    LocalExperiment entrain = LocalExperiment.open(experiment.file(""));
    entrain.init(new InitOptions(2, null, 1), ProgressListener.NONE);
    List<String> trials = new ArrayList<>();
    entrain.test(
        new TestOptions(3, new int[] {0}, null, 3),
        ProgressListener.NONE,
        new TrainingListener() {
          @Override
          public void trialCompleted(int trial, int task, double seconds) {
            assertThat(seconds).isPositive();
            trials.add(trial + "/" + task);
          }
        });
    assertThat(trials).containsExactly("0/0", "0/1", "1/0", "1/1", "2/0", "2/1");
  }

  @Test
  void shouldTestTheUntrainedNetworkWithAWarning() throws IOException {
    experiment("e", "");
    List<String> warnings = new ArrayList<>();
    TestResults results =
        LocalExperiment.open(directory.resolve("e"))
            .test(
                new TestOptions(1, null, null, 1),
                ProgressListener.NONE,
                new TrainingListener() {
                  @Override
                  public void warn(String message) {
                    warnings.add(message);
                  }
                });
    assertThat(results.checkpointLoop()).isZero();
    assertThat(results.neurons()).hasSize(25);
    assertThat(warnings).singleElement().asString().contains("untrained");
  }

  @Test
  void shouldWriteWhichCurrentATestMeasured() throws IOException {
    experiment("e", "correlation_var = uplastic");
    LocalExperiment.open(directory.resolve("e")).test(new TestOptions(1, null, null, 1), ProgressListener.NONE);
    try (Hdf5File file = Hdf5File.open(directory.resolve("e/test.h5"))) {
      assertThat(file.textAttribute("u_rollave", "variable")).isEqualTo("uplastic");
    }
  }

  /** Each of these files influences what is learned. */
  @ParameterizedTest
  @CsvSource({"X_stim.h5,X_stim", "utarg.h5,utarg", "w0Weights.h5,w0Weights/values", "wpIndexIn.h5,wpIndexIn/values"})
  void shouldRefuseACheckpointIfTheDataHaveChanged(String name, String dataset) throws IOException {
    SmallExperiment experiment = experiment("e", "");
    experiment.train(1, null, 1);
    EditedFile file = new EditedFile(experiment.file(name));
    switch (file.numbers(dataset)) {
      case float[] values -> values[3] += 0.01f;
      case int[] values -> values[3]--;
      default -> throw new IllegalStateException();
    }
    file.save();
    assertThatThrownBy(() -> experiment.train(1, LATEST, 1))
        .isInstanceOf(DataFileException.class)
        .hasMessageStartingWith(experiment.file("ckpt1.json") + ": the checkpoint of loop 1 was trained with other data: since then ")
        .hasMessageContaining(name + " was changed");
    assertThat(experiment.train(1, null, 1)).hasSize(1);
  }

  @Test
  void shouldGiveTheDirectoryAnotherIdentityWhenItIsInitialisedAgain() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    ExperimentIdentity first = ExperimentIdentity.read(directory.resolve("e")).orElseThrow();
    experiment.init();
    assertThat(first.isIn(directory.resolve("e"))).isFalse();
  }

  /** A run can be submitted before its directory is initialised. It belongs to the experiment that is drawn afterwards. */
  @Test
  void shouldKeepTheIdentityThatADirectoryHadBeforeItWasInitialised() throws IOException {
    ExperimentIdentity before = ExperimentIdentity.create(Files.createDirectory(directory.resolve("e")));
    experiment("e", "");
    assertThat(before.isIn(directory.resolve("e"))).isTrue();
  }

  @Test
  void shouldGiveAnExperimentOfAnEarlierReleaseAnIdentityWhenItIsTrained() throws IOException {
    SmallExperiment experiment = experiment("e", "");
    Files.delete(experiment.file(ExperimentIdentity.FILE));
    experiment.train(1, null, 1);
    assertThat(ExperimentIdentity.read(directory.resolve("e"))).isPresent();
  }

  @Test
  void shouldWriteNothingMoreWhenTheDirectoryHoldsAnotherExperiment() throws IOException {
    experiment("e", "");
    Path data = directory.resolve("e");
    TrainingListener replacing = new TrainingListener() {
      @Override
      public void loopCompleted(LoopSummary summary) {
        ExperimentIdentity.create(data);
      }
    };
    TrainOptions options = new TrainOptions(3, 1, false, null, Duration.ofMinutes(5), 2);
    assertThatThrownBy(() -> LocalExperiment.open(data).train(options, 1, replacing)).hasMessageContaining("holds another experiment");
    assertThat(data.resolve("ckpt2.json")).doesNotExist();
    assertThat(data.resolve(LearningCurveFile.HDF5)).doesNotExist();
  }
}
