package io.entrain.job.task;

import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.Sha256;
import io.entrain.result.provenance.Release;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A hidden folder with the description of some {@link Subtasks}, and a file with the result of each one that is complete. Files appear at
 * once or not at all, so several processes may run the same task. Thread-safe.
 */
public final class TaskFolder<R> {
  private static final String DESCRIPTION = "tasks";
  private static final String RESULT = "result-";

  /** In place of a result, this file says that another process has failed in the task. */
  private static final String FAILURE = "failed-";

  private final Path path;
  private final Subtasks<R> tasks;
  private final int count;

  private TaskFolder(Path path, Subtasks<R> tasks) {
    this.path = path;
    this.tasks = tasks;
    count = tasks.names().size();
  }

  /** Creates the folder of some tasks in another one. It is named after their description, so it has the results of earlier attempts. */
  public static <R> TaskFolder<R> create(Path parent, Subtasks<R> tasks) {
    byte[] description = TaskCodec.encode(tasks);
    String name = Sha256.fingerprint(Release.version(), description);
    TaskFolder<R> folder = new TaskFolder<>(parent.toAbsolutePath().resolve(name), tasks);
    Directories.create(parent);
    Directories.create(folder.path);
    folder.failed().forEach(task -> Directories.remove(folder.path.resolve(FAILURE + task)));
    folder.write(DESCRIPTION, description);
    return folder;
  }

  /** Opens a folder that another process has created. */
  public static TaskFolder<?> open(Path path) {
    Subtasks<?> tasks = TaskCodec.await(path.resolve(DESCRIPTION), Subtasks.class);
    return new TaskFolder<>(path, tasks);
  }

  public Path path() {
    return path;
  }

  public Subtasks<R> tasks() {
    return tasks;
  }

  /** The tasks that have a result. */
  public List<Integer> complete() {
    return numbers(RESULT);
  }

  /** The tasks in which other processes have failed. */
  public List<Integer> failed() {
    return numbers(FAILURE);
  }

  private List<Integer> numbers(String prefix) {
    return Directories.names(path).stream().filter(Pattern.compile(prefix + "\\d{1,9}").asMatchPredicate())
        .map(name -> Integer.valueOf(name.substring(prefix.length()))).filter(task -> task < count).sorted().toList();
  }

  public boolean isComplete(int task) {
    return Files.exists(path.resolve(RESULT + task));
  }

  public void store(int task, R result) {
    TaskCodec.write(path.resolve(RESULT + task), result);
  }

  /** Leaves a task to the process that has created the folder. */
  public void markAsFailed(int task) {
    write(FAILURE + task, new byte[0]);
  }

  /** Reads the result of a task that is complete. If its file is damaged, the task counts as failed instead. */
  public Optional<R> read(int task) {
    Path file = path.resolve(RESULT + task);
    try {
      return Optional.of(TaskCodec.decode(Files.readAllBytes(file), tasks.resultType()));
    } catch (IOException _) {
      markAsFailed(task);
      Directories.remove(file);
      return Optional.empty();
    }
  }

  private void write(String name, byte[] bytes) {
    AtomicFile.write(path.resolve(name), channel -> AtomicFile.writeFully(channel, ByteBuffer.wrap(bytes)));
  }
}
