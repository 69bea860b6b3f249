package io.entrain.training;

import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.DerivedFiles;
import io.entrain.files.Directories;
import io.entrain.files.FileInUseException;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.LearningCurveCsv.ValidationColumns;
import io.entrain.upgrade.EarlierLearningCurves;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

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

  /** Takes the place of the table while another program has that open, as a spreadsheet does on Windows. */
  static final String PENDING_CSV = "learning-curve-pending.csv";

  private final Path directory;
  private final String parametersDigest;
  private final List<LoopSummary> loops;
  private final DerivedFiles derived;

  /** Null until a loop is appended. */
  private @Nullable FileChannel csv;
  private boolean pending;
  private ValidationColumns validation = ValidationColumns.NONE;

  private LearningCurveFile(Path directory, String parametersDigest, List<LoopSummary> loops, DerivedFiles derived) {
    this.directory = directory;
    this.parametersDigest = parametersDigest;
    this.loops = loops;
    this.derived = derived;
  }

  /**
   * Opens the curve to continue after a loop. Both files stay unchanged until a loop is appended; then all rows after {@code loop} are
   * removed.
   *
   * @param loop loop of the restored checkpoint; 0 if training starts from the beginning
   * @throws DataFileException if the table cannot be read or written, or is not a learning curve
   */
  public static LearningCurveFile open(Path directory, int loop, String parametersDigest) {
    return open(directory, loop, parametersDigest, new DerivedFiles(LoggerFactory.getLogger(LearningCurveFile.class)::warn));
  }

  static LearningCurveFile open(Path directory, int loop, String parametersDigest, DerivedFiles derived) {
    List<LoopSummary> kept = new ArrayList<>(read(directory));
    kept.removeIf(summary -> summary.loop() > loop);
    requireKnownFormat(directory.resolve(HDF5));
    Path file = directory.resolve(CSV);
    if (!Files.exists(file)) {
      AtomicFile.writeText(file, LearningCurveCsv.format(List.of(), 1, ValidationColumns.NONE));
    }
    return new LearningCurveFile(directory, parametersDigest, kept, derived);
  }

  /** Copies the curve of a directory to another one, if there is a curve. */
  static void copy(Path directory, Path target) {
    for (String name : List.of(CSV, HDF5)) {
      Path file = name.equals(CSV) ? table(directory) : directory.resolve(name);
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
      return RetryingFiles.retry(file, () -> FileChannel.open(file, StandardOpenOption.APPEND));
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  /** Writes the table anew, with the loops that are kept, and with columns for the validation if they are needed. */
  private void rewrite(int tasks, boolean validated) throws IOException {
    if (validated) {
      validation = ValidationColumns.RESULTS;
    }
    EarlierLearningCurves.keep(directory, table(directory));
    if (csv != null) {
      csv.close();
    }
    String text = LearningCurveCsv.format(loops, tasks, validation);
    try {
      AtomicFile.writeText(directory.resolve(CSV), text);
      csv = appending(directory.resolve(CSV));
      pending = false;
      derived.write(() -> Directories.remove(directory.resolve(PENDING_CSV)));
    } catch (DataFileException e) {
      if (!(e.getCause() instanceof FileInUseException)) {
        throw e;
      }
      derived.warn(e, "Meanwhile, the loops are written to " + PENDING_CSV + ".");
      AtomicFile.writeText(directory.resolve(PENDING_CSV), text);
      csv = appending(directory.resolve(PENDING_CSV));
      pending = true;
    }
  }

  /** The table with the newest loops. A pending one no longer counts once the other was replaced or deleted. */
  private static Path table(Path directory) {
    Path usual = directory.resolve(CSV);
    Path other = directory.resolve(PENDING_CSV);
    try {
      return Files.exists(other) && Files.getLastModifiedTime(other).compareTo(Files.getLastModifiedTime(usual)) >= 0 ? other : usual;
    } catch (IOException _) {
      return usual;
    }
  }

  /**
   * Returns the loops of a directory's learning curve, ascending; an empty list if there is no curve.
   *
   * @throws DataFileException if the table cannot be read or is not a learning curve
   */
  public static List<LoopSummary> read(Path directory) {
    Path file = table(directory);
    try {
      return Files.exists(file)
          ? LearningCurveCsv.parse(file, EarlierLearningCurves.table(directory, Files.readString(file, StandardCharsets.ISO_8859_1)))
          : List.of();
    } catch (IOException e) {
      throw new DataFileException(file, "learning curve", "cannot be read: " + e.getMessage(), e);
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
      if (csv == null || validated != wasValidated) {
        rewrite(tasks, validated);
      }
      String line = LearningCurveCsv.line(summary, tasks, validation);
      AtomicFile.writeFully(Objects.requireNonNull(csv), ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII)));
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
   * @throws DataFileException if the table cannot be written
   */
  public void save() {
    if (csv == null) {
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
    derived.write(() -> writer.write(directory.resolve(HDF5)));
  }

  private boolean hasValidation() {
    return csv == null && loops.stream().anyMatch(loop -> loop.validation() != null);
  }

  /** The last correlation of each task after each loop. NaN for a task that a loop lacks. */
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
    try {
      save();
      if (pending && !loops.isEmpty()) {
        rewrite(loops.getLast().correlations().tasks(), false);
      }
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    } finally {
      closeWithoutSaving();
    }
  }

  /** Closes without saving, because the directory now holds another experiment. */
  void closeWithoutSaving() {
    try {
      if (csv != null) {
        csv.close();
      }
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
  }

  private static DataFileException cannotWrite(Path file, IOException cause) {
    return IoFailures.writing(file, cause);
  }
}
