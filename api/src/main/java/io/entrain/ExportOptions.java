package io.entrain;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.export.ExportFormat;
import io.entrain.job.ExportJob;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of an export. Begin with {@link #to}; the other methods change these options and return them. By default, the
 * {@linkplain Entrain default checkpoint} is exported, with the inputs of the first test trial of the first task.
 */
public final class ExportOptions {
  private final ExportFormat format;
  private @Nullable RestorePoint restorePoint;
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

  /** Exports a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public ExportOptions restore(String checkpoint) {
    restorePoint = RestorePoint.of(checkpoint);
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

  ExportJob.Request request(Path directory) {
    return new ExportJob.Request(directory, format, task, trial, restorePoint, folder);
  }
}
