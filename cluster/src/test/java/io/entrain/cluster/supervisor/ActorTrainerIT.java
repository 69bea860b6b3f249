package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunOptions;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ActorTrainerIT {
  @TempDir
  Path directory;

  private static List<LoopSummary> train(Path directory, int loops, RestorePoint from, int shards, int threads) {
    return ActorTrainer.train(
        directory, new RunOptions(SmallNetwork.options(loops, from), 0), Backend.processors(), threads, shards, new TrainingListener() {});
  }

  @Test
  void shouldMatchTheTrainerWithoutActorsForAnyNumberOfShards() throws IOException {
    SmallNetwork.init(directory);
    List<LoopSummary> expected = SmallNetwork.trainLocally(directory, 4);
    for (int shards : new int[] {1, 2, 3, 5}) {
      List<LoopSummary> loops = train(directory, 4, null, shards, 1 + shards % 3);
      assertThat(SmallNetwork.digests(loops)).as("%d shards", shards).isEqualTo(SmallNetwork.digests(expected));
      assertThat(loops.getLast().correlation()).isEqualTo(expected.getLast().correlation());
      assertThat(loops.getLast().rateHz()).isEqualTo(expected.getLast().rateHz());
    }
  }

  private List<LoopSummary> trainInAll(TrainOptions options) {
    return ActorTrainer.train(directory, new RunOptions(options, 0, true), Backend.processors(), 1, 1, new TrainingListener() {});
  }

  /** A job that is started again repeats its command. */
  @Test
  void shouldStartAndContinueTrainingWithTheSameOptions() throws IOException {
    SmallNetwork.init(directory);
    List<LoopSummary> expected = SmallNetwork.trainLocally(SmallNetwork.init(directory.resolve("undisturbed")), 5);
    List<LoopSummary> loops = new ArrayList<>(trainInAll(SmallNetwork.options(3, null)));
    loops.addAll(trainInAll(SmallNetwork.options(5, null)));
    assertThat(SmallNetwork.digests(loops)).isEqualTo(SmallNetwork.digests(expected));
    assertThat(trainInAll(SmallNetwork.options(5, null))).as("when nothing is left").isEmpty();
  }

  @Test
  void shouldNotContinueTrainingThatHasEndedByPatience() throws IOException {
    SmallNetwork.init(directory);
    TrainOptions options =
        new TrainOptions(100, 1, false, null, Duration.ofMinutes(5), 0, new ValidationInterval(1, 1), new Patience(2, 4));
    assertThat(trainInAll(options)).hasSizeBetween(4, 99);
    assertThat(trainInAll(options)).isEmpty();
  }

  /** Collects warnings, one line each. */
  private record Warnings(List<String> lines) implements TrainingListener {
    Warnings() {
      this(new ArrayList<>());
    }

    @Override
    public void warn(String message) {
      lines.add(message);
    }
  }

  @Test
  void shouldChooseTheSameBestCheckpointAsTheTrainerWithoutActors() throws IOException {
    List<Checkpoint> best = new ArrayList<>();
    for (boolean actors : new boolean[] {false, true}) {
      Path data = directory.resolve("actors-" + actors);
      SmallNetwork.parameters(data, "choose_task = random");
      LocalExperiment network = LocalExperiment.open(data);
      network.init(new InitOptions(2, null, 1), ProgressListener.NONE);
      for (RestorePoint from : new RestorePoint[] {null, new RestorePoint.Latest()}) {
        TrainOptions options = new TrainOptions(6, 1, true, from, Duration.ofMinutes(5), 0);
        if (actors) {
          ActorTrainer.train(data, new RunOptions(options, 0), Backend.processors(), 2, 2, new Warnings());
        } else {
          network.train(options, 1, new Warnings());
        }
      }
      best.add(new CheckpointStore(data, network.config().digest()).best(damage -> fail(damage)).orElseThrow());
    }
    assertThat(best.getFirst().correlations().mean()).isFinite();
    assertThat(best.get(1)).isEqualTo(best.get(0));
  }

  @Test
  void shouldWarnLikeTheTrainerWithoutActorsThatNumbersOfPExceedTheirFormat() throws IOException {
    String coarse =
        "seed = 11, learning = original, Ncells = 100, sig = 0, L = 20, X_bale = 20, X_bali = 20, train_duration = 200 ms"
            + ", synaptic_delay = 0.1 ms, PPrecision = int16, PScale = 16";
    SmallNetwork.init(directory.resolve("actors"), coarse);
    Warnings expected = new Warnings();
    Warnings actual = new Warnings();
    LocalExperiment.open(SmallNetwork.init(directory.resolve("local"), coarse)).train(SmallNetwork.options(5, null), 1, expected);
    ActorTrainer.train(directory.resolve("actors"), new RunOptions(SmallNetwork.options(5, null), 0), Backend.processors(), 1, 3, actual);
    assertThat(expected.lines()).last().asString().startsWith("loop 5: numbers of the covariance P exceeded the range of int16");
    assertThat(actual.lines()).containsAll(expected.lines());
  }

  @Test
  void shouldStopEarlyAfterTheSameLoopAsTheTrainerWithoutActors() throws IOException {
    SmallNetwork.init(directory);
    TrainOptions options =
        new TrainOptions(100, 1, false, null, Duration.ofMinutes(5), 0, new ValidationInterval(1, 1), new Patience(2, 4));
    List<LoopSummary> expected = LocalExperiment.open(directory).train(options, 1, new TrainingListener() {});
    List<String> why = new ArrayList<>();
    TrainingListener listener = new TrainingListener() {
      @Override
      public void stoppedEarly(String reason) {
        why.add(reason);
      }
    };
    List<LoopSummary> loops = ActorTrainer.train(directory, new RunOptions(options, 0), Backend.processors(), 3, 3, listener);
    assertThat(expected).hasSizeBetween(4, 99);
    assertThat(SmallNetwork.digests(loops)).isEqualTo(SmallNetwork.digests(expected));
    assertThat(loops).extracting(LoopSummary::validation).isEqualTo(expected.stream().map(LoopSummary::validation).toList());
    assertThat(why).singleElement().asString().startsWith("training ends after loop " + loops.size() + ": no gain since loop ");
  }

  @Test
  void shouldContinueWithAnotherNumberOfShards() throws IOException {
    Path whole = SmallNetwork.init(directory.resolve("whole"));
    Path pieces = SmallNetwork.init(directory.resolve("pieces"));
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(whole, 7));
    List<LoopSummary> loops = new ArrayList<>(train(pieces, 3, null, 3, 3));
    loops.addAll(train(pieces, 2, new RestorePoint.Latest(), 2, 2));
    loops.addAll(train(pieces, 2, new RestorePoint.Latest(), 5, 1));
    assertThat(SmallNetwork.digests(loops)).isEqualTo(expected);
  }

  @Test
  void shouldNameAChangedParameter() throws IOException {
    SmallNetwork.init(directory);
    train(directory, 1, null, 1, 1);
    SmallNetwork.parameters(directory, "penlambda = 0.4");
    List<String> warnings = new ArrayList<>();
    TrainingListener listener =
        new TrainingListener() {
          @Override
          public void warn(String message) {
            warnings.add(message);
          }
        };
    for (RestorePoint from : new RestorePoint[] {null, new RestorePoint.Latest(), new RestorePoint.Best()}) {
      assertThatThrownBy(
          () -> ActorTrainer.train(directory, new RunOptions(SmallNetwork.options(1, from), 0), Backend.processors(), 1, 1, listener))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("parameters changed since it was initialised: penlambda was 0.5 and is now 0.4");
    }
    assertThat(warnings).isEmpty();
    SmallNetwork.parameters(directory, "");
    ActorTrainer.train(directory, new RunOptions(SmallNetwork.options(1, null), 0), Backend.processors(), 1, 1, listener);
    assertThat(warnings).singleElement().asString().startsWith("training starts anew");
  }

  @Test
  void shouldSaveACheckpointWhenStopped() throws IOException {
    SmallNetwork.init(directory);
    List<LoopSummary> loops =
        ActorTrainer.train(
            directory,
            new RunOptions(SmallNetwork.options(100_000, null), 0), Backend.processors(),
            1,
            2,
            new TrainingListener() {
              private boolean stop;

              @Override
              public void loopCompleted(LoopSummary summary) {
                stop |= summary.loop() == 3;
              }

              @Override
              public boolean stopRequested() {
                return stop;
              }
            });
    int last = loops.getLast().loop();
    assertThat(last).isBetween(3, 99_999);
    assertThat(directory.resolve("ckpt" + last + ".json")).exists();
  }

  /** On Akka's own threads, the error would end the JVM with a stack trace. */
  @Test
  void shouldFailWhenAThreadOfActorsRunsOutOfMemory() throws InterruptedException {
    OutOfMemoryError error = new OutOfMemoryError("Java heap space");
    BlockingQueue<TrainingEvent> events = new LinkedBlockingQueue<>();
    try (ForkJoinPool threads = ActorTrainer.threads(events)) {
      threads.execute((Runnable) () -> {
        throw error;
      });
      assertThat(events.take()).isEqualTo(new TrainingEvent.Failed(new Failure(FailureKind.OUT_OF_MEMORY, "Java heap space", error)));
    }
  }

  @Test
  void shouldRefuseZeroShards() {
    assertThatThrownBy(() -> train(directory, 1, null, 0, 1))
        .isInstanceOf(ConfigException.class)
        .hasMessage("shards = 0: must be at least 1");
  }

  @Test
  void shouldRefuseADirectoryThatIsNotInitialised() throws IOException {
    Files.writeString(directory.resolve("entrain.conf"), "seed = 1\n");
    assertThatThrownBy(() -> train(directory, 1, null, 1, 1)).isInstanceOf(ConfigException.class).hasMessageContaining("not initialised");
  }

  /** Each shard has only the targets of its own neurons, so the digest must cover all shards. */
  @Test
  void shouldRefuseACheckpointAfterTheTargetsWereChanged() throws IOException {
    SmallNetwork.init(directory);
    train(directory, 1, null, 2, 2);
    assertThat(train(directory, 1, new RestorePoint.Latest(), 3, 1)).hasSize(1);
    Path targets = directory.resolve("utarg.h5");
    float[] values;
    long[] shape;
    FileHeader header;
    try (Hdf5File file = Hdf5File.open(targets)) {
      values = file.floats("utarg");
      shape = file.shape("utarg");
      header = file.header();
    }
    values[7]++;
    new Hdf5Writer(header).floats("utarg", values, shape).write(targets);
    assertThatThrownBy(() -> train(directory, 1, new RestorePoint.Latest(), 2, 1))
        .isInstanceOf(DataFileException.class)
        .hasMessageContaining("since then utarg.h5 was changed (targets)");
  }

  @Test
  void shouldNameOtherCheckpointsWhenTheRequestedOneIsDamaged() throws IOException {
    SmallNetwork.init(directory);
    train(directory, 1, null, 1, 1);
    train(directory, 1, new RestorePoint.Latest(), 1, 1);
    Files.write(directory.resolve("P-ckpt2.h5"), new byte[100]);
    assertThatThrownBy(() -> train(directory, 1, new RestorePoint.Loop(2), 1, 1))
        .hasMessageStartingWith("checkpoint of loop 2: " + directory.resolve("P-ckpt2.h5"))
        .hasMessageEndingWith("; there is one of loop 1");
  }

  @Test
  void shouldTrainEvenIfTheMarkOfTheBestCheckpointIsDamaged() throws IOException {
    SmallNetwork.init(directory);
    train(directory, 1, null, 1, 1);
    Files.writeString(directory.resolve("ckpt-best.json"), "loop 1");
    List<String> warnings = new ArrayList<>();
    ActorTrainer.train(
        directory, new RunOptions(SmallNetwork.options(1, new RestorePoint.Latest()), 0), Backend.processors(), 1, 1,
        new TrainingListener() {
          @Override
          public void warn(String message) {
            warnings.add(message);
          }
        });
    assertThat(warnings).singleElement().asString().startsWith(directory.resolve("ckpt-best.json") + ": does not name a loop");
    assertThat(directory.resolve("ckpt2.json")).exists();
  }
}
