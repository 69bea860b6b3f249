package io.entrain.files;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Writes tables and figures that the work does not depend on. A failure is only a warning, once for each file. Thread-safe. */
public final class DerivedFiles {
  private final Set<Path> failed = ConcurrentHashMap.newKeySet();
  private final Consumer<String> warnings;

  public DerivedFiles(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /** Runs something that writes such files. */
  public void write(Runnable writer) {
    var _ = written(() -> {
      writer.run();
      return true;
    });
  }

  /** The same for a writer with a result, which is empty after a failure. */
  public <T> Optional<T> written(Supplier<T> writer) {
    try {
      return Optional.of(writer.get());
    } catch (DataFileException e) {
      warn(e, "The work continues, but this file may be outdated.");
      return Optional.empty();
    }
  }

  /** Reports a failure that the caller handles. {@code consequence}: a sentence. */
  public void warn(DataFileException failure, String consequence) {
    if (failed.add(failure.file())) {
      warnings.accept(failure.getMessage() + ". " + consequence);
    }
  }
}
