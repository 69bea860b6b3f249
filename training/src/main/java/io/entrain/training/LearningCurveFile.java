package io.entrain.training;

import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.LearningCurveCsv.ValidationColumns;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The learning curve of a data directory, one row per loop. Each loop is appended to {@code learning-curve.csv} immediately; {@link #save}
 * writes all loops to {@code learning-curve.h5}. Loops of an earlier run, and an incomplete last line, are removed only when the first new
 * loop is appended. One process may write while others read.
 */
public final class LearningCurveFile implements AutoCloseable {
  /** Name of the table in a data directory. */
  public static final String CSV = "learning-curve.csv";

  /** Name of the HDF5 file in a data directory. */
  public static final String HDF5 = "learning-curve.h5";

  /** A parameter that exists since the explained variance has its present definition. */
  private static final String ADDED_WITH_DEFINITION = "learning";

  private final Path directory;
  private final String parametersDigest;
  private final List<LoopSummary> loops;
  private FileChannel csv;
  private boolean started;
  private ValidationColumns validation = ValidationColumns.NONE;

  private LearningCurveFile(Path directory, String parametersDigest, List<LoopSummary> loops, FileChannel csv) {
    this.directory = directory;
    this.parametersDigest = parametersDigest;
    this.loops = loops;
    this.csv = csv;
  }

  /**
   * Opens the curve to continue after a loop. Both files stay unchanged until a loop is appended; then all rows after {@code loop} are
   * removed.
   *
   * @param loop loop of the restored checkpoint; 0 if training starts from the beginning
   * @throws DataFileException if the table cannot be read or written, or is not a learning curve
   */
  public static LearningCurveFile open(Path directory, int loop, String parametersDigest) {
    List<LoopSummary> kept = new ArrayList<>(read(directory));
    kept.removeIf(summary -> summary.loop() > loop);
    requireKnownFormat(directory.resolve(HDF5));
    Path file = directory.resolve(CSV);
    if (!Files.exists(file)) {
      AtomicFile.writeText(file, LearningCurveCsv.format(List.of(), 1, ValidationColumns.NONE));
    }
    return new LearningCurveFile(directory, parametersDigest, kept, appending(file));
  }

  /** Copies the curve of a directory to another one, if there is a curve. */
  static void copy(Path directory, Path target) {
    for (String name : List.of(CSV, HDF5)) {
      Path file = directory.resolve(name);
      try {
        if (Files.exists(file)) {
          Files.copy(file, target.resolve(name));
        }
      } catch (IOException e) {
        throw cannotWrite(target.resolve(name), e);
      }
    }
  }

  /** The file is never read, but one of a newer release must not be replaced. */
  private static void requireKnownFormat(Path file) {
    if (Files.exists(file)) {
      Hdf5File.open(file).close();
    }
  }

  private static FileChannel appending(Path file) {
    try {
      return FileChannel.open(file, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  /** Writes the table anew, with the loops that are kept, and with columns for the validation if they are needed. */
  private void rewrite(int tasks, boolean validated) throws IOException {
    if (validated) {
      validation = isEarlier(directory) ? ValidationColumns.RESULTS_AND_DEFINITION : ValidationColumns.RESULTS;
    }
    Path file = directory.resolve(CSV);
    csv.close();
    AtomicFile.writeText(file, LearningCurveCsv.format(loops, tasks, validation));
    csv = appending(file);
    started = true;
  }

  /**
   * Returns the loops of a directory's learning curve, ascending; an empty list if there is no curve.
   *
   * @throws DataFileException if the table cannot be read or is not a learning curve
   */
  public static List<LoopSummary> read(Path directory) {
    Path file = directory.resolve(CSV);
    try {
      return Files.exists(file)
          ? LearningCurveCsv.parse(file, Files.readString(file, StandardCharsets.ISO_8859_1), isEarlier(directory))
          : List.of();
    } catch (IOException e) {
      throw new DataFileException(file, "learning curve", "cannot be read: " + e.getMessage(), e);
    }
  }

  /** Whether the directory was initialised by a release with the earlier definition of the explained variance. */
  private static boolean isEarlier(Path directory) throws IOException {
    Path file = directory.resolve(ParameterSnapshot.FILE_NAME);
    try {
      return Files.exists(file) && !ParameterSnapshot.parse(Files.readString(file)).values().containsKey(ADDED_WITH_DEFINITION);
    } catch (ConfigException _) {
      return false;
    }
  }

  /**
   * Appends a loop to the table.
   *
   * @throws IllegalArgumentException if its number is not higher than that of the last loop
   * @throws DataFileException if it cannot be written
   */
  public void append(LoopSummary summary) {
    if (!loops.isEmpty() && summary.loop() <= loops.getLast().loop()) {
      throw new IllegalArgumentException("loop " + summary.loop() + " appended after loop " + loops.getLast().loop());
    }
    int tasks = summary.correlations().tasks();
    boolean wasValidated = validation != ValidationColumns.NONE;
    boolean validated = wasValidated || summary.validation() != null || hasValidation();
    try {
      if (!started || validated != wasValidated) {
        rewrite(tasks, validated);
      }
      String line = LearningCurveCsv.line(summary, tasks, validation);
      AtomicFile.writeFully(csv, ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII)));
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
    loops.add(summary);
  }

  /**
   * Forces the table to disk and writes the HDF5 file, if any loop was appended: datasets {@code loop} (from 1), {@code task} (from 0),
   * {@code elapsed_s}, {@code rate_hz}, {@code correlation}, {@code nan_neurons} (-1: not measured) and {@code digest}, one number per
   * loop; {@code task_correlation}, the last correlation of each task after each loop; and, if any loop was validated, the columns of the
   * table with the results, NaN for other loops.
   *
   * @throws DataFileException if one cannot be written
   */
  public void save() {
    if (!started) {
      return;
    }
    try {
      csv.force(false);
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(parametersDigest))
        .ints("loop", loops.stream().mapToInt(LoopSummary::loop).toArray())
        .ints("task", loops.stream().mapToInt(LoopSummary::task).toArray())
        .doubles("elapsed_s", loops.stream().mapToDouble(LoopSummary::elapsedSeconds).toArray())
        .unit("elapsed_s", "s")
        .doubles("rate_hz", loops.stream().mapToDouble(LoopSummary::rateHz).toArray())
        .unit("rate_hz", "Hz")
        .doubles("correlation", loops.stream().mapToDouble(LoopSummary::correlation).toArray())
        .ints("nan_neurons", loops.stream().mapToInt(LoopSummary::nanNeurons).toArray())
        .longs("digest", loops.stream().mapToLong(LoopSummary::digest).toArray())
        .array("task_correlation", taskCorrelations());
    for (int column = 0; validation != ValidationColumns.NONE && column < LearningCurveCsv.VALIDATION_COLUMNS.size(); column++) {
      int of = column;
      writer.doubles(
          LearningCurveCsv.VALIDATION_COLUMNS.get(column),
          loops.stream().mapToDouble(loop -> LearningCurveCsv.numbers(loop.validation())[of]).toArray());
    }
    if (validation == ValidationColumns.RESULTS_AND_DEFINITION) {
      writer.ints(LearningCurveCsv.DEFINITION_COLUMN, loops.stream().mapToInt(LearningCurveCsv::definition).toArray());
    }
    writer.write(directory.resolve(HDF5));
  }

  private boolean hasValidation() {
    return !started && loops.stream().anyMatch(loop -> loop.validation() != null);
  }

  /** The last correlation of each task after each loop. Loops that an earlier release has trained may lack some tasks. */
  private double[][] taskCorrelations() {
    double[][] table = new double[loops.size()][loops.getLast().correlations().tasks()];
    for (int row = 0; row < table.length; row++) {
      TaskCorrelations correlations = loops.get(row).correlations();
      for (int task = 0; task < table[row].length; task++) {
        table[row][task] = task < correlations.tasks() ? correlations.of(task) : Double.NaN;
      }
    }
    return table;
  }

  @Override
  public void close() {
    try (FileChannel _ = csv) {
      save();
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
  }

  /** Closes without saving, because the directory now holds another experiment. */
  void closeWithoutSaving() {
    try {
      csv.close();
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
  }

  private static DataFileException cannotWrite(Path file, IOException cause) {
    return IoFailures.writing(file, cause);
  }
}
