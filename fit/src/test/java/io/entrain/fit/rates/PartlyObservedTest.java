package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Baselines;
import io.entrain.comparison.ComparedResponses;
import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.comparison.VarianceShare;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.coupling.CouplingEstimate;
import io.entrain.fit.coupling.CouplingEstimator;
import io.entrain.fit.coupling.Couplings;
import io.entrain.fit.data.TrainingSet;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Targets, couplings and scores of neurons that were not always observed. Each even neuron fires at random, and drives the next one: it
 * adds {@value #COUPLING} spikes to it for each of its own. Neurons 0 to 3 were recorded in the first half of the trials, 4 and 5 in the
 * second half. Neuron 6 was observed always, and 7 in the second half.
 */
class PartlyObservedTest {
  private static final int NEURONS = 8;
  private static final int TRIALS = 400;
  private static final double RATE_HZ = 20;
  private static final double COUPLING = 0.5;
  private static final double TAU_S = 0.04;

  @TempDir
  static Path folder;
  private static Path pooled;
  private static Path complete;

  @BeforeAll
  static void convert() {
    SpikeRecording recording = recording();
    double[][] first = {{0, TRIALS / 2.0}};
    double[][] second = {{TRIALS / 2.0, TRIALS}};
    double[][][] sessions = {first, first, first, first, second, second, {{0, TRIALS}}, second};
    pooled = write(recording.observedOnly(ObservedTimes.of(sessions)), "pooled.h5");
    complete = write(recording, "complete.h5");
  }

  /** Trials of 1 s, in whose second half the rates are twice as high. */
  private static SpikeRecording recording() {
    Random random = new Random(1);
    double[][] trains = new double[NEURONS][];
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      DoubleStream own = random.doubles((long) (2 * RATE_HZ * TRIALS), 0, TRIALS).filter(time -> time % 1 > 0.5 || random.nextBoolean());
      DoubleStream caused = Arrays.stream(neuron % 2 == 1 ? trains[neuron - 1] : new double[0]).filter(_ -> random.nextDouble() < COUPLING)
          .map(time -> time + TAU_S * random.nextExponential());
      trains[neuron] = DoubleStream.concat(own, caused).sorted().toArray();
    }
    int[] offsets =
        IntStream.rangeClosed(0, NEURONS).map(end -> Arrays.stream(trains, 0, end).mapToInt(train -> train.length).sum()).toArray();
    Trials trials = new Trials(AttributeTable.ofRows(TRIALS).with(Trials.START, IntStream.range(0, TRIALS).asDoubleStream().toArray()));
    AttributeTable units = AttributeTable.ofRows(NEURONS).with("id", IntStream.range(0, NEURONS).asDoubleStream().toArray());
    return new SpikeRecording(units, trials, Arrays.stream(trains).flatMapToDouble(Arrays::stream).toArray(), offsets);
  }

  private static Path write(Recording recording, String name) {
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(0, 1)), 0.02, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 4);
    new RecordingSource(folder, "test", recording, List.of(), List.of()).convert("test", settings, ProgressListener.NONE).result()
        .write(folder.resolve(name));
    return folder.resolve(name);
  }

  /** The true mean rate of a neuron. */
  private static double meanHz(int neuron) {
    return 1.5 * RATE_HZ * (neuron % 2 == 1 ? 1 + COUPLING : 1);
  }

  /** The same trials, of which three in four end early. */
  private static SpikeTrains cutShort(SpikeTrains all) {
    List<Trial> trials = IntStream.range(0, TRIALS).mapToObj(
        trial -> all.trials().get(trial)
            .observedOnly(IntStream.range(0, 2 * NEURONS).mapToDouble(i -> i % 2 * (700 + trial % 4 * 100)).toArray()))
        .toList();
    return new SpikeTrains(NEURONS, all.periodMs(), trials);
  }

  @Test
  void shouldLearnTheRatesOfTheObservedTrials() {
    float[] ratesHz = EstimatedRates.of(TrainingSet.of(new RecordingFile(pooled), 1, List.of())).table().stored().getFirst();

    for (int neuron = 0; neuron < NEURONS; neuron++) {
      int own = neuron;
      double mean = IntStream.range(0, 50).mapToDouble(row -> ratesHz[row * NEURONS + own]).average().orElseThrow();
      assertThat(mean).as("neuron %d", neuron).isCloseTo(meanHz(neuron), within(1.5));
    }
  }

  @Test
  void shouldLearnTheEndOfTheWindowFromTheTrialsThatLastSoLong() {
    float[] ratesHz = new ResponseEstimate(cutShort(SpikeTrains.read(complete)), 50, 20).rates(0).stored().getFirst();

    assertThat(IntStream.range(45, 50).mapToDouble(row -> ratesHz[row * NEURONS]).average().orElseThrow())
        .isCloseTo(2 * RATE_HZ, within(4.0));
  }

  @Test
  void shouldScoreOnlyTheObservedTime() {
    SpikeTrains truth = SpikeTrains.read(complete);
    SpikeTrains even = truth.select(trial -> trial.fold() % 2 == 0);
    for (SpikeTrains partly : List.of(SpikeTrains.read(pooled), cutShort(truth))) {
      SpikeTrains odd = partly.select(trial -> trial.fold() % 2 == 1);

      VarianceShare share = ComparedResponses.of(even, odd, 50, 0, Baselines.NONE).shares(List.of()).getFirst();

      assertThat(share.explained().value()).as("other trials of the same neurons explain all").isCloseTo(1, within(0.05));
    }
    SpikeStatistics statistics = ComparedResponses.of(truth, SpikeTrains.read(pooled), 50, 0, Baselines.NONE).comparison().recorded();
    assertThat(statistics.ratesHz())
        .containsExactly(IntStream.range(0, NEURONS).mapToDouble(PartlyObservedTest::meanHz).toArray(), within(1.5));
    assertThat(statistics.fano()[0]).isCloseTo(1, within(0.25));
    assertThat(statistics.countCorrelations()).as("pairs within a session").hasSize(10 + 6);
  }

  @Test
  void shouldCoupleOnlyNeuronsThatWereObservedTogether() {
    CouplingEstimate estimate =
        CouplingEstimator.estimate(SpikeTrains.read(pooled), new int[NEURONS], List.of(), OptionalDouble.of(1000 * TAU_S));

    Couplings couplings = ((CouplingEstimate.Determined) estimate).couplings();
    for (int source = 0; source < NEURONS; source += 2) {
      assertThat(couplings.incoming().get(source + 1, source)).as("from %d", source).isCloseTo(COUPLING, within(0.12));
      assertThat(couplings.ratesHz()[source]).isCloseTo(meanHz(source), within(1.5));
    }
    for (int first = 0; first < 4; first++) {
      assertThat(new double[] {couplings.incoming().get(4, first), couplings.incoming().get(first, 5), couplings.incoming().get(7, first)})
          .containsOnly(0);
    }
  }
}
