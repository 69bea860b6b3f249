package io.entrain.perturbation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Bins in which the spikes of the training period are counted. Each of the periods before, during and after a perturbation is divided into
 * equal bins of about {@value #WIDTH_MS} ms; periods outside of the training period have none.
 *
 * @param edges edges of the bins, steps after the end of the stimulus; a spike at the upper edge belongs to a bin
 * @param during the first bin during the perturbation
 * @param after the first bin after it
 */
public record TimeBins(double dtMs, int[] edges, int during, int after) {
  private static final double WIDTH_MS = 50;
  private static final double END_MS = 200;

  /** The parts of a trial with a perturbation. */
  public enum Period {
    BEFORE,
    DURING,
    AFTER;

    /** A value for each period, in their order. */
    static <T> Map<Period, T> each(Function<Period, T> value) {
      Map<Period, T> values = new EnumMap<>(Period.class);
      for (Period period : values()) {
        values.put(period, value.apply(period));
      }
      return values;
    }
  }

  /**
   * Divides the training period.
   *
   * @param first first step with the change, from 1
   * @param last last step with it
   */
  static TimeBins of(TimeConfig time, int first, int last) {
    int end = time.steps() - time.stimOffStep();
    int from = Math.clamp(first - 1L - time.stimOffStep(), 0, end);
    int to = Math.clamp((long) last - time.stimOffStep(), from, end);
    int[] before = upperEdges(0, from, time.dtMs());
    int[] during = upperEdges(from, to, time.dtMs());
    int[] after = upperEdges(to, end, time.dtMs());
    int[] edges = Stream.of(new int[] {0}, before, during, after).flatMapToInt(Arrays::stream).toArray();
    return new TimeBins(time.dtMs(), edges, before.length, before.length + during.length);
  }

  private static int[] upperEdges(int from, int to, double dtMs) {
    int bins = to == from ? 0 : Math.clamp(Math.round((to - from) * dtMs / WIDTH_MS), 1, to - from);
    return IntStream.rangeClosed(1, bins).map(bin -> from + (int) ((long) (to - from) * bin / bins)).toArray();
  }

  public int count() {
    return edges.length - 1;
  }

  public int begin(Period period) {
    return switch (period) {
      case BEFORE -> 0;
      case DURING -> during;
      case AFTER -> after;
    };
  }

  /** End (exclusive) of the bins of a period. */
  public int end(Period period) {
    return switch (period) {
      case BEFORE -> during;
      case DURING -> after;
      case AFTER -> count();
    };
  }

  /** The period in which the effect is measured: during the perturbation, or after the stimulus if the perturbation ends within it. */
  public Period measured() {
    return during < after ? Period.DURING : Period.AFTER;
  }

  /** The first of the bins in which a trial ends, the last {@value #END_MS} ms. */
  int beginOfEnd() {
    return beginOfEnd(count());
  }

  /** The same for a trial that would end before this bin. */
  int beginOfEnd(int end) {
    double begin = edgeMs(end) - END_MS - dtMs / 2;
    return IntStream.range(0, end).filter(bin -> edgeMs(bin) > begin).findFirst().orElse(end - 1);
  }

  /** Edge {@code index} of the bins, ms after the end of the stimulus. */
  public double edgeMs(int index) {
    return edges[index] * dtMs;
  }

  /** Centres of all bins, ms after the end of the stimulus. */
  public double[] centresMs() {
    return Vectors.of(count(), bin -> (edgeMs(bin) + edgeMs(bin + 1)) / 2);
  }

  /** Duration of some bins, s. */
  double seconds(int from, int to) {
    return (edgeMs(to) - edgeMs(from)) / 1000;
  }

  /** The period to which a time belongs, steps after the end of the stimulus. */
  Period period(int step) {
    return step <= edges[during] ? Period.BEFORE : step <= edges[after] ? Period.DURING : Period.AFTER;
  }
}
