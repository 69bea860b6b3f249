package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.fit.coupling.Regression.Population;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each neuron of the second half has two inputs from the first. The last neuron is a copy of the first. */
final class ShortlistsTest {
  private static final double TAU_MS = PoissonNetwork.TAU_MS;
  private static final int NEURONS = 70;

  private static SpikeTrains spikes(int neurons) {
    PoissonNetwork network = new PoissonNetwork(neurons);
    int half = neurons / 2;
    for (int from = 0; from < half; from++) {
      network.couplings[half + from][from] = 0.4;
      network.couplings[half + from][(from + 7) % half] = 0.4;
    }
    return PoissonNetwork.replace(network.trials(40), neurons - 1, 0);
  }

  private record Recording(Population population, FluctuationCovariance fluctuations, int[] all) {
    static Recording of(SpikeTrains spikes) {
      BinnedTrials trials = BinnedTrials.of(spikes);
      return new Recording(
          new Population(trials, trials.neurons()), FluctuationCovariance.ofAll(trials), IntStream.range(0, trials.neurons()).toArray());
    }

    int[][] shortlists(int rows) {
      return new Shortlists(population, fluctuations, TAU_MS).of(all, List.of(UnaryOperator.identity()), rows);
    }

    Regression regression(int[][] sources) {
      return Regression.of(population, fluctuations, TAU_MS, sources);
    }

    SparseMatrix couplings(Regression regression) {
      return Regression.couplings(_ -> regression, all, new int[all.length], true);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 33, NEURONS})
  void shouldGiveTheCouplingsOfTheRegressionWithAllCovariances(int rows) {
    Recording recording = Recording.of(spikes(NEURONS));
    SparseMatrix dense = recording.couplings(recording.regression(SparseMatrix.densePattern(NEURONS)));
    SparseMatrix sparse = recording.couplings(recording.regression(recording.shortlists(rows)));
    assertThat(dense.stored()).isGreaterThan(NEURONS / 2);
    assertThat(sparse.toDense()).isDeepEqualTo(dense.toDense());
  }

  @Test
  void shouldGiveTheCouplingsOfTheRegressionWithAllCovariancesAfterAStimulation() {
    PoissonNetwork network = new PoissonNetwork(NEURONS);
    IntStream.range(1, 20).forEach(to -> network.couplings[to][0] = 0.1);
    List<SpikeTrains.Trial> trials = new ArrayList<>(network.trials(40).trials());
    network.ratesHz[0] *= 4;
    network.trials(new int[10]).trials().forEach(trial -> trials.add(new SpikeTrains.Trial(2, 0, trial.timesMs(), trial.neurons())));
    SpikeTrains spikes = new SpikeTrains(NEURONS, PoissonNetwork.PERIOD_MS, trials);
    Recording recording = Recording.of(spikes.select(trial -> trial.task() < 2));
    Stimulation light = new Stimulation(2, 0, "A", 0, PoissonNetwork.PERIOD_MS, BitSet.valueOf(new long[] {1}), true);
    StimulatedRegression stimulated =
        new StimulatedRegression(recording.population, new StimulatedSpikes(BinnedTrials.of(spikes), List.of(light)), TAU_MS);
    int[][] shortlists = stimulated.shortlists();
    shortlists[0] = new int[] {0};
    List<double[][]> ontoOthers = Stream.of(shortlists, SparseMatrix.densePattern(NEURONS))
        .map(sources -> recording.couplings(stimulated.weighted(sources, new int[NEURONS], true)).toDense())
        .map(rows -> Arrays.copyOfRange(rows, 1, NEURONS)).toList();
    assertThat(Arrays.stream(ontoOthers.getLast()).filter(row -> row[0] > 0)).hasSizeGreaterThan(10);
    assertThat(ontoOthers.getFirst()).isDeepEqualTo(ontoOthers.getLast());
  }

  @Test
  void shouldStoreAboutAsManyCovariancesForEachNeuronInALargerRecording() {
    assertThat(storedPerNeuron(4 * NEURONS)).isLessThan(1.25 * storedPerNeuron(NEURONS)).isLessThan(10);
  }

  private static double storedPerNeuron(int neurons) {
    Recording recording = Recording.of(spikes(neurons));
    return (double) recording.regression(recording.shortlists(NEURONS)).covariance().ofTraces().stored() / neurons;
  }
}
