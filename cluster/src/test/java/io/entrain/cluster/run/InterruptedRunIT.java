package io.entrain.cluster.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.entrain.cluster.run.store.EpochClaim;
import io.entrain.cluster.run.store.RunIndex;
import io.entrain.cluster.run.store.RunRecordStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes that are killed, or run out of disk space, while they write. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("slow")
class InterruptedRunIT {
  private static final List<String> FULL_DISK = List.of("/bin/bash", "-c", "ulimit -f 0; exec \"$@\"", "bash");

  @TempDir
  Path directory;

  @Test
  void shouldFindTheRunAfterAnInterruptedSave() throws IOException, InterruptedException {
    int saved = 0;
    for (String moment : List.of(".run.json.previous.", ".epoch-", ".run.json.")) {
      saved = killDuringASave(saved + 1, moment);
    }
  }

  /** Kills a process during a save, when a temporary file with this prefix exists. Returns the last loop found on disk. */
  private int killDuringASave(int first, String temporary) throws IOException, InterruptedException {
    try (RunProcess process = new RunProcess("save", directory, first)) {
      process.await("saved " + (first + 1));
      while (process.isAlive() && !isThere(temporary)) {
        Thread.onSpinWait();
      }
      process.kill();
    }
    RunRecordStore store = new RunRecordStore(directory);
    int found = store.load(Samples.RUN, warning -> fail(warning)).orElseThrow().progress().completedLoop();
    assertThat(found).isGreaterThan(first);
    store.removeLeftovers();
    assertThat(names()).containsExactly("run.json", "run.json.previous");
    return found;
  }

  @Test
  void shouldKeepTheRunWhenTheDiskIsFull() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "needs bash to limit the size of files");
    RunRecordStore store = new RunRecordStore(directory);
    store.save(Samples.afterLoop(1), EpochClaim.next(directory, Samples.OWNER));

    try (RunProcess process = new RunProcess(FULL_DISK, "save", directory, 2)) {
      assertThat(process.remainingLines())
          .anyMatch(line -> line.contains(directory.resolve("epochs/epoch-000002.json") + ": cannot be written: File too large"));
    }

    assertThat(store.load(Samples.RUN, warning -> fail(warning))).contains(Samples.afterLoop(1));
    assertThat(names()).containsExactly("run.json");
    assertThat(EpochClaim.newest(directory)).hasValue(1);
  }

  @Test
  void shouldNotAddARunWhenTheDiskIsFull() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "needs bash to limit the size of files");
    RunIndex index = new RunIndex(directory, new SplittableRandom(1));
    index.add(Samples.request("first", 1), 0, Samples.NOON);

    try (RunProcess process = new RunProcess(FULL_DISK, "submit", directory, "second")) {
      process.await("ready");
      process.go();
      assertThat(process.remainingLines()).anyMatch(line -> line.contains("cannot be written: File too large"));
    }

    assertThat(index.list().entries()).hasSize(1);
    assertThat(index.list().problems()).isEmpty();
    assertThat(index.add(Samples.request("second", 100), 0, Samples.NOON).isNew()).isTrue();
  }

  private boolean isThere(String temporary) {
    return Stream.of(directory, directory.resolve("epochs")).flatMap(InterruptedRunIT::list).anyMatch(name -> name.startsWith(temporary));
  }

  private List<String> names() {
    return list(directory).filter(name -> !name.equals("epochs")).sorted().toList();
  }

  private static Stream<String> list(Path path) {
    try (Stream<Path> files = Files.list(path)) {
      return files.map(file -> file.getFileName().toString()).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
