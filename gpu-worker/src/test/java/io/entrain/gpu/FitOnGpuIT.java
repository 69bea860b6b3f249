package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.LearningCurve;
import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.supervisor.ActorTrainer;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.fit.RecordedNetwork;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.gpu.ptx.Work;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitJob;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.request.TestRequest;
import io.entrain.training.FewTrials;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fits that ask for GPUs as {@code entrain fit --gpu} does. */
@ExtendWith(FewTrials.class)
class FitOnGpuIT {
  private static final int UNITS = 6;
  private static final int TRIALS = 300;
  private static final int DURATION_MS = 160;
  private static final double TAU_MS = 10;
  /** Short trials with few time steps, because the interpreter is slow. */
  private static final FitSpec SPEC = new FitSpec().withFold(1).withLoops(2).withSeed(7L)
      .withSettings(List.of("dt = 1 ms", "stim_on = 0 ms", "stim_off = 10 ms", "u0_skip_time = 10 ms"));

  /** The bounds include the creation of the network and its checkpoint. */
  private static final double MAX_WAITS_PER_STEP = 0.04;

  private static final double MAX_COPIES_PER_STEP = 0.15;

  private final InterpretedGpus gpus = new InterpretedGpus(1 << 30);

  @TempDir
  Path folder;

  /** A converted recording in which each unit responds to a cue and excites the next one. */
  private Path recording(int units, ConvertOptions options) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,cue,light\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int trial = 0; trial < TRIALS; trial++) {
      trials.append(trial + "," + (trial + 0.16) + "," + (trial + 0.01) + "," + trial % 2 + "\n");
      double[] traces = new double[units];
      for (int ms = 0; ms < DURATION_MS; ms++) {
        for (int unit = 0; unit < units; unit++) {
          traces[unit] *= 1 - 1 / TAU_MS;
          if (random.nextDouble() < (Math.abs(ms - 30 - 8 * unit) < 20 ? 0.03 : 0.01) + 0.6 * traces[unit]) {
            spikes.append(unit + "," + (trial + (ms + 0.5) / 1000) + "\n");
            traces[(unit + 1) % units] += 1 / TAU_MS;
          }
        }
      }
    }
    options.trials(Files.writeString(folder.resolve("trials.csv"), trials)).window(0, 0.16).folds(3);
    return Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), options).file();
  }

  private JobContext withGpus(JobListener listener) {
    JobContext.Trainer actors = (request, backend, threads, events) -> ActorTrainer
        .train(request.directory(), new RunOptions(request.options(), 0, request.until()), backend, threads, 1, events);
    return new JobContext(1, 0, actors, listener).restrictedTo(gpus.backend());
  }

  private static List<Long> digests(Path directory) {
    return Entrain.open(directory).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  private static PerturbRequest silence(Path network) {
    return populateCommand(new PerturbRequest(), network.toString(), "--silence=50%", "-n=2");
  }

  private static byte[] perturbed(Path network, JobContext context) throws IOException {
    return Files.readAllBytes(PerturbJob.run(silence(network), context).effects().getFirst().files().getFirst());
  }

  /** A job of four trials, and its result. */
  private interface FourTrials {
    Object run(JobContext context) throws IOException;
  }

  @Test
  void shouldRarelyWaitOrCopyForAFittedNetwork() throws IOException {
    Path network = folder.resolve("network");
    FitSpec spec = SPEC.withSettings(List.of("stim_on = 0 ms", "stim_off = 60 ms", "u0_skip_time = 10 ms"));
    FitJob.run(FitRequest.of(network, recording(20, ConvertOptions.defaults()), spec), JobContext.local(1, JobListener.NONE));
    ExperimentConfig config = ConfigLoader.load(network).experiment();
    assertThat(config.population().feedForward()).isPositive();
    int steps = 4 * config.time().steps();

    TestRequest test = TestRequest.of(network, 4);
    assertFewCalls("test", steps, context -> Files.readAllBytes(TestJob.run(test, context).files().getFirst()));
    assertFewCalls("perturb", steps, context -> perturbed(network, context));
    TrainJob.Request train = new TrainJob.Request(network, TrainOptions.ofLoops(4), false);
    assertFewCalls("train", steps, context -> TrainJob.run(train, context).loops().stream().map(LoopSummary::digest).toList());
  }

  private static void assertFewCalls(String name, int steps, FourTrials job) throws IOException {
    Object expected = job.run(JobContext.local(1, JobListener.NONE));
    for (int count = 1; count <= 2; count++) {
      InterpretedGpus machine = new InterpretedGpus(1 << 30, 1 << 30);
      JobContext context = new JobContext(2, count, JobContext.Trainer.LOCAL, JobListener.NONE).restrictedTo(machine.backend());
      assertThat(job.run(context)).as("%s on %d GPUs", name, count).isEqualTo(expected);
      for (int number = 0; number < count; number++) {
        PtxDriver driver = machine.driver(number);
        String place = "%s on GPU %d of %d".formatted(name, number, count);
        String simulating = name.equals("train") ? "steps_lif" : "trials_lif";
        assertThat(driver.work().keySet()).as(place).anyMatch(kernel -> kernel.startsWith(simulating)).doesNotContain("gain_f32");
        assertThat((double) driver.waits() / steps).as("waits of " + place).isPositive().isLessThan(MAX_WAITS_PER_STEP);
        assertThat((double) driver.copies() / steps).as("copies of " + place).isLessThan(MAX_COPIES_PER_STEP);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void shouldFitAndPerturbOnTheGpuWithTheBitsOfProcessors(boolean variability) throws IOException {
    FitSpec spec = SPEC.withVariability(variability);
    Path recording = recording(UNITS, ConvertOptions.defaults());
    Path expected = folder.resolve("processors");
    FitJob.run(FitRequest.of(expected, recording, spec), JobContext.local(1, JobListener.NONE));
    assertThat(expected.resolve("wpPenalty.h5")).exists();

    Map<String, Set<Integer>> simulated = new ConcurrentHashMap<>();
    Path network = folder.resolve("gpu");
    FitJob.run(FitRequest.of(network, recording, spec), withGpus(new JobListener() {
      private int launchesBefore;

      // A whole batch can end before its first trial is reported, so the launches at the report before it count, too.
      @Override
      public synchronized void advanced(String phase, long done, long total) {
        int launches = gpus.driver(0).launches("steps_lif_alone_f32") + gpus.driver(0).launches("trials_lif_narrow_f32");
        simulated.computeIfAbsent(phase, _ -> new HashSet<>(Set.of(launchesBefore))).add(launches);
        launchesBefore = launches;
      }
    }));
    for (String phase : List.of("training", "trials of the pilot run")) {
      assertThat(simulated.get(phase)).as("work of the GPU during the " + phase).hasSizeGreaterThan(1);
    }
    for (String file : List.of("utarg.h5", "wpWeightIn.h5", variability ? "X_trial.h5" : "test.h5", "comparison-variance.csv")) {
      assertThat(network.resolve(file)).hasSameBinaryContentAs(expected.resolve(file));
    }
    assertThat(digests(network)).isEqualTo(digests(expected));
    assertThat(perturbed(network, withGpus(JobListener.NONE))).isEqualTo(perturbed(expected, JobContext.local(1, JobListener.NONE)));
  }

  @Test
  @Tag("slow")
  void shouldFitARecordingWithStimulationsWithTheBitsOfProcessors() throws IOException {
    Path table = Files.writeString(folder.resolve("light.csv"), "name,trials,units,from,to\nlight,light == 1,id < 2,cue+20ms,cue+60ms\n");
    Path recording = recording(UNITS, ConvertOptions.defaults().stimulations(table));
    Path expected = folder.resolve("processors");
    Path network = folder.resolve("gpu");
    FitJob.run(FitRequest.of(expected, recording, SPEC), JobContext.local(1, JobListener.NONE));
    FitJob.Result fit = FitJob.run(FitRequest.of(network, recording, SPEC), withGpus(JobListener.NONE));
    assertThat(fit.warnings()).extracting(Warning::message).noneMatch(message -> message.startsWith(Backend.PROCESSORS_USED));
    assertThat(gpus.used()).containsExactly(0);
    assertThat(digests(network)).isEqualTo(digests(expected));
    assertThat(network.resolve("test.h5")).hasSameBinaryContentAs(expected.resolve("test.h5"));
    assertThat(Footprint.of(ConfigLoader.load(network), network).gpusPossible()).isTrue();
  }

  @Test
  @Tag("slow")
  void shouldFitAndScoreSignalsWithTheBitsOfProcessors() throws IOException {
    Path recording = recording(UNITS, ConvertOptions.defaults().signals("light").signalKind("light=held"));
    FitSpec spec = SPEC.withSettings(List.of("dt = 1 ms"));
    Path expected = folder.resolve("processors");
    Path network = folder.resolve("gpu");
    FitJob.Result local = FitJob.run(FitRequest.of(expected, recording, spec), JobContext.local(1, JobListener.NONE));
    Set<Map<String, Work>> duringScoring = new HashSet<>();
    FitJob.Result onGpu = FitJob.run(FitRequest.of(network, recording, spec), withGpus(new JobListener() {
      @Override
      public void advanced(String phase, long done, long total) {
        if (phase.equals("held-out trials")) {
          duringScoring.add(gpus.driver(0).work());
        }
      }
    }));
    assertThat(duringScoring).as("work of the GPU").hasSizeGreaterThan(1);
    assertThat(onGpu.warnings()).extracting(Warning::message).noneMatch(message -> message.startsWith(Backend.PROCESSORS_USED));
    assertThat(digests(network)).isEqualTo(digests(expected));
    assertThat(onGpu.evaluation().orElseThrow().signals()).isPresent().get().usingRecursiveComparison()
        .isEqualTo(local.evaluation().orElseThrow().signals().orElseThrow());
  }

  @Test
  @Tag("slow")
  void shouldFitANetworkWithPulsesWithTheBitsOfProcessors() throws IOException {
    FitSpec spec = SPEC.withInputs(RecordedNetwork.Inputs.PULSES).withHidden(16).withSettings(List.of("dt = 1 ms"));
    Path recording = recording(UNITS, ConvertOptions.defaults());
    Path expected = folder.resolve("processors");
    Path network = folder.resolve("gpu");
    FitJob.Result local = FitJob.run(FitRequest.of(expected, recording, spec), JobContext.local(1, JobListener.NONE));
    FitJob.Result onGpu = FitJob.run(FitRequest.of(network, recording, spec), withGpus(JobListener.NONE));
    assertThat(gpus.driver(0).work()).containsKey("steps_lif_alone_f32");
    assertThat(onGpu.warnings()).extracting(Warning::message).noneMatch(message -> message.startsWith(Backend.PROCESSORS_USED));
    assertThat(digests(network)).isEqualTo(digests(expected));
    assertThat(onGpu.evaluation().orElseThrow().ablation()).isPresent().isEqualTo(local.evaluation().orElseThrow().ablation());
  }
}
