package io.entrain.cluster.run;

import static io.entrain.cluster.run.Samples.OWNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.fail;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.HeldResults;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 1, unit = TimeUnit.MINUTES)
@Tag("slow")
class RunLockIT {
  @TempDir
  Path directory;

  @Test
  void shouldRefuseASecondSupervisorInThisProcess() throws IOException {
    Path alias = Files.createSymbolicLink(directory.resolve("alias"), directory);
    try (RunLock _ = acquire(directory)) {
      assertThatExceptionOfType(RunLockedException.class)
          .isThrownBy(() -> acquire(alias))
          .withMessage(
              directory.toRealPath() + ": is in use by process 4711 on alpha:2552 since 2026-11-24T12:00:00Z: only one "
                  + "process can work on it; stop that process, or wait");
    }
  }

  @Test
  void shouldBeAvailableAfterRelease() {
    RunLock lock = acquire(directory);
    lock.close();
    lock.close();

    acquire(directory).close();
  }

  @Test
  void shouldBeAvailableInADirectoryThatReplacesALockedOne() throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    try (RunLock _ = acquire(data)) {
      Files.move(data, directory.resolve("moved"));
      Files.createDirectory(data);
      acquire(data).close();
    }
  }

  @Test
  void shouldNameItsOwnerAndBeAvailableAfterTheOwnerDies() throws IOException, InterruptedException {
    try (RunProcess other = new RunProcess("lock", directory)) {
      other.await("ready");
      assertThatExceptionOfType(RunLockedException.class)
          .isThrownBy(() -> acquire(directory))
          .withMessageContaining("is in use by process " + other.pid() + " on alpha since");
      assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> RunLock.shared(directory, _ -> {}))
          .withMessageContaining("is in use by process " + other.pid());
      other.kill();
      Awaitility.await().untilAsserted(() -> acquire(directory).close());
    }
  }

  @Test
  void shouldLetAProcessOfAJobKeepCommandsFromItsResultsButNotItsSuccessor() throws IOException {
    HeldResults.Name results = HeldResults.Name.resultsIn(directory);
    try (RunProcess hanging = new RunProcess("job", directory); HeldResults command = new HeldResults()) {
      hanging.await("ready");
      try (HeldResults successor = new HeldResults()) {
        successor.hold(List.of(results.ofCluster()), _ -> {}, () -> true);
      }
      assertThatExceptionOfType(CancellationException.class).isThrownBy(() -> command.hold(List.of(results), _ -> {}, () -> true))
          .withMessageContaining("is in use by process");
      hanging.go();
      assertThat(hanging.remainingLines()).isEmpty();
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void shouldRefuseAnotherProcess() throws IOException {
    try (RunLock _ = acquire(directory)) {
      assertThatExceptionOfType(RunLockedException.class).isThrownBy(() -> acquire(directory));
      try (RunProcess other = new RunProcess("lock", directory)) {
        assertThat(other.remainingLines()).anyMatch(line -> line.contains("is in use by process 4711 on alpha:2552"));
      }
    }
  }

  @Test
  void shouldRemainLockedUntilTheLastProcessThatSharesItHasEnded() throws IOException, InterruptedException {
    try (RunProcess other = new RunProcess("share", directory)) {
      other.await("ready");
      RunLock.shared(directory, _ -> {}).close();
      assertThatExceptionOfType(RunLockedException.class).isThrownBy(() -> acquire(directory))
          .withMessageContaining("is in use by a job on a cluster");
      assertThatExceptionOfType(RunLockedException.class).isThrownBy(() -> RunLock.withoutWriting(directory, () -> {}));
      other.kill();
      Awaitility.await().ignoreException(RunLockedException.class).untilAsserted(() -> acquire(directory).close());
    }
  }

  /** On POSIX systems, a process loses its locks on a file when it closes any channel of this file. Heartbeats must not cause this. */
  @Test
  void shouldRemainLockedWhileItWritesHeartbeats() throws IOException {
    try (RunProcess other = new RunProcess("lock", directory)) {
      other.await("ready");
      FileTime first = RunLock.heartbeat(directory).orElseThrow();
      Awaitility.await().until(() -> !RunLock.heartbeat(directory).orElseThrow().equals(first));
      assertThatExceptionOfType(RunLockedException.class)
          .isThrownBy(() -> acquire(directory))
          .withMessageContaining("is in use by process " + other.pid() + " on alpha since");
    }
  }

  @Test
  void shouldSayWhyTheLockCannotBeTaken() throws IOException {
    Files.createDirectory(directory.resolve("run.lock"));

    assertThatExceptionOfType(DataFileException.class)
        .isThrownBy(() -> acquire(directory))
        .withMessageStartingWith(directory.toRealPath().resolve("run.lock") + ": cannot be locked: ");
    assertThatExceptionOfType(DataFileException.class)
        .isThrownBy(() -> acquire(directory.resolve("none")))
        .withMessageEndingWith("none: cannot be used: no such file or directory");
    Files.delete(directory.resolve("run.lock"));
    acquire(directory).close();
  }

  private static RunLock acquire(Path path) {
    return RunLock.acquire(path, OWNER, warning -> fail(warning));
  }
}
