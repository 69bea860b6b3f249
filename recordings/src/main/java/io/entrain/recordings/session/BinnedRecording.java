package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Activity that was already counted in bins: of each trial, or of the whole session.
 *
 * @param zeroS when the time axis of each part shows 0, s. There is one part for each trial, or a single one
 * @param segments where the bins of a part lie on its time axis
 * @param bins number of bins of a part
 * @param counts spikes in each bin, {@code [(part * bins + bin) * units + unit]}; NaN: no data. Not copied
 */
public record BinnedRecording(
    AttributeTable units, Trials trials, double[] zeroS, Segments segments, double binWidthS, int bins, float[] counts)
    implements Recording {
  /** How much of a bin may be outside of the data because of rounding. */
  private static final double ROUNDING = 1e-6;

  /** The share of a bin by which the stated end of a trial may miss its edge. */
  private static final double STATED_ROUNDING = 0.05;

  /** Column that keeps the stated ends of trials whose bins may be filled up with zeros, until their time axis is settled. */
  private static final String STATED_STOP = "stated_stop_time";

  /**
   * The least value that counts as 0: filters leave rounding errors, which are small compared with the largest value.
   *
   * @param values rates or numbers of spikes; not modified
   */
  public static double leastError(double[] values) {
    double largest = Double.NEGATIVE_INFINITY;
    for (double value : values) {
      if (value > largest && value < Double.POSITIVE_INFINITY) {
        largest = value;
      }
    }
    return -ROUNDING * (Double.isFinite(largest) ? largest : 0);
  }

  /**
   * The activity of separate trials, which get clocks of their own that begin at 0.
   *
   * @param parts number of trials
   */
  public static BinnedRecording ofTrials(AttributeTable units, int parts, double binWidthS, int bins, float[] counts) {
    return ofTrials(units, parts, Segments.from(0), binWidthS, bins, counts);
  }

  /** The same with a time axis. */
  public static BinnedRecording ofTrials(AttributeTable units, int parts, Segments segments, double binWidthS, int bins, float[] counts) {
    BinnedRecording recording = new BinnedRecording(units, Trials.none(), new double[parts], segments, binWidthS, bins, counts);
    return parts == 1 ? recording : recording.with(new Trials(AttributeTable.ofRows(parts)));
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the activity is that of separate trials, there must be as many trials. Their time axis, if known, is 0 at their beginning.
   */
  @Override
  public BinnedRecording with(Trials others) {
    if (hasOneClock()) {
      return new BinnedRecording(units, others, zeroS, segments, binWidthS, bins, counts);
    }
    Trials ordered = others.describing(zeroS.length);
    double[] known = ordered.event(Trials.START);
    double[] starts = Arrays.stream(known).anyMatch(Double::isNaN) ? zeroS : known;
    double unit = ordered.secondsPerUnit();
    AttributeTable table = ordered.table().with(Trials.START, Arrays.stream(starts).map(time -> time / unit).toArray());
    BinnedRecording ended = new BinnedRecording(units, new Trials(table, unit), starts, segments, binWidthS, bins, counts).ended(starts);
    double[] statedS = ordered.event(Trials.STOP);
    double[] endsS = ended.trials.event(Trials.STOP);
    boolean mayBePadded = IntStream.range(0, starts.length).anyMatch(
        part -> Math.abs(statedS[part] - endsS[part]) > STATED_ROUNDING * binWidthS && isSilent(part, Math.max(0, binsWithData(part) - 1)));
    return mayBePadded ? ended.described(ended.trials.table().with(STATED_STOP, table.numbers(Trials.STOP))) : ended;
  }

  private BinnedRecording described(AttributeTable table) {
    return new BinnedRecording(units, trials.withTable(table), zeroS, segments, binWidthS, bins, counts);
  }

  /**
   * The same activity without the zeros that fill trials up after their stated ends; empty if there are none. If any trial has activity
   * after its end, the bins were recorded there, and the zeros of the others are data. The bin in which a trial ends may have any value.
   */
  public Optional<BinnedRecording> withoutPadding() {
    double[] statedS = trials.event(STATED_STOP);
    if (hasOneClock() || !trials.table().has(STATED_STOP)) {
      return Optional.empty();
    }
    int[] whole = IntStream.range(0, zeroS.length).map(part -> binsBefore(statedS[part] - zeroS[part])).toArray();
    if (!IntStream.range(0, whole.length).allMatch(part -> isSilent(part, whole[part] + 1))
        || IntStream.range(0, whole.length).noneMatch(part -> whole[part] + 1 < binsWithData(part))) {
      return Optional.empty();
    }
    float[] known = counts.clone();
    for (int part = 0; part < whole.length; part++) {
      Arrays.fill(known, (part * bins + whole[part]) * units.rows(), (part + 1) * bins * units.rows(), Float.NaN);
    }
    return Optional.of(new BinnedRecording(units, trials, zeroS, segments, binWidthS, bins, known).ended(zeroS));
  }

  /** The same activity, whose trials have no other ends than those of their bins. */
  public BinnedRecording withoutStatedEnds() {
    return trials.table().has(STATED_STOP) ? described(trials.table().without(STATED_STOP)) : this;
  }

  /** Number of bins that are over at a time on the time axis, s; all if it is NaN. */
  private int binsBefore(double timeS) {
    return IntStream.range(0, bins).filter(bin -> segments.timeS(bin, binWidthS) + (1 - STATED_ROUNDING) * binWidthS > timeS).findFirst()
        .orElse(bins);
  }

  /** Whether all units have 0 or NaN from a bin on. */
  private boolean isSilent(int part, int fromBin) {
    return IntStream.range((part * bins + fromBin) * units.rows(), (part + 1) * bins * units.rows())
        .noneMatch(at -> Math.abs(counts[at]) > 0);
  }

  /** The same activity of separate trials, whose time axis shows 0 at an event. The trials end with their last bin. */
  public BinnedRecording withZero(String event) {
    return ended(trials.event(event));
  }

  private BinnedRecording ended(double[] eventS) {
    double[] stops =
        Vectors.of(eventS.length, part -> (eventS[part] + segments.timeS(binsWithData(part), binWidthS)) / trials.secondsPerUnit());
    Trials ended = new Trials(trials.table().with(Trials.STOP, stops), trials.secondsPerUnit());
    return new BinnedRecording(units, ended, eventS, segments, binWidthS, bins, counts);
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

  @Override
  public BinnedRecording observedOnly(ObservedTimes times) {
    float[] known = counts.clone();
    for (int bin = 0; bin < bins; bin++) {
      double fromS = zeroS[0] + segments.timeS(bin, binWidthS);
      for (int unit = 0; unit < units.rows(); unit++) {
        if (!times.contains(unit, fromS, fromS + binWidthS)) {
          known[bin * units.rows() + unit] = Float.NaN;
        }
      }
    }
    return new BinnedRecording(units, trials, zeroS, segments, binWidthS, bins, known);
  }

  @Override
  public BinnedRecording withUnits(AttributeTable described) {
    return new BinnedRecording(described, trials, zeroS, segments, binWidthS, bins, counts);
  }

  @Override
  public BinnedRecording select(int[] chosenUnits, int[] chosenTrials) {
    int[] parts = hasOneClock() ? new int[1] : chosenTrials;
    float[] own = new float[parts.length * bins * chosenUnits.length];
    int at = 0;
    for (int part : parts) {
      for (int bin = 0; bin < bins; bin++) {
        for (int unit : chosenUnits) {
          own[at++] = counts[(part * bins + bin) * units.rows() + unit];
        }
      }
    }
    double[] zeros = Vectors.select(zeroS, parts);
    return new BinnedRecording(units.select(chosenUnits), trials.select(chosenTrials), zeros, segments, binWidthS, bins, own);
  }

  @Override
  public BinnedRecording shifted(double offsetS) {
    Segments later = new Segments(segments.firstBins(), Arrays.stream(segments.startS()).map(time -> time + offsetS).toArray());
    BinnedRecording shifted = new BinnedRecording(units, trials, zeroS, later, binWidthS, bins, counts);
    return hasOneClock() ? shifted : shifted.withZero(Trials.START);
  }

  @Override
  public boolean hasOneClock() {
    return zeroS.length == 1;
  }

  /** {@inheritDoc} Of separate trials, it is that on their time axis. */
  @Override
  public double firstS() {
    return segments.startS()[0];
  }

  /** {@inheritDoc} Of separate trials, it is that on their time axis. */
  @Override
  public double lastS() {
    return segments.timeS(bins, binWidthS);
  }

  @Override
  public boolean covers(int trial, double fromS, double toS) {
    double from = fromS - zeroS[part(trial)];
    double to = toS - zeroS[part(trial)];
    double rounding = ROUNDING * binWidthS;
    int last = segments.at(to - rounding);
    double end = segments.startS()[last] + (segments.end(last, bins) - segments.firstBins()[last]) * binWidthS;
    return from > firstS() - rounding && to < lastS() + rounding && end > from + rounding;
  }

  /** Spikes of a bin that is only partly in a new one are divided in proportion to time. */
  @Override
  public void count(int trial, int unit, double fromS, double widthS, double[] result) {
    int part = part(trial);
    double from = fromS - zeroS[part];
    double ratio = snapped(widthS / binWidthS);
    int lastSegment = segments.at(from + (result.length - 1) * widthS + ROUNDING * binWidthS);
    for (int i = 0; i < result.length;) {
      int segment = segments.at(from + i * widthS + ROUNDING * binWidthS);
      int next = segment == lastSegment ? result.length : i + 1;
      double first = snapped((from - segments.startS()[segment]) / binWidthS) + segments.firstBins()[segment];
      if (first == (int) first && ratio == (int) ratio && ratio >= 1) {
        addWholeBins(part, unit, segment, (int) first, (int) ratio, result, i, next);
      } else {
        addDividedBins(part, unit, segment, first, ratio, result, i, next);
      }
      i = next;
    }
  }

  /** Adds {@code ratio} bins to each of {@code result[from .. to-1]}. {@code first}: the bin with which {@code result[0]} begins. */
  private void addWholeBins(int part, int unit, int segment, int first, int ratio, double[] result, int from, int to) {
    int stride = units.rows();
    int begin = Math.clamp(Math.ceilDiv((long) segments.firstBins()[segment] - first, ratio), from, to);
    int end = Math.clamp(Math.floorDiv((long) segments.end(segment, bins) - first, ratio), begin, to);
    Arrays.fill(result, from, begin, Double.NaN);
    Arrays.fill(result, end, to, Double.NaN);
    int at = (part * bins + first + begin * ratio) * stride + unit;
    for (int i = begin; i < end; i++, at += ratio * stride) {
      result[i] += ratio == 1 ? counts[at] : sumOfWholeBins(at, ratio, stride);
    }
  }

  private double sumOfWholeBins(int at, int number, int stride) {
    double sum = 0;
    for (int bin = 0; bin < number; bin++) {
      sum += counts[at + bin * stride];
    }
    return sum;
  }

  /** As {@link #addWholeBins}, for new bins whose edges may lie within the recorded ones. */
  private void addDividedBins(int part, int unit, int segment, double first, double ratio, double[] result, int from, int to) {
    for (int i = from; i < to; i++) {
      double begin = first + i * ratio;
      double end = first + (i + 1) * ratio;
      boolean inside = begin >= segments.firstBins()[segment] - ROUNDING && end <= segments.end(segment, bins) + ROUNDING;
      result[i] += inside ? sum(part, unit, begin, end) : Double.NaN;
    }
  }

  /** Chooses bins by their part, and by their beginning on the clock of the trials, s. */
  @FunctionalInterface
  public interface BinFilter {
    boolean accepts(int part, double fromS);
  }

  /** The mean rate of each unit in some of the bins, Hz; NaN if it has no data there. */
  public double[] meanHz(BinFilter filter) {
    double[] sums = new double[units.rows()];
    int[] known = new int[sums.length];
    for (int row = 0; row < zeroS.length * bins; row++) {
      if (filter.accepts(row / bins, zeroS[row / bins] + segments.timeS(row % bins, binWidthS))) {
        for (int unit = 0; unit < sums.length; unit++) {
          float count = counts[row * sums.length + unit];
          sums[unit] += Float.isNaN(count) ? 0 : count;
          known[unit] += Float.isNaN(count) ? 0 : 1;
        }
      }
    }
    Arrays.setAll(sums, unit -> sums[unit] / (known[unit] * binWidthS));
    return sums;
  }

  /** The beginning of the bin that contains a time, s. There must be one clock for all trials. */
  public double binStartS(double timeS) {
    double firstS = zeroS[0] + segments.startS()[segments.at(timeS - zeroS[0] + ROUNDING * binWidthS)];
    return firstS + Math.floor(snapped((timeS - firstS) / binWidthS)) * binWidthS;
  }

  /** The end of the bin that contains the moment before a time, s. There must be one clock for all trials. */
  public double binEndS(double timeS) {
    double firstS = zeroS[0] + segments.startS()[segments.at(timeS - zeroS[0] - ROUNDING * binWidthS)];
    return firstS + Math.ceil(snapped((timeS - firstS) / binWidthS)) * binWidthS;
  }

  private static double snapped(double number) {
    return Math.abs(number - Math.rint(number)) < ROUNDING ? Math.rint(number) : number;
  }

  /** Spikes between two times in the part, in units of its bins. */
  private double sum(int part, int unit, double from, double to) {
    double sum = 0;
    for (int bin = Math.max(0, (int) from); bin < Math.min(to, bins); bin++) {
      double share = Math.min(to, bin + 1) - Math.max(from, bin);
      float count = counts[(part * bins + bin) * units.rows() + unit];
      sum += share < ROUNDING && Float.isNaN(count) ? 0 : share * count;
    }
    return sum;
  }

  private int part(int trial) {
    return hasOneClock() ? 0 : trial;
  }
}
