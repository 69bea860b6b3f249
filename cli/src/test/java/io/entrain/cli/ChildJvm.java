package io.entrain.cli;

import io.entrain.cli.output.Screen;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code entrain} command in a separate JVM. Standard error is merged into its output. */
final class ChildJvm implements AutoCloseable {
  private static final String DEFAULT_SIGNALS = "--default-signal=INT,TERM,HUP";

  private final Process process;
  private final BufferedReader output;

  ChildJvm(List<String> options, Object... args) throws IOException {
    this(DEFAULT_SIGNALS, options, args);
  }

  /** {@code signals}: option of {@code env}. Without it, the child would also ignore the signals that this JVM ignores. */
  ChildJvm(String signals, List<String> options, Object... args) throws IOException {
    this(signals, Map.of(), options, args);
  }

  /** {@code environment}: further variables. */
  ChildJvm(Map<String, String> environment, List<String> options, Object... args) throws IOException {
    this(DEFAULT_SIGNALS, environment, options, args);
  }

  private ChildJvm(String signals, Map<String, String> environment, List<String> options, Object... args) throws IOException {
    // As in the script 'entrain', so that the JVM does not use USR2 itself.
    List<String> words = new ArrayList<>(List.of("env", signals, "_JAVA_SR_SIGNUM=50"));
    environment.forEach((name, value) -> words.add(name + "=" + value));
    words.add(ProcessHandle.current().info().command().orElseThrow());
    // The networks are so small that the second compiler would cost more than it saves. Vectors need it.
    words.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
    words.addAll(options);
    words.addAll(List.of("-cp", System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
    words.add(Main.class.getName());
    for (Object arg : args) {
      words.add(arg.toString());
    }
    process = new ProcessBuilder(words).redirectErrorStream(true).start();
    output = process.inputReader();
  }

  /** Reads until a line matches, and returns it. */
  String awaitLine(String pattern) throws IOException {
    List<String> before = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.matches(pattern)) {
        return line;
      }
      before.add(line);
    }
    throw new AssertionError("no line matches " + pattern + " in " + before);
  }

  /** The remaining lines, after the process has ended. Lines about progress are left out: a timer prints them at any moment. */
  List<String> rest() {
    return output.lines().filter(line -> !line.startsWith(Screen.PROGRESS)).toList();
  }

  void send(String signal) throws IOException, InterruptedException {
    int code = new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).inheritIO().start().waitFor();
    if (code != 0) {
      throw new AssertionError("kill -" + signal + " ended with " + code);
    }
  }

  int exitCode() throws InterruptedException {
    return process.waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
