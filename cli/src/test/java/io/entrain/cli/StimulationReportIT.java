package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.result.Words;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The report of a recording in which light silences area A in every other trial, and area B then fires faster than it ever does. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StimulationReportIT {
  private static final int UNITS = 12;

  private Path network;
  private Browser page;

  @BeforeAll
  void fit(@TempDir Path folder) throws IOException, InterruptedException {
    Random random = new Random(1);
    StringBuilder spikes = new StringBuilder("unit,name,area,time,trial,light\n");
    for (int cell = 0; cell < 60 * UNITS * 400; cell++) {
      int trial = cell / (UNITS * 400);
      int unit = cell / 400 % UNITS;
      int ms = cell % 400;
      double hz = trial % 2 == 1 && ms >= 100 && ms < 300 ? 120 * (unit % 2) : 10 + ms / 8.0;
      if (1000 * random.nextDouble() < hz) {
        String light = trial % 2 == 1 ? "on" : "off";
        spikes.append("%d,cell%d,%s,%s,%d,%s%n".formatted(unit, unit, unit % 2 == 0 ? "A" : "B", (ms + 0.5) / 1000, trial, light));
      }
    }
    CommandRun.succeed(
        "convert", Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), "--window", "0s:0.4s",
        "--folds", 2, "--stimulations",
        Files.writeString(folder.resolve("light.csv"), "name,trials,units,from,to\nlight,light == 'on',area == 'A',100ms,300ms\n"));
    network = folder.resolve("network");
    CommandRun.succeed("fit", network, folder.resolve("session.h5"), "-n", 4, "--no-couplings", "--no-variability", "--seed", 1);
    CommandRun.succeed("report", network);
    page = new Browser(Files.createTempDirectory(folder, "browser")).open(network.resolve("report.html").toUri(), "Example units");
  }

  @AfterAll
  void close() {
    page.close();
  }

  private String text(String selector) {
    return page.evaluate("[...document.querySelectorAll('" + selector + "')].map(each => each.textContent).join('|')");
  }

  @Test
  void shouldScoreEveryUnitWithoutTheLight() {
    assertThat(text("#neurons td[data-name^=explained]").split("\\|")).hasSize(UNITS).allMatch(cell -> cell.endsWith("%"));
    assertThat(text("#training .card:first-child strong")).isEqualTo(page.evaluate("percent(data.test.tasks[0].explained)"))
        .isNotEqualTo(page.evaluate("percent(mean(data.test.tasks.map(task => task.explained)))"));
  }

  @Test
  void shouldShowTheScoredConditionUnlessTheReaderChoosesAnother() {
    assertThat(text("#examples figcaption")).contains("Median").doesNotContain(page.evaluate("taskName(1)"));
    assertThat(text("#trajectories .u-legend")).contains("held out").doesNotContain(page.evaluate("taskName(1)"));
    assertThat(text("#examples option")).contains(page.evaluate("taskName(1)") + " (not in the main score)");
    assertThat(page.problems()).isEmpty();
  }

  /** The unit fires up to 60 Hz, and 120 Hz in the light. */
  @Test
  void shouldNotFlattenAUnitByAStimulationThatIsNotShown() {
    String unit = "[...data.test.responses.neurons, ...data.test.responses.others].find(each => each.label === 'cell1')";
    assertThat(Double.parseDouble(page.evaluate("highestShown(" + unit + ", 0).toFixed(1)"))).isBetween(40.0, 90.0);
    assertThat(Double.parseDouble(page.evaluate("highestShown(" + unit + ", 1).toFixed(1)"))).isGreaterThan(100);
  }

  @Test
  void shouldNameNoImpossibleShareOfATarget() {
    assertThat(page.evaluate("[4.15, -19.76].map(explainedText).join()")).contains("within the noise", "none").doesNotContain("%");
    assertThat(text("#activity option")).contains("training target");
  }

  @Test
  void shouldDrawEachUnstimulatedUnitBesideTheLineOfEqualChanges() {
    assertThat(page.count("#stimulations svg svg circle")).isEqualTo(UNITS / 2);
    assertThat(text("#stimulations .drawn p")).contains("equal changes");
  }

  @Test
  void shouldOfferUnitsByTheirNames() {
    assertThat(text("#examples option")).contains("unit cell8 (A)");
  }

  @Test
  void shouldLeaveTheLightOutOfTheFindingsOfATest() throws IOException {
    JsonNode result = new ObjectMapper().readTree(CommandRun.succeed("test", network, "-n", 20, "--no-plot", "--output", "json"));
    assertThat(result.at("/document/findings").toString()).contains(Words.wholePercent(result.findValue("explained").asDouble()));
  }

  @Test
  void shouldLeaveTheLightOutOfTheFitOfATestThatWasSavedElsewhere(@TempDir Path saved) {
    CommandRun.succeed("test", network, "-n", 2, "--save-in", saved);
    TestResults results = TestResultsFile.read(saved.resolve(TestResultsFile.NAME));
    assertThat(results.tasks()).hasSize(2);
    assertThat(results.undisturbed().tasks()).hasSize(1);
  }
}
