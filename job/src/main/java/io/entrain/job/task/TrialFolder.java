package io.entrain.job.task;

import io.entrain.engine.simulation.RangeRecord;
import io.entrain.files.Directories;
import io.entrain.training.RemoteTrials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * A hidden folder of a data directory, through which shards get a batch of trials and return what they have recorded.
 *
 * @param name that of the folder in {@link RemoteTrials#FOLDER}
 */
public record TrialFolder(Path directory, String name) {
  private static final String ORDER = "order";

  /** Creates a folder with an order. Its name is new, so that no shard of an interrupted batch writes into it. */
  public static TrialFolder create(Path directory, RemoteTrials.Order order) {
    TrialFolder created = new TrialFolder(directory, UUID.randomUUID().toString());
    created.remove();
    Directories.create(created.path());
    TaskCodec.write(created.path().resolve(ORDER), order);
    return created;
  }

  public RemoteTrials.Order order() {
    return TaskCodec.await(path().resolve(ORDER), RemoteTrials.Order.class);
  }

  /** Stores what the shard that begins with neuron {@code shard} has recorded in a trial. */
  public void store(int trial, int shard, Collection<RangeRecord> parts) {
    TaskCodec.write(path().resolve(trial + "-" + shard), parts);
  }

  /** Reads what these shards have recorded in a trial, and deletes their files. */
  public List<RangeRecord> take(int trial, List<Integer> shards) {
    List<RangeRecord> parts = new ArrayList<>();
    for (int shard : shards) {
      Path file = path().resolve(trial + "-" + shard);
      parts.addAll(List.of(TaskCodec.await(file, RangeRecord[].class)));
      Directories.remove(file);
    }
    return parts;
  }

  /** Deletes the folders of this batch and of all earlier ones. */
  public void remove() {
    Directories.remove(directory.resolve(RemoteTrials.FOLDER));
  }

  private Path path() {
    return directory.resolve(RemoteTrials.FOLDER).resolve(name);
  }
}
