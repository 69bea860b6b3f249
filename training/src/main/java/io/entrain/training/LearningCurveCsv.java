package io.entrain.training;

import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.metrics.Validation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The learning curve as comma-separated values (RFC 4180). Loops and tasks count from 1. Correlation and number of NaN neurons are empty if
 * they were not measured. The digest has 16 hexadecimal digits. If there are several tasks, further columns have the last correlation of
 * each task. If any loop was validated, the last columns have the results. Reading gives exactly the numbers that were written.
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
  /** Number of columns with the correlation of a task. */
  private final int taskColumns;
  private final ValidationColumns validation;
  private final List<LoopSummary> loops = new ArrayList<>();

  private LearningCurveCsv(Path file, int taskColumns, ValidationColumns validation) {
    this.file = file;
    this.taskColumns = taskColumns;
    this.validation = validation;
  }

  /** The whole table. {@code tasks}: number of tasks. */
  static String format(List<LoopSummary> loops, int tasks, ValidationColumns validation) {
    StringBuilder text = new StringBuilder(header(tasks > 1 ? tasks : 0, validation)).append(LINE_END);
    loops.forEach(summary -> text.append(line(summary, tasks, validation)));
    return text.toString();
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
  static double[] numbers(@Nullable Validation validation) {
    if (validation == null) {
      return DoubleStream.generate(() -> Double.NaN).limit(VALIDATION_COLUMNS.size()).toArray();
    }
    return Stream.of(validation.singleTrials(), validation.meanOfTrials(), validation.explained())
        .flatMapToDouble(one -> DoubleStream.of(one.mean(), one.lowerQuartile(), one.median(), one.upperQuartile()))
        .toArray();
  }

  /** {@code numbers}: the columns for the validation. */
  private static @Nullable Validation validation(double[] numbers) {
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
   * Reads a table. An incomplete last line, as a crash may leave it, is ignored.
   *
   * @throws DataFileException if it is not a learning curve; the message names the line
   */
  static List<LoopSummary> parse(Path file, String text) {
    List<String> lines = AtomicFile.completeLines(text);
    if (lines.isEmpty()) {
      return List.of();
    }
    String header = lines.getFirst();
    LearningCurveCsv table = new LearningCurveCsv(file, header.split(TASK_COLUMN, -1).length - 1, ValidationColumns.of(header));
    if (!header.equals(header(table.taskColumns, table.validation))) {
      throw table.damaged(1, "must be " + HEADER, null);
    }
    for (int i = 1; i < lines.size(); i++) {
      table.add(i + 1, lines.get(i));
    }
    return table.loops;
  }

  private void add(int number, String line) {
    String[] fields = line.split(",", -1);
    int columns = COLUMNS + taskColumns + validation.names.size();
    if (fields.length != columns) {
      throw damaged(number, "must have " + columns + " fields", null);
    }
    LoopSummary summary;
    try {
      summary = summary(fields);
    } catch (IllegalArgumentException e) {
      throw damaged(number, "must hold numbers (" + e.getMessage() + ")", e);
    }
    if (!loops.isEmpty() && summary.loop() <= loops.getLast().loop()) {
      throw damaged(number, "must have a higher loop number than the line before", null);
    }
    loops.add(summary);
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
        validation(Arrays.stream(fields).skip((long) COLUMNS + taskColumns).mapToDouble(LearningCurveCsv::number).toArray()));
  }

  private static double number(String field) {
    return field.isEmpty() ? Double.NaN : Double.parseDouble(field);
  }

  /** The correlations after the last line, for all tasks up to {@code task}. For tables without the columns of the tasks. */
  private TaskCorrelations before(int task) {
    List<Double> last = new ArrayList<>(loops.isEmpty() ? List.of() : loops.getLast().correlations().last());
    while (last.size() <= task) {
      last.add(Double.NaN);
    }
    return new TaskCorrelations(last);
  }

  private DataFileException damaged(int line, String rule, @Nullable Throwable cause) {
    return new DataFileException(file, "line " + line, rule + "; move the file away to start a new learning curve", cause);
  }
}
