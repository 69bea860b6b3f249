package io.entrain.recordings.session.spikes;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** Where the spikes of each unit begin in an array with the times of all units, one after the other. */
public final class SpikeRanges {
  private SpikeRanges() {}

  /**
   * Reads the numbers of spikes of the units, or where the spikes of each unit end, or where they begin and end. Only one of these fits the
   * number of all spikes. Empty if none does.
   *
   * @param ends whether ascending numbers are only ends, as in an index of NWB, so that a 0 is a unit without spikes
   * @return one more than units
   */
  public static Optional<int[]> of(double[] numbers, long spikes, boolean ends) {
    if (Arrays.stream(numbers).anyMatch(number -> !(number >= 0 && number <= spikes && number == Math.rint(number)))) {
      return Optional.empty();
    }
    int[] whole = Arrays.stream(numbers).mapToInt(number -> (int) number).toArray();
    boolean ascending = whole[whole.length - 1] == spikes && IntStream.range(1, whole.length).allMatch(i -> whole[i] >= whole[i - 1]);
    int[] offsets = new int[whole.length + 1];
    System.arraycopy(whole, 0, offsets, 1, whole.length);
    if (ascending) {
      return Optional.of(whole[0] == 0 && !ends ? whole : offsets);
    }
    if (Arrays.stream(numbers).sum() != spikes) {
      return Optional.empty();
    }
    Vectors.accumulate(offsets);
    return Optional.of(offsets);
  }
}
