package io.entrain.recordings.session.bins;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableLimits;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.Segments;
import io.entrain.recordings.session.reading.BinTimes;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The place of each row of a table in an array with the axes trials and time. */
final class RowBins {
  /** A session without rows for its zeros may begin and end with so much silence, s. */
  private static final double MARGIN_S = 1;
  /** Times may be rounded to this, s. */
  private static final double ROUNDING_S = 1e-3;
  /** Times that miss the grid by less than this fraction of a step are exact. */
  private static final double EXACT = 1e-3;
  /** A gap of so many steps has room for the end of one grid and the beginning of another. */
  private static final int MIN_STEPS_OF_BREAK = 4;

  private final Path file;
  private final RowTrials trials;
  private final ClockTimes times;
  private final double stepS;
  /** The bin of each of the different times of each clock. */
  private final int[][] binOfTime;
  private int bins;
  private BinTimes axis = new BinTimes(1, Segments.from(0));

  RowBins(Path file, RowTrials trials, double stepS) {
    this.file = file;
    this.trials = trials;
    this.stepS = stepS;
    times = new ClockTimes(trials.timesS(), trials.timesS().length, trials.clocks());
    binOfTime = new int[trials.clocks().values().size()][];
    Arrays.setAll(binOfTime, clock -> new int[times.of(clock).length]);
  }

  /** The number of places where no unit has a row for some time. */
  long gaps() {
    return Arrays.stream(times.intervalsS()).filter(intervalS -> intervalS > 1.5 * stepS).count();
  }

  /**
   * Lays out the bins.
   *
   * @param omitsZeros whether times without any row are bins, too, and not gaps
   * @return the values of all bins and units, which are NaN
   */
  double[] layOut(int units, boolean omitsZeros, ReadingOptions options, ReadingLog log) {
    if (trials.haveOwnClocks()) {
      layOutTrials(omitsZeros, log);
    } else {
      double[] ownS = times.of(0);
      double spanned = omitsZeros ? (ownS[ownS.length - 1] - ownS[0]) / stepS : ownS.length;
      TableLimits.requireValues(file, (long) (spanned * units), "values");
      layOutSession(omitsZeros, omitsZeros && options.trials().separate().isPresent() ? MARGIN_S : 0, log);
    }
    long count = (long) parts() * bins * units;
    TableLimits.requireValues(file, count, "values");
    double[] values = new double[(int) count];
    Arrays.fill(values, Double.NaN);
    return values;
  }

  private void layOutSession(boolean omitsZeros, double marginS, ReadingLog log) {
    double[] ownS = times.of(0);
    boolean exact = Arrays.stream(times.intervalsS()).filter(intervalS -> intervalS < 1.5 * stepS)
        .allMatch(intervalS -> Math.abs(intervalS - stepS) < EXACT * stepS);
    DoubleStream.Builder startsS = DoubleStream.builder();
    int margin = (int) (marginS / stepS);
    add(startsS, ownS[0] - margin * stepS, stepS, margin);
    for (int time = 0; time < ownS.length; time++) {
      binOfTime[0][time] = bins;
      double intervalS = time + 1 < ownS.length ? ownS[time + 1] - ownS[time] : (margin + 1) * stepS;
      int steps = omitsZeros ? (int) Math.max(1, Math.rint(intervalS / stepS)) : 1;
      if (exact && steps >= MIN_STEPS_OF_BREAK && Math.abs(intervalS / stepS - steps) > EXACT) {
        // The grid begins anew, as with each trial. Both grids continue up to a gap in the middle.
        int half = steps / 2 - 1;
        add(startsS, ownS[time], stepS, half + 1);
        add(startsS, ownS[time + 1] - (half - 1) * stepS, stepS, half - 1);
      } else {
        add(startsS, ownS[time], intervalS / steps, steps);
      }
    }
    double[] allS = startsS.build().toArray();
    axis = BinTimes.of(file, allS, bin -> "the bin at " + AttributeTable.cell(Math.rint(allS[bin] * 1e6) / 1e6) + " s", 0, log);
  }

  private void add(DoubleStream.Builder startsS, double firstS, double widthS, int count) {
    for (int bin = 0; bin < count; bin++) {
      startsS.add(firstS + bin * widthS);
    }
    bins += count;
  }

  private void layOutTrials(boolean omitsZeros, ReadingLog log) {
    List<Integer> used = IntStream.range(0, parts()).filter(trial -> times.of(trial).length > 0).boxed().toList();
    double earliestS = used.stream().mapToDouble(trial -> times.of(trial)[0]).min().orElseThrow();
    double latestS = Arrays.stream(trials.timesS()).max().orElseThrow();
    // The first bins after time 0 may be empty in all trials by chance.
    double earlyBins = omitsZeros && earliestS > 0 && stepS != 1 ? Math.floor(earliestS / stepS + 1e-3) : 0;
    double rowsPerBin = trials.timesS().length * stepS / (latestS - earliestS + stepS);
    double firstS = earlyBins * rowsPerBin < OmittedZeros.MIN_MISSING_ROWS ? earliestS - earlyBins * stepS : earliestS;
    double spannedS = 0;
    long spannedBins = 0;
    double maxShiftS = 0;
    for (int trial : used) {
      double[] ownS = times.of(trial);
      int[] own = binOfTime[trial];
      own[0] = (int) Math.rint((ownS[0] - firstS) / stepS);
      for (int time = 1; time < own.length; time++) {
        own[time] = own[time - 1] + (int) Math.max(1, Math.rint((ownS[time] - ownS[time - 1]) / stepS));
      }
      bins = Math.max(bins, own[own.length - 1] + 1);
      spannedS += ownS[own.length - 1] - ownS[0];
      spannedBins += own[own.length - 1] - own[0];
    }
    double widthS = roundWidth(spannedBins > 0 ? spannedS / spannedBins : stepS);
    for (int trial : used) {
      for (int time = 0; time < binOfTime[trial].length; time++) {
        maxShiftS = Math.max(maxShiftS, Math.abs(times.of(trial)[time] - firstS - binOfTime[trial][time] * widthS));
      }
    }
    if (maxShiftS > widthS) {
      throw new ConfigException("the bins differ in length, or between trials; all steps of the time must be equal, apart from gaps");
    } else if (maxShiftS > widthS / 4) {
      log.note("the times of the bins differ between trials, so they are moved by up to %.3g s to a common grid".formatted(maxShiftS));
    }
    axis = new BinTimes(widthS, Segments.from(Math.rint(firstS * 1e9) / 1e9));
  }

  /** Prefers a whole frame rate, or whole microseconds, if the rounding of the times explains the difference. */
  private double roundWidth(double widthS) {
    double toleranceS = Math.min(ROUNDING_S, ClockTimes.MAX_ROUNDING * widthS) / bins;
    return DoubleStream.of(Math.rint(widthS * 1e3) / 1e3, 1 / Math.rint(1 / widthS), Math.rint(widthS * 1e6) / 1e6)
        .filter(roundS -> Math.abs(roundS - widthS) < toleranceS).findFirst().orElse(widthS);
  }

  int parts() {
    return binOfTime.length;
  }

  int bins() {
    return bins;
  }

  /** The position of a row among the bins of all trials. */
  int place(int row) {
    int clock = trials.clocks().code(row);
    return clock * bins + binOfTime[clock][times.position(clock, trials.timesS()[row])];
  }

  /** {@code name}: of the activity. {@code time}: the name of the column with the times. */
  BinLayout layout(String name, double[] values, AttributeTable units, String time, ReadingOptions options, ReadingLog log) {
    if (axis.binWidthS() == 1 && options.binWidthS().isEmpty() && options.values().isPresent()) {
      throw Question.refusal(
          "--source-bin: must be given, such as 10ms or 1s, because " + time + " has steps of 1, which may be numbers of bins or seconds",
          List.of(Answer.open("--source-bin", "WIDTH", Question.sizes(units.rows(), parts()) + ", " + bins + " bins")));
    }
    options.axes().ifPresent(_ -> log.note("--axes has no effect: the columns of the table name the units and the times"));
    BinTimes found = axis.withWidth(options, bins, time, log).beginnings(time, log);
    BinnedTable table = new BinnedTable(name, new long[] {parts(), bins, units.rows()}, values);
    return BinLayout.of(table, units, trials.trials(), Optional.of(found), options.withAxes("trial,time,unit"));
  }
}
