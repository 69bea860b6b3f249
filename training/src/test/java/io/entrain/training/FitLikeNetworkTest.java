package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.Backend;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.TaskTables;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FitLikeNetworkTest {
  /** A check by the digest can find only faults in what the digest depends on. */
  @Test
  void shouldHaveADigestThatDependsOnTheTrialCurrents() {
    Experiment network = FitLikeNetwork.generate();
    TrialCurrents currents = network.trialCurrents().orElseThrow();
    TrialCurrents slower =
        new TrialCurrents(
            currents.groups(), currents.loadings(), currents.privateDeviations(),
            new TimeCourse(currents.timeCourse().constantShare(), 2 * currents.timeCourse().tauMs()));
    List<Long> digests = new ArrayList<>();
    for (Experiment variant : List.of(
        network, network.withTasks(task -> task.with(slower)),
        network.withTasks(task -> new TaskTables(task.stimulus(), task.targets(), task.feedForwardRates())))) {
      BackendSpeed.trainOnce(Backend.processors(), variant, 1, (_, digest) -> digests.add(digest));
    }
    assertThat(digests).hasSize(3).doesNotHaveDuplicates();
  }
}
