package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Opens the reports of fits with signals in a browser. Even units fire for 100 ms after each click, and odd ones pause. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignalReportIT {
  private Path folder;
  private Path study;
  private String printed;

  @BeforeAll
  void crossValidate(@TempDir Path temporary) throws IOException {
    folder = temporary;
    study = folder.resolve("study");
    Random random = new Random(1);
    StringBuilder trials = new StringBuilder("start_time\n");
    StringBuilder clicks = new StringBuilder("time\n");
    StringBuilder spikes = new StringBuilder("unit,time\n");
    for (int trial = 0; trial < 40; trial++) {
      int clickMs = random.nextInt(300);
      trials.append(trial).append('\n');
      clicks.append(trial + clickMs / 1000.0).append('\n');
      for (int ms = 0; ms < 1000; ms++) {
        for (int unit = 0; unit < 4; unit++) {
          if (random.nextDouble() < ((ms >= clickMs && ms < clickMs + 100) == (unit % 2 == 0) ? 0.06 : 0.01)) {
            spikes.append(unit).append(',').append(trial + (ms + 0.5) / 1000).append('\n');
          }
        }
      }
    }
    CommandRun.succeed(
        "convert", Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), "--trials",
        Files.writeString(folder.resolve("trials.csv"), trials), "--window", "0s:0.4s", "--folds", 2, "--signals",
        Files.writeString(folder.resolve("clicks.csv"), clicks));
    printed = CommandRun.succeed("cross-validate", study, folder.resolve("session.h5"));
  }

  private Browser report(Path directory) throws IOException, InterruptedException {
    CommandRun.succeed("report", directory);
    return new Browser(Files.createTempDirectory(folder, "browser")).open(directory.resolve("report.html").toUri(), "Held-out trials");
  }

  @Test
  void shouldDrawTheTrialThatTheReaderChooses() throws IOException, InterruptedException {
    String picture = "document.querySelector('.trial canvas').toDataURL()";
    try (Browser page = report(study.resolve("fold1-seed1"))) {
      String first = page.await(picture);
      page.evaluate("Object.assign(document.getElementById('trial'), { selectedIndex: 7 }).dispatchEvent(new Event('change'))");

      assertThat(page.await(picture + " !== '" + first + "'")).isEqualTo("true");
      assertThat(page.count("#trial option")).isEqualTo(20);
      assertThat(page.count("#filters canvas")).isEqualTo(1);
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowNoMeansOverTrialsAlsoAfterATest() throws IOException, InterruptedException {
    Path fit = study.resolve("fold2-seed1");
    CommandRun.succeed("test", fit, "-n", 4, "--spikes", "all", "--no-plot");

    try (Browser page = report(fit)) {
      assertThat(page.evaluate("document.getElementById('page').innerText")).doesNotContain("R\u00b2", "explained", "Fano");
    }
  }

  @Test
  void shouldNeitherPrintNorDrawMeanTargetsInATest() {
    Path fit = study.resolve("fold2-seed1");
    assertThat(CommandRun.succeed("test", fit, "-n", 2, "--output", "json")).contains("rate_hz").doesNotContain("correlation", "explained");
    CommandRun.succeed("plot", fit);
    assertThat(fit).isDirectoryContaining("glob:**/test-raster-*")
        .isDirectoryNotContaining("glob:**/{test-syninput,test-psth,test-fit,test-population,test-neurons,typical-neurons}*");
  }

  @Test
  void shouldShowTheBitsOfEachFold() throws IOException, InterruptedException {
    try (Browser page = report(study)) {
      assertThat(printed.replaceAll("\\s+", " ")).contains(page.evaluate("document.getElementById('answer').innerText.split(' by ')[0]"));
      assertThat(page.evaluate("document.getElementById('page').innerText")).contains("fold2-seed1", "GLM").doesNotContain("R\u00b2");
      assertThat(page.problems()).isEmpty();
    }
  }
}
