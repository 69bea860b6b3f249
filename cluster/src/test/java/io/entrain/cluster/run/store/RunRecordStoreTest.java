package io.entrain.cluster.run.store;

import static io.entrain.cluster.run.Samples.OWNER;
import static io.entrain.cluster.run.Samples.RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.Recoveries;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.cluster.run.Samples;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.LockOwner;
import io.entrain.request.TestRequest;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.checkpoint.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunRecordStoreTest {
  @TempDir
  Path directory;

  private RunRecordStore store;
  private EpochClaim claim;
  private final List<String> warnings = new ArrayList<>();

  @BeforeEach
  void claim() {
    store = new RunRecordStore(directory);
    claim = EpochClaim.next(directory, OWNER);
  }

  @Test
  void shouldRestoreAllFields() {
    TrainOptions training =
        new TrainOptions(
            7, 3, true, new RestorePoint.Loop(12), Duration.ofSeconds(90), 4, new ValidationInterval(5, 6), new Patience(40, 50));
    RunOptions options = new RunOptions(training, 2);
    RunRecord record =
        new RunRecord(
            RUN, new SubmitKey("a\"b/c"), options, RunState.FAILED, new RunProgress(12, 17, 16, 0.1), new Recoveries(5, 2),
            "loop 18: \u00b5 \"diverged\"\n", new RunTimes(Samples.NOON, null, Samples.NOON.plusNanos(1), Samples.NOON));

    store.save(record, claim);

    assertThat(load()).contains(record);
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldOpenATestThatHasTheOptionIndependent() throws IOException {
    RunOptions test = RunOptions.of(Job.of(TestRequest.of(directory, 7)));
    Path file = directory.resolve("stored.json");
    Files.writeString(file, new StoredRecord(1, 1, RunRecord.queued(RUN, new SubmitKey("a"), test, Samples.NOON)).render());
    ObjectNode json = ChecksummedJson.read(file).orElseThrow().node();
    ((ObjectNode) json.get("job")).put("independent", false);
    Files.writeString(file, ChecksummedJson.render(json));

    assertThat(StoredRecord.read(file).orElseThrow().record().options()).isEqualTo(test);
  }

  @Test
  void shouldReturnNothingForARunThatWasNeverWritten() {
    assertThat(load()).isEmpty();
    store.save(Samples.queued(), claim);
    assertThat(store.load(new RunId("other"), warnings::add)).isEmpty();
  }

  @Test
  void shouldUseAnIdenticalCopyWhenOneIsDamaged() throws IOException {
    save(1, 2);
    Files.writeString(file("run.json"), "{");

    assertThat(load()).contains(Samples.afterLoop(2));
    assertThat(warnings).singleElement().asString().startsWith(file("run.json") + ": is damaged: it is not JSON: ")
        .endsWith("; " + record(1) + " is used instead");
  }

  @Test
  void shouldUseThePreviousManifestWhenTheNewestIsDamaged() throws IOException {
    save(1, 2);
    flip(file("run.json"));
    flip(record(1));

    assertThat(load()).contains(Samples.afterLoop(1));
    assertThat(warnings).hasSize(2).allMatch(warning -> warning.endsWith("; " + file("run.json.previous") + " is used instead"));
  }

  @Test
  void shouldNameFileAndProblemWhenAllCopiesAreDamaged() throws IOException {
    save(1, 2);
    Files.writeString(file("run.json"), "");
    Files.writeString(file("run.json.previous"), "[]");
    Files.writeString(record(1), "null");

    assertThatExceptionOfType(DataFileException.class)
        .isThrownBy(this::load)
        .withMessage(
            record(1) + ": is damaged: it is not a JSON object; no intact copy of run " + RUN
                + " is left: restore one from a backup, or submit the run again");
  }

  @Test
  void shouldIgnoreDamagedCopiesOfAnotherRun() throws IOException {
    save(1, 2);
    flip(file("run.json"));
    flip(file("run.json.previous"));

    assertThat(store.load(new RunId("other"), warnings::add)).isEmpty();
    assertThat(warnings).hasSize(2).allMatch(warning -> warning.endsWith("; run other has not started"));
  }

  @Test
  void shouldKeepTheIntactCopyWhenSavingOverADamagedOne() throws IOException {
    save(1, 2);
    flip(file("run.json"));
    save(3);
    flip(file("run.json"));
    flip(record(1));

    assertThat(load()).contains(Samples.afterLoop(1));
  }

  @Test
  void shouldRefuseAManifestOfANewerRelease() throws IOException {
    save(1, 2);
    String text = Files.readString(file("run.json")).replace("\"format_version\" : 1", "\"format_version\" : 2");
    Files.writeString(file("run.json"), text);

    assertThatExceptionOfType(DataFileException.class)
        .isThrownBy(this::load)
        .withMessage(file("run.json") + ": has format version 2: this release reads 1 only");
  }

  @Test
  void shouldDetectAFileEditedByHand() throws IOException {
    save(1);
    Files.writeString(file("run.json"), Files.readString(file("run.json")).replace("\"running\"", "\"stopped\""));

    assertThat(load()).contains(Samples.afterLoop(1));
    assertThat(warnings).singleElement().asString().contains("its checksum is wrong: the file was damaged or edited by hand");
  }

  @Test
  void shouldRefuseToWriteForAReplacedSupervisor() {
    save(1);
    EpochClaim newer = EpochClaim.next(directory, new LockOwner("beta:2552", 12, Samples.NOON));
    store.save(Samples.afterLoop(5), newer);

    assertThatExceptionOfType(ClaimLostException.class)
        .isThrownBy(() -> store.save(Samples.afterLoop(2), claim))
        .withMessage(
            "epoch 1 of " + directory + " is over: epoch 2 was claimed by process 12 on beta:2552 since 2026-11-24T12:00:00Z");
    assertThat(load()).contains(Samples.afterLoop(5));
  }

  @Test
  void shouldIgnoreFilesWrittenByAReplacedSupervisor() throws IOException {
    save(1);
    String outdated = Files.readString(file("run.json"));
    store.save(Samples.afterLoop(5).after(RunCommand.CANCEL, Samples.NOON), EpochClaim.next(directory, OWNER));
    Files.writeString(file("run.json"), outdated);
    Files.writeString(file("run.json.previous"), outdated);

    assertThat(load().map(RunRecord::state)).contains(RunState.CANCELLED);
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldFindTheManifestOfTheHighestClaimDespiteConcurrentWrites() throws InterruptedException {
    Runnable supervisor =
        () -> {
          for (int i = 0; i < 20; i++) {
            EpochClaim mine = EpochClaim.next(directory, OWNER);
            try {
              store.save(Samples.afterLoop((int) mine.number()), mine);
            } catch (ClaimLostException _) {
              // the other was faster
            }
          }
        };
    List<Thread> supervisors = List.of(new Thread(supervisor), new Thread(supervisor));
    supervisors.forEach(Thread::start);
    for (Thread each : supervisors) {
      each.join();
    }

    assertThat(load()).contains(Samples.afterLoop(41));
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldContinueTheNumbersWhenTheClaimsWereDeleted() throws IOException {
    save(1);
    store.save(Samples.afterLoop(2), EpochClaim.next(directory, OWNER));
    for (String name : Directories.names(file("epochs"))) {
      Files.delete(file("epochs").resolve(name));
    }

    EpochClaim next = EpochClaim.next(directory, OWNER);
    store.save(Samples.afterLoop(3), next);

    assertThat(next.number()).isEqualTo(3);
    assertThat(load()).contains(Samples.afterLoop(3));
  }

  @Test
  void shouldRefuseAClaimOfAnotherDirectory(@TempDir Path other) {
    EpochClaim foreign = EpochClaim.next(other, OWNER);

    assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(() -> store.save(Samples.queued(), foreign));
  }

  @Test
  void shouldKeepTheStateOfEarlierRunsInTheDirectory() {
    save(1, 2);
    RunRecord other = RunRecord.queued(new RunId("other"), new SubmitKey("k2"), Samples.options(5), Samples.NOON);
    store.save(other, EpochClaim.next(directory, OWNER));

    assertThat(load()).contains(Samples.afterLoop(2));
    assertThat(store.load(other.id(), warnings::add)).contains(other);
  }

  @Test
  void shouldKeepTheOldStateWhenWritingFails() throws IOException {
    save(1);
    EpochClaim next = EpochClaim.next(directory, OWNER);
    Files.createDirectory(record(2));
    Files.createFile(record(2).resolve("in-the-way"));

    assertThatExceptionOfType(DataFileException.class)
        .isThrownBy(() -> store.save(Samples.afterLoop(2), next))
        .withMessageStartingWith(record(2) + ": cannot be ");
    Files.delete(record(2).resolve("in-the-way"));
    Files.delete(record(2));
    assertThat(load()).contains(Samples.afterLoop(1));
  }

  @Test
  void shouldRemoveTemporaryFilesOfAnInterruptedWrite() throws IOException {
    save(1);
    Path left = Files.createFile(file(".run.json.0123abcd.tmp"));
    Path inEpochs = Files.createFile(file("epochs").resolve("." + record(1).getFileName() + ".0123abcd.tmp"));
    Path foreign = Files.createFile(file(".other.json.0123abcd.tmp"));

    store.removeLeftovers();

    assertThat(left).doesNotExist();
    assertThat(inEpochs).doesNotExist();
    assertThat(foreign).exists();
  }

  @Test
  void shouldNotWarnWhenAllCopiesAreIntact() {
    save(1, 2, 3);
    assertThat(store.load(RUN, warning -> fail(warning))).contains(Samples.afterLoop(3));
  }

  private void save(int... loops) {
    for (int loop : loops) {
      store.save(Samples.afterLoop(loop), claim);
    }
  }

  private Optional<RunRecord> load() {
    return store.load(RUN, warnings::add);
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  private Path record(int epoch) {
    return file("epochs").resolve("epoch-%06d-%s.json".formatted(epoch, RUN));
  }

  private static void flip(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }
}
