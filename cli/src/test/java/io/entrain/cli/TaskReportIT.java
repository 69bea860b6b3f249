package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.Entrain;
import io.entrain.OutputEffect;
import io.entrain.Outputs;
import io.entrain.Perturbation;
import io.entrain.TaskOptions;
import io.entrain.TestOptions;
import io.entrain.files.Json;
import io.entrain.result.Attachment;
import io.entrain.result.Figure;
import io.entrain.result.figure.TestFigures;
import io.entrain.training.metrics.TestResultsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the report of a network that has learned to hold the sign of a pulse in a browser. */
@Tag("slow")
class TaskReportIT {
  @TempDir
  static Path folder;

  private static Entrain network;

  @BeforeAll
  static void train() {
    float[][][] inputs = new float[40][20][1];
    float[][][] wanted = new float[40][20][1];
    for (int trial = 0; trial < inputs.length; trial++) {
      float sign = trial % 2 == 0 ? 1 : -1;
      for (int step = 0; step < 20; step++) {
        inputs[trial][step][0] = step >= 2 && step < 6 ? sign : 0;
        wanted[trial][step][0] = step >= 15 ? sign : Float.NaN;
      }
    }
    TaskOptions options = TaskOptions.defaults().neurons(128).batches(60).heldOut(6).seed(1);
    network = Entrain.trainTask(folder.resolve("task"), inputs, wanted, options).network();
  }

  private static Browser report() throws IOException, InterruptedException {
    return new Browser(Files.createTempDirectory(folder, "browser")).open(network.report().toUri(), "Single trials");
  }

  @Test
  void shouldDrawTheInputsSpikesAndOutputsOfTheTrialThatTheReaderChooses() throws IOException, InterruptedException {
    Outputs outputs = network.test(TestOptions.eachInput()).outputs().orElseThrow();
    assertThat(network.lastTest().outputs().orElseThrow()).usingRecursiveComparison().withComparatorForType(Float::compare, Float.class)
        .isEqualTo(outputs);
    String picture = "[...document.querySelectorAll('#readout canvas')].at(-1).toDataURL()";
    try (Browser page = report()) {
      String first = page.await(picture);
      page.evaluate("Object.assign(document.getElementById('simulated-trial'), { selectedIndex: 3 }).dispatchEvent(new Event('change'))");

      assertThat(page.await(picture + " !== '" + first + "'")).isEqualTo("true");
      assertThat(page.count("#readout canvas")).isEqualTo(3);
      assertThat(page.count("#simulated-trial option")).isEqualTo(6);
      assertThat(page.evaluate("document.getElementById('choice').innerText"))
          .isEqualTo("Choice: " + outputs.choices(3).getFirst().replace('-', '\u2212') + " (right)");
      assertThat(page.problems()).isEmpty();
    }
  }

  @Test
  void shouldDescribeTheMethodOfATask() throws IOException, InterruptedException {
    network.test(TestOptions.eachInput());
    try (Browser page = report()) {
      assertThat(page.evaluate("document.getElementById('methods').innerText"))
          .contains("128 leaky", "1 input, 1 output and 34 training trials, in steps of 10 ms", "either sign", "sign of the mean output")
          .contains("6 held-out inputs").doesNotContain("least squares", "aligned");
    }
  }

  @Test
  void shouldDrawNoStimulusInTheFigures() {
    Path directory = folder.resolve("task");
    network.test(TestOptions.eachInput());
    Stream<Figure> figures = new TestFigures(TestResultsFile.read(directory.resolve(TestResultsFile.NAME)), null).all(directory).stream()
        .flatMap(file -> file instanceof Attachment.OfFigure(var figure) ? Stream.of(figure.get()) : Stream.empty());
    assertThat(figures.map(figure -> Json.of(figure).toString())).anyMatch(json -> json.contains("test-raster"))
        .allSatisfy(json -> assertThat(json).doesNotContain("stimulus"));
  }

  @Test
  void shouldShowTheChangeOfTheOutputsAndNothingAboutTargetsOrABrain() throws IOException, InterruptedException {
    network.test(TestOptions.eachInput());
    OutputEffect effect = network.perturb(Perturbation.silence("25%")).outputs().orElseThrow();
    assertThat(effect.deleted().orElseThrow().trials()).isEqualTo(6);
    try (Browser page = report()) {
      String text = page.evaluate("['task', 'readout', 'perturbations'].map(id => document.getElementById(id).textContent).join()");

      assertThat(text).contains("ONLY DELETED", "share of choice +", "spikes only deleted")
          .doesNotContainIgnoringCase("target", "brain", "verdict", "stimulus");
      assertThat(page.problems()).isEmpty();
    }
  }
}
