package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.ReadingLog;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.stream.IntStream;

/**
 * The meaning of a file with spike times.
 *
 * @param timesS time of each spike on its clock
 * @param unitOfSpike unit of each spike: a row of {@code units}; -1: the spike is left out
 * @param trialOfSpike trial of each spike: a row of {@code trials}; without elements on the clock of the session
 */
public record SpikeLayout(double[] timesS, int[] unitOfSpike, AttributeTable units, Trials trials, Clock clock, int[] trialOfSpike)
    implements
    Layout {
  /** Fewer trials, or trials with fewer spikes on average, could follow each other by chance. */
  private static final int MIN_ORDERED = 4;

  /** From when the times count. */
  public enum Clock {
    SESSION,
    /** The clock of each trial shows 0 at its {@code start_time}, which is on the clock of the session. */
    BEGINNING_OF_TRIAL,
    /** Each trial has a clock, on which its {@code start_time} and its events are, too. */
    EVENT_OF_TRIAL
  }

  public static SpikeLayout ofSession(double[] timesS, int[] unitOfSpike, AttributeTable units, Trials trials) {
    return new SpikeLayout(timesS, unitOfSpike, units, trials, Clock.SESSION, new int[0]);
  }

  /** Spikes that are listed by trial. They count from its beginning, unless they lie in their trials on the clock of the session. */
  public static SpikeLayout ofTrials(double[] timesS, int[] unitOfSpike, AttributeTable units, Trials trials, int[] trialOfSpike) {
    SpikeLayout listed = new SpikeLayout(timesS, unitOfSpike, units, trials, Clock.BEGINNING_OF_TRIAL, trialOfSpike);
    boolean oneClock = trials.table().has(Trials.START) ? listed.followBeginnings() : listed.areOrderedBeyondChance();
    return oneClock ? ofSession(timesS, unitOfSpike, units, trials) : listed;
  }

  /** The same spikes with another table of their trials. */
  SpikeLayout with(Trials others) {
    return new SpikeLayout(timesS, unitOfSpike, units, others, clock, trialOfSpike);
  }

  /** Whether most spikes of the later trials come shortly after their beginnings. */
  private boolean followBeginnings() {
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    double spanS = Arrays.stream(starts).max().orElse(0) - Arrays.stream(starts).min().orElse(0);
    double spacingS = starts.length > 1 ? spanS / (starts.length - 1) : Double.POSITIVE_INFINITY;
    int later = 0;
    int after = 0;
    for (int spike = 0; spike < timesS.length; spike++) {
      double start = starts[trialOfSpike[spike]];
      later += start > 0 ? 1 : 0;
      double lengthS = stops[trialOfSpike[spike]] - start;
      after += start > 0 && timesS[spike] >= start && timesS[spike] < start + 2 * (lengthS > spacingS ? lengthS : spacingS) ? 1 : 0;
    }
    return 2 * after > later;
  }

  private boolean areOrderedBeyondChance() {
    long active = Arrays.stream(trialOfSpike).distinct().count();
    return active >= MIN_ORDERED && timesS.length >= MIN_ORDERED * active
        && TrialSpans.of(timesS, SpikeLabels.ofCodes("", trialOfSpike, trials.count())).followEachOther();
  }

  /** Trials with their own clocks are put on one, on which they follow each other with pauses. */
  @Override
  public SpikeRecording read(ReadingLog log) {
    if (clock == Clock.SESSION) {
      return SpikesOfUnits.group(timesS, unitOfSpike, units, trials, log);
    }
    boolean fromEvent = clock == Clock.EVENT_OF_TRIAL;
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    double known = IntStream.range(0, stops.length).mapToDouble(trial -> fromEvent ? stops[trial] : stops[trial] - starts[trial])
        .filter(Double::isFinite).max().orElse(0);
    DoubleSummaryStatistics range = Arrays.stream(timesS).filter(Double::isFinite).summaryStatistics();
    double begin = Math.min(fromEvent ? Arrays.stream(starts).min().orElse(0) : 0, range.getMin());
    double end = Math.max(known, range.getMax());
    double margin = known > 0 ? 0 : end - begin;
    double pause = Math.ceil(3 * (end - begin)) + 1;
    double[] clocks = Vectors.of(trials.count(), trial -> trial * pause + Math.ceil(margin - begin));
    double[] shifted = Vectors.of(timesS.length, spike -> timesS[spike] + clocks[trialOfSpike[spike]]);
    double[][] observed = new double[trials.count()][];
    Arrays.setAll(observed, trial -> new double[] {clocks[trial] + begin - margin, clocks[trial] + end + margin});
    AttributeTable bounds =
        AttributeTable.ofRows(trials.count()).withConstant(Trials.START, "0").withConstant(Trials.STOP, AttributeTable.cell(end));
    Trials onClocks = fromEvent ? new Trials(trials.table(), trials.secondsPerUnit(), clocks) : new Trials(bounds, 1, clocks);
    SpikeRecording recording =
        SpikesOfUnits.group(shifted, unitOfSpike, units, onClocks, log).observedOnly(ObservedTimes.ofAll(units.rows(), observed));
    if (fromEvent) {
      return recording;
    }
    log.note("spikes are listed by trial; each trial has its own clock, which shows 0 at its start_time");
    return recording.with(trials);
  }
}
