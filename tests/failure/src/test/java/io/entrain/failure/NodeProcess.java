package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node in a separate process, which tests can kill, suspend and limit. */
final class NodeProcess implements AutoCloseable {
  private static final String JOINED = "is up: artery";
  private static final Pattern UP = Pattern.compile(JOINED + " \\S+:(\\d+), api \\S+:(\\d+), data \\S+:(\\d+)");

  private final String name;
  private final List<String> command;
  private final Path output;
  private Process process;
  private int maxFileKilobytes;
  private boolean closed;
  private boolean suspended;
  private int logStart;

  /** Prepares a node without starting it. */
  NodeProcess(String name, Path folder, List<String> jvm, List<String> options) {
    this.name = name;
    output = folder.resolve(name + ".out");
    List<String> arguments = new ArrayList<>(List.of("node", "--name", name));
    arguments.addAll(options);
    command = JavaCommand.of(jvm, arguments);
  }

  String name() {
    return name;
  }

  /** Uses the classes of this archive in place of others with the same names, after the next start. */
  void replaceClasses(Path archive) {
    command.replaceAll(word -> word.equals(StartupCache.CLASS_PATH) ? archive + File.pathSeparator + word : word);
  }

  /** Limits the size of files that the node can write after its next start; 0: no limit. */
  void limitFiles(int kilobytes) {
    maxFileKilobytes = kilobytes;
  }

  /** Makes a directory read-only for this node alone, after its next start. Needs Linux, and permission to create namespaces. */
  NodeProcess withReadOnly(Path directory) {
    String mount = "mount --bind -o ro \"$0\" \"$0\" && exec \"$@\"";
    command.addAll(0, List.of("unshare", "--map-root-user", "--mount", "sh", "-c", mount, directory.toString()));
    return this;
  }

  private List<String> commandLine() {
    if (maxFileKilobytes == 0) {
      return command;
    }
    List<String> limited = new ArrayList<>(List.of("bash", "-c", "ulimit -f " + maxFileKilobytes + "; exec \"$@\"", "bash"));
    limited.addAll(command);
    return limited;
  }

  /** Starts or restarts the node. */
  synchronized NodeProcess start() {
    if (closed) {
      return this;
    }
    try {
      ProcessBuilder builder = new ProcessBuilder(commandLine()).redirectErrorStream(true);
      builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
      builder.environment().put("LC_ALL", "C");
      Files.writeString(output, "--- started\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      process = builder.start();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the node has joined its cluster. */
  NodeProcess awaitUp() {
    Patience.await(name + " is up")
        .failFast(name + " has ended", () -> assertThat(process.isAlive()).as("%s lives after%n%s", name, sinceStart()).isTrue())
        .untilAsserted(() -> assertThat(sinceStart()).as("output of %s", name).contains(JOINED));
    return this;
  }

  long pid() {
    return process.pid();
  }

  boolean alive() {
    return process != null && process.isAlive();
  }

  /** Returns output and log since the last start. */
  String sinceStart() {
    String all = output();
    return all.substring(all.lastIndexOf("--- started"));
  }

  /** Returns output and log since {@link #forgetLog}. */
  String log() {
    return output().substring(logStart);
  }

  /** Excludes everything logged until now from {@link #log}. */
  void forgetLog() {
    logStart = output().length();
  }

  private String output() {
    try {
      return Files.readString(output, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns all ports on which the node listens. */
  List<Integer> ports() {
    Matcher line = UP.matcher(sinceStart());
    assertThat(line.find()).as(sinceStart()).isTrue();
    return List.of(Integer.valueOf(line.group(1)), Integer.valueOf(line.group(2)), Integer.valueOf(line.group(3)));
  }

  void kill() {
    process.destroyForcibly();
    awaitExit();
  }

  /** Sends SIGTERM. */
  void terminate() {
    signal("TERM");
  }

  /** Suspends the process with SIGSTOP. */
  synchronized void suspend() {
    signal("STOP");
    suspended = true;
  }

  /** Whether the node has joined and is neither suspended nor ended. */
  synchronized boolean answers() {
    return !suspended && alive() && sinceStart().contains(JOINED);
  }

  /** Continues the process with SIGCONT. */
  synchronized void resume() {
    signal("CONT");
    suspended = false;
  }

  int awaitExit() {
    try {
      assertThat(process.waitFor(Patience.LIMIT)).as("%s has ended after%n%s", name, sinceStart()).isTrue();
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  boolean hasJob() {
    return !jobProcesses().isEmpty();
  }

  /** Their ids. */
  List<Long> jobProcesses() {
    return process.children().map(ProcessHandle::pid).toList();
  }

  /** Sends a signal to the process of the job of this node. */
  void signalJob(String signal) {
    process.children().forEach(job -> signal(job, signal));
  }

  private void signal(String signal) {
    signal(process.toHandle(), signal);
  }

  private void signal(ProcessHandle target, String signal) {
    try {
      Process kill = new ProcessBuilder("kill", "-" + signal, Long.toString(target.pid())).inheritIO().start();
      assertThat(kill.waitFor() == 0 || !target.isAlive()).as("signal %s reaches %s", signal, name).isTrue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (process != null) {
      process.children().forEach(ProcessHandle::destroyForcibly); // a suspended job would not notice the end of its node
      process.destroyForcibly();
      awaitExit();
    }
  }
}
