package io.entrain.failure;

import io.entrain.training.FewTrials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds command lines for {@code entrain} in separate processes, with JVM options for many small processes that start often. */
final class JavaCommand {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final List<String> SMALL_JVM =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx300m", "-XX:+ExitOnOutOfMemoryError");
  private static final List<String> LIBRARY_OPTIONS = List.of("--sun-misc-unsafe-memory-access=allow", "-Djava.awt.headless=true");

  private JavaCommand() {}

  /** @param flags additional options of the JVM, which override the defaults here */
  static List<String> of(List<String> flags, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(JAVA.toString()));
    command.addAll(SMALL_JVM);
    command.addAll(LIBRARY_OPTIONS);
    command.add(FewTrials.JVM_OPTION);
    command.addAll(flags);
    command.addAll(List.of("-cp", StartupCache.CLASS_PATH, "io.entrain.cli.Main"));
    command.addAll(arguments);
    return command;
  }
}
