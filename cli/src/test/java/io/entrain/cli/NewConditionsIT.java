package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a recording to the prediction of trials in which an event came later than in those that a network has learned. */
@Tag("slow")
class NewConditionsIT {
  private static final int UNITS = 20;
  private static final String[] WINDOW = {"--align", "cue", "--window", "-0.1s:0.7s", "--by", "side"};

  @TempDir
  static Path folder;

  private static Path network;

  /** Half of the units fire for 100 ms after "go", which comes 300 ms after the cue, or 450 ms after it in every third trial. */
  @BeforeAll
  static void fit() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,cue,go,side,delay\n");
    for (int trial = 0; trial < 90; trial++) {
      int delay = trial % 3 == 0 ? 450 : 300;
      String side = trial / 3 % 2 == 0 ? "left" : "right";
      trials.append("%d,%s,%s,%s,%s,%d%n".formatted(trial, trial + 0.9, trial + 0.1, trial + (100 + delay) / 1000.0, side, delay));
      for (int unit = 0; unit < UNITS; unit++) {
        for (int bin = 0; bin < 90; bin++) {
          boolean responds = unit % 2 == 0 && bin >= (100 + delay) / 10 && bin < (200 + delay) / 10;
          if (random.nextDouble() < (responds ? 0.6 : 0.1)) {
            spikes.append(unit).append(',').append(trial + (bin + random.nextDouble()) / 100).append('\n');
          }
        }
      }
    }
    Files.writeString(folder.resolve("spikes.csv"), spikes);
    Files.writeString(folder.resolve("trials.csv"), trials);
    convert("learned.h5", "delay == 300");
    convert("late.h5", "delay == 450");
    network = folder.resolve("network");
    CommandRun run = CommandRun.of("fit", network, folder.resolve("learned.h5"), "-n", 10, "--set", "seed = 1");
    assertThat(run.code()).as(run.err()).isZero();
  }

  private static void convert(String target, String trials) {
    CommandRun run = CommandRun.of(
        "convert", folder.resolve("spikes.csv"), folder.resolve(target), "--trials", folder.resolve("trials.csv"), "--keep-trials", trials,
        WINDOW[0], WINDOW[1], WINDOW[2], WINDOW[3], WINDOW[4], WINDOW[5]);
    assertThat(run.code()).as(run.err()).isZero();
  }

  @Test
  void shouldPredictTrialsWithALaterEvent() throws IOException {
    CommandRun test = CommandRun.of("perturb", network, "--shift", "go: 150ms", "-n", 30, "--spikes", "all");
    assertThat(test.code()).as(test.err()).isZero();
    assertThat(test.out()).contains("\nshift go: 150 ms, ").contains(": other inputs", "30 pairs of trials")
        .contains(Path.of("perturbations", "shift-go-150-ms", "spikes.h5").toString());
    JsonNode late = compare("late.h5", "shift-go-150-ms");
    JsonNode learned = compare("learned.h5", "shift-go-150-ms");
    assertThat(late.at("/explained/value").asDouble()).isGreaterThan(0.4).isGreaterThan(learned.at("/explained/value").asDouble() + 0.5);
    assertThat(late.at("/explained_by_mean/value").asDouble()).isGreaterThan(0.4);
    assertThat(network.resolve("perturbations/shift-go-150-ms/comparison.csv")).isNotEmptyFile();
  }

  private static JsonNode compare(String recording, String perturbation) throws IOException {
    CommandRun run =
        CommandRun.of("compare", network, folder.resolve(recording), "--perturbation", perturbation, "--output", "json");
    assertThat(run.code()).as(run.err()).isZero();
    return new ObjectMapper().readTree(run.out().lines().toList().getLast());
  }

  @Test
  void shouldPredictAConditionBetweenTwoOthers() throws IOException {
    Path several = Files.writeString(folder.resolve("several.csv"), "name,mix,strength\nhalf way,,go: 50%\n,\"1: 50%, right: 50%\",\n");
    CommandRun wrong = CommandRun.of("perturb", network, "--perturbations", several);
    assertThat(wrong.err()).contains("perturbation 1: name half way: is used for files");
    Files.writeString(several, "name,mix,strength\nweak,,go: 50%\nbetween,\"1: 50%, right: 50%\",\n");
    CommandRun test = CommandRun.of("perturb", network, "--perturbations", several, "-n", 4, "--spikes", "all", "--no-plot");
    assertThat(test.code()).as(test.err()).isZero();
    CommandRun run = CommandRun.of("compare", network, folder.resolve("learned.h5"), "--perturbation", "between");
    assertThat(run.out()).contains("mix 1: 50%, right: 50%: compared from -0.1 s after cue on", "LEARNED RESPONSES, CHANGED ALIKE");
  }

  @Test
  void shouldSayWhichPerturbationsCanBeCompared() {
    CommandRun.of("perturb", network, "--strength", "go: 0%", "-n", 2, "--no-plot");
    CommandRun run = CommandRun.of("compare", network, folder.resolve("late.h5"), "--perturbation", "shift");
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains("there is no such file; tested were ", "strength-go-0-percent");
    assertThat(CommandRun.of("compare", network, folder.resolve("late.h5"), "--perturbation", "strength-go-0-percent").err())
        .contains("spikes.h5: there is no such file; test the perturbation again with --spikes all");
  }
}
