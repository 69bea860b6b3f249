package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.fit.LivePage;
import io.entrain.result.report.PageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page of a tiny network with named units. All tests share one browser, so that they are quick. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReportPageIT {
  /** In ascending order, which is not that of their texts. */
  private static final List<String> DEPTHS = List.of("-12", "-3.5", "-3.25", "1.0E-4", "7.1128", "7.84", "10");

  /** How each swatch and each series of a figure is painted, apart from its shape. */
  private static final String PAINTS = """
      [...document.querySelectorAll('#perturbations .drawn %s g')].map(series => [...series.children]
        .filter(part => part.getBBox().width + part.getBBox().height > 0).map(part => getComputedStyle(part))
        .map(style => [style.fill, style.stroke, style.color, style.opacity, style.strokeDasharray].join()).join()).join('|')""";

  private Path directory;
  private PageServer server;
  private Browser page;

  @BeforeAll
  void open(@TempDir Path folder) throws IOException, InterruptedException {
    directory = TinyNetwork.in(folder.resolve("data"), "");
    CommandRun.succeed("init", directory, "--threads", 1);
    String rows = IntStream.range(0, 64)
        .mapToObj(row -> "%d,%d,cell%d,%s%n".formatted(row + 1, row, 100 - row, row < DEPTHS.size() ? DEPTHS.get(3 * row % 7) : ""))
        .collect(Collectors.joining());
    Files.writeString(directory.resolve("neurons.csv"), "neuron,id,name,depth\n" + rows);
    CommandRun.succeed("test", directory, "-n", 2, "-i", "9", "--no-plot", "--threads", 1);
    CommandRun.succeed("perturb", directory, "--silence", "9", "--from", "20ms", "--to", "60ms", "-n", 2, "--no-plot", "--threads", 1);
    server = LivePage.serve(directory, 0);
    page = new Browser(Files.createTempDirectory(folder, "browser")).open(server.link(), "Perturbations");
  }

  @AfterAll
  void close() {
    page.close();
    server.close();
  }

  @Test
  void shouldSortNumbersByTheirValues() {
    page.click("depth");
    page.awaitText("depth \u2191");
    assertThat(page.evaluate("[...document.querySelectorAll('#neurons td[data-name=depth]')].map(cell => cell.innerText).join(' ').trim()"))
        .isEqualTo("\u221212.00 \u22123.50 \u22123.25 0.00 7.11 7.84 10.00");
  }

  @Test
  void shouldCallUnitsByTheirNames() {
    assertThat(page.evaluate("document.querySelector('#activity select').innerText")).contains("neuron 9 (unit cell92)");
    assertThat(page.evaluate("document.getElementById('perturbations').innerText")).contains("silence 9 (unit cell92)");
  }

  @Test
  void shouldShowAPerturbationInOneTable() {
    assertThat(page.count("#perturbations table:not(details *)")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPaintALegendAsItsSeries(boolean dark) {
    page.dark(dark);
    List<String> series = List.of(page.evaluate(PAINTS.formatted("svg svg")).split("\\|"));
    assertThat(page.evaluate(PAINTS.formatted(".swatch")).split("\\|")).hasSize(3).doesNotHaveDuplicates().isSubsetOf(series);
    assertThat(series.getFirst()).as("the curve without the perturbation").contains(dark ? "oklch(0.95 " : "rgb(0, 0, 0)");
  }

  @Test
  void shouldNameAMistakeInTheParametersUntilItIsMended() throws IOException {
    Files.writeString(directory.resolve("entrain.conf"), TinyNetwork.PARAMETERS + "Ncels = 5\n");
    String problem = page.await("document.querySelector('[role=status]').innerText");
    Files.writeString(directory.resolve("entrain.conf"), TinyNetwork.PARAMETERS);
    assertThat(problem).contains("Ncels", "entrain.conf").doesNotContain("does not answer");
    page.await("!document.querySelector('[role=status]')");
  }

  @Test
  void shouldRefuseToServeAMissingDirectory() {
    CommandRun run = CommandRun.of("page", directory.resolve("typo"));
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("typo: is no directory");
  }
}
