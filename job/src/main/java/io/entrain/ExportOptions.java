package io.entrain;

import io.entrain.job.export.ExportFormat;
import io.entrain.request.ExportRequest;
import io.entrain.request.OptionGroup;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;

/**
 * Options of an export. Begin with {@link #to}; the other methods change these options and return them. By default, the
 * {@linkplain Entrain default checkpoint} is exported, with the inputs of the first test trial of the first task.
 */
public final class ExportOptions {
  private final ExportRequest request = new ExportRequest();

  private ExportOptions(String format) {
    request.to = format;
  }

  /** Exports to a format: {@code sonata}, {@code brian2} or {@code npz}. */
  public static ExportOptions to(String format) {
    return new ExportOptions(ExportFormat.parse(format).name());
  }

  /** Exports a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public ExportOptions restore(String checkpoint) {
    request.restore = RestorePoint.of(checkpoint).text();
    return this;
  }

  /** The task whose stimulus and feed-forward spikes are exported, from 0. */
  public ExportOptions task(int index) {
    request.task = index + 1;
    return this;
  }

  /** The test trial of this task whose initial potentials and feed-forward spikes are exported, from 0. */
  public ExportOptions trial(int index) {
    request.trial = index + 1;
    return this;
  }

  /** The folder for the files. By default, it is in the data directory and has the name of the format. */
  public ExportOptions into(Path directory) {
    request.into = directory;
    return this;
  }

  ExportRequest request(Path directory) {
    ExportRequest located = OptionGroup.copy(request);
    located.directory = directory;
    return located;
  }
}
