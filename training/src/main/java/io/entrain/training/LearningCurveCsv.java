package io.entrain.training;

import io.entrain.config.upgrade.EarlierLearningCurves;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.LineReader;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.Validation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The learning curve as comma-separated values (RFC 4180). Loops and tasks count from 1. Correlation and number of NaN neurons are empty if
 * they were not measured. The digest has 16 hexadecimal digits. If there are several tasks, further columns have the last correlation of
 * each task. If any loop was validated, the last columns have the results. Reading gives exactly the numbers that were written. An
 * instance reads one line after the other, so that a curve of any length fits into memory.
 */
final class LearningCurveCsv {
  private static final String HEADER = "loop,task,elapsed_s,rate_hz,correlation,nan_neurons,digest";
  private static final String TASK_COLUMN = ",correlation_task";
  private static final String LINE_END = "\r\n";
  private static final int COLUMNS = 7;
  private static final List<String> MEASURES = List.of("validation_trial", "validation_mean", "validation_explained");
  private static final List<String> STATISTICS = List.of("", "_lower_quartile", "_median", "_upper_quartile");

  /** Names of the columns with the results of the validation, in the order of {@link #numbers}. */
  static final List<String> VALIDATION_COLUMNS =
      MEASURES.stream().flatMap(measure -> STATISTICS.stream().map(measure::concat)).toList();

  /** Columns for the validation that a table has. */
  enum ValidationColumns {
    NONE(List.of()), RESULTS(VALIDATION_COLUMNS);

    private final List<String> names;

    ValidationColumns(List<String> names) {
      this.names = names;
    }

    private static ValidationColumns of(String header) {
      return header.endsWith(VALIDATION_COLUMNS.getLast()) ? RESULTS : NONE;
    }
  }

  private final Path file;
  private final LineReader lines;
  private final UnaryOperator<String> upgrade;
  /** Number of columns with the correlation of a task. */
  private final int taskColumns;
  private final ValidationColumns validation;
  private int lineNumber = 1;
  private @Nullable LoopSummary previous;

  /**
   * Reads the header of a table.
   *
   * @throws DataFileException if it is not that of a learning curve
   */
  LearningCurveCsv(Path file, LineReader lines) throws IOException {
    this.file = file;
    this.lines = lines;
    lines.seek(0);
    String stored = Objects.requireNonNullElse(lines.next(), HEADER).stripTrailing();
    upgrade = EarlierLearningCurves.lines(Directories.of(file), file, stored);
    String header = upgrade.apply(stored);
    taskColumns = header.split(TASK_COLUMN, -1).length - 1;
    validation = ValidationColumns.of(header);
    if (!header.equals(header(taskColumns, validation))) {
      throw damaged("must be " + HEADER, null);
    }
  }

  /** The first line of a table for this number of tasks. */
  static String headerLine(int tasks, ValidationColumns validation) {
    return header(tasks > 1 ? tasks : 0, validation) + LINE_END;
  }

  private static String header(int taskColumns, ValidationColumns validation) {
    StringBuilder header = new StringBuilder(HEADER);
    for (int task = 1; task <= taskColumns; task++) {
      header.append(TASK_COLUMN).append(task);
    }
    validation.names.forEach(name -> header.append(',').append(name));
    return header.toString();
  }

  /** The results of the validation of a loop, in the order of the columns; NaN if it was not validated. */
  private static double[] numbers(@Nullable Validation validation) {
    if (validation == null) {
      return DoubleStream.generate(() -> Double.NaN).limit(VALIDATION_COLUMNS.size()).toArray();
    }
    return Stream.of(validation.singleTrials(), validation.meanOfTrials(), validation.explained())
        .flatMapToDouble(one -> DoubleStream.of(one.mean(), one.lowerQuartile(), one.median(), one.upperQuartile()))
        .toArray();
  }

  /** {@code first}: the first column of the validation. */
  private static @Nullable Validation validation(String[] fields, int first) {
    double[] numbers = Vectors.of(VALIDATION_COLUMNS.size(), i -> number(fields[first + i]));
    if (Arrays.stream(numbers).allMatch(Double::isNaN)) {
      return null;
    }
    Validation.Measure[] measures = new Validation.Measure[MEASURES.size()];
    Arrays.setAll(measures, i -> new Validation.Measure(numbers[4 * i], numbers[4 * i + 1], numbers[4 * i + 2], numbers[4 * i + 3]));
    return new Validation(measures[0], measures[1], measures[2]);
  }

  static String line(LoopSummary summary, int tasks, ValidationColumns validation) {
    StringBuilder line = new StringBuilder();
    line.append(summary.loop()).append(',').append(summary.task() + 1);
    line.append(',').append(summary.elapsedSeconds()).append(',').append(summary.rateHz());
    line.append(',').append(summary.measured() ? summary.correlation() : "");
    line.append(',').append(summary.measured() ? summary.nanNeurons() : "");
    line.append(',').append(HexFormat.of().toHexDigits(summary.digest()));
    for (int task = 0; tasks > 1 && task < tasks; task++) {
      double last = task < summary.correlations().tasks() ? summary.correlations().of(task) : Double.NaN;
      line.append(',').append(Double.isNaN(last) ? "" : last);
    }
    for (double number : validation == ValidationColumns.NONE ? new double[0] : numbers(summary.validation())) {
      line.append(',').append(Double.isNaN(number) ? "" : number);
    }
    return line.append(LINE_END).toString();
  }

  /**
   * Reads the next loop; null at the end. An incomplete last line, as a crash may leave it, is ignored.
   *
   * @throws DataFileException if the line is not one of a learning curve; the message names it
   */
  @Nullable
  LoopSummary next() throws IOException {
    String line = lines.next();
    if (line == null) {
      return null;
    }
    lineNumber++;
    String[] fields = upgrade.apply(line.stripTrailing()).split(",", -1);
    int columns = COLUMNS + taskColumns + validation.names.size();
    if (fields.length != columns) {
      throw damaged("must have " + columns + " fields", null);
    }
    LoopSummary summary;
    try {
      summary = summary(fields);
    } catch (IllegalArgumentException e) {
      throw damaged("must hold numbers (" + e.getMessage() + ")", e);
    }
    if (previous != null && summary.loop() <= previous.loop()) {
      throw damaged("must have a higher loop number than the line before", null);
    }
    previous = summary;
    return summary;
  }

  private LoopSummary summary(String[] fields) {
    int task = Integer.parseUnsignedInt(fields[1]) - 1;
    boolean measured = !fields[5].isEmpty();
    TaskCorrelations before =
        taskColumns > 0
            ? new TaskCorrelations(Arrays.stream(fields).skip(COLUMNS).limit(taskColumns).map(LearningCurveCsv::number).toList())
            : before(task);
    return new LoopSummary(
        Integer.parseInt(fields[0]),
        task,
        Double.parseDouble(fields[2]),
        Double.parseDouble(fields[3]),
        measured ? before.with(task, Double.parseDouble(fields[4])) : before,
        measured ? Integer.parseInt(fields[5]) : LoopSummary.NOT_MEASURED,
        HexFormat.fromHexDigitsToLong(fields[6]),
        validation == ValidationColumns.NONE ? null : validation(fields, COLUMNS + taskColumns));
  }

  static double number(String field) {
    return field.isEmpty() ? Double.NaN : Double.parseDouble(field);
  }

  /** The correlations after the last line, for all tasks up to {@code task}. For tables without the columns of the tasks. */
  private TaskCorrelations before(int task) {
    List<Double> last = new ArrayList<>(previous == null ? List.of() : previous.correlations().last());
    while (last.size() <= task) {
      last.add(Double.NaN);
    }
    return new TaskCorrelations(last);
  }

  private DataFileException damaged(String rule, @Nullable Throwable cause) {
    return new DataFileException(file, "line " + lineNumber, rule + "; move the file away to start a new learning curve", cause);
  }
}
