package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.glm.SignalTrial;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.signals.SignalScore;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.TrialSignals;
import io.entrain.result.table.PredictedTrials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Scores predictions of the held-out trials of a recording with signals. With the predicted rate r, the mean rate m of the training trials
 * and the count n in each bin of width w, the score is the sum of n log2(r / m) - (r - m) w / ln 2.
 */
final class HeldOutLikelihood {
  /** This share of a predicted rate is the mean one, so that a single spike cannot cost without limit. */
  private static final double FLOOR = 0.01;

  /** A held-out trial and its session. {@code binned}: whether its activity was recorded in bins. */
  record HeldOut(SignalTrial trial, SessionPart session, boolean binned) {}

  /** The scores of one model, in bits. It is filled trial by trial, in any order and by any threads. */
  final class Scores {
    private final double[] bitsOfTrials = new double[trials.size()];
    /** {@code [trial][unit of its session]} */
    private final double[][] bitsOfUnits = new double[trials.size()][];

    /** Scores the rates of all units, {@code [bin][unit]}. Returns those of the trial's session as they were scored. */
    float[] add(int index, double[][] ratesHz) {
      int[] units = trials.get(index).session.neurons();
      double[] counts = counts(trials.get(index));
      float[] scoredHz = new float[counts.length];
      double[] natsOfUnits = new double[units.length];
      double nats = 0;
      for (int i = 0; i < counts.length; i++) {
        int unit = units[i % units.length];
        double meanHz = meanRatesHz[unit];
        double rateHz = withFloor(ratesHz[i / units.length][unit], unit);
        scoredHz[i] = (float) rateHz;
        if (!Double.isNaN(counts[i])) {
          double own = (counts[i] == 0 ? 0 : counts[i] * StrictMath.log(rateHz / meanHz)) - (rateHz - meanHz) * timing.binWidthS();
          nats += own;
          natsOfUnits[i % units.length] += own;
        }
      }
      bitsOfTrials[index] = nats / StrictMath.log(2);
      bitsOfUnits[index] = Vectors.divided(natsOfUnits, StrictMath.log(2));
      return scoredHz;
    }

    double bitsPerSpike() {
      return Vectors.sum(shares());
    }

    /** What each trial adds to the bits per spike. */
    private double[] shares() {
      return Vectors.divided(bitsOfTrials, spikes);
    }

    SignalScore.Difference minus(Scores other) {
      double[] differences = Vectors.difference(shares(), other.shares());
      double variance = overlap.varianceOfSum(Vectors.centred(differences)) * differences.length / (differences.length - 1);
      return new SignalScore.Difference(Vectors.sum(differences), Math.sqrt(variance));
    }

    double[] ofUnits() {
      return sumOverTrials(trial -> bitsOfUnits[trial]);
    }
  }

  private final List<HeldOut> trials = new ArrayList<>();
  private final Timing timing;
  private final TrialSignals signals;
  private final TrialOverlap overlap;
  private final double[] meanRatesHz;
  private final double spikes;

  /** The trials that these estimates have left out; none if they have used all. */
  HeldOutLikelihood(RecordingFile recording, Estimates estimates) {
    timing = recording.session().timing();
    signals = estimates.training().signals();
    meanRatesHz = estimates.signals().meanRatesHz();
    int fold = estimates.training().heldOutFold();
    List<TrialOverlap> inSessions = new ArrayList<>();
    for (SessionTrials session : fold == 0 ? List.<SessionTrials>of() : recording.trials(fold)) {
      SpikeTrains activity = session.inFold(fold);
      List<SignalTrial> own = SignalTrial.of(recording.session(), session.part(), signals, activity, each -> each == fold);
      own.forEach(trial -> trials.add(new HeldOut(trial, session.part(), activity.binned())));
      inSessions.add(SignalTrial.overlap(own, timing));
    }
    overlap = TrialOverlap.concatenate(inSessions);
    spikes = trials.stream().flatMapToDouble(each -> Arrays.stream(Vectors.defined(counts(each)))).sum();
  }

  /** The held-out trials, session by session. */
  List<HeldOut> trials() {
    return trials;
  }

  Scores newScores() {
    return new Scores();
  }

  private double withFloor(double rateHz, int unit) {
    return (1 - FLOOR) * Math.max(0, rateHz) + FLOOR * meanRatesHz[unit];
  }

  /** {@code [bin * units + unit of the session]} */
  private double[] counts(HeldOut heldOut) {
    int units = heldOut.session.neurons().length;
    return heldOut.trial.counts(timing, 0, units, units);
  }

  /** Adds tables whose columns are the units of each trial's session, and leaves out NaN. Returns the sum of each unit. */
  private double[] sumOverTrials(IntFunction<double[]> table) {
    double[] sums = new double[meanRatesHz.length];
    for (int trial = 0; trial < trials.size(); trial++) {
      int[] units = trials.get(trial).session.neurons();
      double[] values = table.apply(trial);
      for (int i = 0; i < values.length; i++) {
        sums[units[i % units.length]] += Double.isNaN(values[i]) ? 0 : values[i];
      }
    }
    return sums;
  }

  PredictedTrials.Units units(Scores network, Scores glm, Scores psth) {
    return new PredictedTrials.Units(
        meanRatesHz, sumOverTrials(trial -> counts(trials.get(trial))), network.ofUnits(), glm.ofUnits(), psth.ofUnits());
  }

  /** The rates of each condition as they are scored, {@code [condition][bin][unit]}. */
  float[][][] scoredHz(RateTable rates) {
    return IntStream.range(0, rates.conditions()).mapToObj(
        condition -> IntStream.range(0, rates.bins())
            .mapToObj(bin -> floats(Vectors.of(rates.neurons(), unit -> withFloor(rates.hz(condition, bin, unit), unit))))
            .toArray(float[][]::new))
        .toArray(float[][][]::new);
  }

  /** A trial with the rates that were scored in it. */
  PredictedTrials.Trial predicted(int index, float[] networkHz, float[] glmHz) {
    HeldOut heldOut = trials.get(index);
    SpikeTrains.Trial activity = heldOut.binned ? new SpikeTrains.Trial(0, 0, new double[0], new int[0]) : heldOut.trial.spikes();
    return new PredictedTrials.Trial(
        heldOut.trial.row(), heldOut.trial.task(), heldOut.session.name(), heldOut.session.neurons(), networkHz, glmHz,
        floats(counts(heldOut)), activity.timesMs(), activity.neurons());
  }

  /** The signals of the held-out trials. */
  TrialSignals signals() {
    int[] rows = trials.stream().mapToInt(each -> each.trial.row()).sorted().toArray();
    return new TrialSignals(signals.layout(), rows, Arrays.stream(rows).mapToObj(row -> signals.of(row).values()).toList());
  }

  private static float[] floats(double[] values) {
    float[] single = new float[values.length];
    for (int i = 0; i < values.length; i++) {
      single[i] = (float) values[i];
    }
    return single;
  }
}
