package io.entrain.job.migration;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.JuliaUnit;
import io.entrain.hdf5.JuliaValue;
import io.entrain.training.LoopSummary;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;

/** Reads the learning curve of TrainSpikingNet.jl. It covers only the last call of {@code train}, and does not number its loops. */
final class OriginalCurve {
  static final String FILE = "learning-curve.jld2";

  private OriginalCurve() {}

  /**
   * The loops, which are taken to end at the latest checkpoint and to train the tasks in turn.
   *
   * @throws DataFileException if the file cannot be read, or does not begin at a checkpoint
   */
  static List<LoopSummary> read(Path directory, int tasks) {
    List<OriginalCheckpoint> checkpoints = OriginalCheckpoint.list(directory);
    int last = checkpoints.stream().flatMapToInt(checkpoint -> checkpoint.completedLoops().stream()).max().orElse(0);
    try (Hdf5File file = Hdf5File.open(directory.resolve(FILE))) {
      JuliaValue rates = JuliaValue.of(file, "firing_rate");
      JuliaUnit unit = rates.unit();
      double[] hz = Arrays.stream(rates.numbers().doubles()).map(unit::toSi).toArray();
      double[] seconds = file.doubles("elapsed_time");
      JuliaValue correlations = JuliaValue.of(file, "correlation");
      int before = last - hz.length;
      if (seconds.length < hz.length || correlations.length() < hz.length
          || (before != 0 && checkpoints.stream().noneMatch(checkpoint -> checkpoint.loop() == before))) {
        throw rates.refuse("must cover the loops from one checkpoint to the latest");
      }
      List<LoopSummary> loops = new ArrayList<>();
      TaskCorrelations ofTasks = TaskCorrelations.none(tasks);
      for (int row = 0; row < hz.length; row++) {
        int loop = before + row + 1;
        OptionalDouble correlation = correlation(correlations.element(row));
        ofTasks = correlation.isPresent() ? ofTasks.with(loop % tasks, correlation.getAsDouble()) : ofTasks;
        loops.add(
            new LoopSummary(loop, loop % tasks, seconds[row], hz[row], ofTasks, correlation.isPresent() ? 0 : LoopSummary.NOT_MEASURED, 0));
      }
      return loops;
    }
  }

  /** An element that can be {@code missing} has a mask, which is 0 then. */
  private static OptionalDouble correlation(JuliaValue element) {
    if (element.isNumeric()) {
      return OptionalDouble.of(element.number());
    }
    return element.field("mask").number() == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(element.field(element.fields().getLast()).number());
  }
}
