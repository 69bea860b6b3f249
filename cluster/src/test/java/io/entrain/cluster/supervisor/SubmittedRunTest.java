package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.EpochClaim;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLockedException;
import io.entrain.training.StartingPoint;
import io.entrain.training.TaskChoice;
import io.entrain.training.experiment.ExperimentIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmittedRunTest {
  @TempDir
  Path directory;

  private SubmittedRun open() {
    return new SubmittedRun(directory, SampleRun.entry(8, 0), "here", "cut off"::equals, _ -> {});
  }

  /** For example, when a shared file system has lost its server for a short time. */
  @Test
  void shouldContinueWhenItsFilesCannotBeReadAtFirst() throws IOException {
    SubmittedRun before = open();
    before.beginEpoch();
    before.begin(StartingPoint.beginning(1), TaskChoice.inTurn(1));
    before.completed(4);
    before.saved(4, 0.5);
    before.close();
    Map<Path, byte[]> sound = records();
    for (Path file : sound.keySet()) {
      Files.writeString(file, "{");
    }
    SubmittedRun after = open();
    assertThatThrownBy(after::beginEpoch).hasMessageContaining("no intact copy");
    for (Map.Entry<Path, byte[]> file : sound.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
    assertThat(after.beginEpoch()).isEqualTo(3);
    assertThat(after.state()).isEqualTo(RunState.RECOVERING);
    assertThat(after.record().restorePoint()).isPresent();
    after.close();
  }

  /** Lets a node lead the run, and returns why this node takes over. {@code dead}: its process has died and not closed its files. */
  private Failure takeOver(String leader, boolean dead) throws IOException {
    byte[] lock;
    try (SubmittedRun before = new SubmittedRun(directory, SampleRun.entry(8, 0), leader, _ -> false, _ -> {})) {
      before.beginEpoch();
      assertThat(before.takeLossBefore()).isEmpty();
      before.begin(StartingPoint.beginning(1), TaskChoice.inTurn(1));
      lock = Files.readAllBytes(directory.resolve("run.lock"));
    }
    if (dead) {
      Files.write(directory.resolve("run.lock"), lock);
    }
    try (SubmittedRun after = open()) {
      after.beginEpoch();
      return after.takeLossBefore().orElseThrow();
    }
  }

  @Test
  void shouldNameTheLostNodeThatLedTheRunBefore() throws IOException {
    Failure loss = takeOver("n1", true);
    assertThat(loss.message()).isEqualTo("n1 is lost, which led the run");
    assertThat(loss.kind().cause()).isEqualTo(Cause.NODE_LOST);
  }

  @Test
  void shouldNameThisNodeIfItLedTheRunBeforeItWasRestarted() throws IOException {
    assertThat(takeOver("here", true).message()).isEqualTo("its supervisor on here was lost");
  }

  @Test
  void shouldCallANodeLostThatWasCutOffAndHasClosedItsFiles() throws IOException {
    assertThat(takeOver("cut off", false).kind().cause()).isEqualTo(Cause.NODE_LOST);
  }

  @Test
  void shouldNotCallANodeLostThatWasShutDown() throws IOException {
    Failure change = takeOver("n1", false);
    assertThat(change.message()).isEqualTo("n1 was shut down, which led the run");
    assertThat(change.kind().cause()).isEqualTo(Cause.PREEMPTED);
  }

  @Test
  void shouldNotChangeARunThatAnotherProcessHolds() throws IOException {
    SubmittedRun other = open();
    other.beginEpoch();
    other.begin(StartingPoint.beginning(1), TaskChoice.inTurn(1));
    Map<Path, byte[]> before = records();
    try (SubmittedRun here = open()) {
      assertThatThrownBy(here::beginEpoch).isInstanceOf(RunLockedException.class);
      assertThatThrownBy(() -> here.change(RunCommand.STOP, "")).isInstanceOf(UnclaimedRunException.class)
          .hasMessageContaining("try again");
      assertThat(here.state()).isEqualTo(RunState.QUEUED);
    }
    assertThat(records()).containsExactlyInAnyOrderEntriesOf(before);
    other.close();
  }

  /** For example, a process that was suspended for so long that another one has taken over. */
  @Test
  void shouldNotReclaimARunThatAnotherProcessHasClaimed() {
    SubmittedRun before = open();
    before.beginEpoch();
    EpochClaim.next(directory, LockOwner.here("other", Instant.now()));
    assertThatThrownBy(before::beginEpoch).isInstanceOf(ClaimLostException.class);
    assertThat(EpochClaim.newest(directory)).hasValue(2);
    before.close();
  }

  /** Between two epochs or while the run is paused. If the directory was copied, the other experiment also has the claims of the run. */
  @Test
  void shouldWriteNothingIntoADirectoryThatHoldsAnotherExperiment() throws IOException {
    RunEntry entry = SampleRun.entry(8, 0, ExperimentIdentity.create(directory));
    try (SubmittedRun run = new SubmittedRun(directory, entry, "here", _ -> false, _ -> {})) {
      run.beginEpoch();
      run.begin(StartingPoint.beginning(1), TaskChoice.inTurn(1));
      Map<Path, byte[]> before = records();
      ExperimentIdentity.create(directory);
      assertThatThrownBy(run::beginEpoch).isInstanceOf(ClaimLostException.class).hasMessageContaining("the run is lost");
      assertThatThrownBy(run::requireOwn).isInstanceOf(ClaimLostException.class);
      assertThatThrownBy(() -> run.change(RunCommand.FAIL, "")).isInstanceOf(ClaimLostException.class);
      assertThat(records()).containsExactlyInAnyOrderEntriesOf(before);
      assertThat(EpochClaim.newest(directory)).hasValue(1);
    }
  }

  private Map<Path, byte[]> records() throws IOException {
    Map<Path, byte[]> contents = new HashMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(each -> each.getFileName().toString().matches("run\\.json.*|epoch-[0-9]+-.*")).toList()) {
        contents.put(file, Files.readAllBytes(file));
      }
    }
    assertThat(contents).isNotEmpty();
    return contents;
  }

  @Test
  void shouldTakeOverAPausedRunAsItIs() {
    RunRecord paused;
    try (SubmittedRun before = open()) {
      before.beginEpoch();
      before.begin(StartingPoint.beginning(1), TaskChoice.inTurn(1));
      before.change(RunCommand.PAUSE, "");
      paused = before.record();
    }
    try (SubmittedRun after = open()) {
      after.beginEpoch();
      assertThat(after.record()).isEqualTo(paused);
      assertThat(after.takeLossBefore()).isEmpty();
    }
  }
}
