package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.entrain.cli.output.ExitCode;
import io.entrain.config.ConfigException;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ErrorReportTest {
  private final StringWriter err = new StringWriter();
  private final CommandLine line = EntrainCommand.line(Map.of()).setErr(new PrintWriter(err, true));

  @Test
  void shouldSayHowToAllowMoreMemory() {
    assertThat(ErrorReport.failure(new OutOfMemoryError("Java heap space"), line)).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).startsWith("entrain: out of memory").contains("ENTRAIN_JAVA_OPTS=-Xmx");
  }

  @Test
  void shouldReportLackOfMemoryInAnotherThread() {
    ErrorReport.failure(new IllegalStateException(new OutOfMemoryError()), line);
    assertThat(err.toString()).startsWith("entrain: out of memory");
  }

  @Test
  void shouldPrefixEveryLineOfAMessage() {
    assertThat(ErrorReport.failure(new ConfigException("dt = 0 ms: must be positive\nL = -1: too small"), line))
        .isEqualTo(ExitCode.BAD_INPUT);
    assertThat(err.toString().lines()).containsExactly("entrain: dt = 0 ms: must be positive", "entrain: L = -1: too small");
  }

  @Test
  void shouldNameTheFileThatCannotBeRead() {
    assertThat(ErrorReport.failure(new UncheckedIOException(new AccessDeniedException("a.h5")), line)).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(err.toString()).isEqualToIgnoringNewLines("entrain: a.h5: cannot be read or written: permission denied");
  }

  @Test
  void shouldReportTheCauseOfAFailureInAnotherThread() {
    ErrorReport.failure(new CompletionException(new ConfigException("P-ckpt2.h5: cannot be written: No space left on device")), line);
    assertThat(err.toString()).isEqualToIgnoringNewLines("entrain: P-ckpt2.h5: cannot be written: No space left on device");
  }

  @Test
  void shouldNotReportAFullDiskAsInvalidInput(@TempDir Path directory) {
    RuntimeException full =
        catchThrowableOfType(
            RuntimeException.class,
            () -> AtomicFile.write(directory.resolve("X_stim.h5"), _ -> {
              throw new IOException("No space left on device");
            }));
    assertThat(ErrorReport.failure(new DataFileException(directory, "checkpoint", "was not saved", full), line)).isEqualTo(ExitCode.FAILED);
    assertThat(ErrorReport.failure(full, line)).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).endsWith("X_stim.h5: cannot be written: No space left on device" + System.lineSeparator());
  }

  @Test
  void shouldReportOtherErrorsAsUnexpected() {
    assertThat(ErrorReport.failure(new IllegalStateException("odd"), line)).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).contains("unexpected error", "odd", "--debug").doesNotContain("\tat ");
  }
}
