package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.FitOptions;
import io.entrain.FitResult;
import io.entrain.Weights;
import io.entrain.files.Json;
import io.entrain.training.FewTrials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Python client of an unpacked distribution. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
class PythonClientIT {
  private static final Path TESTS = Path.of("..", "python", "tests").toAbsolutePath().normalize();

  /** The networks of the tests are so small that optimised machine code costs more time than it saves. */
  private static final String QUICK_OPTIONS = "-XX:AOTMode=off -Xmx600m -XX:TieredStopAtLevel=1 -Dentrain.kernels=scalar";
  private static final Map<String, String> QUICK_START = Map.of("ENTRAIN_JAVA_OPTS", QUICK_OPTIONS);

  @TempDir
  static Path folder;
  private static String python = "";

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    python = Interpreter.with("h5py", "ipykernel", "matplotlib", "nbclient", "pandas");
    Archives.unpack(Archives.withoutJava(), folder);
  }

  private String run(Map<String, String> environment, String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment()
        .putAll(
            Map.of(
                "JAVA_HOME", System.getProperty("java.home"), "PYTHONPATH", folder.resolve("python").toString(), "MPLBACKEND", "agg",
                "ENTRAIN_JAVA_OPTS", "-XX:AOTMode=off -Xmx600m", "PYTHONDONTWRITEBYTECODE", "1"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
    return output;
  }

  /** Several modules in each Python, so that they share its engine. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "test_client test_stored test_pulses test_kept_files test_experiment test_outputs "
            + "test_decoding.DecodingTest.test_decodes_classes_as_numpy_does_without_training_again",
        "test_pooling test_stimulations test_arrays test_cells test_embedding test_signals "
            + "test_side_by_side.OwnResultsTest.test_should_have_every_call_in_the_test_side_by_side"
      })
  void shouldPassTheTestsOfNetworksAndTheirResults(String modules) throws IOException, InterruptedException {
    Map<String, String> environment = Map.of(
        "ENTRAIN_JAVA_OPTS", QUICK_OPTIONS + " " + FewTrials.JVM_OPTION, "PYTHONPATH", folder.resolve("python") + ":" + TESTS);
    String[] command = Stream.concat(Stream.of(python, "-m", "unittest"), Stream.of(modules.split(" "))).toArray(String[]::new);
    assertThat(run(environment, command)).endsWith("OK\n");
  }

  @Test
  void shouldPassArgumentsUnchangedAndStopTheEngine() throws IOException, InterruptedException {
    assertThat(run(QUICK_START, python, TESTS.resolve("test_process.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldGiveEachCallSideBySideWhatItGivesAlone() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("ENTRAIN_JAVA_OPTS", QUICK_OPTIONS + " " + FewTrials.JVM_OPTION);
    assertThat(run(environment, python, TESTS.resolve("test_side_by_side.py").toString(), "EveryCallTest")).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldKeepTheResultOfACallFromLaterCalls() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("ENTRAIN_JAVA_OPTS", QUICK_OPTIONS + " " + FewTrials.JVM_OPTION);
    assertThat(run(environment, python, TESTS.resolve("test_side_by_side.py").toString(), "OwnResultsTest", "StoredResultsTest"))
        .endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldDecodeColumnsAndSignals() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("ENTRAIN_JAVA_OPTS", QUICK_OPTIONS + " " + FewTrials.JVM_OPTION);
    assertThat(run(environment, python, TESTS.resolve("test_decoding.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldGiveAScriptWhatItSays() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("ENTRAIN_JAVA_OPTS", QUICK_OPTIONS + " " + FewTrials.JVM_OPTION);
    assertThat(run(environment, python, TESTS.resolve("test_scripts.py").toString())).endsWith("OK\n");
  }

  @Test
  void shouldStartTheEngineAsOnWindows() throws IOException, InterruptedException {
    assertThat(run(QUICK_START, python, TESTS.resolve("test_windows.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldKeepAndReplaceTheEngine() throws IOException, InterruptedException {
    assertThat(run(QUICK_START, python, TESTS.resolve("test_engine.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldReachTheRatesInBalancedNetworks() throws IOException, InterruptedException {
    assertThat(run(Map.of(), python, TESTS.resolve("test_pilots.py").toString())).endsWith("OK\n");
  }

  @Test
  void shouldHandOnWhatEachTypeOfDataStates() throws IOException, InterruptedException {
    String withLibraries = Interpreter.with("brian2", "h5py", "matplotlib", "pandas", "scipy");
    assertThat(run(Map.of(), withLibraries, TESTS.resolve("test_data.py").toString())).endsWith("OK\n");
  }

  @Test
  void shouldTellIdsFromIndices() throws IOException, InterruptedException {
    assertThat(run(Map.of(), python, TESTS.resolve("test_selection.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldGoFromARecordingToANetwork() throws IOException, InterruptedException {
    assertThat(run(QUICK_START, python, TESTS.resolve("test_recordings.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldTrainATask() throws IOException, InterruptedException {
    assertThat(run(QUICK_START, python, TESTS.resolve("test_task.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  void shouldKnowUnitsByTheirIds() throws IOException, InterruptedException {
    assertThat(run(QUICK_START, Interpreter.withTools(), TESTS.resolve("test_units.py").toString())).endsWith("OK\n");
  }

  @Test
  @Tag("slow")
  @Timeout(1800)
  void shouldRunThePythonOfTheGuides() throws IOException, InterruptedException {
    String tools = Interpreter.withTools();
    assertThat(run(Map.of(), tools, TESTS.resolve("run_guides.py").toString()))
        .contains("done: study", "done: sweeps", "done: connectomes", "done: embedding", "done: signals", "done: task");
    assertThat(List.of("simulated-spikes.csv", "effect.png", "trajectories.png")).allMatch(name -> Files.exists(folder.resolve(name)));
    run(
        Map.of("MYPYPATH", folder.resolve("python").toString()), tools, "-m", "mypy", "--strict", "--ignore-missing-imports",
        "--follow-imports=silent", "study.py");
  }

  /** The property names the file {@code ex2_rawspiketrains.mat}, which belongs to its authors. */
  @Test
  @Tag("slow")
  @EnabledIfSystemProperty(named = "entrain.reaches", matches = ".+")
  void shouldPrintWhatTheTutorialOnRealSpikesShows() throws IOException, InterruptedException {
    Files.copy(Path.of(System.getProperty("entrain.reaches")), folder.resolve("ex2_rawspiketrains.mat"));
    Map<String, String> blocks =
        MarkdownCode.in(folder.resolve("docs/tutorials/reaches.md")).stream()
            .collect(Collectors.groupingBy(MarkdownCode::language, Collectors.mapping(MarkdownCode::text, Collectors.joining("\n"))));

    String printed = run(Map.of("PYTHONWARNINGS", "ignore"), Interpreter.withTools(), "-c", Objects.requireNonNull(blocks.get("python")));

    assertThat(printed).isEqualToIgnoringWhitespace(blocks.get("text"));
    assertThat(folder.resolve("reach-trajectories.png")).exists();
  }

  /** In 24 trials, each of 10 units fires most at another time. */
  private static String spikes() {
    StringBuilder spikes = new StringBuilder("trial,unit,time\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int spike = 0; spike < 24 * 60; spike++) {
      spikes
          .append(spike / 60 + "," + spike % 10 + "," + Math.clamp(random.nextGaussian(0.08 + 0.025 * (spike % 10), 0.05), 0, 0.39) + "\n");
    }
    return spikes.toString();
  }

  private JsonNode command(String... words) throws IOException, InterruptedException {
    String[] line = Stream.of(new String[] {folder.resolve("bin/entrain").toString()}, words, new String[] {"--output", "json"})
        .flatMap(Stream::of).toArray(String[]::new);
    return new ObjectMapper().readTree(run(QUICK_START, line).lines().filter(text -> text.startsWith("{")).findFirst().orElseThrow());
  }

  private static List<Double> weights(Weights weights) {
    return IntStream.range(0, weights.neurons()).mapToObj(weights::onto).flatMapToDouble(DoubleStream::of).boxed().toList();
  }

  @Test
  @Tag("slow")
  void shouldFitAsTheCommandLineAndJavaDo() throws IOException, InterruptedException {
    Path spikes = Files.writeString(folder.resolve("spikes.csv"), spikes());
    ConversionResult converted = Entrain.convert(spikes, folder.resolve("java.h5"), ConvertOptions.defaults().window(0, 0.4).folds(3));
    FitResult java = Entrain.fit(folder.resolve("java"), converted.file(), FitOptions.defaults().fold(2).seed(1).loops(12));
    Weights weights = java.network().weights();
    double explained = java.comparison().orElseThrow().score().explained();
    JsonNode verdict = Json.of(java.verdict().orElseThrow());
    List<ObjectNode> warnings = Stream.concat(converted.warnings().stream(), java.warnings().stream()).map(Json::of).toList();
    assertThat(warnings).isNotEmpty();
    assertThat(weights.loop()).isLessThan(java.network().weights("latest").loop());

    JsonNode conversion = command("convert", "spikes.csv", "command.h5", "--window=0s:0.4s", "--folds=3");
    JsonNode fit = command("fit", "command", "command.h5", "--fold=2", "--seed=1", "--nloops=12");
    assertThat(weights(Entrain.open(folder.resolve("command")).weights(fit.path("checkpoint_loop").asText()))).isEqualTo(weights(weights));
    assertThat(fit.at("/score/explained/value").asDouble()).isEqualTo(explained);
    assertThat(fit.path("verdict")).isEqualTo(verdict);
    assertThat(Stream.of(conversion, fit).flatMap(result -> result.path("warnings").valueStream())).containsExactlyElementsOf(warnings);

    run(QUICK_START, python, TESTS.resolve("fit_session.py").toString(), folder.toString());
    JsonNode ofPython = new ObjectMapper().readTree(folder.resolve("python.json").toFile());
    assertThat(ofPython.path("weights").valueStream().map(JsonNode::asDouble)).containsExactlyElementsOf(weights(weights));
    assertThat(ofPython.path("checkpoint_loop").asInt()).isEqualTo(weights.loop());
    assertThat(ofPython.path("explained_percent").asDouble()).isEqualTo(100 * explained);
    assertThat(ofPython.path("verdict")).isEqualTo(verdict);
    assertThat(ofPython.path("warnings")).containsExactlyElementsOf(warnings);
  }

  @Test
  @Tag("slow")
  void shouldRunTheCodeOfTheFirstPage() throws IOException, InterruptedException {
    MarkdownCode code =
        MarkdownCode.in(folder.resolve("README.md")).stream().filter(block -> block.language().equals("python")).findFirst().orElseThrow();
    run(Map.of(), python, "-c", code.text());
    assertThat(folder.resolve("my-network/perturbations")).isNotEmptyDirectory();
  }

  @Test
  @Tag("slow")
  void shouldRunTheNotebook() throws IOException, InterruptedException {
    Map<String, String> environment =
        Map.of("IPYTHONDIR", folder.resolve("ipython").toString(), "MPLBACKEND", "module://matplotlib_inline.backend_inline");
    String output = run(environment, python, TESTS.resolve("run_notebook.py").toString());
    assertThat(output).contains("4 figures");
  }
}
