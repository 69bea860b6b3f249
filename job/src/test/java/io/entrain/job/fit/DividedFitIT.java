package io.entrain.job.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.Directories;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitSettings;
import io.entrain.job.CalibrationStage;
import io.entrain.job.CoupledRecording;
import io.entrain.job.DividedWork;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.SecondProcess;
import io.entrain.job.SyntheticSessions;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.training.RemoteTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pooled fit whose sessions and trials are tasks, compared with the same fit in one process. */
class DividedFitIT {
  private static final DesignOverrides DESIGN =
      FitSettings.parse("max_pilot_trials=80,max_test_trials=24,min_subnetwork_neurons=5,long_delay_neurons=30");
  private static final JobContext ALONE = JobContext.local(1, JobListener.NONE);
  private static final List<String> RESULTS =
      List.of(
          "wpWeightIn.h5", "utarg.h5", "X_trial.h5", "test.h5", "spikes.h5", "comparison.csv", "comparison-sessions.csv",
          "comparison-variability.csv");

  @TempDir
  static Path folder;
  private static Path study;
  private static FitJob.Evaluation local;

  private final List<String> begun = new ArrayList<>();

  @BeforeAll
  static void fitInOneProcess() throws IOException {
    List<String> sessions = List.of("a", "b", "c");
    for (String session : sessions) {
      CoupledRecording.write(Files.createDirectory(folder.resolve(session)), session.charAt(0));
    }
    Path table = new SyntheticSessions(folder).table(
        "sessions", "source,trials,session,area", sessions.stream().map("%1$s/spikes.csv,%1$s/trials.csv,%1$s,%1$S"::formatted).toList());
    study = Entrain.convertSessions(table, folder.resolve("study.h5"), ConvertOptions.defaults().folds(CoupledRecording.FOLDS)).file();
    local = fit("local", ALONE);
  }

  private static FitJob.Evaluation fit(String name, JobContext context) {
    return FitJob.run(FitRequest.of(folder.resolve(name), study, new FitSpec().withSeed(1L).withLoops(4)), DESIGN, context)
        .evaluation().orElseThrow();
  }

  private static void assertLikeLocal(String name, FitJob.Evaluation fitted) {
    assertThat(RESULTS)
        .allSatisfy(file -> assertThat(folder.resolve(name).resolve(file)).hasSameBinaryContentAs(folder.resolve("local").resolve(file)));
    assertThat(fitted.ablation()).isPresent().isEqualTo(local.ablation());
    assertThat(fitted.comparison().orElseThrow().singleTrials()).isPresent().isEqualTo(local.comparison().orElseThrow().singleTrials());
    assertThat(Directories.names(folder.resolve(name))).doesNotContain(DividedWork.FOLDER, RemoteTrials.FOLDER, CalibrationStage.FOLDER);
  }

  /** A cluster that fails when the task with this name is to begin. */
  private JobContext failingBefore(String task) {
    return new SecondProcess(name -> {
      if (name.equals(task)) {
        throw new CancellationException();
      }
      begun.add(name);
    }).context();
  }

  private static List<Path> storedResults(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.getFileName().toString().startsWith("result-")).sorted().toList();
    }
  }

  @Test
  void shouldRepeatNoFinishedSessionAfterAFailureInEachStage() {
    for (String task : List.of("estimating couplings between neurons (b)", "calibrating (b)", "comparing (b)")) {
      assertThatThrownBy(() -> fit("divided", failingBefore(task))).isInstanceOf(CancellationException.class);
    }
    assertLikeLocal("divided", fit("divided", new SecondProcess(begun::add).context()));
    assertThat(begun).contains("part 2 of the targets", "part 2 of the trials").filteredOn(name -> !name.startsWith("part "))
        .doesNotHaveDuplicates()
        .contains("estimating couplings between neurons (c)", "calibrating (a)", "comparing (c)", "checking the connectivity (c)");
  }

  @Test
  void shouldRepeatTheTasksWhoseResultsAreDamagedOrWhoseProcessHasFailed() throws IOException {
    assertThatThrownBy(() -> fit("damaged", failingBefore("calibrating (c)"))).isInstanceOf(CancellationException.class);
    assertThat(storedResults(folder.resolve("damaged"))).hasSizeGreaterThanOrEqualTo(5)
        .allSatisfy(file -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 40)));
    AtomicInteger failures = new AtomicInteger();
    ProgressListener failing = (_, _, _) -> {
      throw new IllegalStateException("failure " + failures.incrementAndGet());
    };
    assertLikeLocal("damaged", fit("damaged", new SecondProcess(begun::add, failing).context()));
    assertThat(failures).hasValueGreaterThan(2);
  }

  @Test
  void shouldDivideAFitWhoseTransferFunctionsAreSimulated() {
    FitSpec spec = new FitSpec().withSettings(List.of("cell_model = glif3", "threshi = 0.8")).withSeed(1L).withLoops(4);
    FitJob.run(FitRequest.of(folder.resolve("glif-local"), study, spec), DESIGN, ALONE);
    FitJob.run(FitRequest.of(folder.resolve("glif-divided"), study, spec), DESIGN, new SecondProcess(begun::add).context());
    assertThat(begun).contains("part 2 of the targets", "calibrating (b)");
    assertThat(RESULTS).allSatisfy(
        file -> assertThat(folder.resolve("glif-divided").resolve(file))
            .hasSameBinaryContentAs(folder.resolve("glif-local").resolve(file)));
  }

  @Test
  void shouldCalibrateSessionBySessionWithAGoodScore() {
    assertThat(folder.resolve("local").resolve(FitPlan.FILE)).content().contains("\"sessions\"");
    assertThat(local.comparison().orElseThrow().results().score().explained().value()).isGreaterThan(0.8);
  }

  @Test
  void shouldPerturbAsInOneProcess() throws IOException {
    Path changes = Files.writeString(folder.resolve("changes.csv"), "silence,drive,cut\n25%,,\n,1:5: 0.3,\n,,from.neuron < 15\n");
    PerturbRequest request =
        populateCommand(new PerturbRequest(), folder.resolve("local").toString(), "--perturbations=" + changes, "-n=6", "--spikes=all");
    Map<Path, byte[]> expected = new HashMap<>();
    for (Path file : PerturbJob.run(request, ALONE).effects().stream().flatMap(effect -> effect.files().stream()).toList()) {
      expected.put(file, Files.readAllBytes(file));
      Files.delete(file);
    }
    PerturbJob.run(request, new SecondProcess(begun::add).context());
    assertThat(begun).hasSize(8);
    assertThat(expected).hasSizeGreaterThanOrEqualTo(9).allSatisfy((file, bytes) -> assertThat(file).hasBinaryContent(bytes));
  }
}
