package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cli.output.Screen;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.job.fit.LivePage;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.Release;
import io.entrain.result.report.PageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the reports of a cross-validation and of one of its fits in a browser. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StudyReportIT {
  private static final String HOSTILE = "</script><img src=x onerror=alert(1)>";

  private Path folder;
  private Path study;
  private String printed;

  @BeforeAll
  void crossValidate(@TempDir Path temporary) throws IOException {
    folder = temporary;
    study = folder.resolve("my <b>study");
    Random random = new Random(1);
    String rows = IntStream.range(0, 4000).mapToObj(
        spike -> "<i>%d,%s,%d,%s%n"
            .formatted(spike % 16, 0.3 * Math.sqrt(random.nextDouble()), spike / 100, spike % 2 == 0 ? "A" : HOSTILE))
        .collect(Collectors.joining("", "unit,time,trial,area\n", ""));
    Path spikes = Files.writeString(folder.resolve("spikes.csv"), rows);
    CommandRun.succeed("convert", spikes, folder.resolve("session.h5"), "--window", "0s:0.3s", "--folds", 2);
    printed = CommandRun.succeed("cross-validate", study, folder.resolve("session.h5"), "-n", 2, "--no-couplings", "--no-variability");
    CommandRun.succeed("perturb", study, "--silence", "area == 'A'", "-n", 2);
  }

  private Browser report(Path directory) throws IOException, InterruptedException {
    CommandRun.succeed("report", directory);
    return new Browser(Files.createTempDirectory(folder, "browser")).open(directory.resolve("report.html").toUri(), "Held-out trials");
  }

  private static String text(Browser page, String id) {
    return page.evaluate("document.getElementById('" + id + "').innerText");
  }

  private Path copyOfStudy(String name) throws IOException {
    Path copy = folder.resolve(name);
    try (Stream<Path> files = Files.walk(study)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(study.relativize(file)));
      }
    }
    return copy;
  }

  @Test
  void shouldShowScoresEffectsAndMethodsWithNamesAsText() throws IOException, InterruptedException {
    try (Browser page = report(study)) {
      page.await("document.querySelectorAll('#overview canvas').length === 2");
      assertThat(page.evaluate("document.querySelector('h1').innerText")).isEqualTo("my <b>study");
      assertThat(Double.parseDouble(page.evaluate("data.means.explained.mean")))
          .isEqualTo(new ObjectMapper().readTree(study.resolve("cross-validation.json").toFile()).at("/explained/mean").asDouble());
      assertThat(text(page, "score"))
          .containsSubsequence("Networks minus denoised baseline", "noise-corrected", "0 of 2", "not possible in 2");
      assertThat(printed).containsPattern("(?m)^2 .* not possible$").doesNotContain("not passed");
      assertThat(text(page, "areas")).contains(HOSTILE);
      assertThat(page.count("#effects table:not(details *)")).isEqualTo(1);
      page.evaluate("document.getElementById('each-fit').open = true");
      assertThat(text(page, "effects")).contains(HOSTILE, "not determined by this recording", "(2 of 2)");
      assertThat(text(page, "methods")).contains("16 leaky", "mean responses only", "2-fold").doesNotContain("lasso", "variability");
      assertThat(page.count("img")).isZero();
      assertThat(page.document()).doesNotContain(folder.toString());
      assertThat(page.problems()).isEmpty();
    }
  }

  /** The command prints the document that it stores, so the report of its directory must have all of it. */
  @ParameterizedTest
  @CsvSource({"cross-validate, ., 0", "perturb, ., 0", "fit, fold1-seed1, 0", "perturb, fold1-seed1, 1"})
  void shouldShowTheAnswerAndEveryNoteOfAResultInItsReport(String command, String fit, int figures)
      throws IOException, InterruptedException {
    Path directory = copyOfStudy(command + figures + fit.length()).resolve(fit).normalize();
    String json = command.equals("perturb")
        ? CommandRun.succeed(command, directory, "--silence", "25%", "-n", 2, "--no-plot", "--output", "json")
        : CommandRun.succeed(command, directory, "--output", "json");
    JsonNode result = new ObjectMapper().readTree(json);
    JsonNode document = result.path("document");
    assertThat(document.path("notes")).isNotEmpty();
    assertThat(document.path("figures")).hasSize(figures);
    try (Browser page = report(directory)) {
      String shown = page.evaluate("[...document.querySelectorAll('.result')].map(result => result.textContent).join()");
      assertThat(shown).contains(document.path("answer").asText(), document.path("subject").asText());
      document.path("notes").forEach(note -> assertThat(shown).contains(Screen.withFlags(note.asText())));
      document.path("findings").findValues("cells").forEach(cells -> cells.forEach(cell -> assertThat(shown).contains(cell.asText())));
      result.path("warnings").forEach(warning -> assertThat(shown).contains(Screen.withFlags(warning.path("message").asText())));
      document.findValues("panels").forEach(panels -> assertThat(shown).contains(panels.path(0).path("title").asText()));
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldServeACrossValidationAndFollowIt() throws IOException, InterruptedException {
    Path copy = copyOfStudy("served");
    try (PageServer server = LivePage.serve(copy, 0);
        Browser page = new Browser(Files.createTempDirectory(folder, "browser")).open(server.link(), "2 of 2 fits are complete")) {
      CommandRun.succeed("perturb", copy, "--silence", "30%", "-n", 2, "--no-plot");
      page.awaitText("silence 30%");
      Files.delete(copy.resolve("fold1-seed1/fit.json"));
      page.awaitText("1 of 2 fits are complete");
    }
  }

  @Test
  void shouldGiveBriefResultsOfAllFolds() throws IOException {
    Path copy = copyOfStudy("brief");
    String scores = CommandRun.succeed(
        "cross-validate", copy, folder.resolve("session.h5"), "-n", 2, "--no-couplings", "--no-variability",
        "--output", "brief");
    assertThat(scores).startsWith("The network ").contains(" its baseline: ", "s.e. over folds", "not checked", "cross-validate.log");
    assertThat(copy.resolve("cross-validate.log")).content().contains("Recording: ", "CONNECTIVITY CHECK");
    String effects = CommandRun.succeed("perturb", copy, "--silence", "area == 'A'", "-n", 2, "--output", "brief");
    assertThat(effects).startsWith("The change in ").contains("in 0 of 2 [1]", "[1] not determined by this recording", "perturb.log");
    assertThat(List.of(scores, effects)).allSatisfy(shown -> assertThat(shown.lines()).hasSizeLessThanOrEqualTo(22));
  }

  @Test
  void shouldLeadWithTheDisagreementOfFoldsAndWithTheirReleases() throws IOException, InterruptedException {
    Path copy = copyOfStudy("disputed");
    CommandRun.succeed("perturb", copy, "--silence", "area == 'A'", "-n", 2);
    Path earlier = copy.resolve("fold1-seed1");
    ProvenanceFile.replace(Json.read(Json.of(ProvenanceFile.read(earlier)).put("program", "entrain 0.6.0"), Provenance.class), earlier);
    assertThat(CommandRun.of("perturb", copy, "--silence", "area == 'A'", "-n", 2).err()).contains("Several releases", "0.6.0");
    Path effects = copy.resolve("perturbations").resolve(Directories.names(copy.resolve("perturbations")).getFirst());
    Files.writeString(effects, Files.readString(effects).replaceFirst("unchecked,\\w+", "supported,confirmed"));
    try (Browser page = report(copy)) {
      assertThat(text(page, "releases")).contains("0.6.0 (fold1-seed1)", Release.version() + " (fold2-seed1)");
      assertThat(text(page, "folds")).contains("0.6.0", Release.version());
      assertThat(text(page, "page")).containsOnlyOnce("Several releases");
      assertThat(text(page, "disagreement")).contains("differ in 1 of 1 effect");
      assertThat(text(page, "effects")).contains("disagree on the verdict", "confirmed by perturbation trials", "(1 of 2)");
    }
  }

  @Test
  void shouldWithdrawTheResultsOfAFitThatWasTrainedAnew() throws IOException, InterruptedException {
    Path copy = copyOfStudy("retrained");
    CommandRun.succeed("train", copy.resolve("fold1-seed1"), "-n", 1);
    try (Browser page = report(copy)) {
      assertThat(text(page, "page")).contains("1 of 2 fits are complete", "Held-out trials, fold2-seed1", "not the current one");
      assertThat(page.count("#effects, #methods")).isZero();
      assertThat(page.document()).doesNotContain(folder.toString());
    }
  }

  @Test
  void shouldShowExampleUnitsOfOneFitAndSayThatThereAreOthers() throws IOException, InterruptedException {
    try (Browser page = report(study.resolve("fold2-seed1"))) {
      assertThat(text(page, "page")).contains("one fit of a cross-validation");
      assertThat(text(page, "score")).containsPattern("^[+\u2212][\\d.]+ \u00b1 [\\d.]+\\s+Network minus denoised baseline, in points");
      assertThat(text(page, "examples")).contains("Good: unit <i>", "Median: unit <i>", "Poor: unit <i>");
      assertThat(page.count("img")).isZero();
      assertThat(page.problems()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"0.24, too noisy for an R², (PSTH", "0.25, (PSTH, too noisy for an R²"})
  void shouldScoreAnExampleUnitOnlyIfItHasEnoughSignal(String share, String shown, String absent)
      throws IOException, InterruptedException {
    Path table = copyOfStudy("signal-" + share).resolve("fold1-seed1/comparison.csv");
    assertThat(table).content().containsPattern(",signal_share\\R");
    Files.writeString(table, Files.readString(table).replaceAll("(?m)^(\\d+,.*,).*", "$1" + share));
    try (Browser page = report(table.getParent())) {
      assertThat(text(page, "examples")).contains(shown).doesNotContain(absent);
    }
  }

  @Test
  void shouldShowTheFailureOfAFitWhoseComparisonWasDeleted() throws IOException, InterruptedException {
    Path fit = copyOfStudy("failed").resolve("fold1-seed1");
    Files.delete(fit.resolve("comparison-variance.csv"));
    JsonNode summary = new ObjectMapper().readTree(fit.resolve("fit.json").toFile());
    summary.withArrayProperty("warnings").addObject().put("kind", "failed_fit").put("message", "The network is silent.");
    Files.writeString(fit.resolve("fit.json"), summary.toString());
    CommandRun.succeed("report", fit);
    try (Browser page = new Browser(Files.createTempDirectory(folder, "browser")).open(fit.resolve("report.html").toUri(), "Checks")) {
      assertThat(page.count("#score")).isZero();
      assertThat(text(page, "page")).containsOnlyOnce("The network is silent.");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldShowEachRowOfAScanOnceWhetherItHasItsOwnTableOrNot() throws IOException, InterruptedException {
    Path copy = copyOfStudy("scanned");
    Path table = Files.writeString(copy.resolve("rows.csv"), "name,silence\nnamed,11%\n,12%\n");
    CommandRun.succeed("perturb", copy, "--perturbations", table, "-n", 2);
    try (Browser page = report(copy)) {
      String rows = "String(data.effects.filter(effect => effect.title.startsWith('silence %s')).map(effect => effect.group))";
      assertThat(page.evaluate(rows.formatted("11%"))).isNotEmpty().isEqualTo(page.evaluate(rows.formatted("12%")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "fold1-seed1"})
  void shouldTellPerturbationsApartThatDifferOnlyInTime(String fit) throws IOException, InterruptedException {
    Path copy = copyOfStudy("times" + fit.length());
    Path table = Files.writeString(copy.resolve("times.csv"), "name,silence,from,to\nearly,25%,0s,0.1s\nlate,25%,0.1s,0.2s\n");
    String[] titles = {"silence 25%, 0 to 0.1 s", "silence 25%, 0.1 to 0.2 s"};
    assertThat(CommandRun.succeed("perturb", copy, "--perturbations", table, "-n", 2)).contains(titles);
    try (Browser page = report(copy.resolve(fit).normalize())) {
      assertThat(page.evaluate("[...document.querySelectorAll('.result')].map(result => result.textContent).join()")).contains(titles);
      assertThat(text(page, "methods")).contains(titles).contains("Their times count from start of trial.");
    }
  }

  @Test
  void shouldRenewTheReportOfACrossValidationAfterAPerturbation() throws IOException {
    Path copy = copyOfStudy("renewed");
    CommandRun.succeed("report", copy);
    CommandRun.succeed("perturb", copy, "--silence", "30%", "-n", 2);
    assertThat(copy.resolve("report.html")).content().contains("silence 30%");
  }
}
