package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.job.fit.LivePage;
import io.entrain.result.Words;
import io.entrain.result.report.PageServer;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the page with all results in a browser. */
@Tag("slow")
class ReportCommandIT {
  private static final String HOSTILE = "</script><script>document.title='taken'</script><img src=x onerror=alert(1)>";

  /** Effects run after the next frame, and a chart is painted after them. */
  private static final String DRAWN =
      "(async () => { for (let frame = 0; frame < 4; frame++) { await new Promise(done => requestAnimationFrame(() => setTimeout(done))); }"
          + " })()";

  @TempDir
  Path folder;

  private Path directory;

  @BeforeEach
  void train() throws IOException {
    directory = TinyNetwork.in(folder.resolve("my <b>data"), "");
    run("init", directory);
    int neurons = Integer.parseInt(CommandRun.of("param", directory, "Ncells").out().strip());
    String rows =
        IntStream.rangeClosed(1, neurons).mapToObj(neuron -> neuron + ",\"" + (neuron % 2 == 0 ? "ALM" : HOSTILE) + "\"\n")
            .collect(Collectors.joining());
    Files.writeString(directory.resolve("neurons.csv"), "neuron,area\n" + rows);
    run("train", directory, "-n", 4);
    run("test", directory, "-n", 3, "-i", "5,8", "--no-plot");
  }

  private static void run(Object... words) {
    CommandRun run = CommandRun.of(words);
    assertThat(run.code()).as(run.err()).isZero();
  }

  private Browser browser() throws IOException, InterruptedException {
    return new Browser(Files.createTempDirectory(folder, "browser"));
  }

  private Path report(Object... options) {
    Path file = folder.resolve("report.html");
    run(Stream.concat(Stream.of("report", directory, "-o", file), Stream.of(options)).toArray());
    return file;
  }

  @Test
  void shouldShowAllResultsWithoutANetwork() throws IOException, InterruptedException {
    Path file = report();
    try (Browser page = browser().open(file.toUri(), "loops of training")) {
      assertThat(page.evaluate("document.title")).isEqualTo("my <b>data");
      assertThat(page.count("#learning canvas")).isEqualTo(2);
      // Rates, currents and spikes of a neuron. Currents of neurons 5 and 8 were recorded, rates of all.
      assertThat(page.count("#activity canvas")).isEqualTo(3);
      assertThat(page.count("#activity option")).isEqualTo(64);
      assertThat(page.count("#population canvas")).as("targets and network").isEqualTo(2);
      // Two areas act on each other, and the tables are one for positive and one for negative weights.
      assertThat(page.count("#weights td")).isEqualTo(8);
      assertThat(page.evaluate("document.querySelector('#time table.data').innerText")).contains("1 to 64", "%");
      assertThat(page.evaluate("data.times.simulation_s > 0 && data.times.learning_s > 0")).isEqualTo("true");
      assertThat(page.evaluate("document.querySelector('#checkpoints tbody').innerText")).startsWith("4\t").contains("kB");
      assertThat(page.document()).contains("&lt;img src=x onerror=alert(1)&gt;");
      assertThat(page.count("img")).isZero();
      assertThat(page.problems()).isEmpty();
    }
    assertThat(Files.size(file)).isLessThan(1 << 20);
  }

  @Test
  void shouldFitOnAPhone() throws IOException, InterruptedException {
    try (Browser page = browser().phone().open(report().toUri(), "loops of training")) {
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo("360");
      assertThat(page.evaluate("[...document.querySelectorAll('.scroll')].filter(each => each.scrollWidth > each.clientWidth + 1).length"))
          .as("tables that scroll sideways").isEqualTo("0");
    }
  }

  @Test
  void shouldShowWhatDiffersFromAnotherNetwork() throws IOException, InterruptedException {
    Path other = TinyNetwork.in(folder.resolve("other"), "penlambda = 0.7");
    run("init", other);
    run("train", other, "-n", 2);
    Path file = report("--compare-with", other);
    try (Browser page = browser().open(file.toUri(), "Parameters")) {
      assertThat(page.evaluate("document.querySelector('#parameters table').innerText")).contains("other", "penlambda", "0.7")
          .doesNotContain("Ncells");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldKeepTheExtremesOfManyLoops() throws IOException, InterruptedException {
    String rows =
        IntStream.rangeClosed(1, 10_000)
            .mapToObj(loop -> "%d,1,0.5,%d,0.25,0,%016x\r\n".formatted(loop, loop == 7777 ? 99 : loop == 3333 ? 1 : 5 + loop % 2, loop))
            .collect(Collectors.joining());
    Files.writeString(directory.resolve("learning-curve.csv"), "loop,task,elapsed_s,rate_hz,correlation,nan_neurons,digest\r\n" + rows);
    try (Browser page = browser().open(report().toUri(), "10000")) {
      page.await("document.querySelectorAll('#learning canvas').length === 2");
      assertThat(Integer.parseInt(page.evaluate("data.curve.rate_hz.x.length"))).isBetween(1000, 2000);
      assertThat(page.evaluate("data.curve.rate_hz.y[data.curve.rate_hz.x.indexOf(7777)]")).isEqualTo("99");
      assertThat(page.evaluate("data.curve.rate_hz.y[data.curve.rate_hz.x.indexOf(3333)]")).isEqualTo("1");
    }
  }

  @Test
  void shouldFollowANetworkThatIsTrained() throws IOException, InterruptedException {
    try (PageServer server = LivePage.serve(directory, 0); Browser page = browser().open(server.link(), "loops of training")) {
      assertThat(page.evaluate("data.curve.loops")).isEqualTo("4");
      run("train", directory, "-n", 3, "-r", "latest");
      page.await("data.curve.loops === 7");
      assertThat(page.evaluate("data.curve.loop_s.x.join()")).isEqualTo("1,2,3,4,5,6,7");
      assertThat(page.evaluate("location.href")).as("without the token").endsWith("/");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldBeginAnewWhenTrainingDoes() throws IOException, InterruptedException {
    try (PageServer server = LivePage.serve(directory, 0); Browser page = browser().open(server.link(), "loops of training")) {
      run("train", directory, "-n", 2);
      page.await("data.curve.loops === 2");
      assertThat(page.evaluate("data.curve.loop_s.x.join()")).isEqualTo("1,2");
    }
  }

  @Test
  void shouldShowNothingWithoutTheToken() throws IOException, InterruptedException {
    try (PageServer server = LivePage.serve(directory, 0);
        Browser page =
            browser().open(
                server.link().toString().replaceAll("#.*", "#wrong"),
                "the token is missing or wrong; open the link that Entrain has printed")) {
      assertThat(page.document()).doesNotContain("ALM");
    }
  }

  @Test
  void shouldDrawAChosenNeuronAsIfItWereTheFirst() throws IOException, InterruptedException {
    String picture = "document.querySelector('#activity canvas').toDataURL()";
    try (Browser page = browser().open(report().toUri(), "loops of training")) {
      page.evaluate("data.test.rates.neurons.find(each => each.neuron === 8).highest = 470");
      page.await(picture);
      page.evaluate(
          "const list = document.querySelector('#activity select'); list.value = 8; list.dispatchEvent(new Event('change'));" + DRAWN);
      String chosen = page.evaluate(picture);
      page.evaluate(
          "data.test.traces.neurons.reverse(); const place = document.getElementById('page'); render(null, place);"
              + "render(html`<${Page} />`, place);" + DRAWN);
      assertThat(page.evaluate(picture).equals(chosen)).as("the same picture").isTrue();
    }
  }

  @Test
  void shouldRoundAsTheTerminalDoes() throws IOException, InterruptedException {
    try (Browser page = browser().open(report().toUri(), "loops of training")) {
      for (double tie : new double[] {0.15, 0.25, 0.35, 1.45, 95.05, 1234.55}) {
        assertThat(page.evaluate("fixed(" + tie + ", 1)")).isEqualTo(Words.number("%.1f", tie));
      }
      assertThat(page.evaluate("[fixed(-0.15, 1), fixed(-1e-9, 1)].join()")).isEqualTo("\u22120.2,0.0");
      assertThat(page.evaluate("withError('95.46', '1.6')")).isEqualTo("95.5 \u00b1 1.6\u00a0%");
      assertThat(Double.parseDouble(page.evaluate("data.test.tasks[0].explained")))
          .isEqualTo(TestResultsFile.read(directory.resolve(TestResultsFile.NAME)).correlations().getFirst().explainedShare());
    }
  }

  @Test
  void shouldSuggestATestWithAsManyTrials() throws IOException, InterruptedException {
    try (Browser page = browser().open(report().toUri(), "loops of training")) {
      assertThat(page.evaluate("document.querySelector('#activity code').innerText")).isEqualTo("entrain test DIR -n 3 -i 1");
      assertThat(CommandRun.succeed("test", directory, "--no-plot")).doesNotContain("1 trials");
      page.open(report().toUri(), "in 1 trial with frozen weights");
      assertThat(page.evaluate("document.getElementById('page').innerHTML")).doesNotContain("1 trials");
    }
  }

  @Test
  void shouldShowARecoveryOnlyWithItsDrawsAndNotes() throws IOException, InterruptedException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/8458bc76.zip"), folder);
    directory = folder.resolve("generated");
    run("perturb", directory, "--silence", "50%", "--from=0.1s", "--to=0.12s", "-n", 8, "--no-plot");
    try (Browser page = browser().open(report().toUri(), "Perturbations")) {
      assertThat(page.evaluate("document.querySelector('#perturbations table').innerText")).doesNotContain("recovery", "\u00b1");
      assertThat(page.evaluate("document.getElementById('perturbations').innerText"))
          .containsPattern(
              "Recovery in the network: .* random draws of the neurons give .*\\s+Note: silence 50%, 0.1 to 0.12 s: The synapses")
          .as("stored without a document").containsPattern("Recovery after silence .*: \\d+ \u00b1 \\d+\u00a0% in the network");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowANewPerturbationWithoutAReload() throws IOException, InterruptedException {
    try (PageServer server = LivePage.serve(directory, 0); Browser page = browser().open(server.link(), "loops of training")) {
      for (String neurons : List.of("1:4", "5:8")) {
        run("perturb", directory, "--silence", neurons, "-n", 2, "--no-plot");
        page.await("[...document.querySelectorAll('.result')].some(result => result.innerText.includes('silence " + neurons + "'))");
      }
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowANewScanAndANewScreenWithoutAReload() throws IOException, InterruptedException {
    Path table = Files.writeString(directory.resolve("dose.csv"), "drive\n9:12: 0.1\n9:12: 0.2\n");
    String shown =
        "[...document.querySelectorAll('.result')].some(result => result.innerText.includes('%s') && result.querySelector('svg'))";
    try (PageServer server = LivePage.serve(directory, 0); Browser page = browser().open(server.link(), "loops of training")) {
      run("perturb", directory, "--perturbations", table, "-n", 2, "--no-plot");
      page.await(shown.formatted("drive 9:12: 0.2"));
      run("perturb", directory, "--drive", "9:12: 2", "--each", "--no-plot");
      page.await(shown.formatted("drive each of 9:12"));
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowWhatHasChangedWhileItsTabWasHidden() throws IOException, InterruptedException {
    String hidden = "Object.defineProperty(document, 'hidden', { value: %s, configurable: true });"
        + "document.dispatchEvent(new Event('visibilitychange'))";
    try (PageServer server = LivePage.serve(directory, 0); Browser page = browser().open(server.link(), "loops of training")) {
      page.evaluate(hidden.formatted(true));
      run("test", directory, "-n", 5, "--no-plot");
      page.evaluate(hidden.formatted(false));
      page.awaitText("in 5 trials with frozen weights");
    }
  }
}
