package io.entrain;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.initialisation.InitOptions;
import io.entrain.metrics.TestResults;
import io.entrain.training.LoopSummary;
import io.entrain.training.TestOptions;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that programs and plugins for earlier releases contain. */
@SuppressWarnings("deprecation")
class EarlierCallsTest {
  @TempDir
  Path folder;

  private Entrain create() {
    return Entrain.create(
        folder.resolve("data"), "seed = 1, Ncells = 24, K = 4, L = 3, X_bale = 1.2, X_bali = 1.1, penlambda = 0.4",
        "dt = 0.5 ms, refrac = 0.5 ms, stim_on = 10 ms, stim_off = 20 ms, train_duration = 100 ms, u0_skip_time = 10 ms");
  }

  @Test
  void shouldInitialiseTrainAndTest() {
    Entrain entrain = create();
    assertThat(entrain.init(new InitOptions(0, null, 1), (phase, done, total) -> {}).remarks()).isNotNull();
    TrainOptions options = new TrainOptions(2, 1, false, null, 1, TrainOptions.DEFAULT_CHECKPOINT_EVERY, 0);
    List<LoopSummary> loops = entrain.train(options, new TrainingListener() {});
    assertThat(loops).hasSize(2);
    TestResults results = entrain.test(new TestOptions(2, new int[] {0, 1}, null, 1), (phase, done, total) -> {});
    assertThat(results.trials()).isEqualTo(2);
    assertThat(options.checkpointEvery()).isEqualTo(Duration.ofMinutes(5));
  }

  @Test
  void shouldGiveTheCorrelationInTrialsWithoutLearning() throws IOException {
    Entrain entrain = create();
    entrain.init();
    double given = entrain.train(io.entrain.TrainOptions.loops(2).validate(2, 2)).loops().getLast().validatedCorrelation();
    List<String> curve = Files.readAllLines(folder.resolve("data/learning-curve.csv"));
    int column = List.of(curve.getFirst().split(",")).indexOf("validation_trial");
    assertThat(given).isEqualTo(Double.parseDouble(curve.getLast().split(",")[column]));
  }

  @Test
  void shouldReadParameters() {
    ExperimentConfig experiment = create().config();
    assertThat(experiment.synapses().externalBale()).isEqualTo(1.2);
    assertThat(experiment.cell()).isEqualTo(experiment.dynamics().cell());
    assertThat(experiment.noise()).isEqualTo(experiment.dynamics().noise());
    assertThat(experiment.learning().penlambda()).isEqualTo(0.4);
    assertThat(experiment.targets().number("period")).isEqualTo(1000);
    assertThat(List.of(experiment.stimulus(), experiment.staticWiring(), experiment.plasticWiring())).doesNotHaveDuplicates();
    assertThat(experiment.u0Neurons()).isEqualTo(24);
    assertThat(experiment.exampleNeurons()).isEqualTo(24);
  }

  @Test
  void shouldCountSteps() {
    TimeConfig time = create().config().time();
    assertThat(List.of(time.stimOn(), time.stimOff(), time.learnEvery(), time.halfWindow(), time.initialSkip(), time.delay()))
        .containsExactly(20, 40, 20, 100, 20, 1);
  }
}
