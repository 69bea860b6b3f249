package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.checkpoint.RestorePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All 400 neurons have one P, which is large enough for three threads to compute its columns. */
class DividedCovarianceTest {
  private static final String SHARED = """
      Ncells = 400, K = 0, sig = 0.65, L = 200, penmu = 0, wpee = 0, wpie = 0, wpei = 0, wpii = 0, PCompute = fast
      dt = 0.5 ms, refrac = "dt"
      plastic_wiring { plugin = io.entrain.network.SharedPlasticWiring, args.group = 400 }
      """;

  @Test
  void shouldLearnTheSameWithAnyThreadsAndThroughCheckpoints(@TempDir Path directory) throws IOException {
    List<LoopSummary> alone = new SmallExperiment(directory.resolve("alone"), SHARED).init().train(3, null, 1);
    SmallExperiment divided = new SmallExperiment(directory.resolve("divided"), SHARED).init();

    List<LoopSummary> loops = new ArrayList<>(divided.train(1, null, 3));
    loops.addAll(divided.train(1, new RestorePoint.Latest(), 2));
    loops.addAll(divided.train(1, new RestorePoint.Latest(), 5));

    assertThat(SmallExperiment.digests(loops)).isEqualTo(SmallExperiment.digests(alone)).doesNotHaveDuplicates();
  }
}
