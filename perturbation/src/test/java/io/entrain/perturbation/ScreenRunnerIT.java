package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Screens small networks: 50 excitatory and 50 inhibitory neurons, 200 ms after the stimulus. */
class ScreenRunnerIT {
  /** Excitatory neurons fire by themselves, and have no inputs. Each inhibitory one has two of them as its only inputs. */
  private static final String TWO_INPUTS =
      "K = 0, sig = 0.05, X_bale = 1.5, X_bali = 0.5, Lexc = 2, Linh = 0, wpee = 0, wpie = 15, tau_plas = 20 ms\n";

  @TempDir
  Path directory;

  private ScreenResults screen(String change, int trials, int threads) {
    return ScreenRunner.run(LocalExperiment.open(directory), choice(change), pairs(trials, threads), ProgressListener.NONE);
  }

  private static PerturbationChoice choice(String change) {
    return new PerturbationChoice("", Change.of(change), 50.0, 150.0);
  }

  private static PerturbationOptions pairs(int trials, int threads) {
    return new PerturbationOptions(trials, 0, null, threads, null, null, null, null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"silence %s", "drive %s: 0.8"})
  void shouldHaveTheSinglePerturbationOfEachNeuronAsItsRow(String change) throws IOException {
    new SmallExperiment(directory, "sig = 0.3");
    LocalExperiment.open(directory).init(new InitOptions(2, null, 2), ProgressListener.NONE);
    ScreenResults screen = screen(change.formatted("3,40,70"), 4, 2);

    assertThat(screen.rows()).extracting(ScreenResults.Row::neuron).containsExactly(2, 39, 69);
    for (ScreenResults.Row row : screen.rows()) {
      List<PerturbationResults> single = new ArrayList<>();
      new PerturbationRunner(LocalExperiment.open(directory), pairs(4, 1), ProgressListener.NONE)
          .run(List.of(choice(change.formatted(row.neuron() + 1))), (results, _) -> single.add(results));
      assertThat(row.change().meanHz()).containsExactly(single.getFirst().changesHz(), within(1e-9));
      assertThat(row.ratesHz()).containsExactly(single.getFirst().ratesHz(), within(1e-9));
      assertThat(row.othersHz()).isEqualTo(single.getFirst().groups().getFirst().changeHz());
      assertThat(row.change().errorHz()[row.neuron()]).isCloseTo(single.getFirst().groups().get(1).changeHz().error(), within(1e-9));
    }
    assertThat(screen.rows()).anyMatch(row -> row.othersHz().mean() != 0);
  }

  @Test
  void shouldFindTheTargetsOfEachNeuronAndKnowThatNoSynapsesLeadToTheOthers() throws IOException {
    new SmallExperiment(directory, TWO_INPUTS).init();
    ScreenResults screen = screen("silence 1:10", 12, 1);

    assertThat(screen.tests()).isBetween(5L, 50L).isEqualTo(screen.found().count()).isEqualTo(10 * 99 - screen.unreached());
    assertThat(screen.found()).allMatch(cell -> cell.unit() >= 50 && screen.changeHz(cell.row(), cell.unit()).mean() < 0);
  }

  @Test
  void shouldTestNoEffectOfNeuronsWithoutOutgoingSynapses() throws IOException {
    new SmallExperiment(directory, TWO_INPUTS).init();
    ScreenResults screen = screen("silence 51:53", 2, 1);

    assertThat(screen.tests()).isZero();
    assertThat(screen.rows()).noneMatch(ScreenResults.Row::reachesOthers);
  }

  @Test
  void shouldSilenceAllNeuronsInTurnForTheWholeTrial() throws IOException {
    new SmallExperiment(directory, TWO_INPUTS).init();
    PerturbationChoice all = new PerturbationChoice("", new Change.Silence("neuron > 0"), null, null);
    ScreenResults screen = ScreenRunner.run(LocalExperiment.open(directory), all, pairs(2, 2), ProgressListener.NONE);

    assertThat(IntStream.range(0, 100)).allMatch(neuron -> screen.changeHz(neuron, neuron).mean() == -screen.rateHz(neuron, neuron));
  }

  @Test
  void shouldTakeTheRatesFromTheSamePairsAsTheChangesIfSomeHaveAPopulationEvent() throws IOException {
    new SmallExperiment(directory, "Ncells = 8, K = 0, sig = 0.3, X_bale = 0.5, X_bali = 0.5, Lexc = 2, Linh = 0, wpee = 0, wpie = 1")
        .init();
    ScreenResults screen = screen("silence 1:4", 20, 1);

    assertThat(screen.rows()).anyMatch(row -> row.eventPairs()[0] > 0 && row.ratesHz()[row.neuron()] > 0)
        .allMatch(row -> row.change().meanHz()[row.neuron()] == -row.ratesHz()[row.neuron()]);
  }
}
