package io.entrain.job.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static picocli.CommandLine.populateCommand;

import io.entrain.Entrain;
import io.entrain.Progress;
import io.entrain.TaskOptions;
import io.entrain.TaskResult;
import io.entrain.TrainOptions;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.fit.teacher.Teacher;
import io.entrain.job.AnalyseJob;
import io.entrain.job.ExportJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.Warning;
import io.entrain.job.sweep.SweepJob;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.TrialArray;
import io.entrain.request.AnalyseRequest;
import io.entrain.request.ExportRequest;
import io.entrain.request.SweepRequest;
import io.entrain.training.checkpoint.CheckpointLocation;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TaskTrials;
import io.entrain.training.verify.CopiedComparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The network must report the sign of a pulse after 600 ms, when its synapses have forgotten it. */
class TrainTaskJobIT {
  private static final int TRIALS = 100;
  private static final int STEPS = 40;
  private static final JobContext CONTEXT = JobContext.local(1, JobListener.NONE);

  @TempDir
  static Path shared;
  private static TaskResult trained;

  @TempDir
  Path folder;

  private static float[][][] inputs(int steps) {
    float[][][] inputs = new float[TRIALS][steps][1];
    IntStream.range(0, TRIALS).forEach(trial -> inputs[trial][2][0] = inputs[trial][3][0] = trial % 2 == 0 ? 1 : -1);
    return inputs;
  }

  private static float[][][] wanted() {
    float[][][] wanted = new float[TRIALS][STEPS][1];
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int step = 0; step < STEPS; step++) {
        wanted[trial][step][0] = step < 34 ? Float.NaN : trial % 2 == 0 ? 40 : -40;
      }
    }
    return wanted;
  }

  private static TaskOptions tiny() {
    return TaskOptions.defaults().stepMs(20).neurons(64).batches(5).heldOut(4).threads(1);
  }

  private static TaskOptions sufficient() {
    return tiny().neurons(130).batches(150).heldOut(30).seed(1).dale();
  }

  private static TaskResult train(Path directory, TaskOptions options) {
    return Entrain.trainTask(directory, inputs(STEPS), wanted(), options);
  }

  @BeforeAll
  static void trainOne() {
    trained = train(shared, sufficient());
  }

  @Test
  void shouldSolveWhatANetworkWithoutRecurrenceCannot() {
    assertThat(trained.score().accuracy()).isEqualTo(1);
    assertThat(trained.score().r2()).isGreaterThan(0.9);
    assertThat(trained.score().rateHz()).isBetween(5.0, 25.0);
    assertThat(trained.control().r2()).isLessThan(0.3);
    assertThat(trained.warnings()).isEmpty();
  }

  @Test
  void shouldStoreWeightsThatObeyDalesLaw() {
    Experiment stored = Experiment.read(ExperimentDirectory.open(shared));
    SynapseTable synapses = stored.model().plasticSynapses();
    assertThat(stored.config().population().excitatory()).isEqualTo(98);
    for (int synapse = 0; synapse < synapses.synapses(); synapse++) {
      int source = synapses.partners()[synapse];
      if (source < 130) {
        double sign = stored.config().population().isExcitatory(source) ? 1 : -1;
        assertThat(Math.min(0, sign * synapses.weights().get(synapse))).isCloseTo(0, within(0.0));
      }
    }
  }

  @Test
  void shouldReturnTheStoredResultAndReplaceNoNetwork() throws IOException {
    var written = Files.getLastModifiedTime(shared.resolve("wpWeightIn.h5"));
    assertThat(train(shared, sufficient()).score()).isEqualTo(trained.score());
    assertThatThrownBy(() -> train(shared, sufficient().seed(2).batches(7))).hasMessageContaining("differs in `seed`, `batches`,");
    float[][][] others = wanted();
    others[0][STEPS - 1][0] = Float.NaN;
    assertThatThrownBy(() -> Entrain.trainTask(shared, inputs(STEPS), others, sufficient())).hasMessageContaining("differs in `outputs`,");
    assertThat(Files.getLastModifiedTime(shared.resolve("wpWeightIn.h5"))).isEqualTo(written);

    Entrain.create(folder, "Ncells = 100");
    assertThatThrownBy(() -> train(folder, tiny())).hasMessageContaining("has the parameters of another network");
  }

  @Test
  void shouldRefuseLeastSquares() {
    assertThatThrownBy(() -> trained.network().train(TrainOptions.loops(1))).hasMessageContaining("least squares would destroy them");
    assertThatThrownBy(() -> trained.network().init()).hasMessageContaining("has learned a task");
    SweepRequest sweep = populateCommand(new SweepRequest(), shared.toString(), "--seeds=2", "-n=1");
    assertThatThrownBy(() -> SweepJob.run(sweep, CONTEXT)).hasMessageContaining("has learned a task");
  }

  @Test
  void shouldHaveTheSameBitsAfterAnInterruptionAndOnOtherThreads() {
    Path interrupted = folder.resolve("interrupted");
    AtomicBoolean begun = new AtomicBoolean();
    Progress cancelling = new Progress() {
      @Override
      public void advanced(String phase, long done, long total) {
        begun.compareAndSet(false, phase.equals(Teacher.PHASE) && done > 0);
      }

      @Override
      public boolean cancelRequested() {
        return begun.get();
      }
    };
    assertThatThrownBy(() -> train(interrupted, tiny().progress(cancelling))).isInstanceOf(CancellationException.class);
    assertThat(interrupted.resolve("wpWeightIn.h5")).doesNotExist();
    long drawn = ConfigLoader.load(interrupted).experiment().seed();

    train(interrupted, tiny());
    train(folder.resolve("whole"), tiny().seed(drawn).threads(3));
    for (String name : new String[] {"wpWeightIn.h5", "readout.h5", "outputs.h5", "task.h5", "task.json"}) {
      assertThat(interrupted.resolve(name)).hasSameBinaryContentAs(folder.resolve("whole").resolve(name));
    }
  }

  @Test
  void shouldNotLearnFromHeldOutTrials() {
    float[][][] others = wanted();
    others[7][STEPS - 1][0] = -1000;
    train(folder.resolve("first"), tiny().heldOut(0).seed(1));
    TaskOptions options = TaskOptions.defaults().stepMs(20).neurons(64).batches(5).threads(1).seed(1).heldOutTrials(7, 8);
    train(folder.resolve("second"), options);
    Entrain.trainTask(folder.resolve("third"), inputs(STEPS), others, options);
    assertThat(differences("second", "third")).isEmpty();
    assertThat(differences("second", "first")).containsExactly("weights: they differ", "readouts: they differ");
  }

  private List<String> differences(String first, String second) {
    return CopiedComparison.differences(location(first), location(second)).orElseThrow();
  }

  private CheckpointLocation location(String name) {
    return CheckpointLocation.parse(folder.resolve(name).toString()).orElseThrow();
  }

  @Test
  void shouldWarnIfTheTaskIsNotLearned() {
    TaskResult withoutPulses = Entrain.trainTask(folder, new float[TRIALS][STEPS][1], wanted(), tiny().seed(1).heldOut(20));
    assertThat(withoutPulses.warnings()).extracting(Warning::kind).containsExactly(Warning.Kind.UNSOLVED_TASK);
  }

  private void assertRefused(float[][][] inputs, float[][][] wanted, TaskOptions options, String message) {
    Path directory = folder.resolve("refused");
    assertThatThrownBy(() -> Entrain.trainTask(directory, inputs, wanted, options)).isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
    assertThat(directory).doesNotExist();
  }

  @Test
  void shouldRefuseArraysThatAreNoTask() {
    float[][][] unasked = wanted();
    Arrays.stream(unasked).flatMap(Arrays::stream).forEach(row -> row[0] = Float.NaN);
    assertRefused(inputs(STEPS), unasked, tiny(), "`outputs`: all values are NaN");
    assertRefused(inputs(STEPS), new float[TRIALS][STEPS][1], tiny(), "nothing to learn");
    assertRefused(unasked, wanted(), tiny(), "`inputs`: has NaN in trial 1, step 1, channel 1");
    float[][][] infinite = inputs(STEPS);
    infinite[4][6][0] = Float.POSITIVE_INFINITY;
    assertRefused(infinite, wanted(), tiny(), "`inputs`: has Infinity in trial 5, step 7, channel 1");
    assertRefused(inputs(STEPS), infinite, tiny(), "`outputs`: has Infinity in trial 5, step 7, channel 1");
    assertRefused(inputs(STEPS + 1), wanted(), tiny(), "100 trials x 41 steps x 1 channels, but `outputs` has 100 trials x 40 steps");
    assertRefused(inputs(STEPS), wanted(), tiny().stepMs(12), "`step` 12.0 ms: must be a multiple of 5 ms");
    assertRefused(inputs(STEPS), wanted(), tiny().heldOut(TRIALS), "must be below the number of trials");
    assertRefused(inputs(STEPS), wanted(), tiny().inputNames("a", "b"), "`input_names`: must be 1 different names");
  }

  @Test
  void shouldTakeLongerInputsButNoneOfAnotherSize() {
    Experiment stored = Experiment.read(ExperimentDirectory.open(shared));
    Experiment longer = TaskTrials.withInputs(stored, TrialArray.of("inputs", inputs(3 * STEPS)));
    assertThat(longer.config().time().trainDurationMs()).isEqualTo(2400);
    assertThat(longer.tasks().getFirst().feedForwardRates().get(2, 0)).isEqualTo(500);
    float[][][] strong = inputs(STEPS);
    strong[0][0][0] = 100;
    assertThatThrownBy(() -> TaskTrials.withInputs(stored, TrialArray.of("inputs", strong))).hasMessageContaining("is its unit the same?");
  }

  @Test
  void shouldAnalyseTheNetworkAndExportItsReadout() {
    AnalyseRequest analyse = populateCommand(new AnalyseRequest(), shared.toString(), "--ntrials=2");
    assertThat(AnalyseJob.run(analyse, CONTEXT).networks().getFirst().document().answer()).contains("teacher");
    ExportRequest export = populateCommand(new ExportRequest(), shared.toString(), "--to=npz", "--into=" + folder);
    ExportJob.run(export, CONTEXT);
    assertThat(ExportJob.run(export, CONTEXT).files()).contains(folder.resolve("readout.npz"), folder.resolve("outputs.py"));
  }
}
