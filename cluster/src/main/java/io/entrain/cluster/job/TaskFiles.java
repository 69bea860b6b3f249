package io.entrain.cluster.job;

import io.entrain.cluster.run.RunRequest;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import io.entrain.job.DividedWork;
import io.entrain.training.RemoteTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the hidden folders through which the processes of an interrupted job have passed their tasks. Does blocking I/O. */
public final class TaskFiles {
  private static final Logger LOG = LoggerFactory.getLogger(TaskFiles.class);

  /** The deepest of these folders belongs to the draft in the calibration of a fold. */
  private static final int MAX_DEPTH = 4;

  private TaskFiles() {}

  /** Deletes the files of all tasks in and below a data directory. */
  public static void removeAll(Path directory) {
    remove(directory, List.of(RemoteTrials.FOLDER, DividedWork.FOLDER));
  }

  /** Keeps the results of sessions, from which the next attempt continues. */
  static void removeTrials(Path directory) {
    remove(directory, List.of(RemoteTrials.FOLDER));
  }

  /** Leaves a directory alone in which a process is working. */
  private static void remove(Path directory, List<String> names) {
    try {
      RunLock.withoutWriting(directory, () -> removeBelow(directory, names, MAX_DEPTH));
    } catch (RunLockedException e) {
      LOG.debug("the files of the tasks in {} are in use", directory, e);
    } catch (DataFileException e) {
      LOG.warn("the files of the tasks in {} cannot be deleted: {}", directory, e.getMessage());
    }
  }

  /** A folder with records of jobs is the data directory of other runs. */
  private static void removeBelow(Path directory, List<String> names, int depth) {
    for (String name : Directories.names(directory)) {
      Path child = directory.resolve(name);
      if (names.contains(name)) {
        removeAtOnce(child);
      } else if (depth > 1 && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS) && !Files.exists(child.resolve(RunRequest.JOB_FOLDER))) {
        removeBelow(child, names, depth - 1);
      }
    }
  }

  /** The folder is renamed first, because processes on other nodes may still be adding results to it. */
  private static void removeAtOnce(Path folder) {
    Path renamed = folder.resolveSibling(folder.getFileName() + "-" + UUID.randomUUID());
    try {
      Files.move(folder, renamed);
    } catch (IOException e) {
      throw IoFailures.writing(folder, "cannot be deleted", e);
    }
    Directories.remove(renamed);
  }
}
