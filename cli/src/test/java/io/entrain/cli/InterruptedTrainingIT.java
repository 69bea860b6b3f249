package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("slow")
class InterruptedTrainingIT {
  private static final int LOOPS = 1_000_000;
  private static final String TABLE_ROW = " +\\d+ +1 .*[0-9a-f]{16}";
  private static final Pattern STOP_MESSAGE =
      Pattern.compile("stopped after loop (\\d+); its checkpoint is saved; to continue: entrain train (\\S+) -r latest -n (\\d+)(.*)");

  @TempDir
  Path temporary;

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM", "HUP", "USR1", "USR2", "XCPU"})
  void shouldFinishTheLoopSaveACheckpointAndSayHowToContinue(String signal) throws IOException, InterruptedException {
    Path directory = TinyNetwork.in(temporary.resolve("data"), "");
    assertThat(CommandRun.of("init", directory).code()).isZero();
    List<String> rest;
    try (ChildJvm training = new ChildJvm(List.of(), "train", directory, "-n", LOOPS, "-s", "--checkpoint-every", "2m")) {
      training.awaitLine(TABLE_ROW);
      training.send(signal);
      rest = training.rest();
      assertThat(training.exitCode()).isEqualTo(ExitCode.INTERRUPTED);
    }
    assertThat(rest).anyMatch(line -> line.startsWith("entrain: stopping after this loop, with a checkpoint"));
    Matcher message = STOP_MESSAGE.matcher(rest.getLast());
    assertThat(message.matches()).as(rest.getLast()).isTrue();
    int last = Integer.parseInt(message.group(1));
    assertThat(message.group(2)).isEqualTo(directory.toString());
    assertThat(Integer.parseInt(message.group(3))).isEqualTo(LOOPS - last);
    assertThat(message.group(4)).isEqualTo(" -s --checkpoint-every 120s");
    CommandRun next = CommandRun.of("train", directory, "-r", "latest", "-n", 1);
    assertThat(next.code()).as(next.err()).isZero();
    assertThat(next.out().lines().toList().getLast()).matches(" +" + (last + 1) + " .*");
  }

  /** Writes a recording in the place of that of the quickstart, which takes minutes without the second compiler of the JVM. */
  private void writeSmallSession(Path directory) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    SplittableRandom random = new SplittableRandom(1);
    for (int spike = 0; spike < 120; spike++) {
      spikes.append(random.nextInt(20)).append(',').append(random.nextDouble(0.3)).append('\n');
    }
    Path table = Files.writeString(temporary.resolve("spikes.csv"), spikes);
    assertThat(CommandRun.of("convert", table, Files.createDirectory(directory).resolve("session.h5")).code()).isZero();
  }

  /** "train" would neither test nor compare. */
  @Test
  void shouldContinueAFitWithTheSameCommand() throws IOException, InterruptedException {
    Path directory = temporary.resolve("first try");
    writeSmallSession(directory);
    try (ChildJvm fit = new ChildJvm(List.of(), "quickstart", directory, "--recording", "-n", LOOPS)) {
      fit.awaitLine(TABLE_ROW);
      fit.send("TERM");
      assertThat(fit.rest().getLast()).endsWith("to continue: entrain quickstart \"" + directory + "\" --recording -n " + LOOPS);
      assertThat(fit.exitCode()).isEqualTo(ExitCode.INTERRUPTED);
    }
  }

  /** The output is larger than the buffer of a pipe, so training cannot end before it receives the signal. */
  @Test
  void shouldContinueUnderNohupWhenTheTerminalIsClosed() throws IOException, InterruptedException {
    Path directory = TinyNetwork.in(temporary.resolve("data"), "");
    assertThat(CommandRun.of("init", directory).code()).isZero();
    try (ChildJvm training = new ChildJvm("--ignore-signal=HUP", List.of(), "train", directory, "-n", 1500, "-c", 1500)) {
      training.awaitLine(TABLE_ROW);
      training.send("HUP");
      List<String> lastFirst = training.rest().reversed();
      assertThat(lastFirst.get(0)).startsWith("entrain: loop 1500: the network has learned hardly anything");
      assertThat(lastFirst.get(1)).matches(" +1500 +1 .*");
      assertThat(training.exitCode()).isZero();
    }
  }

  @Test
  void shouldEndAtOnceOnASecondCtrlC() throws IOException, InterruptedException {
    Path directory = TinyNetwork.in(temporary.resolve("data"), "train_duration = 1600 s\nlearn_every = 1 s\n");
    assertThat(CommandRun.of("init", directory).code()).isZero();
    try (ChildJvm training = new ChildJvm(List.of(), "train", directory, "-m", 1)) {
      training.awaitLine("resources: .*");
      training.send("INT");
      training.awaitLine("entrain: stopping after this loop.*");
      training.send("INT");
      assertThat(training.rest()).noneMatch(line -> line.matches(TABLE_ROW) || line.startsWith("stopped"));
      assertThat(training.exitCode()).isEqualTo(ExitCode.INTERRUPTED);
    }
    try (var files = Files.list(directory)) {
      assertThat(files).noneMatch(file -> file.getFileName().toString().contains("ckpt"));
    }
  }
}
