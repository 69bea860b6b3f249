package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.FoldRule;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Silence that may be real stays in the data, and none is invented beyond them. */
class RealSilenceTest {
  private static final int[][] NO_GAPS = new int[KnownRates.UNITS][2];

  private KnownFiles files;

  @BeforeEach
  void useFolder(@TempDir Path folder) {
    files = new KnownFiles(folder);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 30);
  }

  /** A complete session in which the first units do not fire from 0.2 s before the chosen trials until 0.2 s after them. */
  private static KnownRates silenced(long seed, int units, IntPredicate trials) {
    long[][] samples = KnownRates.complete(seed).samples();
    for (int unit = 0; unit < units; unit++) {
      samples[unit] = Arrays.stream(samples[unit]).filter(sample -> !isIn(sample / RandomSession.HZ, trials)).toArray();
    }
    return new KnownRates(samples, NO_GAPS);
  }

  private static boolean isIn(double timeS, IntPredicate trials) {
    return IntStream.range(0, KnownRates.TRIALS).filter(trials)
        .anyMatch(trial -> timeS > KnownRates.startS(trial) - 0.2 && timeS < KnownRates.startS(trial) + KnownRates.LENGTH_S + 0.2);
  }

  /** A session whose units fire only in bursts of 0.5 s after the cue of the chosen trials. */
  private static KnownRates bursts(long seed, IntPredicate trials) {
    Random random = new Random(seed);
    long[][] samples = new long[KnownRates.UNITS][];
    Arrays.setAll(samples, _ -> IntStream.range(0, KnownRates.TRIALS).filter(trials).boxed().flatMapToLong(trial -> {
      long from = Math.round(KnownRates.cueS(trial) * RandomSession.HZ);
      return random.longs(20, from + 1, from + (long) (RandomSession.HZ / 2));
    }).distinct().sorted().toArray());
    return new KnownRates(samples, NO_GAPS);
  }

  private RecordingSource read(KnownRates truth, AttributeTable trials) throws IOException {
    return files.read(files.npz(truth, time -> time, Map.of()), files.trials(trials), ReadingOptions.DEFAULT);
  }

  private static ConversionSettings settings(double toS, double binS, SmoothingKernel kernel, Silence silence) {
    return new ConversionSettings(
        Trials.START, Optional.of(new Window(0, toS)), binS, kernel, Optional.empty(), Optional.empty(), List.of(), FoldRule.interleaved(1),
        List.of(), silence);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldLoseNoSpikeAndNoTrialOfAFullyObservedSession(int seed) throws IOException {
    Random random = new Random(31L * seed * seed);
    double share = 0.1 + 0.7 * random.nextDouble();
    double[] draws = random.doubles(KnownRates.TRIALS).toArray();
    IntPredicate chosen = trial -> draws[trial] < share;
    KnownRates truth = seed % 3 == 0 ? bursts(seed, chosen.negate()) : silenced(seed, seed % 3 == 1 ? KnownRates.UNITS : 2, chosen);

    Conversion conversion = KnownFiles.convert(read(truth, KnownRates.trials()));

    assertThat(conversion.trialChoice().dropped()).isEmpty();
    KnownFiles.assertRates(conversion, truth.ratesHz(_ -> true));
  }

  @Test
  void shouldKeepSilenceThatGoesWithAConditionUnlessItIsDropped() throws IOException {
    KnownRates truth = KnownRates.of(1, new int[][] {{24, 50}, {24, 50}, {0, 0}, {0, 0}, {0, 0}, {0, 0}});
    RecordingSource source = read(truth, KnownRates.trials().with("drug", KnownRates.ofTrials(trial -> trial < 20 ? 0 : 1)));

    Conversion kept = KnownFiles.convert(source);
    Conversion dropped = KnownFiles.convert(source, settings(1, 0.1, SmoothingKernel.NONE, Silence.DROP));

    KnownFiles.assertRates(kept, new KnownRates(truth.samples(), NO_GAPS).ratesHz(_ -> true));
    assertThat(kept.notes()).isEmpty();
    assertThat(dropped.result().neurons().numbers("observed")).containsExactly(0.6, 0.6, 1, 1, 1, 1);
  }

  @Test
  void shouldKeepTheTimeBetweenWaves() throws IOException {
    KnownRates truth = bursts(1, trial -> trial % 13 == 0);

    Conversion conversion = KnownFiles.convert(read(truth, KnownRates.trials()));

    KnownFiles.assertRates(conversion, truth.ratesHz(_ -> true));
  }

  @Test
  void shouldKeepAnEventAtTheBeginningOfItsTrial() throws IOException {
    String rows = IntStream.range(0, KnownRates.TRIALS * 20).mapToObj(i -> (i % 20 * 0.0997 + i * 1e-6) + ",1," + (1 + i / 20) + "\n")
        .collect(Collectors.joining());
    Path spikes = Files.writeString(files.folder().resolve("spikes.csv"), "spike_time,unit,trial\n" + rows);
    AttributeTable cues = AttributeTable.ofRows(KnownRates.TRIALS).with("cue", KnownRates.ofTrials(trial -> trial % 2 == 0 ? 0 : 0.5));

    Conversion conversion = KnownFiles.convert(files.read(spikes, files.trials(cues), ReadingOptions.DEFAULT));

    assertThat(conversion.trialsOfTask()).containsExactly(KnownRates.TRIALS);
  }

  @Test
  void shouldAskWhetherAnEventAtZeroHasHappenedIfItIsMuchLaterOtherwise() throws IOException {
    String rows = IntStream.range(0, KnownRates.TRIALS * 20).mapToObj(i -> (i % 20 * 0.0997 + i * 1e-6) + ",1," + (1 + i / 20) + "\n")
        .collect(Collectors.joining());
    Path spikes = Files.writeString(files.folder().resolve("spikes.csv"), "spike_time,unit,trial\n" + rows);
    double[] cuesS = KnownRates.ofTrials(trial -> trial == 3 ? 0 : 0.5 + trial % 7 * 0.01);
    RecordingSource source =
        files.read(spikes, files.trials(AttributeTable.ofRows(KnownRates.TRIALS).with("cue", cuesS)), ReadingOptions.DEFAULT);
    Function<Optional<String>, Conversion> keeping = filter -> KnownFiles.convert(
        source,
        new ConversionSettings("cue", Optional.of(new Window(0, 1)), 0.1, SmoothingKernel.NONE, Optional.empty(), filter, List.of(), 1));

    assertThatThrownBy(() -> keeping.apply(Optional.empty()))
        .hasMessageContainingAll("cue is 0 in some trials", "--keep-trials 'cue >= 0' or --keep-trials 'cue > 0'");
    assertThat(keeping.apply(Optional.of("cue >= 0")).trialsOfTask()).containsExactly(KnownRates.TRIALS);
    assertThat(keeping.apply(Optional.of("cue > 0")).trialsOfTask()).containsExactly(KnownRates.TRIALS - 1);
  }

  @Test
  void shouldNotLowerTheEndsOfATrialBySmoothing() throws IOException {
    String rows =
        IntStream.range(0, 3000).mapToObj(i -> (i * 0.61803398875 % 1) + ",1," + (1 + i / 30) + "\n").collect(Collectors.joining());
    Path spikes = Files.writeString(files.folder().resolve("spikes.csv"), "spike_time,unit,trial\n" + rows);

    Conversion conversion = KnownFiles
        .convert(
            KnownFiles.readAlone(spikes, ReadingOptions.DEFAULT), settings(1, 0.02, SmoothingKernel.parse("gauss:50ms"), Silence.UNSTATED));

    assertThat(Arrays.stream(KnownRates.ratesHz(conversion)).boxed()).allSatisfy(hz -> assertThat(hz).isCloseTo(30, within(1.0)));
  }

  @Test
  void shouldNotDelayTimesOnAGrid() throws IOException {
    Random random = new Random(1);
    String rows = IntStream.range(0, 360 * 10).filter(i -> i / 10 >= 90 && i / 10 < 96 || random.nextInt(10) == 0)
        .mapToObj(i -> Math.floorDiv(i, 10) / 30.0 + "," + i % 10 + "\n").collect(Collectors.joining());
    Path spikes = Files.writeString(files.folder().resolve("frames.csv"), "spike_time,unit\n" + rows);

    double[] ratesHz = KnownRates
        .ratesHz(
            KnownFiles
                .convert(KnownFiles.readAlone(spikes, ReadingOptions.DEFAULT), settings(10, 0.2, SmoothingKernel.NONE, Silence.UNSTATED)));

    assertThat(Arrays.copyOfRange(ratesHz, 15 * 10, 16 * 10)).containsOnly(new double[] {30}, within(1e-3));
  }
}
