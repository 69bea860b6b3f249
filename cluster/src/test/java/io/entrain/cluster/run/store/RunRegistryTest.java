package io.entrain.cluster.run.store;

import static io.entrain.cluster.run.Samples.NOON;
import static io.entrain.cluster.run.Samples.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunStateException;
import io.entrain.cluster.run.Samples;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.config.ConfigException;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.Directories;
import io.entrain.training.experiment.ExperimentIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunRegistryTest {
  @TempDir
  Path root;

  private RunRegistry registry;

  @BeforeEach
  void create() throws IOException {
    Files.createDirectory(root.resolve("data"));
    registry = new RunRegistry(root, root, new SplittableRandom(1));
  }

  @Test
  void shouldQueueASubmittedRun() {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();

    assertThat(registry.overview().runs()).containsExactly(new RunStatus(entry, entry.queued()));
  }

  @Test
  void shouldRefuseARunWithoutADataDirectory() {
    RunRequest request = new RunRequest(new SubmitKey("key"), "none", null, Samples.options(1), 0, "");

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> registry.submit(request, 0, NOON))
        .withMessage("directory = 'none': there is no directory " + root.resolve("none"));
    assertThat(registry.overview().runs()).isEmpty();
  }

  @Test
  void shouldFindTheActiveRunAfterItsSupervisorWasLost() {
    RunEntry first = registry.submit(request("1", 10), 0, NOON).entry();
    RunEntry second = registry.submit(request("2", 10), 0, NOON).entry();
    save(first, RunCommand.START, NOON);

    RunRegistry.Overview overview = new RunRegistry(root, root, new SplittableRandom(2)).overview();

    assertThat(overview.runs()).extracting(RunStatus::entry).containsExactly(first, second);
    assertThat(overview.runs()).extracting(run -> run.record().state()).containsExactly(RunState.RUNNING, RunState.QUEUED);
  }

  @Test
  void shouldRemoveOnlyTheRunsThatEndedFirst() {
    RunEntry oldest = registry.submit(request("1", 10), 0, NOON).entry();
    RunEntry newest = registry.submit(request("2", 10), 0, NOON).entry();
    RunEntry running = registry.submit(request("3", 10), 0, NOON).entry();
    RunEntry queued = registry.submit(request("4", 10), 0, NOON).entry();
    save(newest, RunCommand.CANCEL, NOON.plusSeconds(2));
    save(oldest, RunCommand.CANCEL, NOON.plusSeconds(1));
    save(running, RunCommand.START, NOON);

    assertThat(registry.prune(1)).containsExactly(oldest.id());
    assertThat(registry.overview().runs()).extracting(RunStatus::entry).containsExactly(newest, running, queued);
    assertThat(root.resolve("data")).isDirectoryContaining("glob:**/run.json");
  }

  @Test
  void shouldDeleteTheEpochsOfRemovedRunsButNeverUseTheirNumbersAgain() {
    for (int number = 1; number <= 3; number++) {
      save(registry.submit(request("key-" + number, 10), 0, NOON).entry(), RunCommand.CANCEL, NOON.plusSeconds(number));
    }

    registry.prune(0);

    assertThat(Directories.names(root.resolve("data/epochs"))).hasSize(2).allMatch(name -> name.startsWith("epoch-000003"));
    assertThat(EpochClaim.next(root.resolve("data"), Samples.OWNER).number()).isEqualTo(4);
  }

  @Test
  void shouldListTheEpochsOfADirectoryOnceForAllItsRuns() {
    for (int number = 1; number <= 5; number++) {
      save(registry.submit(request("key-" + number, 10), 0, NOON).entry(), RunCommand.CANCEL, NOON);
    }
    List<Path> listed = new ArrayList<>();
    RunRegistry counting = new RunRegistry(root, root, new SplittableRandom(2), directory -> {
      listed.add(directory);
      return new EpochDirectory(directory).list();
    });

    assertThat(counting.overview().runs()).hasSize(5).allMatch(run -> run.record().state() == RunState.CANCELLED);
    assertThat(listed).containsExactly(root.resolve("data"));
  }

  @Test
  void shouldShowTheOthersWhenOneRunCannotBeRead() throws IOException {
    Files.createDirectory(root.resolve("other"));
    RunEntry damaged = registry.submit(request("1", 10), 0, NOON).entry();
    RunEntry sound = registry.submit(new RunRequest(new SubmitKey("2"), "other", null, Samples.options(1), 0, ""), 0, NOON).entry();
    save(damaged, RunCommand.START, NOON);
    Files.writeString(root.resolve("data/run.json"), "");
    Files.writeString(root.resolve("data/epochs/epoch-000001-" + damaged.id() + ".json"), "");

    RunRegistry.Overview overview = registry.overview();

    assertThat(overview.runs()).extracting(RunStatus::entry).containsExactly(sound);
    assertThat(overview.problems()).singleElement().asString().startsWith("run " + damaged.id() + ": ").contains("it is empty");
    assertThat(registry.prune(0)).isEmpty();
  }

  /** The disk with the index is full, too. */
  @Test
  void shouldRememberAFailureThatCannotBeWritten() {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();
    save(entry, RunCommand.START, NOON);

    registry.recordFailure(entry, "no space left", NOON);

    assertThat(only().state()).isEqualTo(RunState.FAILED);
    assertThat(registry.record(entry, _ -> {})).extracting(RunRecord::state, RunRecord::reason)
        .containsExactly(RunState.FAILED, "no space left");
  }

  private void removeData() throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("data"))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private RunRecord only() {
    return registry.overview().runs().getFirst().record();
  }

  private void recordStatus() {
    registry.overview().runs().forEach(run -> registry.recordStatus(run, NOON.plusSeconds(9)));
  }

  @Test
  void shouldMarkARunLostWhenItsDirectoryHoldsAnotherExperiment() throws IOException {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();
    save(entry, RunCommand.START, NOON);
    removeData();
    Files.createDirectory(root.resolve("data"));
    ExperimentIdentity.create(root.resolve("data"));

    assertThat(only().state()).isEqualTo(RunState.LOST);
    assertThat(only().reason()).startsWith(root.resolve("data") + " no longer holds the experiment");
  }

  @Test
  void shouldMarkARunLostWhenItsDirectoryDoesNotExist() throws IOException {
    registry.submit(request("key", 10), 0, NOON);
    removeData();

    assertThat(only().state()).isEqualTo(RunState.LOST);
    assertThat(only().reason()).isEqualTo("its data directory " + root.resolve("data") + " no longer exists");
  }

  /** The copy has the same experiment id and path, but no files of the run. */
  @Test
  void shouldMarkARunLostWhenItsDirectoryWasReplacedByAnOlderCopy() throws IOException {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();
    begin(entry);
    recordStatus();
    removeData();
    Files.createDirectory(root.resolve("data"));
    Files.writeString(root.resolve("data").resolve(ExperimentIdentity.FILE), entry.request().experiment() + "\n");

    assertThat(only().state()).isEqualTo(RunState.LOST);
    assertThat(only().reason()).contains("has no data of the run");
  }

  @Test
  void shouldSayHowALostRunHadEnded() throws IOException {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();
    save(entry, RunCommand.CANCEL, NOON);
    recordStatus();
    removeData();

    assertThat(only().state()).isEqualTo(RunState.LOST);
    assertThat(only().reason()).endsWith("; before that, the run was cancelled");
  }

  @Test
  void shouldKeepARunEndedWhenItsDirectoryIsPutBackFromABackup() {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();
    save(entry, RunCommand.START, NOON);
    registry.index().change(entry.id(), old -> old.withLastKnown(entry.queued().after(RunCommand.CANCEL, NOON)));

    assertThat(only().state()).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void shouldNotContinueALostRunAutomaticallyWhenItsDirectoryIsBack() throws IOException {
    RunEntry entry = registry.submit(request("key", 10), 0, NOON).entry();
    save(entry, RunCommand.START, NOON);
    Files.move(root.resolve("data"), root.resolve("elsewhere"));
    recordStatus();
    assertThatExceptionOfType(RunStateException.class)
        .isThrownBy(() -> registry.requirePossible(entry, RunCommand.RESUME))
        .withMessageContaining("cannot resume a run that is lost: its data directory");
    Files.move(root.resolve("elsewhere"), root.resolve("data"));

    assertThat(only().state()).isEqualTo(RunState.LOST);
    registry.requirePossible(registry.index().find(entry.id()).orElseThrow(), RunCommand.RESUME);
  }

  @Test
  void shouldRefuseAKeyThatWasUsedForAnotherExperimentInTheSameDirectory() {
    registry.submit(request("key", 10), 0, NOON);
    ExperimentIdentity.create(root.resolve("data"));

    assertThatExceptionOfType(SubmitConflictException.class)
        .isThrownBy(() -> registry.submit(request("key", 10), 0, NOON))
        .withMessageContaining("experiment in data = ");
  }

  /** Creates an entry without the experiment and the last known state, and with other names of some options. */
  private RunEntry submitAsEarlierReleasesDid() throws IOException {
    RunEntry entry = new RunEntry(Samples.RUN, request("key", 10), 1, NOON);
    ObjectNode json = ChecksummedJson.object();
    json.put("run", entry.id().value());
    json.put("submit_key", "key");
    json.put("directory", "data");
    json.put("loops", 10);
    json.put("correlation_interval", 2);
    json.put("save_best", true);
    json.put("restore_from", "none");
    json.put("checkpoint_every", "PT5M");
    json.put("checkpoint_loops", 0);
    json.put("init_tasks", 0);
    json.put("order", 1);
    json.put("submitted", NOON.toString());
    Path runs = Files.createDirectories(root.resolve(".entrain/runs"));
    Files.writeString(runs.resolve("0".repeat(32) + "-1.json"), ChecksummedJson.render(json));
    Path parameters = Files.writeString(root.resolve("data/entrain.conf"), "seed = 1");
    Files.setLastModifiedTime(parameters, FileTime.from(NOON.minusSeconds(1)));
    return entry;
  }

  @Test
  void shouldContinueARunOfAnEarlierRelease() throws IOException {
    RunEntry entry = submitAsEarlierReleasesDid();
    assertThat(registry.overview().runs()).containsExactly(new RunStatus(entry, entry.queued()));
    save(entry, RunCommand.START, NOON);
    assertThat(only().state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void shouldMarkARunOfAnEarlierReleaseLostWhenItsDirectoryWasRecreated() throws IOException {
    submitAsEarlierReleasesDid();
    Files.setLastModifiedTime(root.resolve("data/entrain.conf"), FileTime.from(NOON.plusSeconds(1)));

    assertThat(only().state()).isEqualTo(RunState.LOST);
  }

  private void begin(RunEntry entry) {
    Path directory = registry.directoryOf(entry.request());
    RunRecord begun = entry.queued().with(RunProgress.NONE.begun(0, Double.NaN)).after(RunCommand.START, NOON);
    new RunRecordStore(directory).save(begun, EpochClaim.next(directory, Samples.OWNER));
  }

  private void save(RunEntry entry, RunCommand command, Instant when) {
    Path directory = registry.directoryOf(entry.request());
    RunRecordStore store = new RunRecordStore(directory);
    Optional<RunRecord> before = store.load(entry.id(), _ -> {});
    store.save(before.orElseGet(entry::queued).after(command, when), EpochClaim.next(directory, Samples.OWNER));
  }
}
