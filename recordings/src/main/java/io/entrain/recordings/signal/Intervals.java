package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.signal.SignalRows.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Turns intervals into a held value that is 0 outside of them. */
final class Intervals {
  private Intervals() {}

  /**
   * The changes that some intervals make.
   *
   * @param values of each interval in each channel
   * @param sized whether overlapping intervals add up; otherwise a channel is 1 during any of its intervals
   */
  static Track boxes(int[] rows, double[] startsS, double[] stopsS, List<double[]> values, boolean sized) {
    int count = rows.length;
    double[] edgesS = Vectors.of(2 * count, edge -> edge < count ? startsS[rows[edge]] : stopsS[rows[edge - count]]);
    int[] order = Indices.sortedBy(Indices.all(edgesS.length), edge -> edgesS[edge]);
    List<double[]> levels = new ArrayList<>();
    for (double[] own : values) {
      double[] level = new double[order.length + 1];
      double sum = 0;
      int open = 0;
      for (int i = 0; i < order.length; i++) {
        double value = own[rows[order[i] % count]];
        int sign = value == 0 ? 0 : order[i] < count ? 1 : -1;
        open += sign;
        sum = open == 0 ? 0 : sum + sign * value;
        level[i + 1] = sized ? sum : Math.min(1, open);
      }
      levels.add(level);
    }
    return Track.of(Vectors.of(order.length + 1, i -> i == 0 ? Double.NEGATIVE_INFINITY : edgesS[order[i - 1]]), levels);
  }

  /** Reads rows as NWB has them: a number above 0 begins an interval of this type, and its negative ends it. 0 ends all of them. */
  static SignalRows ofEdges(SignalSource source, SignalRows rows) {
    if (rows.channels().size() > 1 || !rows.values().allMatch(code -> code == Math.rint(code))
        || rows.values().allMatch(code -> code > 0)) {
      throw source.refusal(
          "intervals need the columns start_time and stop_time, or one column with 1 where they begin and -1 or 0 where "
              + "they end");
    }
    double[] found = rows.values().map(Math::abs).filter(code -> code > 0).distinct().sorted().toArray();
    double[] types = found.length == 0 ? new double[] {1} : found;
    SignalRows.requireFewChannels(source, types.length);
    List<String> channels = types.length == 1 ? List.of(source.name()) : List.of(AttributeTable.cells(types));
    return rows.with(channels, Form.BOXES, track -> ofEdges(track, types));
  }

  private static Track ofEdges(Track track, double[] types) {
    double[] codes = track.channels().getFirst();
    List<double[]> levels = Arrays.stream(types).mapToObj(type -> {
      double[] level = new double[codes.length + 1];
      int first = IntStream.range(0, codes.length).filter(row -> codes[row] == 0 || Math.abs(codes[row]) == type).findFirst().orElse(-1);
      int open = first >= 0 && codes[first] < 0 ? 1 : 0; // an end without a beginning
      level[0] = open;
      for (int row = 0; row < codes.length; row++) {
        open = codes[row] == 0 ? 0 : Math.max(0, open + (codes[row] == type ? 1 : codes[row] == -type ? -1 : 0));
        level[row + 1] = Math.min(1, open);
      }
      return level;
    }).toList();
    return Track.of(Vectors.of(codes.length + 1, i -> i == 0 ? Double.NEGATIVE_INFINITY : track.beginningS(i - 1)), levels);
  }
}
