package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.Entrain;
import io.entrain.comparison.ComparedRates;
import io.entrain.config.ConfigException;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.hdf5.Hdf5File;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.report.ReportData;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stored results belong to the weights from which they were computed. */
final class ResultsCommandIT {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir
  private static Path fitted;

  @TempDir
  private Path folder;

  private Path network;
  private Path recording;

  /** In 24 trials, each of 10 units fires most at another time. */
  @BeforeAll
  static void fit() throws IOException {
    StringBuilder spikes = new StringBuilder("trial,unit,time\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int spike = 0; spike < 24 * 60; spike++) {
      double time = Math.clamp(random.nextGaussian(0.08 + 0.025 * (spike % 10), 0.05), 0, 0.39);
      spikes.append(spike / 60 + "," + spike % 10 + "," + time + "\n");
    }
    Path session = fitted.resolve("session.h5");
    succeed("convert", Files.writeString(fitted.resolve("spikes.csv"), spikes), session, "--window=0s:0.4s", "--folds=3");
    succeed("fit", fitted.resolve("network"), session, "--fold", 2, "--seed", 1, "-n", 3, "-t", 1, "--format", "svg");
    succeed("perturb", fitted.resolve("network"), "--silence", 1, "-n", 2, "-t", 1, "--no-plot");
  }

  @BeforeEach
  void copy() throws IOException {
    try (Stream<Path> files = Files.walk(fitted)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, folder.resolve(fitted.relativize(file)));
      }
    }
    network = folder.resolve("network");
    recording = folder.resolve("session.h5");
  }

  private static List<String> states(Path directory) {
    return succeed("results", directory, "--output", "json").lines().map(line -> line.replaceAll(".*\"state\":\"(\\w+)\".*", "$1"))
        .toList();
  }

  private JsonNode page() throws IOException {
    return JSON.readTree(new ReportData("Entrain").text(network));
  }

  @Test
  void shouldNameTheInputsOfAllResults() throws IOException {
    assertThat(states(network)).hasSize(5).containsOnly("current");
    String digest = JSON.readTree(network.resolve("ckpt3.json").toFile()).path("weights_digest").asText();
    ResultInputs inputs = ResultInputs.ofComparison(network).orElseThrow();
    String checksum = Provenance.Recording.of(recording).sha256();
    assertThat(inputs).isEqualTo(new ResultInputs(3, digest, checksum, 2, 128));
    assertThat(JSON.readTree(network.resolve("fit.json").toFile()).path("inputs")).isEqualTo(Json.of(inputs));
    assertThat(network.resolve("perturbations/silence-1-verdicts.csv")).content().contains(digest + "," + checksum + ",2");
    for (String name : List.of("test.h5", "spikes.h5", "comparison-rates.h5", "perturbations/silence-1.h5")) {
      try (Hdf5File file = Hdf5File.open(network.resolve(name))) {
        assertThat(WeightsId.read(file)).as(name).isEqualTo(inputs.weights());
      }
    }
    assertThat(Files.readAllLines(network.resolve("comparison.csv")).getLast().split(",")[16]).isEqualTo("held out");
  }

  @Test
  void shouldWithdrawResultsOfReplacedWeights() throws IOException {
    assertThat(page().fieldNames()).toIterable().contains("test", "comparison", "fit", "perturbations").doesNotContain("not_current");
    succeed("train", network, "-n", 1, "-t", 1);
    assertThat(states(network)).hasSize(5).containsOnly("stale");
    assertThat(page().fieldNames()).toIterable().contains("not_current").doesNotContain("test", "comparison", "fit", "perturbations");
    assertThatThrownBy(Entrain.open(network)::lastTest).isInstanceOf(ConfigException.class).hasMessageContaining("'entrain test ");
    CommandRun compared = CommandRun.of("compare", network, recording);
    assertThat(compared.code()).isNotZero();
    assertThat(compared.err()).contains("spikes.h5 is stale", "--spikes all");
    CommandRun plotted = CommandRun.of("plot", network, "--format", "svg");
    assertThat(plotted.err()).contains("test.h5 is stale");
    assertThat(plotted.out()).contains("learning-curve").doesNotContain("psth");
  }

  @Test
  @Tag("slow")
  void shouldLeaveNoFigureOfAnEarlierComparisonOrFit() throws IOException {
    succeed("compare", network, recording, "--bin", 100, "--format", "svg");
    succeed("compare", network, recording, "--bin", 100);
    assertThat(network.resolve("comparisons")).isDirectoryRecursivelyContaining("glob:**.pdf");
    succeed("compare", network, recording);
    assertThat(network.resolve("comparison.svg")).as("the same score as that of the fit").exists();
    succeed("fit", network, "-n", 5, "-t", 1);
    try (Stream<Path> files = Files.walk(network)) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".svg"));
    }
  }

  @Test
  void shouldSayThatComparedSpikesAreNotThoseOfTheLastTest() {
    String warning = "those of an earlier test";
    succeed("test", network, "-n", 2, "-t", 1, "--spikes", "all", "--no-plot");
    assertThat(succeed("compare", network, "--output", "json")).doesNotContain(warning);
    succeed("test", network, "-n", 2, "-t", 1, "--seed", 5, "--no-plot");
    assertThat(succeed("compare", network, "--output", "json")).contains(warning);
  }

  @Test
  void shouldRenewOnlyWhatIsComputedAgain() throws IOException {
    succeed("train", network, "-n", 1, "-t", 1);
    succeed("test", network, "-n", 4, "-t", 1, "--spikes", "all", "--no-plot");
    assertThat(states(network)).containsExactly("current", "current", "stale", "stale", "stale");
    assertThat(ComparedRates.heldOut(network, TestResultsFile.read(network.resolve("test.h5")))).isEmpty();
    succeed("compare", network, recording, "--format", "svg");
    assertThat(states(network)).containsExactly("current", "current", "stale", "stale", "stale");
    succeed("fit", network, "-n", 5, "-t", 1, "--format", "svg");
    assertThat(states(network)).containsExactly("current", "current", "current", "current", "stale");
  }

  @Test
  void shouldTellOtherWeightsOfTheSameLoopApart() throws IOException {
    Files.delete(network.resolve("ckpt3.json"));
    Files.deleteIfExists(network.resolve("ckpt-best.json"));
    succeed("init", network, "--rates", recording, "--fold", 1, "-t", 1);
    assertThat(states(network)).isEmpty();
    // Earlier releases left the results in the directory.
    for (String name : List.of("test.h5", "spikes.h5", "comparison-variance.csv", "comparison.json", "fit.json", "perturbations")) {
      Directories.remove(network.resolve(name));
      Files.move(network.resolve("earlier-1").resolve(name), network.resolve(name));
    }
    succeed("train", network, "-n", 3, "-t", 1);
    assertThat(states(network)).containsOnly("stale");
  }

  @Test
  void shouldMarkResultsOfAnEarlierCheckpoint() throws IOException {
    succeed("train", network, "-n", 1, "-t", 1, "-r", "latest");
    assertThat(states(network)).containsOnly("other_checkpoint");
    assertThat(page().has("comparison")).isTrue();
    assertThat(page().at("/not_current/1/message").asText()).contains("loop 3, but the current one is the network of loop 4");
    assertThat(succeed("compare", network, recording, "--output", "json")).contains("\"kind\":\"not_current\"");
  }

  @Test
  void shouldKeepResultsIfAllCheckpointsWereDeleted() throws IOException {
    Files.delete(network.resolve("ckpt3.json"));
    assertThat(states(network)).containsOnly("current");
  }

  /** The stored fit of b5276534 has six loops, and its files have no digests of the weights. */
  @Test
  void shouldJudgeResultsOfAnEarlierReleaseByTheirLoop(@TempDir Path stored) throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/b5276534.zip"), stored);
    assertThat(states(stored.resolve("fitted"))).hasSizeGreaterThan(2).containsOnly("current");
    succeed("train", stored.resolve("fitted"), "-n", 1, "-t", 1);
    assertThat(states(stored.resolve("fitted"))).containsOnly("stale");
  }

  @Test
  void shouldKeepTheVerdictsOfOneCheckpointWhenAnotherIsCompared(@TempDir Path stored) throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/b5276534.zip"), stored);
    Path coupled = stored.resolve("fitted");
    Object[] perturb = {"perturb", coupled, "-r", 6, "--silence", "area == \"A\"", "-n", 2, "-t", 1, "--no-plot"};
    String before = succeed(perturb);
    succeed("train", coupled, "-n", 1, "-t", 1, "-r", "latest");
    succeed("test", coupled, "-n", 2, "-t", 1, "--spikes", "all", "--no-plot");
    succeed("compare", coupled, stored.resolve("session.h5"), "--format", "svg");
    assertThat(succeed(perturb)).isEqualTo(before);
  }
}
