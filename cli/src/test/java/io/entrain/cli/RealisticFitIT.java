package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fits a synthetic recording with log-normal rates, bursts, split units and drift. If each coupling has the same penalty and is converted
 * linearly, the nearly silent units that burst together excite each other without end, and the network is worse than a constant rate.
 */
class RealisticFitIT {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir
  static Path folder;

  @BeforeAll
  static void record() throws IOException, InterruptedException {
    Process python = new ProcessBuilder("/usr/bin/python3", "../benchmarks/synthetic_session.py", folder.toString(), "150", "--seed", "3")
        .redirectErrorStream(true).start();
    String output = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(python.waitFor()).as("a Python with NumPy, which .ci/install installs on Debian: %s", output).isZero();
    CommandRun.succeed(
        "convert", folder.resolve("spikes.npz"), recording(), "--trials", folder.resolve("trials.csv"), "--align", "cue", "--window",
        "-0.3s:1.2s", "--by", "side", "--folds", 5);
  }

  private static Path recording() {
    return folder.resolve("session.h5");
  }

  /** Fits in a JVM with the options of the launcher. Without the optimising compiler, these fits take several times as long. */
  private static CommandRun fit(Path network, Object... options) throws IOException, InterruptedException {
    Stream<Object> words = Stream.of(
        ProcessHandle.current().info().command().orElseThrow(), "@compute.options", "-XX:+UseParallelGC", "-cp",
        System.getProperty("java.class.path"), Main.class.getName(), "fit", network, recording(), "--seed", 1, "--format", "svg");
    Path errors = Files.createTempFile(folder, "errors", ".txt");
    Process process =
        new ProcessBuilder(Stream.concat(words, Stream.of(options)).map(Object::toString).toList()).redirectError(errors.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new CommandRun(process.waitFor(), output, Files.readString(errors));
  }

  @Test
  void shouldReachTheBaselineAndKeepCouplingsThatPredictSingleTrials() throws IOException, InterruptedException {
    Path network = folder.resolve("network");
    CommandRun run = fit(network, "--output", "json");
    assertThat(run.code()).as(run.err()).isZero();
    JsonNode fit = JSON.readTree(run.out());
    assertThat(fit.at("/score/explained/value").asDouble()).isGreaterThan(fit.at("/score/explained_by_denoised/value").asDouble(1) - 0.05);
    assertThat(fit.path("warnings").findValuesAsText("kind")).doesNotContain("wrong_rates", "failed_fit");
    assertThat(fit.path("warnings").findValuesAsText("message")).noneMatch(message -> message.contains("given up"));
    JsonNode singleTrials = JSON.readTree(network.resolve("fit.json").toFile()).path("single_trials");
    assertThat(singleTrials.path("network").asDouble()).isGreaterThan(0.8 * singleTrials.path("couplings").asDouble(1))
        .isGreaterThan(1.5 * singleTrials.path("chance").asDouble(1));
    // The shared gain and the joint bursts predict as well as the synapses do, so this recording is no evidence of connections.
    assertThat(fit.path("warnings").findValuesAsText("message")).anyMatch(message -> message.contains("without any connection reach"));
  }

  /** The weights of the inputs hardly learn with this penalty, and none is tonic, so the rates are wrong despite right couplings. */
  @Test
  @Tag("slow")
  void shouldNameWrongRatesAndNotPassTheConnectivityCheckIfTheFitHasFailed() throws IOException, InterruptedException {
    Path network = folder.resolve("failed");
    CommandRun fit =
        fit(network, "-n", 2, "--set", "penlamFF = 1e6", "--set", "penlambda = 1e6", "--set", "feedforward_rates.args.tonic = 0");
    assertThat(fit.out()).contains("the mean rate differs from the recorded one", "Hz instead of", "Held-out R", "This fit has failed")
        .doesNotContain("check: passed");
    assertThat(fit.code()).isOne();
  }
}
