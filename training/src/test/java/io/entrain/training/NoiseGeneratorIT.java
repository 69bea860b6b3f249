package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.simulation.OnProcessors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neurons without synaptic currents, which only their noise makes fire. They span two groups of the table. */
class NoiseGeneratorIT {
  private static final String PARAMETERS = """
      Ncells = 1100, K = 0, L = 1, wpee = 0, wpie = 0, wpei = 0, wpii = 0, sig = 0.65, X_bali = X_bale, stimulus.args.sig = 0
      dt = 0.5 ms, refrac = 0.5 ms, train_duration = 2 s, plastic_wiring.plugin = io.entrain.network.SharedPlasticWiring
      """;

  /** Some neurons begin above the threshold. */
  private static final int SETTLING_STEPS = 200;

  @TempDir
  Path folder;

  private Experiment experiment(String generator, String more) throws IOException {
    new SmallExperiment(folder.resolve(generator), PARAMETERS + "noise_generator = " + generator + ", " + more).init();
    return Experiment.read(ExperimentDirectory.open(folder.resolve(generator)));
  }

  private static double spikes(Experiment experiment, int trials) {
    LocalNetworkPart network = OnProcessors.withoutLearning(experiment.model(), 1);
    AtomicLong count = new AtomicLong();
    TrialObserver.RangeObserver counter = new TrialObserver.RangeObserver() {
      @Override
      public void stepped(int step, RangeView view) {
        count.addAndGet(step > SETTLING_STEPS ? view.spikeCount() : 0);
      }
    };
    for (int trial = 0; trial < trials; trial++) {
      network.run(TrialKind.TEST, TrialBatch.testInputs(experiment, 0, trial), _ -> counter);
    }
    return count.doubleValue();
  }

  /** The lower input gives about 0.04 Hz, which is below the lowest rate that a fit learns. */
  @ParameterizedTest
  @CsvSource({"-0.72, 100", "0.2, 5"})
  void shouldGiveTheRatesOfComputedNoiseAlsoInNearlySilentNeurons(double input, int trials) throws IOException {
    double computed = spikes(experiment("computed", "X_bale = " + input), trials);
    double fromTable = spikes(experiment("table", "X_bale = " + input), trials);
    assertThat(fromTable).isGreaterThan(5000).isNotEqualTo(computed).isCloseTo(computed, within(3 * Math.sqrt(2 * computed)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"noise_model = voltage", "noise_model = current, FloatPrecision = float64"})
  void shouldGiveTheSameSpikesWithAnyNumberOfPartitions(String more) throws IOException {
    Experiment experiment = experiment("table", "X_bale = 0.2, train_duration = 200 ms, " + more);
    List<int[]> counts = Stream.of(1, 3).map(partitions -> OnProcessors.withoutLearning(experiment.model(), partitions))
        .map(network -> network.run(TrialKind.TEST, TrialBatch.testInputs(experiment, 0, 0), TrialObserver.NONE)).toList();
    assertThat(counts.getFirst()).contains(3).isEqualTo(counts.getLast());
  }
}
