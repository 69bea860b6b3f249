package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.FoldRule;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Silence;
import io.entrain.recordings.session.reading.TrialOptions;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A random session whose true rates are known: Poisson units, some of which are not observed for a while, and trials with a cue.
 *
 * @param samples the spikes that were observed, at {@value RandomSession#HZ} samples per second on the clock of the trials
 * @param gaps for each unit, the first trial in which it was not observed and the first in which it was again
 */
record KnownRates(long[][] samples, int[][] gaps) {
  static final int UNITS = 6;
  static final int TRIALS = 40;
  static final double LENGTH_S = 2;
  /** Bins in the window of 1 s after the cue. */
  static final int BINS = 10;
  private static final double SPACING_S = 3;
  private static final double END_S = 130;
  private static final int RATE_HZ = 25;

  /** A session in which all units were observed always. */
  static KnownRates complete(long seed) {
    return of(seed, new int[UNITS][2]);
  }

  /** A session in which half of the units have a gap of 8 to 15 trials. */
  static KnownRates withGaps(long seed) {
    Random random = new Random(-seed);
    int[][] gaps = new int[UNITS][2];
    for (int unit = 0; unit < UNITS; unit += 2) {
      gaps[unit][0] = random.nextInt(TRIALS - 15);
      gaps[unit][1] = gaps[unit][0] + 8 + random.nextInt(8);
    }
    return of(seed, gaps);
  }

  static KnownRates of(long seed, int[][] gaps) {
    Random random = new Random(seed);
    return new KnownRates(
        Arrays.stream(gaps).map(
            gap -> random.longs((long) (END_S * RATE_HZ), 0, (long) (END_S * RandomSession.HZ)).distinct().sorted()
                .filter(sample -> sample < startS(gap[0]) * RandomSession.HZ || sample >= startS(gap[1]) * RandomSession.HZ).toArray())
            .toArray(long[][]::new),
        gaps);
  }

  static double startS(int trial) {
    return 5 + SPACING_S * trial;
  }

  /** The cue comes 0.5 to 0.7 s after the beginning of a trial, at a whole 10 ms. */
  static double cueS(int trial) {
    return startS(trial) + (50 + trial * 7 % 21) / 100.0;
  }

  static AttributeTable trials() {
    return AttributeTable.ofRows(TRIALS).with(Trials.START, ofTrials(KnownRates::startS))
        .with(Trials.STOP, ofTrials(trial -> startS(trial) + LENGTH_S)).with("cue", ofTrials(KnownRates::cueS));
  }

  static double[] ofTrials(IntToDoubleFunction value) {
    return IntStream.range(0, TRIALS).mapToDouble(value).toArray();
  }

  /** The session as a program saves it whose clock is so far ahead, s. */
  RandomSession session(double aheadS) {
    long ahead = Math.round(aheadS * RandomSession.HZ);
    long[][] shifted = Arrays.stream(samples).map(own -> Arrays.stream(own).map(sample -> sample + ahead).toArray()).toArray(long[][]::new);
    return new RandomSession(
        IntStream.range(0, UNITS).toArray(), Collections.nCopies(UNITS, "M1").toArray(String[]::new), shifted, ofTrials(KnownRates::startS),
        ofTrials(trial -> startS(trial) + LENGTH_S), Collections.nCopies(TRIALS, "left").toArray(String[]::new));
  }

  double[] times(int unit) {
    return Arrays.stream(samples[unit]).mapToDouble(sample -> sample / RandomSession.HZ).toArray();
  }

  /** Number of spikes of a unit in a time, s. */
  double count(int unit, double fromS, double lengthS) {
    long from = Math.round(fromS * RandomSession.HZ);
    int first = Arrays.binarySearch(samples[unit], from);
    int end = Arrays.binarySearch(samples[unit], from + Math.round(lengthS * RandomSession.HZ));
    return (end < 0 ? -end - 1 : end) - (first < 0 ? -first - 1 : first);
  }

  /** Counts in bins that begin at these times, {@code [bin * UNITS + unit]}. */
  double[] counts(double[] startsS, double binS) {
    return Arrays.stream(startsS).flatMap(start -> IntStream.range(0, UNITS).mapToDouble(unit -> count(unit, start, binS))).toArray();
  }

  /** The true rates in the second after the cue, {@code [bin * UNITS + unit]}: means over the chosen trials that observed the unit. */
  double[] ratesHz(IntPredicate chosen) {
    return IntStream.range(0, BINS * UNITS).mapToDouble(
        i -> IntStream.range(0, TRIALS).filter(chosen).filter(trial -> trial < gaps[i % UNITS][0] || trial >= gaps[i % UNITS][1])
            .mapToDouble(trial -> BINS * count(i % UNITS, cueS(trial) + (double) Math.floorDiv(i, UNITS) / BINS, 1.0 / BINS)).average()
            .orElseThrow())
        .toArray();
  }

  static ConversionSettings settings(String event, double toS, Silence silence) {
    return new ConversionSettings(
        event, Optional.of(new Window(0, toS)), 1.0 / BINS, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(),
        FoldRule.interleaved(1), List.of(), silence);
  }

  /** Options for trials whose times have this unit, and whose clock is ahead by this time, s. */
  static ReadingOptions options(double secondsPerUnit, double trialUnitS, double offsetS) {
    return new ReadingOptions(
        Optional.empty(), secondsPerUnit, Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty(), Optional.empty(),
        new TrialOptions(Optional.empty(), Optional.of(trialUnitS), Optional.of(offsetS), Optional.empty(), Silence.UNSTATED),
        Optional.empty(), Identifiers.NONE);
  }

  static double[] ratesHz(Conversion conversion) {
    float[] rates = conversion.result().rates().getFirst();
    return IntStream.range(0, rates.length).mapToDouble(i -> rates[i]).toArray();
  }
}
