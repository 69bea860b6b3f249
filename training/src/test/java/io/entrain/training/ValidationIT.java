package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials without learning between the loops, and what follows from their results. */
@Tag("slow")
class ValidationIT {
  private static final ValidationInterval EVERY_SECOND = new ValidationInterval(2, 3);

  @TempDir
  Path directory;

  private static TrainOptions options(int loops, RestorePoint from, ValidationInterval validation, Patience patience) {
    return new TrainOptions(loops, 1, true, from, Duration.ofHours(1), 0, validation, patience);
  }

  private static List<LoopSummary> train(LocalExperiment network, TrainOptions options, int threads) {
    return network.train(options, threads, new TrainingListener() {});
  }

  private LocalExperiment network(String more, int tasks) throws IOException {
    LocalExperiment network = LocalExperiment.open(new SmallExperiment(directory, more).file(""));
    network.init(new InitOptions(tasks, null, 1), ProgressListener.NONE);
    return network;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sig = 0.3", "LX = 5, wpX = 2, synaptic_delay = 0.3 ms", "PCompute = small", "PPrecision = int16, PScale = 8192",
        "plastic_wiring.plugin = io.entrain.network.SharedPlasticWiring"
      })
  void shouldNotChangeWhatIsLearned(String more) throws IOException {
    LocalExperiment network = network(more, 2);
    List<Long> expected = SmallExperiment.digests(train(network, options(5, null, null, null), 1));
    List<LoopSummary> one = train(network, options(5, null, EVERY_SECOND, null), 1);
    List<LoopSummary> three = train(network, options(5, null, EVERY_SECOND, null), 3);
    assertThat(SmallExperiment.digests(one)).isEqualTo(expected);
    assertThat(SmallExperiment.digests(three)).isEqualTo(expected);
    assertThat(one).extracting(loop -> loop.validation() != null).containsExactly(false, true, false, true, false);
    assertThat(three).extracting(LoopSummary::validation).isEqualTo(one.stream().map(LoopSummary::validation).toList());
  }

  @Test
  void shouldAgreeWithATestOfTheSameCheckpoint() throws IOException {
    LocalExperiment network = network("K = 0, X_bale = 1.3, X_bali = 1.3, L = 12, penlambda = 0.1, sig = 0.1", 1);
    LoopSummary last = train(network, options(20, null, new ValidationInterval(20, 12), null), 2).getLast();
    TestResults test = network.test(new TestOptions(12, null, null, 2), ProgressListener.NONE);
    TestCorrelations.Summary single = TestCorrelations.Summary.of(test.correlations().getFirst().singleTrials());
    TestCorrelations.Summary mean = TestCorrelations.Summary.of(test.correlations().getFirst().meanOfTrials());
    assertThat(last.validation().singleTrials().mean()).isCloseTo(single.mean(), Offset.offset(0.03));
    assertThat(last.validation().singleTrials().median()).isCloseTo(single.median(), Offset.offset(0.05));
    assertThat(last.validation().meanOfTrials().mean()).isCloseTo(mean.mean(), Offset.offset(0.03));
    double explained = test.correlations().getFirst().explained().orElseThrow().share();
    assertThat(last.validation().explained().mean()).isCloseTo(explained, Offset.offset(0.05)).isPositive();
  }

  @Test
  void shouldKeepTheCheckpointThatIsBestWithoutLearning() throws IOException {
    LocalExperiment network = network("sig = 0.2", 1);
    List<LoopSummary> loops = new ArrayList<>(train(network, options(6, null, EVERY_SECOND, null), 1));
    loops.addAll(train(network, options(6, new RestorePoint.Latest(), EVERY_SECOND, null), 1));
    LoopSummary best =
        loops.stream()
            .filter(loop -> loop.validation() != null)
            .max(Comparator.comparingDouble(loop -> loop.validatedScore(EVERY_SECOND.trials())))
            .orElseThrow();
    CheckpointStore store = new CheckpointStore(directory, network.config().digest());
    assertThat(store.best(warning -> {
      throw new AssertionError(warning);
    }).orElseThrow().loop()).isEqualTo(best.loop());
  }

  @Test
  void shouldEndAfterTheSameLoopIfTrainingWasInterrupted() throws IOException {
    LocalExperiment network = network("sig = 0.2, learning = original", 1);
    Patience patience = new Patience(2, 0);
    List<String> why = new ArrayList<>();
    TrainingListener listener = new TrainingListener() {
      @Override
      public void stoppedEarly(String reason) {
        why.add(reason);
      }
    };
    List<LoopSummary> whole = network.train(options(200, null, EVERY_SECOND, patience), 1, listener);
    int last = whole.getLast().loop();
    assertThat(last).isLessThan(200);
    assertThat(why).containsExactly("training ends after loop %d: no gain since loop %d".formatted(last, last - 2));
    train(network, options(last - 1, null, EVERY_SECOND, patience), 1);
    List<LoopSummary> rest = network.train(options(200, new RestorePoint.Latest(), EVERY_SECOND, patience), 1, listener);
    assertThat(rest.getLast().loop()).isEqualTo(last);
    assertThat(rest.getLast().digest()).isEqualTo(whole.getLast().digest());
  }
}
