package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.CompareOptions;
import io.entrain.ComparisonResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.FitOptions;
import io.entrain.InitOptions;
import io.entrain.LearningCurve;
import io.entrain.Perturbation;
import io.entrain.SweepEntry;
import io.entrain.SweepOptions;
import io.entrain.TestOptions;
import io.entrain.TrainOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.files.Json;
import io.entrain.files.Sha256;
import io.entrain.job.Warning;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Later jobs agree with what a fitted directory has recorded. Each test has a copy of one fit, which has held out fold 2. */
@Tag("slow")
class ProvenanceIT {
  /** Every tenth loop is validated, so the last one cannot be the best. */
  private static final String LOOPS = "--nloops=15";

  @TempDir
  static Path original;
  private static JsonNode fit;

  @TempDir
  Path temporary;
  private Path recording;
  private Path network;

  /** In 24 trials, each of 10 units fires most at another time after the cue. */
  private static Path convert(Path folder, int seed, int folds) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,cue\n");
    SplittableRandom random = new SplittableRandom(seed);
    for (int trial = 0; trial < 24; trial++) {
      trials.append(trial + "," + (trial + 0.4) + "," + (trial + 0.05) + "\n");
      for (int spike = 0; spike < 60; spike++) {
        spikes.append(spike % 10 + "," + (trial + Math.clamp(random.nextGaussian(0.08 + 0.025 * (spike % 10), 0.05), 0, 0.39)) + "\n");
      }
    }
    ConvertOptions options = ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials)).window(0, 0.4);
    options.folds(folds).replace();
    return Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), options).file();
  }

  private static JsonNode json(Object... words) throws IOException {
    return new ObjectMapper().readTree(CommandRun.succeed(Stream.concat(Stream.of(words), Stream.of("--output", "json")).toArray()));
  }

  @BeforeAll
  static void fit() throws IOException {
    fit = json("fit", original.resolve("network"), convert(original, 1, 3), "--fold=2", "--seed=1", "--excitatory=id < 7", LOOPS);
  }

  @BeforeEach
  void copy() throws IOException {
    Path copy = temporary.resolve("copy");
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(original.relativize(file)));
      }
    }
    recording = copy.resolve("session.h5");
    network = copy.resolve("network");
  }

  private static List<Long> digests(Path directory) {
    return Entrain.open(directory).learningCurve().loops().stream().map(LearningCurve.Loop::digest).toList();
  }

  private void assertRefused(String message, Object... words) throws IOException {
    byte[] before = Files.readAllBytes(network.resolve("comparison.csv"));
    CommandRun run = CommandRun.of(words);
    assertThat(run.code()).as(run.out()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(message);
    assertThat(network.resolve("comparison.csv")).hasBinaryContent(before);
  }

  @Test
  void shouldRefuseToScoreAFoldThatWasLearned() throws IOException {
    String message = "--fold 1: the network in " + network + " was made with fold 2 held out";
    assertRefused(message, "fit", network, recording, "--fold", 1);
    assertRefused(message, "compare", network, recording, "--fold", 1);
    assertRefused("--fold 4: " + recording + " has 3 folds", "fit", temporary.resolve("new"), recording, "--fold", 4);
  }

  @Test
  void shouldScoreTheRecordedFoldByDefault() throws IOException {
    assertThat(fit.path("held_out_fold").asInt()).isEqualTo(2);
    assertThat(json("fit", network).path("score")).isEqualTo(fit.path("score"));
    ComparisonResult comparison = Entrain.open(network).compare(recording, CompareOptions.defaults());
    assertThat(comparison.heldOutFold()).hasValue(2);
    assertThat(comparison.score().explained()).isEqualTo(fit.at("/score/explained/value").asDouble());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--inputs=none | --inputs none: the network in %s has the parameters for this value: tiled",
        "--events=cue | --events cue: the network in %s was fitted with this value: all that the neurons respond to",
        "--predict=B | --predict B: the network in %s was fitted with this value: none",
        "--excitatory=id < 5 | --excitatory id < 5: the network in %s was fitted with this value: id < 7",
        "--no-couplings | --no-couplings: the network in %s was fitted with couplings",
        "--seed=2 | seed was 1 and is now 2"
      })
  void shouldRefuseToContinueWithOtherOptions(String option, String message) throws IOException {
    assertRefused(message.replace("%s", network.toString()), "fit", network, recording, option);
  }

  @Test
  void shouldNameBothChecksumsOfAnotherRecording() throws IOException {
    String learned = Sha256.fingerprint(recording);
    convert(recording.getParent(), 2, 3);
    assertRefused("its checksum is " + Sha256.fingerprint(recording) + ", and that of ", "fit", network, recording);
    assertRefused(" was " + learned + "; use a new directory", "fit", network, recording);
  }

  @Test
  void shouldUseTheScoredCheckpointUntilTheNetworkIsTrainedAgain() throws IOException {
    int selected = fit.path("checkpoint_loop").asInt();
    int newest = digests(network).size();
    assertThat(selected).isLessThan(newest);
    assertThat(json("test", network, "--no-plot").path("checkpoint_loop").asInt()).isEqualTo(selected);
    assertThat(json("perturb", network, "--silence", "10%", "-n", 2, "--no-plot").path("checkpoint_loop").asInt()).isEqualTo(selected);
    assertThat(json("analyse", network, "-n", 2).path("checkpoint_loop").asInt()).isEqualTo(selected);
    Entrain opened = Entrain.open(network);
    assertThat(opened.weights().loop()).isEqualTo(selected);
    assertThat(opened.test(TestOptions.trials(1).restore("latest")).loop()).isEqualTo(newest);
    opened.train(TrainOptions.loops(1).restore("latest"));
    assertThat(opened.test(TestOptions.trials(1)).loop()).isEqualTo(newest + 1);
  }

  @Test
  void shouldJudgeAPerturbationInJavaAsOnTheCommandLine() throws IOException {
    EffectVerdict effect = Entrain.open(network).perturb(Perturbation.silence("10%").trials(2)).verdicts().getFirst();
    assertThat(effect.reason()).isEqualTo(Reason.NO_TRIALS);
    assertThat(json("perturb", network, "--silence", "10%", "-n", 2, "--no-plot").at("/effects/0")).hasToString(Json.of(effect).toString());
  }

  @Test
  void shouldSweepTheTargetsOfTheFitAndContinueElsewhereInJava() throws IOException {
    CommandRun.succeed("sweep", network, "-n", 2, "--ntrials", 2);
    assertThat(network.resolve("sweep/seed=1/utarg.h5")).hasSameBinaryContentAs(network.resolve("utarg.h5"));
    Path moved = Files.move(network, Files.createDirectories(temporary.resolve("a/b")).resolve("moved"));
    assertThat(Entrain.open(moved).sweep(SweepOptions.loops(4).trials(2).seeds(2))).extracting(SweepEntry::problem).containsExactly("", "");
    assertThat(digests(moved.resolve("sweep/seed=1"))).isEqualTo(digests(moved).subList(0, 4));
    Files.copy(recording, moved.resolveSibling(recording.getFileName()));
    assertThat(Entrain.fit(moved, FitOptions.defaults().loops(20)).comparison().orElseThrow().heldOutFold()).hasValue(2);
  }

  @Test
  void shouldSweepADirectoryThatWasMovedWithOrWithoutItsRecording() throws IOException {
    Path initialised = recording.resolveSibling("initialised");
    CommandRun.succeed("init", initialised, "--rates", recording, "--fold", 1, "--set", "seed = 1");
    CommandRun.succeed("sweep", initialised, "-n", 1, "--ntrials", 2);
    Path alone = Files.move(initialised, temporary.resolve("alone"));
    CommandRun.succeed("sweep", alone, "--seeds", 2, "-n", 1, "--ntrials", 2);
    Files.move(alone, initialised);
    Path together = Files.move(recording.getParent(), temporary.resolve("together")).resolve("initialised");
    assertThat(CommandRun.succeed("sweep", together, "--seeds", 3, "-n", 1, "--ntrials", 2)).contains("has completed them: 2");
  }

  /** The recipe is for a shell in the data directory. Here, its files are found by their names. */
  @Test
  void shouldRepeatTheFitByTheRecipeOfTheReport() throws IOException {
    CommandRun.succeed("fit", network, "-n", 17);
    CommandRun.succeed("train", network, "-n", 2, "-r", "latest");
    String page = Files.readString(Entrain.open(network).report());
    Path copy = Files.createDirectory(network.resolve("my-copy"));
    for (JsonNode line : new ObjectMapper().readTree(page.substring(page.indexOf("id=\"data\">") + 10)).path("recipe")) {
      List<String> words = Pattern.compile("\"([^\"]*)\"|(\\S+)").matcher(line.asText()).results()
          .map(word -> Objects.requireNonNullElse(word.group(1), word.group(2))).toList();
      if (words.getFirst().equals("cp")) {
        for (String name : words.subList(2, words.size() - 1)) {
          Files.copy(network.resolve(name), copy.resolve(name));
        }
      } else if (words.getFirst().equals("entrain")) {
        CommandRun.succeed(words.stream().skip(1).map(word -> word.matches("my-copy|.*\\.h5") ? network.resolve(word) : word).toArray());
      }
    }
    assertThat(digests(copy)).isNotEmpty().isEqualTo(digests(network));
  }

  @Test
  void shouldNotCallTrialsHeldOutIfThatCannotBeKnown() throws IOException {
    Files.delete(network.resolve("provenance.json"));
    assertThat(CommandRun.succeed("fit", network, recording, LOOPS))
        .contains("Note: it is not known whether the network has learned the trials of fold 1", "the network may have learned")
        .doesNotContain("Held-out", "held out (", "HELD-OUT");
    assertThat(network.resolve("comparison-variance.csv")).content().contains("fold 1 trials").doesNotContain("held out");
  }

  @Test
  void shouldNotTrustARecordingThatWasDividedAgainInItsPlace() throws IOException {
    Entrain initialised = Entrain.create(temporary.resolve("java"), Files.readString(network.resolve("entrain.conf")), "seed = 1");
    initialised.init(InitOptions.rates(recording).fold(1));
    initialised.test(TestOptions.trials(2).saveSpikes());
    assertThat(initialised.compare(recording, CompareOptions.defaults()).score().trials()).isEqualTo("held out");
    convert(recording.getParent(), 1, 2);
    ComparisonResult comparison = initialised.compare(recording, CompareOptions.defaults().fold(1));
    assertThat(comparison.heldOutFold()).isEmpty();
    assertThat(comparison.warnings()).extracting(Warning::kind).contains(Warning.Kind.UNKNOWN_PROVENANCE);
  }

  @Test
  void shouldSayWhatToDoWithADamagedProvenance() throws IOException {
    Path file = network.resolve("provenance.json");
    Files.writeString(file, Files.readString(file).replace("\"held_out_fold\" : 2", "\"held_out_fold\" : 1"));
    assertRefused(file + ": is damaged: restore it, or delete it", "compare", network, recording, "--fold", 1);
  }

  @Test
  void shouldInspectARecordingInJava() {
    assertThat(Entrain.inspect(recording.resolveSibling("spikes.csv"), ConvertOptions.defaults()).units().rows()).isEqualTo(10);
    assertThat(Entrain.inspect(recording, ConvertOptions.defaults()).trials().columns()).contains("cue", "fold");
    assertThatThrownBy(() -> Entrain.inspect(network, ConvertOptions.defaults())).hasMessageEndingWith("not a recording");
  }
}
