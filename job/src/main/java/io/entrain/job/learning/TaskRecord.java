package io.entrain.job.learning;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.experiment.ExperimentFiles;
import java.util.List;

/**
 * The arrays of a training, as {@value ExperimentFiles#TASK_TRIALS} has them.
 *
 * @param trials the row of each scored trial in the user's arrays, from 0
 * @param outputs those of the spiking network in these trials, {@code [step][channel]}
 * @param losses that of the teacher in each batch; {@code controlLosses}: the same without recurrence
 */
record TaskRecord(int[] trials, List<float[][]> outputs, double[] losses, double[] controlLosses) {
  private static final String TRIALS = "trial";
  private static final String OUTPUTS = "outputs";
  private static final String LOSSES = "loss";
  private static final String CONTROL_LOSSES = "control_loss";

  void write(ExperimentFiles files) {
    new Hdf5Writer(FileHeader.current(files.config().digest())).ints(TRIALS, trials).array(OUTPUTS, outputs.toArray(float[][][]::new))
        .doubles(LOSSES, losses).doubles(CONTROL_LOSSES, controlLosses).write(files.path(ExperimentFiles.TASK_TRIALS));
  }

  static TaskRecord read(ExperimentFiles files) {
    try (Hdf5File file = ExperimentFiles.open(files.path(ExperimentFiles.TASK_TRIALS), files.config().digest())) {
      return new TaskRecord(
          file.ints(TRIALS), List.of(file.array(float[][][].class, OUTPUTS, file.shape(OUTPUTS))), file.doubles(LOSSES),
          file.doubles(CONTROL_LOSSES));
    }
  }
}
