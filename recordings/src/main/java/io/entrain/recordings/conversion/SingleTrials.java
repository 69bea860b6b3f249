package io.entrain.recordings.conversion;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ComputedAhead;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.PartlyObserved;
import io.entrain.recordings.RecordedActivity;
import io.entrain.recordings.TrialActivity;
import io.entrain.recordings.TrialSpikes;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** What the kept units did in each of the trials that are used. These are stored task by task. */
final class SingleTrials {
  /** Binned trials are kept in bins of this length, if they then have no more than this number of values. */
  private static final double FINEST_BIN_S = 0.005;
  private static final long MAX_FINEST_VALUES = 50_000_000;

  /** A time in which so many spikes would be expected has some of them. */
  private static final double MIN_MISSING_SPIKES = 50;

  private final TrialPlan plan;
  private final TrialTimes times;
  private final Timing timing;
  private final Observation observation;
  private final int[] units;
  private final int[] trials;

  /** The number of spikes in each of these trials, and when they are in their windows, s. */
  private final int[] spikeCounts;
  private final DoubleSummaryStatistics range = new DoubleSummaryStatistics();

  SingleTrials(TrialPlan plan, Observation observation, int[] units) {
    this.plan = plan;
    this.observation = observation;
    this.units = units;
    times = plan.times();
    timing = times.timing();
    trials = Indices.sortedBy(plan.used(), trial -> plan.task()[trial]);
    spikeCounts = new int[trials.length];
    for (int index = 0; index < trials.length && times.recording() instanceof SpikeRecording; index++) {
      for (int unit : units) {
        for (double timeS : spikesS(trials[index], unit)) {
          spikeCounts[index]++;
          range.accept(timeS);
        }
      }
    }
  }

  /** Binned activity is left out if it is too much for an array. {@code gaps}: whether some units were not observed all the time. */
  Optional<RecordedActivity> activity(boolean gaps) {
    int[] tasks = Vectors.select(plan.task(), trials);
    int[] folds = Vectors.select(plan.fold(), trials);
    long values = (long) trials.length * timing.rows() * units.length;
    RecordedActivity activity;
    if (times.recording() instanceof SpikeRecording) {
      activity = new TrialSpikes(1000 * timing.lengthS(), tasks, folds, spikeCounts, this::packedSpikes);
    } else if (values > Integer.MAX_VALUE / 2) {
      return Optional.empty();
    } else {
      int parts = parts(((BinnedRecording) times.recording()).binWidthS(), values);
      activity = new TrialActivity(
          units.length, timing.binWidthS(), tasks, folds, new ComputedAhead<>(trials.length, index -> ratesHz(trials[index], 1)), parts,
          new ComputedAhead<>(trials.length, index -> ratesHz(trials[index], parts)));
    }
    return Optional.of(gaps ? new PartlyObserved(activity, trials.length, index -> observedMs(trials[index])) : activity);
  }

  /** The times of the spikes of a unit in a trial, s after the beginning of the window; none if the activity is binned. */
  private double[] spikesS(int trial, int unit) {
    if (!(times.recording() instanceof SpikeRecording spikes)) {
      return new double[0];
    }
    double fromS = times.fromS(trial);
    double[] spikesS = Arrays.copyOfRange(spikes.times(), spikes.first(unit, fromS), spikes.first(unit, fromS + timing.lengthS()));
    Arrays.setAll(spikesS, spike -> spikesS[spike] - fromS);
    return spikesS;
  }

  /** The spikes of a stored trial in order of time, then neuron, as {@link TrialSpikes#pack}ed numbers. */
  private long[] packedSpikes(int index) {
    long[] packed = new long[spikeCounts[index]];
    int at = 0;
    for (int neuron = 0; neuron < units.length; neuron++) {
      for (double timeS : spikesS(trials[index], units[neuron])) {
        packed[at++] = TrialSpikes.pack(Math.max(0, 1000 * timeS), neuron);
      }
    }
    Arrays.sort(packed);
    return packed;
  }

  /**
   * Into how many parts each row is divided for couplings: whole bins of the source, and as long as couplings allow. 1 if that is no gain.
   * If memory permits, the parts are as short as the shortest rows of a fit, which brief responses need.
   */
  private int parts(double sourceS, long values) {
    double rowS = timing.binWidthS();
    long steps = Math.round(rowS / sourceS);
    long finest = Math.max(1, Math.round(rowS / FINEST_BIN_S));
    if (Math.abs(steps * sourceS - rowS) >= 1e-9) {
      return 1;
    } else if (steps % finest == 0 && Math.abs(finest * FINEST_BIN_S - rowS) < 1e-9 && finest * values <= MAX_FINEST_VALUES) {
      return (int) finest;
    }
    return IntStream.rangeClosed(1, (int) Math.min(steps, Integer.MAX_VALUE / 2 / values))
        .filter(parts -> steps % parts == 0 && rowS / parts < Preparation.COUPLING_BIN_S + 1e-9).findFirst().orElse(1);
  }

  /** The rates in a trial, with each row in this number of parts, {@code [bin * units + unit]}. */
  private float[] ratesHz(int trial, int parts) {
    double widthS = timing.binWidthS() / parts;
    double fromS = times.fromS(trial);
    double[] counts = new double[timing.rows() * parts];
    float[] rates = new float[counts.length * units.length];
    for (int neuron = 0; neuron < units.length; neuron++) {
      observation.count(trial, units[neuron], fromS, widthS, counts);
      putRates(counts, widthS, rates, neuron);
    }
    return rates;
  }

  /** Most bins are empty, and keep their 0. */
  private void putRates(double[] counts, double widthS, float[] rates, int neuron) {
    for (int row = 0; row < counts.length; row++) {
      if (counts[row] != 0) {
        rates[row * units.length + neuron] = (float) (counts[row] / widthS);
      }
    }
  }

  /** The longest time in a trial in which each unit was observed, as {@link PartlyObserved} stores it. */
  private double[] observedMs(int trial) {
    double[] counts = new double[timing.rows()];
    return Arrays.stream(units).flatMap(unit -> {
      observation.count(trial, unit, 0, counts);
      return Arrays.stream(longestRun(counts.length, row -> !Double.isNaN(counts[row])));
    }).mapToDouble(row -> 1000 * row * timing.binWidthS()).toArray();
  }

  /** The first row of the longest run of rows that pass a test, and the row after its last one. */
  static int[] longestRun(int rows, IntPredicate test) {
    int[] longest = new int[2];
    int from = 0;
    for (int row = 0; row < rows; row++) {
      if (!test.test(row)) {
        from = row + 1;
      } else if (row + 1 - from > longest[1] - longest[0]) {
        longest[0] = from;
        longest[1] = row + 1;
      }
    }
    return longest;
  }

  /** A checksum of the unsmoothed activity. It depends neither on the format of the source nor on the conditions. */
  String checksum() {
    ActivityChecksum checksum = new ActivityChecksum();
    double[] counts = new double[timing.rows()];
    for (int trial : plan.used()) {
      for (int unit : units) {
        observation.count(trial, unit, 0, counts);
        checksum.addCounts(counts);
        checksum.addTimes(spikesS(trial, unit));
      }
    }
    return checksum.text();
  }

  /** Says where no unit fires at the ends of the windows, as if nothing was recorded there. */
  List<String> silentEnds(Silence silence) {
    List<String> notes = new ArrayList<>();
    if (!(times.recording() instanceof SpikeRecording spikes)) {
      return notes;
    }
    double longestS = Math.max(RecordedParts.RESOLUTION_S, MIN_MISSING_SPIKES * timing.lengthS() / range.getCount());
    List<String> ends = new ArrayList<>();
    if (range.getMin() > longestS) {
      ends.add(String.format(Locale.ROOT, "before %.2f s", timing.startS() + range.getMin()));
    }
    if (timing.lengthS() - range.getMax() > longestS) {
      ends.add(String.format(Locale.ROOT, "after %.2f s", timing.startS() + range.getMax()));
    }
    if (!ends.isEmpty()) {
      notes.add(
          "no unit fires in any trial " + String.join(" or ", ends)
              + ", as if nothing was recorded there. A network learns this silence; if it is not real, choose a shorter --window");
    }
    // If trials that end early still count as observed, too few spikes are missing to tell.
    double[] stopS = spikes.trials().event(Trials.STOP);
    int[] early = Indices.where(trials, trial -> stopS[trial] + timing.binWidthS() < times.toS(trial));
    IntPredicate endsSilent = trial -> Arrays.stream(units).allMatch(
        unit -> spikes.first(unit, stopS[trial] + timing.binWidthS()) == spikes.first(unit, times.toS(trial))
            && spikes.observed().contains(unit, stopS[trial], times.toS(trial)));
    if (silence != Silence.KEEP && !observation.hasShortTrials() && early.length > 0 && Arrays.stream(early).allMatch(endsSilent)) {
      notes.add(
          "short-trials: " + early.length + " trials end inside the window, and no unit fires after their end. This counts as "
              + "silence, and makes the rates too low; choose a shorter --window, or leave them out with --keep-trials");
    }
    return notes;
  }
}
