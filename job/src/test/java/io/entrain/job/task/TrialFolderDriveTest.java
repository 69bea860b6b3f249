package io.entrain.job.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.Probes;
import io.entrain.training.RemoteTrials;
import io.entrain.training.TrialBatch;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialFolderDriveTest {
  @Test
  void shouldPassTheCourseOfADriveToOtherNodes(@TempDir Path directory) {
    NeuronPerturbation.Course course = new NeuronPerturbation.Course(-3, new int[] {1, -1, 0}, new double[][] {{0.1, 1.0 / 3}, {-2, 1e-9}});
    NeuronPerturbation drive = new NeuronPerturbation(1, 40, new double[] {0.7, 0, 0.7}, new BitSet(), new BitSet(), course);
    TrialBatch batch = TrialBatch.of("test", false, 1, 1).with(new TrialBatch.Setting(drive, List.of(), Probes.SPIKES));
    TrialFolder folder = TrialFolder.create(directory, new RemoteTrials.Order(null, batch, "", new double[0]));
    assertThat(folder.order().batch()).isNotSameAs(batch).usingRecursiveComparison().isEqualTo(batch);
  }
}
