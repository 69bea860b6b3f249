package io.entrain.recordings;

import io.entrain.recordings.TargetSource.Rows;
import io.entrain.recordings.TargetSource.TimeAxis;
import java.util.List;
import java.util.Optional;

/**
 * The files with recorded rates of the feed-forward neurons (Hz), and how to read them. There must be a column for each of these neurons,
 * and a row for each update of the weights in a trial.
 *
 * @param files one file per task, in order; or one file, for all tasks or with the task as first axis
 * @param timeAxis time axis; empty: determined from the sizes
 * @param rows the rows to use; empty: the files must have exactly the number of rows needed
 */
public record FeedForwardSource(List<TableFile> files, Optional<TimeAxis> timeAxis, Optional<Rows> rows) {
  public FeedForwardSource {
    files = List.copyOf(files);
  }
}
