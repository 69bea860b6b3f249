package io.entrain.recordings.session.arrays;

import io.entrain.config.ConfigException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NumberGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Matrices with two columns, whose rows may each be a spike with its time and the number of its unit. They may also be the bins of two
 * units, so the name of the array or an option must say it.
 *
 * @param matrices one for the session, or one for each trial
 */
record SpikePairs(NamedArray array, List<NumberGrid> matrices) {
  /** The names by which {@code --unit-id} chooses a column. */
  private static final List<String> COLUMNS = List.of("1", "2");

  /** Empty if the matrices have another size, or no column of whole numbers. A single one may also have a column for each spike. */
  static Optional<SpikePairs> of(NamedArray array, List<NumberGrid> matrices) {
    NumberGrid first = matrices.getFirst();
    List<NumberGrid> rows = matrices.size() == 1 && first.shape().length == 2 && first.rows() == 2 && first.columns() != 2
        ? List.of(first.transposed())
        : matrices;
    boolean fit = rows.stream().allMatch(matrix -> matrix.values().length == 0 || matrix.shape().length == 2 && matrix.columns() == 2);
    return Optional.of(new SpikePairs(array, rows)).filter(pairs -> fit && !pairs.possibleUnitColumns().isEmpty());
  }

  /** The column with the units: the one that the user names; or, in an array that is called spike times, the only one without fractions. */
  Optional<Integer> unitColumn(ReadingOptions options) {
    int named = COLUMNS.indexOf(String.join(",", options.ids().unit()));
    if (named >= 0) {
      return Optional.of(named);
    }
    boolean stated = array.rank(Meaning.SPIKE_TIME) >= 0 && options.values().orElse(Values.COUNTS) == Values.COUNTS;
    return possibleUnitColumns().stream()
        .filter(column -> stated && Arrays.stream(column(1 - column)).anyMatch(time -> Math.abs(time % 1) > 0)).findFirst();
  }

  private List<Integer> possibleUnitColumns() {
    return Stream.of(0, 1).filter(column -> Arrays.stream(column(column)).allMatch(number -> number % 1 == 0)).toList();
  }

  /** Adds the readings as spikes to a question about the reading as bins. */
  ConfigException offeredIn(ConfigException refusal) {
    List<Answer> answers =
        new ArrayList<>(possibleUnitColumns().stream().map(column -> Answer.of("--unit-id", COLUMNS.get(column))).toList());
    if (Question.in(refusal).isEmpty()) {
      return refusal;
    }
    answers.addAll(Question.in(refusal).get().answers());
    return Question
        .refusal(refusal.getMessage() + ". If it lists spikes, give the number of the column of their units with --unit-id", answers);
  }

  /** A column of all matrices, one after the other. */
  double[] column(int column) {
    return matrices.stream()
        .flatMapToDouble(matrix -> IntStream.range(0, matrix.values().length / 2).mapToDouble(row -> matrix.values()[2 * row + column]))
        .toArray();
  }

  int[] matrixOfSpike() {
    return IntStream.range(0, matrices.size()).flatMap(i -> IntStream.generate(() -> i).limit(matrices.get(i).values().length / 2))
        .toArray();
  }
}
