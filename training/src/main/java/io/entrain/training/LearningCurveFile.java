package io.entrain.training;

import io.entrain.config.upgrade.EarlierLearningCurves;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.DerivedFiles;
import io.entrain.files.Directories;
import io.entrain.files.FileInUseException;
import io.entrain.files.IoFailures;
import io.entrain.files.LineReader;
import io.entrain.files.RetryingFiles;
import io.entrain.hdf5.Hdf5File;
import io.entrain.training.LearningCurveCsv.ValidationColumns;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The learning curve of a data directory, one row per loop. Each loop is appended to {@code learning-curve.csv} immediately; {@link #save}
 * writes all loops to {@code learning-curve.h5}. Loops of an earlier run, and an incomplete last line, are removed only when the first new
 * loop is appended. No loop is kept in memory. One process may write while others read.
 */
public final class LearningCurveFile implements AutoCloseable {
  /** Name of the table in a data directory. */
  public static final String CSV = "learning-curve.csv";

  /** Name of the HDF5 file in a data directory. */
  public static final String HDF5 = "learning-curve.h5";

  /** Takes the place of the table while another program has that open, as a spreadsheet does on Windows. */
  static final String PENDING_CSV = "learning-curve-pending.csv";

  /** A longer curve is written to the HDF5 file only when it has grown by a tenth, so that the time for each loop stays the same. */
  static final int MAX_ROWS_SAVED_ALWAYS = 10_000;

  private final Path directory;
  private final String parametersDigest;
  private final DerivedFiles derived;

  /** Null until a loop is appended. */
  private @Nullable FileChannel csv;
  private boolean pending;
  private ValidationColumns validation = ValidationColumns.NONE;
  /** The last loop of the curve; 0: none. Until a loop is appended, the table may have later ones. */
  private int lastLoop;
  private int tasks;
  private int rows;
  private int rowsInHdf5;

  private LearningCurveFile(Path directory, String parametersDigest, DerivedFiles derived) {
    this.directory = directory;
    this.parametersDigest = parametersDigest;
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
    LearningCurveFile curve = new LearningCurveFile(directory, parametersDigest, derived);
    forEach(directory, summary -> {
      if (summary.loop() <= loop) {
        curve.lastLoop = summary.loop();
        curve.validation = summary.validation() == null ? curve.validation : ValidationColumns.RESULTS;
      }
    });
    requireKnownFormat(directory.resolve(HDF5));
    Path file = directory.resolve(CSV);
    if (!Files.exists(file)) {
      AtomicFile.writeText(file, LearningCurveCsv.headerLine(1, ValidationColumns.NONE));
    }
    return curve;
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

  /** Writes the table anew, with the loops that are kept, and with the columns that are needed now. */
  private void rewrite() throws IOException {
    Path source = csv == null ? table(directory) : appendedTable();
    EarlierLearningCurves.keep(directory, source);
    if (csv != null) {
      csv.close();
    }
    AtomicFile.Content kept = channel -> copyKeptLoops(source, channel);
    try {
      AtomicFile.write(directory.resolve(CSV), kept);
      csv = appending(directory.resolve(CSV));
      pending = false;
      derived.write(() -> Directories.remove(directory.resolve(PENDING_CSV)));
    } catch (DataFileException e) {
      if (!(e.getCause() instanceof FileInUseException)) {
        throw e;
      }
      derived.warn(e, "Meanwhile, the loops are written to " + PENDING_CSV + ".");
      AtomicFile.write(directory.resolve(PENDING_CSV), kept);
      csv = appending(directory.resolve(PENDING_CSV));
      pending = true;
    }
  }

  private void copyKeptLoops(Path source, FileChannel target) throws IOException {
    Writer text = new BufferedWriter(new OutputStreamWriter(Channels.newOutputStream(target), StandardCharsets.US_ASCII));
    text.write(LearningCurveCsv.headerLine(tasks, validation));
    rows = 0;
    if (Files.exists(source)) {
      try (LineReader lines = new LineReader(source)) {
        LearningCurveCsv table = new LearningCurveCsv(source, lines);
        for (LoopSummary summary = table.next(); summary != null && summary.loop() <= lastLoop; summary = table.next()) {
          text.write(LearningCurveCsv.line(summary, tasks, validation));
          rows++;
        }
      }
    }
    text.flush();
  }

  private Path appendedTable() {
    return directory.resolve(pending ? PENDING_CSV : CSV);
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

  /** Returns all loops of {@link #forEach} at once. Nodes must not call this, because a curve can be larger than their heap. */
  public static List<LoopSummary> read(Path directory) {
    List<LoopSummary> loops = new ArrayList<>();
    forEach(directory, loops::add);
    return loops;
  }

  /** Returns one loop of {@link #forEach}; empty if the curve does not have it. */
  public static Optional<LoopSummary> find(Path directory, int loop) {
    List<LoopSummary> found = new ArrayList<>();
    forEach(directory, summary -> {
      if (summary.loop() == loop) {
        found.add(summary);
      }
    });
    return found.stream().findFirst();
  }

  /**
   * Passes on the loops of a directory's learning curve, ascending; none if there is no curve.
   *
   * @throws DataFileException if the table cannot be read or is not a learning curve
   */
  public static void forEach(Path directory, Consumer<LoopSummary> action) {
    Path file = table(directory);
    if (!Files.exists(file)) {
      return;
    }
    try (LineReader lines = new LineReader(file)) {
      LearningCurveCsv table = new LearningCurveCsv(file, lines);
      for (LoopSummary summary = table.next(); summary != null; summary = table.next()) {
        action.accept(summary);
      }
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
    if (summary.loop() <= lastLoop) {
      throw new IllegalArgumentException("loop " + summary.loop() + " appended after loop " + lastLoop);
    }
    tasks = summary.correlations().tasks();
    boolean firstValidation = validation == ValidationColumns.NONE && summary.validation() != null;
    if (firstValidation) {
      validation = ValidationColumns.RESULTS;
    }
    try {
      if (csv == null || firstValidation) {
        rewrite();
      }
      String line = LearningCurveCsv.line(summary, tasks, validation);
      AtomicFile.writeFully(Objects.requireNonNull(csv), ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII)));
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
    lastLoop = summary.loop();
    rows++;
  }

  /**
   * Forces the table to disk, if any loop was appended, and writes the HDF5 file unless the curve is long and has hardly grown.
   *
   * @throws DataFileException if the table cannot be written
   */
  public void save() {
    save(rows <= MAX_ROWS_SAVED_ALWAYS || rows - rowsInHdf5 >= rowsInHdf5 / 10);
  }

  private void save(boolean withHdf5) {
    if (csv == null) {
      return;
    }
    try {
      csv.force(false);
    } catch (IOException e) {
      throw cannotWrite(directory.resolve(CSV), e);
    }
    if (withHdf5 && rows > rowsInHdf5) {
      derived.write(() -> {
        LearningCurveHdf5.write(appendedTable(), rows, tasks, directory.resolve(HDF5), parametersDigest);
        rowsInHdf5 = rows;
      });
    }
  }

  @Override
  public void close() {
    try {
      save(true);
      if (pending) {
        rewrite();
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
