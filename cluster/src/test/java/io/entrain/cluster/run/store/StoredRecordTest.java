package io.entrain.cluster.run.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.Recoveries;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.files.ChecksummedJson;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredRecordTest {
  private static final List<RunState> STATES = List.of(RunState.values());

  private static StoredRecord any(SplittableRandom random) {
    RunOptions options =
        new RunOptions(
            new TrainOptions(
                1 + count(random), 1 + count(random), random.nextBoolean(),
                random.nextBoolean() ? null : new RestorePoint.Loop(1 + count(random) % 1_000_000),
                Duration.ofSeconds(count(random)), count(random)),
            count(random));
    RunProgress progress =
        new RunProgress(
            count(random) - 1, count(random), count(random), random.nextBoolean() ? Double.NaN : random.nextDouble(-1, 1));
    RunState state = STATES.get(random.nextInt(STATES.size()));
    RunTimes times =
        new RunTimes(
            instant(random), random.nextBoolean() ? null : instant(random), instant(random),
            random.nextBoolean() ? null : instant(random));
    RunRecord record =
        new RunRecord(
            RunId.create(instant(random), random), new SubmitKey("key-" + count(random)), options, state, progress,
            new Recoveries(count(random), count(random)), text(random), times);
    return new StoredRecord(random.nextLong(Long.MAX_VALUE), random.nextLong(Long.MAX_VALUE), record);
  }

  private static int count(SplittableRandom random) {
    return random.nextInt(Integer.MAX_VALUE) >> random.nextInt(31);
  }

  private static Instant instant(SplittableRandom random) {
    return Instant.ofEpochSecond(random.nextLong(1L << 33), random.nextInt(1_000_000_000));
  }

  /** Text with quotes, line breaks, control characters and letters of all alphabets, but without halves of surrogate pairs. */
  private static String text(SplittableRandom random) {
    return random.ints(random.nextInt(20), 0, Character.MIN_SURROGATE).collect(
        StringBuilder::new, StringBuilder::appendCodePoint,
        StringBuilder::append).toString();
  }

  @Test
  void shouldReadWhatItRendered(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("run.json");
    for (long seed = 0; seed < 200; seed++) {
      StoredRecord record = any(new SplittableRandom(seed));
      Files.writeString(file, record.render());
      assertThat(StoredRecord.read(file)).as("seed %d", seed).contains(record);
    }
  }

  @Test
  void shouldReadCountOfWritesUnderItsFormerName(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("run.json");
    StoredRecord record = any(new SplittableRandom(1));
    Files.writeString(file, record.render());
    ObjectNode json = ChecksummedJson.read(file).orElseThrow().node();
    json.set("revision", json.remove("writes"));
    Files.writeString(file, ChecksummedJson.render(json));
    assertThat(StoredRecord.read(file)).contains(record);
  }
}
