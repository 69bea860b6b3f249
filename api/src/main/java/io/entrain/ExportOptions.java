package io.entrain;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.export.ExportFormat;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of an export. Begin with {@link #to}; the other methods change these options and return them. By default, the newest checkpoint
 * is exported, or the untrained network if there is none, with the inputs of the first test trial of the first task.
 */
public final class ExportOptions {
  private final ExportFormat format;
  private RestorePoint restorePoint = new RestorePoint.Latest();
  private int task;
  private int trial;
  private @Nullable Path folder;

  private ExportOptions(ExportFormat format) {
    this.format = format;
  }

  /** Exports to a format: {@code sonata}, {@code brian2} or {@code npz}. */
  public static ExportOptions to(String format) {
    return new ExportOptions(ExportFormat.parse(format));
  }

  /** Exports another checkpoint than the newest: {@code best}, or the number of its loop. */
  public ExportOptions restore(String checkpoint) {
    restorePoint = TrainOptions.checkpoint(checkpoint);
    return this;
  }

  /** The task whose stimulus and feed-forward spikes are exported, from 0. */
  public ExportOptions task(int index) {
    task = index;
    return this;
  }

  /** The test trial of this task whose initial potentials and feed-forward spikes are exported, from 0. */
  public ExportOptions trial(int index) {
    trial = index;
    return this;
  }

  /** The folder for the files. By default, it is in the data directory and has the name of the format. */
  public ExportOptions into(Path directory) {
    folder = directory;
    return this;
  }

  ExportFormat format() {
    return format;
  }

  RestorePoint restorePoint() {
    return restorePoint;
  }

  int task() {
    return task;
  }

  int trial() {
    return trial;
  }

  Path folder(Path directory) {
    return folder == null ? directory.resolve(format.folder()) : folder;
  }
}
