package io.entrain.training.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.entrain.config.Precision;
import io.entrain.training.checkpoint.InterruptedSave.Moment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Real processes that are killed, or run out of disk, in the middle of a save. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("slow")
class InterruptedSaveIT {
  @TempDir
  Path directory;

  @ParameterizedTest
  @EnumSource(names = {"IN_WEIGHTS", "IN_FIRST_COVARIANCES", "IN_LAST_COVARIANCES"})
  void shouldHaveAWholeCheckpointWhereverASaveIsKilled(Moment moment) throws IOException, InterruptedException {
    assertThat(start(List.of(), 1, 0, moment).waitFor()).isEqualTo(InterruptedSave.KILLED);
    assertThat(loadLatest()).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NEVER")
  void shouldHaveAWholeCheckpointWhereAWriterOfPartsIsKilled(Moment moment) throws IOException, InterruptedException {
    assertThat(start(List.of(), 1, 7, moment).waitFor()).isEqualTo(InterruptedSave.KILLED);
    assertThat(loadLatest()).isEqualTo(moment == Moment.WHEN_VALID ? 2 : 1);
  }

  @Test
  void shouldDeleteWhatAKilledWriterOfPartsHasLeft() throws IOException, InterruptedException {
    start(List.of(), 1, 7, Moment.BEFORE_MANIFEST).waitFor();
    InterruptedSave.save(InterruptedSave.store(directory), new CheckpointId(3, 8), Moment.NEVER);
    InterruptedSave.save(InterruptedSave.store(directory), new CheckpointId(4, 8), Moment.NEVER);
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.map(file -> file.getFileName().toString())).allMatch(name -> name.contains("-r8"));
    }
  }

  /** The loop of the newest checkpoint, which must be whole and undamaged. */
  private int loadLatest() {
    ArrayState state = InterruptedSave.state();
    CheckpointStore store = new CheckpointStore(directory, "abc");
    Checkpoint loaded = store.load(new RestorePoint.Latest(), CheckpointContent.EVERYTHING, state.learned(), warning -> fail(warning));
    assertThat(state.isAfter(loaded.loop())).isTrue();
    return loaded.loop();
  }

  @Test
  void shouldKeepTheCheckpointBeforeWhenTheDiskIsFull() throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "needs bash to limit the size of files");
    CheckpointStore store = new CheckpointStore(directory, "abc");
    ArrayState small = new ArrayState(Precision.FLOAT32, Precision.FLOAT32, 2, 2);
    store.save(1, small.after(1).learned(), TaskCorrelations.single(0.5), 1);

    Process process = start(List.of("/bin/bash", "-c", "ulimit -f 1024; exec \"$@\"", "bash"), 2, 0, Moment.NEVER);
    String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isNotZero();

    assertThat(said)
        .contains(
            directory.resolve("P-ckpt2.h5")
                + ": cannot be written: File too large; the checkpoint of loop 2 was not saved; the one of loop 1 is kept");
    ArrayState loaded = small.fresh();
    store.load(new RestorePoint.Latest(), CheckpointContent.EVERYTHING, loaded.learned(), warning -> fail(warning));
    assertThat(loaded.isAfter(1)).isTrue();
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("wpWeightIn-ckpt1.h5", "P-ckpt1.h5", "ckpt1.json");
    }
  }

  private Process start(List<String> prefix, int firstLoop, long epoch, Moment moment) throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(InterruptedSave.class.getName(), directory.toString(), "" + firstLoop, "" + epoch, moment.name()));
    return new ProcessBuilder(command).start();
  }
}
