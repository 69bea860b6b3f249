package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The report in windows of several widths. */
@Tag("slow")
class NarrowReportIT {
  /** Follows each link of the menu, and names those whose heading is then hidden. */
  private static final String COVERED_HEADINGS = """
      [...document.querySelectorAll('nav a')].filter(link => {
        link.click();
        const heading = document.querySelector(link.hash + ' h2').getBoundingClientRect();
        return heading.top + 1 < Math.max(0, document.querySelector('nav').getBoundingClientRect().bottom);
      }).map(link => link.hash).join()""";

  @TempDir
  static Path folder;

  @BeforeAll
  static void writeReport() throws IOException {
    Path data = TinyNetwork.in(folder.resolve("data"), "");
    CommandRun.succeed("init", data, "--threads", 1);
    CommandRun.succeed("train", data, "-n", 2, "--threads", 1);
    CommandRun.succeed("test", data, "-n", 2, "--threads", 1);
    CommandRun.succeed("perturb", data, "--silence", "50%", "--from", "20ms", "--to", "60ms", "-n", 2, "--threads", 1);
    CommandRun.succeed("report", data);
  }

  @ParameterizedTest
  @EnumSource
  void shouldHideNothing(Browser.Kind kind) throws IOException, InterruptedException {
    try (Browser page = new Browser(kind, Files.createTempDirectory(folder, "browser"))) {
      page.width(600).open(folder.resolve("data/report.html").toUri(), "Repeat and cite");
      page.evaluate("document.documentElement.style.scrollBehavior = 'auto'");
      page.evaluate("document.querySelectorAll('details').forEach(each => each.open = true)");
      assertThat(page.count("#perturbations .stacked")).isPositive();
      for (int width : new int[] {600, 375, 500, 900, 1400}) {
        assertThat(page.width(width).cutOff()).as("cut off at %d px", width).isEmpty();
        assertThat(page.evaluate(COVERED_HEADINGS)).as("covered at %d px", width).isEmpty();
      }
      assertThat(page.count(".stacked")).as("tables without columns in a wide window").isZero();
      assertThat(page.problems()).isEmpty();
    }
  }
}
