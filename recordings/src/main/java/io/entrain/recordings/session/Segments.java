package io.entrain.recordings.session;

import java.util.Arrays;

/**
 * The runs of consecutive bins in binned activity. Between two segments, nothing was recorded.
 *
 * @param firstBins the first bin of each segment, ascending from 0. Not copied
 * @param startS when each segment begins, s on the time axis of the file. Not copied
 */
public record Segments(int[] firstBins, double[] startS) {
  /** Bins without a gap, the first of which begins at a time, s. */
  public static Segments from(double startS) {
    return new Segments(new int[1], new double[] {startS});
  }

  /** The last segment that begins at or before a time; the first one if none does. */
  int at(double timeS) {
    int found = Arrays.binarySearch(startS, timeS);
    return found < 0 ? Math.max(0, -found - 2) : found;
  }

  /** The bin after the last one of a segment. */
  int end(int segment, int bins) {
    return segment + 1 < firstBins.length ? firstBins[segment + 1] : bins;
  }

  /** The time at which a bin begins, s. */
  double timeS(int bin, double binWidthS) {
    int found = Arrays.binarySearch(firstBins, bin);
    int segment = found < 0 ? -found - 2 : found;
    return startS[segment] + (bin - firstBins[segment]) * binWidthS;
  }
}
