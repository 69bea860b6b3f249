package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.signal.Series.Cause;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds signs that rows of numbers are no samples of a smooth curve. They lead to a question or a note, and change no value. */
final class Doubts {
  /** Rows are regular if this share of their intervals is close to a multiple of the usual one. */
  private static final double MIN_REGULAR = 0.8;
  private static final double MAX_JITTER = 0.2;

  /** A code for lost samples is reached so often, among so many other values, by jumps so many times larger than others. */
  private static final int MIN_CODES = 3;
  private static final int MIN_OTHER_VALUES = 20;
  private static final int MIN_JUMP = 10;

  private static final Pattern BETWEEN_ITEMS =
      Pattern.compile("(?:np\\.\\w+|array|list|c)\\(|dtype=\\w+|\\.\\.\\.|[\\s,;|\\[\\](){}]");

  private Doubts() {}

  /** Whether the rows may as well be changes or events: they are rare, leave windows open, or are in two ways unlike samples. */
  static boolean mayBeNoSamples(SignalCutter cutter) {
    SignalRows rows = cutter.rows();
    if (rows.tracks().getFirst().isSampled()) {
      return false;
    }
    double[] intervalsS = changes(rows.distinctTracks().stream().map(Track::timesS).toList()).toArray();
    double usualS = Quantiles.of(intervalsS).median();
    if (intervalsS.length == 0 || usualS > cutter.windows().timing().lengthS() / 2 && !Series.isBridged(usualS, 0)) {
      return true;
    }
    boolean slow = !Series.isBridged(usualS, 0);
    boolean irregular = Arrays.stream(intervalsS).map(intervalS -> intervalS / usualS)
        .filter(ratio -> ratio > 0.5 && Math.abs(ratio - Math.rint(ratio)) < MAX_JITTER).count() < MIN_REGULAR * intervalsS.length;
    boolean rough = IntStream.range(0, rows.channels().size()).allMatch(channel -> isRough(rows.channel(channel)));
    List<Cause> gaps = cutter.causesOfGaps();
    return slow && irregular || gaps.contains(Cause.NO_ROWS) || rough && (slow || irregular || gaps.contains(Cause.OUTSIDE));
  }

  private static DoubleStream changes(List<double[]> tracks) {
    return tracks.stream().map(Track::changes).flatMapToDouble(Arrays::stream).filter(Double::isFinite);
  }

  private static DoubleStream known(List<double[]> tracks) {
    return tracks.stream().flatMapToDouble(Arrays::stream).filter(Double::isFinite);
  }

  /** Whether a value says little about the next one: their correlation is at most a half, or all are equal. */
  private static boolean isRough(List<double[]> tracks) {
    double[] values = known(tracks).toArray();
    return changes(tracks).map(change -> change * change).average().orElse(0) * values.length >= Vectors.scatter(values);
  }

  /** The kind of angle as which a channel would move steadily where it jumps from one end of its range to the other. */
  static Optional<SignalKind> wrappedAngle(SignalRows rows) {
    return Stream.of(SignalKind.RADIANS, SignalKind.DEGREES).filter(kind -> !wrapping(rows, kind).isEmpty()).findFirst();
  }

  /** The channels that wrap around like an angle of this kind. */
  static List<String> wrapping(SignalRows rows, SignalKind kind) {
    return IntStream.range(0, rows.channels().size()).filter(channel -> wraps(rows.channel(channel), kind.turn()))
        .mapToObj(rows.channels()::get).toList();
  }

  /** Whether the short way between two rows of an angle is ever another than the straight one. */
  static boolean jumps(List<double[]> tracks, SignalKind angle) {
    return changes(tracks.stream().map(Vectors::defined).toList()).anyMatch(change -> Math.abs(change) > angle.turn() / 2);
  }

  /** Finds a cell with a list of numbers, as pandas, R and people write them. */
  static Optional<String> listIn(List<String> cells) {
    return cells.stream().distinct().filter(cell -> Double.isNaN(Condition.numberOrTruth(cell)) && !AttributeTable.isMissing(cell))
        .filter(cell -> {
          List<String> items = BETWEEN_ITEMS.splitAsStream(cell).filter(item -> !item.isEmpty()).toList();
          return items.stream().allMatch(item -> !Double.isNaN(Condition.number(item)) || item.equalsIgnoreCase("nan"))
              && (!items.isEmpty() || cell.contains("["));
        }).findFirst();
  }

  private static boolean wraps(List<double[]> tracks, double turn) {
    DoubleSummaryStatistics range = known(tracks).summaryStatistics();
    double turns = (range.getMax() - range.getMin()) / turn;
    if (turns < 0.9 || turns > SmoothSeries.MAX_TURNS) {
      return false;
    }
    double[] sizes = changes(tracks.stream().map(Vectors::defined).toList()).map(change -> Math.abs(change) / turn).toArray();
    double largestStep = Arrays.stream(sizes).filter(size -> size <= 0.5).max().orElse(0);
    boolean steady = Arrays.stream(sizes).filter(size -> size > 0.125 && size < 0.875).count() < 0.1 * sizes.length;
    return steady && largestStep > 0 && Arrays.stream(sizes).anyMatch(size -> size > 0.9 && 1 - size <= 2 * largestStep);
  }

  /** Names each extreme value to which a channel jumps again and again, as it does if a tracker writes 0 or 1023 for a lost frame. */
  static Stream<String> codesOfLostSamples(SignalRows rows) {
    return IntStream.range(0, rows.channels().size()).boxed().flatMap(channel -> {
      List<double[]> tracks = rows.channel(channel);
      DoubleSummaryStatistics range = known(tracks).summaryStatistics();
      return DoubleStream.of(range.getMin(), range.getMax()).filter(value -> isCode(value, tracks)).mapToObj(
          value -> "jumps to %s in %d rows of the channel %s. If these are lost samples, save them as empty cells or NaN"
              .formatted(
                  AttributeTable.cell(value), known(tracks).filter(other -> other == value).count(), rows.channels().get(channel)));
    });
  }

  private static boolean isCode(double code, List<double[]> tracks) {
    long count = known(tracks).filter(value -> value == code).count();
    if (count < MIN_CODES || 2 * count > known(tracks).count()
        || known(tracks).distinct().limit(MIN_OTHER_VALUES + 1L).count() <= MIN_OTHER_VALUES) {
      return false;
    }
    Quantiles jumps = changesWith(1, code, tracks);
    return jumps.count() >= 2 * MIN_CODES && jumps.median() > MIN_JUMP * changesWith(0, code, tracks).at(0.99);
  }

  /** The sizes of the changes between two rows of which so many have a code. */
  private static Quantiles changesWith(int codes, double code, List<double[]> tracks) {
    return Quantiles.of(
        tracks.stream().flatMapToDouble(
            values -> IntStream.range(1, values.length)
                .filter(row -> (values[row] == code ? 1 : 0) + (values[row - 1] == code ? 1 : 0) == codes)
                .mapToDouble(row -> Math.abs(values[row] - values[row - 1])))
            .toArray());
  }
}
