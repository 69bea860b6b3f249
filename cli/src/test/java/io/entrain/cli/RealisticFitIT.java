package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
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

  @Test
  void shouldReachTheBaselineAndKeepCouplingsThatPredictSingleTrials() throws IOException {
    Path network = folder.resolve("network");
    JsonNode fit = JSON.readTree(CommandRun.succeed("fit", network, recording(), "--seed", 1, "--format", "svg", "--output", "json"));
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
  void shouldNameWrongRatesAndNotPassTheConnectivityCheckIfTheFitHasFailed() {
    Path network = folder.resolve("failed");
    CommandRun fit = CommandRun.of(
        "fit", network, recording(), "--seed", 1, "-n", 2, "--set", "penlamFF = 1e6", "--set", "penlambda = 1e6",
        "--set", "feedforward_rates.args.tonic = 0", "--format", "svg");
    assertThat(fit.out()).contains("the mean rate differs from the recorded one", "Hz instead of", "  Network  ", "This fit has failed")
        .doesNotContain("check: passed");
    assertThat(fit.code()).isOne();
  }
}
