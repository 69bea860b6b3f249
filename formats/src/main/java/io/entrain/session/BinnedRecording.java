package io.entrain.session;

import io.entrain.attributes.AttributeTable;
import java.util.Arrays;

/**
 * Activity that was already counted in bins: of each trial, or of the whole session without a break.
 *
 * @param startS beginning of each part, s. There is one part for each trial, or a single one
 * @param bins number of bins of a part
 * @param counts spikes in each bin, {@code [(part * bins + bin) * units + unit]}; NaN: no data. Not copied
 */
public record BinnedRecording(AttributeTable units, Trials trials, double[] startS, double binWidthS, int bins, float[] counts)
    implements Recording {
  /** How much of a bin may be outside of the data because of rounding. */
  private static final double ROUNDING = 1e-6;

  /**
   * The least value that counts as 0: filters leave rounding errors, which are small compared with the largest value.
   *
   * @param values rates or numbers of spikes; not modified
   */
  public static double leastError(double[] values) {
    return -ROUNDING * Arrays.stream(values).filter(Double::isFinite).max().orElse(0);
  }

  /**
   * The activity of separate trials, which get clocks of their own that begin at 0.
   *
   * @param parts number of trials
   */
  public static BinnedRecording ofTrials(AttributeTable units, int parts, double binWidthS, int bins, float[] counts) {
    BinnedRecording recording = new BinnedRecording(units, Trials.none(), new double[parts], binWidthS, bins, counts);
    return parts == 1 ? recording : recording.with(new Trials(AttributeTable.ofRows(parts)));
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the activity is that of separate trials, there must be as many trials. They keep their clocks if their beginning is not known.
   */
  @Override
  public BinnedRecording with(Trials trials) {
    if (startS.length == 1) {
      return new BinnedRecording(units, trials, startS, binWidthS, bins, counts);
    }
    Trials ordered = trials.describing(startS.length);
    double[] known = ordered.event(Trials.START);
    double[] starts = Arrays.stream(known).anyMatch(Double::isNaN) ? startS : known;
    double[] stops = new double[starts.length];
    Arrays.setAll(stops, part -> starts[part] + binsWithData(part) * binWidthS);
    double unit = ordered.secondsPerUnit();
    AttributeTable table = ordered.table().with(Trials.START, Arrays.stream(starts).map(time -> time / unit).toArray())
        .with(Trials.STOP, Arrays.stream(stops).map(time -> time / unit).toArray());
    return new BinnedRecording(units, new Trials(table, unit), starts, binWidthS, bins, counts);
  }

  /** Number of bins up to the last one with data. Programs fill the rest of short trials with NaN. */
  private int binsWithData(int part) {
    int end = (part + 1) * bins * units.rows();
    int first = part * bins * units.rows();
    while (end > first && Float.isNaN(counts[end - 1])) {
      end--;
    }
    return Math.ceilDiv(end - first, Math.max(1, units.rows()));
  }

  /** The same continuous activity, beginning at another time, s. */
  public BinnedRecording startingAt(double start) {
    return new BinnedRecording(units, trials, new double[] {start}, binWidthS, bins, counts);
  }

  @Override
  public boolean covers(int trial, double fromS, double toS) {
    double first = (fromS - startS[part(trial)]) / binWidthS;
    double last = (toS - startS[part(trial)]) / binWidthS;
    return first > -ROUNDING && last < bins + ROUNDING;
  }

  /** Spikes of a bin that is only partly in a new one are divided in proportion to time. */
  @Override
  public void count(int trial, int unit, double fromS, double binWidthS, double[] result) {
    int part = part(trial);
    double ratio = binWidthS / this.binWidthS;
    double first = (fromS - startS[part]) / this.binWidthS;
    if (Math.abs(first - Math.rint(first)) < ROUNDING) {
      first = Math.rint(first);
    }
    if (Math.abs(ratio - Math.rint(ratio)) < ROUNDING) {
      ratio = Math.rint(ratio);
    }
    for (int i = 0; i < result.length; i++) {
      result[i] += sum(part, unit, first + i * ratio, first + (i + 1) * ratio);
    }
  }

  /** Spikes between two times in the part, in units of its bins. */
  private double sum(int part, int unit, double from, double to) {
    if (from < -ROUNDING || to > bins + ROUNDING) {
      return Double.NaN;
    }
    double sum = 0;
    for (int bin = Math.max(0, (int) from); bin < Math.min(to, bins); bin++) {
      double share = Math.min(to, bin + 1) - Math.max(from, bin);
      sum += share * counts[(part * bins + bin) * units.rows() + unit];
    }
    return sum;
  }

  private int part(int trial) {
    return startS.length == 1 ? 0 : trial;
  }
}
