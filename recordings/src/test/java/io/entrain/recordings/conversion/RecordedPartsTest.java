package io.entrain.recordings.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Segments;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Silence;
import io.entrain.recordings.session.spikes.SpikeLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Time in a window that was not recorded is no silence, and real silence raises no question. Trials begin every 2 s. */
class RecordedPartsTest {
  private static final int TRIALS = 40;
  private static final int SEEDS = 3;
  private static final double BIN_S = 0.02;

  private SplittableRandom random = new SplittableRandom(1);

  /** None of these states where its trials end. */
  enum Form {
    BY_TRIAL, SESSION, PADDED_BINS
  }

  private interface Rates {
    double hz(int trial, double timeS);
  }

  private record Spike(int trial, int unit, double timeS) {}

  private Recording recording(Form form, int units, double lengthS, Rates rates) {
    List<Spike> spikes = new ArrayList<>();
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int ms = 0; ms < 1000 * lengthS; ms++) {
        double hz = rates.hz(trial, ms / 1000.0);
        for (int unit = 0; unit < units; unit++) {
          if (1000 * random.nextDouble() < hz) {
            spikes.add(new Spike(trial, unit, (ms + random.nextDouble()) / 1000));
          }
        }
      }
    }
    AttributeTable ids = AttributeTable.ofRows(units).withNumbers("id", unit -> unit);
    AttributeTable sides = AttributeTable.ofRows(TRIALS).withNumbers("side", trial -> trial % 2);
    int[] unitOfSpike = spikes.stream().mapToInt(Spike::unit).toArray();
    return switch (form) {
      case BY_TRIAL -> SpikeLayout.ofTrials(
          spikes.stream().mapToDouble(Spike::timeS).toArray(), unitOfSpike, ids, new Trials(sides),
          spikes.stream().mapToInt(Spike::trial).toArray()).read(new ReadingLog());
      case SESSION -> SpikeLayout.ofSession(
          spikes.stream().mapToDouble(spike -> 2 * spike.trial + spike.timeS).toArray(), unitOfSpike, ids,
          new Trials(sides.withNumbers(Trials.START, trial -> 2 * trial))).read(new ReadingLog());
      case PADDED_BINS -> {
        int bins = (int) Math.round(lengthS / BIN_S);
        float[] counts = new float[TRIALS * bins * units];
        spikes.forEach(spike -> counts[(spike.trial * bins + (int) (spike.timeS / BIN_S)) * units + spike.unit]++);
        yield BinnedRecording.ofTrials(ids, TRIALS, Segments.from(0), BIN_S, bins, counts).with(new Trials(sides));
      }
    };
  }

  /** {@code toS}: the end of the window; 0 for the default one. */
  private static Conversion convert(Recording recording, double toS, Silence silence) {
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(0, toS)).filter(_ -> toS > 0), BIN_S, SmoothingKernel.NONE, Optional.empty(), Optional.empty(),
        List.of("side"), FoldRule.interleaved(1), List.of(), silence);
    return Converter.convert(Preparation.of(recording, settings, _ -> {}), settings, "{}", ProgressListener.NONE);
  }

  /** The mean rate in the last 0.2 s of the window. */
  private static double lateHz(Conversion conversion) {
    int values = 10 * conversion.result().neurons().rows();
    return conversion.result().rates().stream()
        .flatMapToDouble(table -> IntStream.range(table.length - values, table.length).mapToDouble(i -> table[i])).average().orElseThrow();
  }

  private Recording ofUnequalTrials(Form form, int units) {
    double[] endsS = Vectors.of(TRIALS, trial -> trial < 8 ? 1 : random.nextDouble(0.4, 1));
    return recording(form, units, 1, (trial, timeS) -> timeS < endsS[trial] ? 20 : 0);
  }

  @ParameterizedTest
  @EnumSource
  void shouldAskAboutTrialsOfUnequalLengthAndThenGiveTheirRate(Form form) {
    for (int seed = 0; seed < SEEDS; seed++) {
      random = new SplittableRandom(seed);
      Recording recording = ofUnequalTrials(form, 20);
      assertThatThrownBy(() -> convert(recording, 0.9, Silence.UNSTATED)).hasMessageContainingAll("silent-ends", "--drop-silence");
      assertThat(lateHz(convert(recording, 0.9, Silence.DROP))).isCloseTo(20, withinPercentage(10));
      assertThat(lateHz(convert(recording, 0.9, Silence.KEEP))).isLessThan(15);
    }
  }

  private static double endS(int trial) {
    return trial < 20 ? 1 : 0.413 + (trial - 20) * 0.025;
  }

  private static Recording withEnds(Recording recording, DoubleUnaryOperator stated) {
    AttributeTable sides = AttributeTable.ofRows(TRIALS).withNumbers("side", trial -> trial % 2);
    return recording.with(new Trials(sides.withNumbers(Trials.STOP, trial -> stated.applyAsDouble(endS(trial)))));
  }

  @ParameterizedTest
  @EnumSource(names = {"BY_TRIAL", "PADDED_BINS"})
  void shouldUseStatedEndsWithoutBeginnings(Form form) {
    Recording recording = withEnds(recording(form, 20, 1, (trial, timeS) -> timeS < endS(trial) ? 20 : 0), endS -> endS);
    assertThat(convert(recording, 0, Silence.UNSTATED).result().timing().rows()).isEqualTo(20);
    assertThat(lateHz(convert(recording, 0.9, Silence.DROP_GAPS))).isCloseTo(20, withinPercentage(10));
    assertThat(lateHz(convert(recording, 0.9, Silence.KEEP))).isLessThan(15);
  }

  @Test
  void shouldLeaveOutTheZerosAfterStatedEndsHoweverFewSpikesAreMissing() {
    Recording recording = withEnds(recording(Form.PADDED_BINS, 3, 1, (trial, timeS) -> timeS < endS(trial) ? 1 : 0), endS -> endS);
    assertThat(convert(recording, 1, Silence.UNSTATED).result().neurons().numbers("observed")).containsOnly(0.82);
  }

  @Test
  void shouldKeepTheZerosAfterStatedEndsIfOtherTrialsFireThere() {
    Recording recording = withEnds(recording(Form.PADDED_BINS, 3, 1, (_, _) -> 1), endS -> endS);
    assertThat(convert(recording, 1, Silence.UNSTATED).result().neurons().has("observed")).isFalse();
  }

  @Test
  void shouldNotTakeEndsOnAnotherClockForLengths() {
    Recording recording = withEnds(recording(Form.BY_TRIAL, 20, 1, (_, _) -> 20), endS -> 100 + endS);
    assertThat(convert(recording, 0, Silence.UNSTATED).result().timing().lengthS()).isBetween(0.95, 1.0);
  }

  @Test
  void shouldEndTheDefaultWindowWithTheShortestTrial() {
    Conversion conversion = convert(ofUnequalTrials(Form.BY_TRIAL, 20), 0, Silence.DROP_GAPS);
    assertThat(conversion.result().timing().lengthS()).isBetween(0.36, 0.5);
    assertThat(lateHz(conversion)).isCloseTo(20, withinPercentage(10));
  }

  @ParameterizedTest
  @EnumSource
  void shouldAskIfTheLengthOfTheTrialsDependsOnTheCondition(Form form) {
    Recording recording = recording(form, 3, 1, (trial, timeS) -> trial % 2 == 0 || timeS < 0.5 ? 20 : 0);
    assertThatThrownBy(() -> convert(recording, 0.9, Silence.UNSTATED)).hasMessageContaining("silent-ends");
  }

  @ParameterizedTest
  @EnumSource(names = {"BY_TRIAL", "SESSION"})
  void shouldAskAboutAWindowThatIsLongerThanAllTrials(Form form) {
    Recording recording = recording(form, 1, 1, (_, _) -> 20);
    assertThatThrownBy(() -> convert(recording, 1.3, Silence.UNSTATED)).hasMessageContaining("silent-ends");
    assertThatThrownBy(() -> convert(recording, 1.3, Silence.DROP)).hasMessageContaining("choose --window 0s:1s");
  }

  @Test
  void shouldAskAboutBinsThatAreFilledUpAtTheBeginning() {
    Recording recording = recording(Form.PADDED_BINS, 10, 1, (trial, timeS) -> timeS > trial % 5 / 10.0 ? 20 : 0);
    assertThatThrownBy(() -> convert(recording, 1, Silence.UNSTATED)).hasMessageContaining("before a time as late as 0.4");
  }

  @Test
  void shouldNotCountTheTimeAfterTheSession() {
    Recording recording = recording(Form.SESSION, 20, 2, (trial, timeS) -> trial < TRIALS - 1 || timeS < 0.3 ? 20 : 0);
    assertThat(convert(recording, 1, Silence.UNSTATED).result().neurons().numbers("observed")).containsOnly(0.982);
  }

  @Test
  void shouldKeepInhibitionInAContinuousRecording() {
    Recording recording = recording(Form.SESSION, 10, 2, (trial, timeS) -> trial % 2 == 0 && timeS > 0.5 && timeS < 1.2 ? 0 : 20);
    assertThat(lateHz(convert(recording, 1, Silence.UNSTATED))).isCloseTo(10, withinPercentage(10));
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotAskAboutCompleteTrials(Form form) {
    for (int seed = 0; seed < SEEDS; seed++) {
      random = new SplittableRandom(seed);
      double[] gains = random.doubles(TRIALS, -2, 2).map(StrictMath::exp).toArray();
      double[] states = random.doubles(10L * TRIALS).toArray();
      Rates steady = (_, _) -> 5;
      Rates varying = (trial, _) -> 5 * gains[trial];
      Rates brief = (trial, timeS) -> timeS > 0.1 && timeS < (trial % 2 == 0 ? 0.2 : 0.9) ? 80 : 0.5;
      Rates bursting = (trial, timeS) -> states[10 * trial + (int) (10 * timeS)] < 0.3 ? 60 : 0;
      for (Rates rates : List.of(steady, varying, brief, bursting)) {
        Recording recording = recording(form, 1 + random.nextInt(6), 1, rates);
        assertThat(convert(recording, 1, Silence.UNSTATED).result().neurons().has("observed")).isFalse();
      }
    }
  }
}
