package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.network.PlasticWiring;
import io.entrain.network.SynapseRow;
import io.entrain.training.checkpoint.RestorePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many neurons have one P, which is large enough for three threads to compute its columns. */
public class DividedCovarianceTest {
  private static final String SHARED = """
      Ncells = 400, K = 0, sig = 0.65, L = 200, penmu = 0, wpee = 0, wpie = 0, wpei = 0, wpii = 0, PCompute = fast
      dt = 0.5 ms, refrac = "dt"
      """;

  /** The neurons in the middle share all inputs. Each of the others has 20 of its own. */
  public static final class MixedWiring implements PlasticWiring {
    @Override
    public void synapsesOnto(int postsynaptic, SynapseRow row) {
      boolean shared = postsynaptic >= 100 && postsynaptic < 300;
      int first = shared ? 0 : postsynaptic % 380;
      for (int input = first; input < first + (shared ? 400 : 20); input++) {
        row.add(input, 0);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"io.entrain.network.SharedPlasticWiring, args.group = 400", "\"io.entrain.training.DividedCovarianceTest$MixedWiring\""})
  void shouldLearnTheSameWithAnyThreadsAndThroughCheckpoints(String wiring, @TempDir Path directory) throws IOException {
    String parameters = SHARED + "plastic_wiring { plugin = " + wiring + " }\n";
    List<LoopSummary> alone = new SmallExperiment(directory.resolve("alone"), parameters).init().train(3, null, 1);
    SmallExperiment divided = new SmallExperiment(directory.resolve("divided"), parameters).init();

    List<LoopSummary> loops = new ArrayList<>(divided.train(1, null, 3));
    loops.addAll(divided.train(1, new RestorePoint.Latest(), 2));
    loops.addAll(divided.train(1, new RestorePoint.Latest(), 5));

    assertThat(SmallExperiment.digests(loops)).isEqualTo(SmallExperiment.digests(alone)).doesNotHaveDuplicates();
  }
}
