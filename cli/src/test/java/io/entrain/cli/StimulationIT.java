package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a recording in which light drove some neurons to the comparison of predicted and recorded changes. */
class StimulationIT {
  private static final int TRIALS = 48;
  private static final int UNITS = 20;

  @TempDir
  Path temporary;

  private Path session;

  /** In every third trial, light drives units 0 to 4, and in every third one units 5 to 9. The last five units then fire less. */
  @BeforeEach
  void convert() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,cue,side,light\n");
    for (int trial = 0; trial < TRIALS; trial++) {
      int light = trial % 3;
      trials.append("%d,%s,%s,%s,%d%n".formatted(trial, trial + 0.6, trial + 0.1, trial % 2 == 0 ? "left" : "right", light));
      for (int unit = 0; unit < UNITS; unit++) {
        for (int bin = 0; bin < 60; bin++) {
          boolean on = light > 0 && bin >= 30 && bin < 50;
          double hz = on && unit / 5 == light - 1 ? 60 : on && unit >= 15 ? 5 : 20;
          if (random.nextDouble() < hz / 100) {
            spikes.append(unit).append(',').append(trial + (bin + random.nextDouble()) / 100).append('\n');
          }
        }
      }
    }
    Path recording = Files.writeString(temporary.resolve("spikes.csv"), spikes);
    Path table = Files.writeString(temporary.resolve("trials.csv"), trials);
    Path stimulations = Files.writeString(
        temporary.resolve("stimulations.csv"),
        "name,trials,units,from,to\nfirst,light == 1,id < 5,cue+200ms,cue+400ms\nsecond,light == 2,\"5,6,7,8,9\",cue+200ms,cue+400ms\n");
    session = temporary.resolve("session.h5");
    CommandRun run = CommandRun.of(
        "convert", recording, session, "--trials", table, "--window", "0s:0.6s", "--by", "side", "--folds", 2, "--stimulations",
        stimulations);
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).contains("side=left, stimulation=first", "stimulation second: 5 neurons, from 0.3 s to 0.5 s");
  }

  @Test
  void shouldShowTheStimulationsOfAFile() {
    assertThat(CommandRun.of("inspect", session).out()).contains("stimulation first: 5 neurons, from 0.3 s to 0.5 s");
    assertThat(CommandRun.of("inspect", session, "--output", "json").out()).contains("\"stimulations\"", "first");
  }

  @Test
  @Tag("slow")
  void shouldComparePredictedWithRecordedChanges() throws IOException {
    Path network = temporary.resolve("network");
    CommandRun fit = CommandRun.of("fit", network, session, "-n", 8, "--predict", "second");
    assertThat(fit.code()).as(fit.err()).isZero();
    assertThat(fit.out()).contains("STIMULATION", "second (not learned)", "Stimulation second (predicted)", "of a common factor");
    assertThat(network.resolve("comparison-stimulations.csv")).content().contains("yes,first", "no,second");
    assertThat(Files.readAllLines(network.resolve("comparison-changes.csv"))).hasSize(1 + 4 * 15);
    CommandRun json = CommandRun.of("compare", network, session, "--fold", 1, "--output", "json");
    JsonNode last = new ObjectMapper().readTree(json.out().lines().toList().getLast());
    assertThat(last.path("stimulation").asText()).isEqualTo("second");
    assertThat(last.path("recorded_hz").asDouble()).isNegative();
    assertThat(last.path("common_factor_hz").asDouble()).isNegative();
    assertThat(CommandRun.of("report", network).code()).isZero();
    assertThat(network.resolve("report.html")).content().contains("\"changes\"", "Stimulation first (learned)");
    assertThat(CommandRun.of("perturb", network, "-n", 4, "--silence", "10%", "--to", "300ms").out()).contains("; your units ")
        .doesNotContain("stimulation =", "stimulation=", "Condition 3")
        .contains("The inputs restore the condition after the perturbation");
    assertThat(CommandRun.of("analyse", network, "-n", 2).code()).isZero();
  }

  @Test
  void shouldNameTheStimulationsThatCanBePredicted() {
    CommandRun run = CommandRun.of("fit", temporary.resolve("network"), session, "--predict", "third");
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains("--predict third: must be a stimulation of the recording; these are first, second");
  }
}
