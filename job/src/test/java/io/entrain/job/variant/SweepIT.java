package io.entrain.job.variant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.Entrain;
import io.entrain.SweepEntry;
import io.entrain.SweepOptions;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.sweep.SweepJob;
import io.entrain.job.variant.NetworkResult.State;
import io.entrain.request.InitSources;
import io.entrain.request.SweepRequest;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.TestOptions;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.TargetDivision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SweepIT {
  private static final Provenance GENERATED = Provenance.of(new InitSources(), null, null);
  private static final SweepListener SILENT = new SweepListener() {};

  @TempDir
  Path temporary;
  private Path data;

  @BeforeEach
  void write() throws IOException {
    data = temporary.resolve("data");
    new SmallExperiment(data, "");
  }

  private static List<Combination> combinations(int seeds, String... values) {
    Stream<SweptParameter> swept = Stream.of(values).map(text -> SweptParameter.parse(text, "--set"));
    return Combination.of(Stream.concat(swept, Stream.of(SweptParameter.seeds(seeds))).toList());
  }

  private record LocalSteps() implements SweepSteps {
    @Override
    public void initialise(Path network, GivenSettings settings) {
      LocalExperiment.init(
          network, new InitOptions(0, null, 1).with(settings), TargetDivision.NONE, ProgressListener.NONE,
          ProvenanceFile.writer(GENERATED, network));
    }

    @Override
    public void train(Path network, int lastLoop, TrainingListener listener) {
      LocalExperiment.open(network).train(TrainOptions.ofLoops(lastLoop), true, 1, listener);
    }

    @Override
    public void test(Path network, int trials) {
      LocalExperiment.open(network).test(new TestOptions(trials, null, new RestorePoint.Latest(), 1), ProgressListener.NONE);
    }

    @Override
    public String outOfMemory(long estimatedBytes) {
      return "out of memory";
    }
  }

  private static Sweep sweep(Path directory, List<Combination> combinations, int loops, SweepListener listener) {
    Sweep.Options options = new Sweep.Options(loops, 4, 2, new LocalSteps());
    return new Sweep(directory, SweepFolder.open(directory, GENERATED), combinations, options, listener);
  }

  private static List<NetworkResult> run(Path directory, int seeds, String... values) {
    return sweep(directory, combinations(seeds, values), 3, SILENT).run();
  }

  private static List<Object> measures(List<NetworkResult> results) {
    return results.stream()
        .<Object>map(result -> List.of(result.state(), result.loops(), result.rateHz(), result.correlation(), result.explained())).toList();
  }

  @Test
  void shouldTrainEachNetworkAsIfItWereAlone() throws IOException {
    List<NetworkResult> results = run(data, 2, "L = 6");
    Path alone = temporary.resolve("alone");
    SmallExperiment same = new SmallExperiment(alone, "L = 6, seed = 2");
    long digest = same.init().train(3, null, 2).getLast().digest();
    assertThat(results).extracting(NetworkResult::state).containsOnly(State.COMPLETE);
    assertThat(SmallExperiment.digests(io.entrain.training.LearningCurveFile.read(results.get(1).directory()))).endsWith(digest);
  }

  @Test
  void shouldContinueAfterAnInterruptionWithTheSameResults() throws IOException {
    AtomicInteger loops = new AtomicInteger();
    SweepListener interrupting = new SweepListener() {
      @Override
      public void loopCompleted() {
        loops.incrementAndGet();
      }

      @Override
      public boolean stopRequested() {
        return loops.get() >= 4;
      }
    };
    List<NetworkResult> interrupted = sweep(data, combinations(3), 3, interrupting).run();
    assertThat(interrupted).extracting(NetworkResult::state).contains(State.STOPPED);
    Path undisturbed = temporary.resolve("undisturbed");
    new SmallExperiment(undisturbed, "");
    assertThat(measures(run(data, 3))).isEqualTo(measures(run(undisturbed, 3)));
  }

  @Test
  void shouldGoOnIfANetworkFails() throws IOException {
    SweepFolder.open(data, GENERATED).create();
    Files.writeString(data.resolve("sweep").resolve("seed=1"), "a file in the place of the directory");
    List<NetworkResult> results = run(data, 3);
    assertThat(results).extracting(NetworkResult::state).containsExactly(State.FAILED, State.COMPLETE, State.COMPLETE);
    assertThat(results.getFirst().reason()).contains("seed=1");
  }

  @Test
  void shouldReuseNetworksOfAnEarlierSweep() {
    run(data, 1, "L = 6");
    assertThat(sweep(data, combinations(2, "L = 6, 7"), 3, SILENT).complete()).extracting(Combination::name).containsExactly("L=6,seed=1");
  }

  @Test
  void shouldRefuseInvalidValuesBeforeItStarts() {
    assertThatThrownBy(() -> run(data, 1, "wid = 50 ms, 5 Hz")).isInstanceOf(ConfigException.class).hasMessageContaining("wid = 5 Hz")
        .hasMessageEndingWith("(--set)");
    assertThat(data.resolve("sweep")).doesNotExist();
  }

  @Test
  void shouldNotMixNetworksWithOtherParameters() throws IOException {
    run(data, 1);
    new SmallExperiment(data, "wid = 60 ms");
    assertThatThrownBy(() -> run(data, 2)).isInstanceOf(ConfigException.class).hasMessageContaining("wid was 50 ms and is now 60 ms");
  }

  @Test
  void shouldNotCompareNetworksThatWereTrainedForLonger() {
    run(data, 1);
    assertThatThrownBy(() -> sweep(data, combinations(1), 2, SILENT)).isInstanceOf(ConfigException.class)
        .hasMessageContaining("was trained for 3 loops already");
  }

  @Test
  void shouldCopyTheFilesThatParametersName() throws IOException {
    Files.createDirectories(data.resolve("plugins"));
    Files.writeString(data.resolve("plugins/Zero.java"), ZERO);
    new SmallExperiment(data, "targets.plugin = plugins/Zero.java");
    Path network = run(data, 1).getFirst().directory();
    assertThat(network.resolve("plugins/Zero.java")).exists();
    assertThat(LocalExperiment.open(network).config().generators().targets().plugin()).startsWith(network.toAbsolutePath().toString());
  }

  @Test
  void shouldUseTheTrainerOfItsContext() {
    List<Path> trained = new ArrayList<>();
    JobContext.Trainer trainer = (request, backend, threads, listener) -> {
      trained.add(request.directory());
      return JobContext.Trainer.LOCAL.train(request, backend, threads, listener);
    };
    SweepRequest request = populateCommand(new SweepRequest(), data.toString(), "--seeds=2", "-n=2", "--ntrials=2");
    SweepJob.run(request, new JobContext(1, null, trainer, JobListener.NONE));
    assertThat(trained).containsExactly(data.resolve("sweep/seed=1"), data.resolve("sweep/seed=2"));
  }

  @Test
  void shouldBeACallOfTheJavaApi() {
    List<SweepEntry> entries = Entrain.open(data).sweep(SweepOptions.loops(2).trials(2).values("L", "6", "7"));
    assertThat(entries).extracting(entry -> entry.settings().get("L")).containsExactly("6", "7");
    assertThat(entries).allMatch(entry -> entry.problem().isEmpty() && Double.isFinite(entry.explained()));
  }

  private static final String ZERO =
      """
      import io.entrain.config.ExperimentConfig;
      import io.entrain.config.PluginConfig;
      import io.entrain.input.TargetCurrents;
      import io.entrain.network.InitialActivity;

      public final class Zero implements TargetCurrents {
        public Zero(ExperimentConfig config, PluginConfig plugin, InitialActivity activity) {}

        @Override
        public void draw(int task, int neuron, double[] rows) {
          for (int row = 0; row < rows.length; row++) {
            rows[row] = Math.sin(0.2 * row + neuron);
          }
        }
      }
      """;
}
