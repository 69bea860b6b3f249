package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.EstimatedRatesFile;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.SettingsCheck;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.events.AlignmentCheck;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialActivity;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialSpikes;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** 20 trials of 1 s in rows of 20 ms. Each of 40 neurons fires five spikes around its own time. */
class EstimatedRatesTest {
  private static final int TRIALS = 20;
  private static final int NEURONS = 40;
  private static final int SPIKES = 5;

  @TempDir
  Path temporary;

  private SplittableRandom random;

  @BeforeEach
  void seed() {
    random = new SplittableRandom(1);
  }

  /** The rates if the spikes of a neuron are spread over {@code widthMs}. */
  private EstimatedRates rates(double widthMs) {
    int[] counts = new int[TRIALS];
    Arrays.fill(counts, NEURONS * SPIKES);
    TrialSpikes spikes = new TrialSpikes(1000, new int[TRIALS], new int[TRIALS], counts, _ -> trial(widthMs));
    Path file = temporary.resolve("session.h5");
    new ConvertedRecording(
        AttributeTable.ofRows(NEURONS), AttributeTable.ofRows(TRIALS), List.of(""), new Timing(0, 0.02, 50),
        List.of(new float[50 * NEURONS]),
        List.of(), Optional.of(spikes), List.of(), "{\"settings\": {\"align\": \"start_time\", \"smooth\": \"gauss:50ms\"}}").write(file);
    return EstimatedRates.of(TrainingSet.of(new RecordingFile(file), 0, List.of()));
  }

  private long[] trial(double widthMs) {
    long[] spikes = new long[NEURONS * SPIKES];
    for (int spike = 0; spike < spikes.length; spike++) {
      int neuron = spike % NEURONS;
      spikes[spike] = TrialSpikes.pack((neuron + 0.5) / NEURONS * (1000 - widthMs) + widthMs * random.nextDouble(), neuron);
    }
    Arrays.sort(spikes);
    return spikes;
  }

  private static ExperimentConfig network(EstimatedRates rates) {
    return ConfigLoader.parse("seed = 1\n" + RecordedNetwork.method(Inputs.TILED).parameters(NetworkRequest.of(rates)), Path.of(""))
        .experiment();
  }

  @ParameterizedTest
  @CsvSource({"1, 20", "2, 10", "4, 5"})
  void shouldShortenTheRowsOfBinnedBurstsAsFarAsTheBinsAllow(int parts, double rowMs) {
    TrialActivity activity = new TrialActivity(2, 0.02, new int[TRIALS], new int[TRIALS], _ -> burst(1), parts, _ -> burst(parts));
    Path file = temporary.resolve("binned.h5");
    new ConvertedRecording(
        AttributeTable.ofRows(2), AttributeTable.ofRows(TRIALS), List.of(""), new Timing(0, 0.02, 10), List.of(new float[20]), List.of(),
        Optional.of(activity), List.of(), "{\"settings\": {\"align\": \"start_time\"}}").write(file);
    assertThat(EstimatedRates.of(TrainingSet.of(new RecordingFile(file), 0, List.of())).resolved().rowMs()).isEqualTo(rowMs);
  }

  /** Two neurons in ten rows, each with this number of bins. Both fire mainly in one bin. */
  private float[] burst(int parts) {
    float[] ratesHz = RateTable.ofStoredDoubles(List.of(random.doubles(20L * parts, 0, 10).toArray()), 2).stored().getFirst();
    Arrays.fill(ratesHz, 10 * parts, 10 * parts + 2, 200);
    return ratesHz;
  }

  @Test
  void shouldUseShorterRowsForShortBursts() {
    Timing timing = rates(10).resolved().session().timing();
    assertThat(timing.binWidthS()).isEqualTo(0.005);
    assertThat(timing.rows()).isEqualTo(200);
  }

  @Test
  void shouldKeepTheRowsOfTheRecordingForSlowResponses() {
    EstimatedRates rates = rates(400);
    assertThat(rates.resolved()).isSameAs(rates);
  }

  @Test
  void shouldGiveANetworkForShortBurstsFastCurrentsAndInputs() {
    ExperimentConfig config = network(rates(10).resolved());
    assertThat(config.time().learnEveryMs()).isEqualTo(5);
    assertThat(config.generators().feedForwardRates().number("widest")).isLessThan(25);
    assertThat(config.time().halfWindowSteps() * config.time().dtMs()).isLessThan(25);
  }

  @Test
  void shouldUseRowsOfAGivenLengthIfTheyDivideThoseOfTheRecording() {
    EstimatedRates rates = rates(10);
    assertThat(rates.withRowsOf(10).orElseThrow().session().timing().rows()).isEqualTo(100);
    assertThat(rates.withRowsOf(15)).isEmpty();
    assertThat(rates.withRowsOf(40)).isEmpty();
  }

  @Test
  void shouldGiveBriefPeaksNarrowInputsThatLearnTwiceInEachBin() {
    ExperimentConfig config = network(rates(4).resolved().withBriefPeaks(_ -> true).orElseThrow());
    assertThat(config.time().learnEveryMs()).isEqualTo(2.5);
    assertThat(config.generators().feedForwardRates().number("widest")).isEqualTo(2.5);
  }

  @Test
  void shouldKeepTheEstimateOfBriefPeaksInTheHalvedRows() {
    EstimatedRates estimated = rates(4).resolved();
    RateTable halved = estimated.withBriefPeaks(_ -> true).orElseThrow().table();
    for (int row = 0; row < halved.bins(); row++) {
      assertThat(halved.hz(0, row, 7)).isCloseTo(estimated.table().hz(0, row / 2, 7), within(0.01f));
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {100, 400, 1000})
  void shouldNotTakeTheNoiseOfShortRowsForBriefPeaks(double widthMs) {
    assertThat(rates(widthMs).withRowsOf(5).orElseThrow().withBriefPeaks(_ -> true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"sig=0.5, 2.5", "learn_every=5ms, 5", "dt=1ms, 5"})
  void shouldHalveTheRowsOfBriefPeaksOnlyIfTheSettingsPermitIt(String setting, double rowMs) {
    GivenSettings given = new GivenSettings("--set", List.of(setting));
    SettingsCheck settings = new SettingsCheck(given, RecordedNetwork.method(Inputs.TILED), null, DesignOverrides.NONE, temporary);
    assertThat(rates(4).resolved().withBriefPeaks(settings::permits).orElseThrow().rowMs()).isEqualTo(rowMs);
  }

  @Test
  void shouldSmoothFiguresLessIfRowsAreShorter() {
    EstimatedRates rates = rates(10).resolved();
    assertThat(TrialEvents.describe(temporary, rates.session()).smoothing().widthS()).isEqualTo(0.0125);
  }

  @Test
  void shouldWriteATableWithTheShorterRows() {
    Path written = temporary.resolve("estimated-rates.h5");
    EstimatedRates rates = rates(10).resolved();
    assertThat(EstimatedRatesFile.write(written, rates, new RecordingFile(temporary.resolve("session.h5")), AlignmentCheck.NONE)).isTrue();
    assertThat(ConvertedRecording.session(written).orElseThrow().timing().rows()).isEqualTo(200);
    assertThat(ConvertedRecording.rates(written).getFirst()).hasSize(200 * NEURONS);
  }
}
