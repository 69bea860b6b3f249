package io.entrain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TrainingListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EntrainTest {
  private static final String[] SMALL = {
    "seed = 11", "Ncells = 100", "pree = 0.2", "L = 8", "train_duration = 200 ms", "stim_on = 30 ms", "stim_off = 40 ms",
    "u0_skip_time = 50 ms", "penlambda = 0.5"
  };
  private static final int NEURONS = 100;
  private static final int ROWS = 20;

  @TempDir
  static Path folder;

  private static Entrain network;
  private static Weights initial;
  private static Covariance initialCovariance;
  private static LearningCurve curve;

  @BeforeAll
  static void train() {
    network = Entrain.create(folder.resolve("network"), SMALL).withThreads(2);
    network.init(InitOptions.generated().tasks(2));
    initial = network.weights();
    initialCovariance = network.covariance(17);
    curve = network.train(TrainOptions.loops(4).checkpointLoops(2));
  }

  @Test
  void shouldTrainLikeTheEngine() {
    LocalExperiment engine = LocalExperiment.open(Entrain.create(folder.resolve("engine"), SMALL).directory());
    engine.init(new io.entrain.training.initialisation.InitOptions(2, null, 1), (phase, done, total) -> {});
    long[] digests =
        engine.train(TrainOptions.loops(4).resolve(), 1, new TrainingListener() {}).stream().mapToLong(loop -> loop.digest()).toArray();
    assertThat(curve.loops().stream().mapToLong(LearningCurve.Loop::digest).toArray()).isEqualTo(digests);
    assertThat(network.learningCurve()).isEqualTo(curve);
  }

  /** Neuron i receives synapses from the next two neurons; every second neuron is excitatory. */
  @Test
  void shouldCreateListedSynapses() throws IOException {
    Entrain listed = Entrain.create(folder.resolve("listed"), append("plastic_wiring.sign = dale"));
    String rows = IntStream.rangeClosed(1, NEURONS).mapToObj(neuron -> neuron + "," + neuron % 2).collect(Collectors.joining("\n"));
    Files.writeString(listed.directory().resolve("neurons.csv"), "neuron,odd\n" + rows + "\n");
    int[] from = IntStream.range(0, 2 * NEURONS).map(synapse -> (synapse / 2 + synapse % 2 + 1) % NEURONS).toArray();
    int[] to = IntStream.range(0, 2 * NEURONS).map(synapse -> synapse / 2).toArray();
    double[] weights = Arrays.stream(from).mapToDouble(neuron -> neuron % 2 == 0 ? 1.5 : -0.5).toArray();
    listed.init(InitOptions.generated().wiring(from, to, weights).excitatory("odd == 1"));
    assertThat(listed.weights().inputs(17)).containsExactly(18, 19);
    assertThat(listed.weights().onto(17)).containsExactly(1.5, -0.5);
    assertThatThrownBy(() -> InitOptions.generated().wiring(from, new int[3])).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("wiring: 200 presynaptic neurons, 3 postsynaptic");
  }

  @Test
  void shouldGiveTheWeightsOfEachCheckpoint() {
    Weights last = network.weights();
    assertThat(List.of(initial.loop(), network.weights("2").loop(), last.loop())).containsExactly(0, 2, 4);
    assertThat(last.neurons()).isEqualTo(NEURONS);
    assertThat(last.inputs(17)).isEqualTo(initial.inputs(17)).hasSize(16);
    assertThat(last.onto(17)).hasSize(16).isNotEqualTo(initial.onto(17)).isNotEqualTo(network.weights("2").onto(17));
  }

  @Test
  void shouldGiveTheCovarianceOfANeuron() {
    Covariance trained = network.covariance(17);
    assertThat(trained.inputs()).isEqualTo(initial.inputs(17));
    assertThat(trace(trained)).isPositive().isLessThan(trace(initialCovariance));
    assertThat(trained.get(2, 5)).isNotZero().isEqualTo(trained.get(5, 2)).isEqualTo(trained.toArray()[2][5]);
    assertThatThrownBy(() -> network.history(17)).isInstanceOf(ConfigException.class).hasMessageContaining("PCompute = small");
  }

  @Test
  void shouldGiveTheHistoryOfANeuronWithoutCovariance() {
    Entrain small = Entrain.create(folder.resolve("small"), append("PCompute = small", "PHistory = 30 ms"));
    small.init();
    small.train(TrainOptions.loops(2));
    TraceHistory history = small.history(99);
    assertThat(history.updates()).isEqualTo(3);
    assertThat(history.update(2)).hasSameSizeAs(history.inputs()).isNotEqualTo(history.update(0));
    assertThatThrownBy(() -> small.covariance(99)).isInstanceOf(ConfigException.class).hasMessageContaining("PCompute = small");
  }

  @Test
  void shouldGiveSpikesAndRatesOfTestedNeurons() {
    TestTrials trials = network.test(TestOptions.trials(3).neurons(5, 40)).task(1);
    int spikes = IntStream.range(0, 3).map(trial -> trials.spikes(trial, 40).length).sum();
    int trained =
        IntStream.range(0, 3).map(trial -> (int) Arrays.stream(trials.spikes(trial, 40)).filter(time -> time > 40).count()).sum();
    assertThat(spikes).isGreaterThanOrEqualTo(trained).isPositive();
    assertThat(Arrays.stream(trials.psth(40)).sum() * 0.01 * 3).isCloseTo(trained, within(1e-9));
    assertThat(trials.timesMs()).hasSize(ROWS).endsWith(200);
    assertThat(trials.target(40)).containsExactly(rounded(network.targets().current(1, 40)));
    assertThat(network.lastTest().task(1).current(2, 5)).isEqualTo(trials.current(2, 5));
    assertThatThrownBy(() -> trials.psth(6)).hasMessage("neuron 6: was not recorded; recorded were [5, 40]");
  }

  @Test
  void shouldReportProgress() {
    List<Integer> loops = new ArrayList<>();
    List<String> notices = new ArrayList<>();
    Progress progress = new Progress() {
      @Override
      public void loopCompleted(LearningCurve.Loop loop) {
        loops.add(loop.number());
      }

      @Override
      public void notice(String message) {
        notices.add(message);
      }

      @Override
      public boolean stopRequested() {
        return loops.size() == 2;
      }
    };
    Entrain observed = Entrain.create(folder.resolve("observed"), SMALL).withProgress(progress);
    observed.init();
    assertThat(observed.train(TrainOptions.loops(5)).loops()).hasSize(2);
    assertThat(loops).containsExactly(1, 2);
    observed.train(TrainOptions.loops(1));
    Path earlier = folder.resolve("observed/earlier-1");
    assertThat(notices).anyMatch(notice -> notice.contains("(highest loop: 2) are now in " + earlier));
    assertThat(earlier).isDirectoryContaining("glob:**/ckpt2.json").isDirectoryContaining("glob:**/learning-curve.csv");
  }

  @Test
  void shouldFinishTheLoopAndSaveACheckpointIfItIsInterrupted() {
    Thread caller = Thread.currentThread();
    Entrain interrupted = Entrain.create(folder.resolve("interrupted"), SMALL).withProgress(new Progress() {
      @Override
      public void loopCompleted(LearningCurve.Loop loop) {
        if (loop.number() == 2) {
          caller.interrupt();
        }
      }
    });
    interrupted.init();
    int loops = interrupted.train(TrainOptions.loops(100_000).checkpointEvery(Duration.ofHours(1))).loops().size();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(loops).isBetween(2, 99_999);
    assertThat(interrupted.weights().loop()).isEqualTo(loops);
  }

  @Test
  void shouldShowParameters() {
    assertThat(List.of(network.parameter("dt"), network.parameter("Ncells"))).containsExactly("0.1 ms", "100");
    assertThatThrownBy(() -> network.parameter("Ncell")).hasMessageContaining("Ncell: there is no such parameter");
    assertThatThrownBy(() -> Entrain.create(network.directory())).hasMessageContaining("exists already");
  }

  private static double trace(Covariance covariance) {
    return IntStream.range(0, covariance.size()).mapToDouble(input -> covariance.get(input, input)).sum();
  }

  private static double[] rounded(double[] values) {
    return Arrays.stream(values).map(value -> (float) value).toArray();
  }

  private static String[] append(String... more) {
    String[] all = Arrays.copyOf(SMALL, SMALL.length + more.length);
    System.arraycopy(more, 0, all, SMALL.length, more.length);
    return all;
  }
}
