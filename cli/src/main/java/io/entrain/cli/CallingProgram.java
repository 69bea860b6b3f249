package io.entrain.cli;

import io.entrain.files.RetryingFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import sun.misc.Signal;

/**
 * The program that has started this process, such as the command that pip installs on Windows. Windows has no signals for it, and its
 * command lines are short and lose letters. So it communicates through files in a folder, on all systems;
 * {@code docs/reference/conventions.md} describes them.
 *
 * <p>The folder is polled, because a thread that is blocked on a pipe would delay the exit of the JVM.
 */
final class CallingProgram {
  private static final String FOLDER_VARIABLE = "ENTRAIN_CALLER";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int TERMINATED = 143;

  private CallingProgram() {}

  /** Begins to watch the caller, if there is one, and returns the arguments of the command. */
  static String[] connect(String[] commandLine) {
    String name = System.getenv(FOLDER_VARIABLE);
    if (name == null) {
      return commandLine;
    }
    Path folder = Path.of(name);
    take(folder.resolve("pid")).map(pid -> ProcessHandle.of(Long.parseLong(pid.strip())))
        .ifPresent(caller -> Thread.ofPlatform().daemon().name("entrain-caller").start(() -> watch(folder.resolve("stop"), caller)));
    return take(folder.resolve("arguments")).map(text -> text.split("\0", -1)).orElse(commandLine);
  }

  /** Reads and deletes a file, since it is not meant for the processes that inherit the variable. */
  private static Optional<String> take(Path file) {
    try {
      String text = Files.readString(file);
      RetryingFiles.deleteIfExists(file);
      return Optional.of(text);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@code caller}: empty if its process is not visible, as from a container. */
  private static void watch(Path stop, Optional<ProcessHandle> caller) {
    while (!Files.exists(stop) && caller.map(ProcessHandle::isAlive).orElse(true)) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    terminate();
  }

  /** Acts like SIGTERM, also on Windows: a training stops with a checkpoint, and anything else at once. */
  static void terminate() {
    try {
      Signal.raise(new Signal("TERM"));
    } catch (IllegalArgumentException _) {
      Runtime.getRuntime().halt(TERMINATED); // this JVM handles no signals
    }
  }
}
