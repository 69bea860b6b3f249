package io.entrain.training.output;

import io.entrain.config.ConfigException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a command that would replace or delete one of its inputs, or a file that is not an earlier result of the same kind. Every job
 * calls this for all of its {@link ResultFiles} before it writes the first one. An empty file may be replaced, because a script may have
 * reserved its name.
 */
public final class OutputCheck {
  /** For a command that reads no file of the user, and draws nothing. */
  public static final OutputCheck PLAIN = new OutputCheck(List.of(), null, "");

  private final List<Path> inputs;
  private final @Nullable FigureKind figures;
  private final String advice;

  private OutputCheck(List<Path> inputs, @Nullable FigureKind figures, String advice) {
    this.inputs = inputs;
    this.figures = figures;
    this.advice = advice;
  }

  /** The same for a command that also reads these files. They need not exist. */
  public OutputCheck reading(Collection<Path> files) {
    return new OutputCheck(Stream.concat(inputs.stream(), files.stream()).toList(), figures, advice);
  }

  /** The same for a command that draws its results. Figures and the tables of their data are checked only then. */
  public OutputCheck drawing(FigureKind format) {
    return new OutputCheck(inputs, format, advice);
  }

  /** The same with another way out of a refusal, such as {@code give another folder with `into`}. */
  public OutputCheck advising(String alternative) {
    return new OutputCheck(inputs, figures, ", or " + alternative);
  }

  /**
   * Checks the files of these results in a folder, which need not exist.
   *
   * @throws ConfigException naming the first file that must not be replaced
   */
  public void require(Path folder, ResultFiles... results) {
    for (ResultFiles result : results) {
      result.forEachIn(folder, Stream.ofNullable(figures).toList(), this::require);
    }
  }

  /** The same for a single file. */
  public void require(Path file, FileKind kind) {
    try {
      if (isInput(file)) {
        throw new ConfigException(file + ": is an input of this command, and is not replaced by its result; move it elsewhere" + advice);
      }
      if (Files.exists(file) && !(Files.isRegularFile(file) && (Files.size(file) == 0 || kind.includes(file)))) {
        throw new ConfigException(file + ": is no earlier result of this command, and is not replaced; move it elsewhere" + advice);
      }
    } catch (NoSuchFileException _) {
      // Another process has just deleted it.
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  private boolean isInput(Path file) throws IOException {
    for (Path input : inputs) {
      if (Files.exists(input) && Files.exists(file) && Files.isSameFile(input, file)) {
        return true;
      }
    }
    return false;
  }
}
