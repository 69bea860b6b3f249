package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.run.store.RunEntry;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a command of the operator when a run ends or waits, for example to send a mail. The command gets what happened in environment
 * variables, never as a part of its text. It cannot delay the runs.
 */
final class Notifier {
  private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
  private static final Set<RunEvent.Kind> KINDS = Set.of(RunEvent.Kind.ENDED, RunEvent.Kind.WAITING);
  private static final Duration LONGEST = Duration.ofMinutes(1);

  private final String command;
  private final Path directory;

  /** {@code command}: for the shell; empty: none. {@code directory}: where it runs. */
  Notifier(String command, Path directory) {
    this.command = command;
    this.directory = directory;
  }

  /** Runs the command on another thread, if the event is one of which the operator wants to know. */
  void on(RunEntry run, RunEvent event) {
    if (!command.isEmpty() && KINDS.contains(event.kind())) {
      Thread.ofVirtual().name("entrain-notify").start(() -> run(variables(run, event)));
    }
  }

  static Map<String, String> variables(RunEntry run, RunEvent event) {
    return Map.of(
        "ENTRAIN_RUN", event.run(),
        "ENTRAIN_DIRECTORY", run.request().directory(),
        "ENTRAIN_EVENT", event.kind().toString(),
        "ENTRAIN_STATE", event.state().toString(),
        "ENTRAIN_CAUSE", event.cause().toString(),
        "ENTRAIN_TEXT", event.text());
  }

  /** On Windows, cmd.exe would run the content of variables as commands, which PowerShell does not. */
  private List<String> shell() {
    if (File.separatorChar == '/') {
      return List.of("sh", "-c", command);
    }
    String encoded = Base64.getEncoder().encodeToString(command.getBytes(StandardCharsets.UTF_16LE));
    return List.of("powershell", "-NoProfile", "-NonInteractive", "-EncodedCommand", encoded);
  }

  private void run(Map<String, String> variables) {
    ProcessBuilder builder =
        new ProcessBuilder(shell()).directory(directory.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().putAll(variables);
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      if (!process.waitFor(LONGEST.toSeconds(), TimeUnit.SECONDS)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        LOG.warn("the command of --notify did not end within {} s: {}", LONGEST.toSeconds(), command);
      } else if (process.exitValue() != 0) {
        LOG.warn("the command of --notify has failed with exit code {}: {}", process.exitValue(), command);
      }
    } catch (IOException e) {
      LOG.warn("the command of --notify cannot be started: {}", e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
