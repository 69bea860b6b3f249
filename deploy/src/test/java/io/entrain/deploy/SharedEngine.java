package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.CommandServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** One JVM for the commands of many Python tests, which would otherwise spend most of their time on starting the engine. */
final class SharedEngine implements AutoCloseable {
  /** The server opens both ends of each pipe, so that the pipes outlast its clients. */
  private static final String START = """
      exec "$0" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true \\
        -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx600m "$@" --separate-errors <>"$PIPES/requests" 1<>"$PIPES/answers"
      """;

  private final Path home;
  private final Process server;

  /** {@code installation}: an unpacked archive, which is the working directory of the commands. */
  SharedEngine(Path installation, String... javaOptions) throws IOException, InterruptedException {
    home = Files.createTempDirectory(installation, "shared-engine");
    Files.copy(Path.of("src/test/resources/shared-entrain"), home.resolve("entrain"));
    assertThat(new ProcessBuilder("mkfifo", "requests", "answers").directory(home.toFile()).start().waitFor()).isZero();
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", START, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    builder.command().addAll(List.of(javaOptions));
    builder.command().addAll(List.of("-cp", "lib/*:" + Path.of("target/test-classes").toAbsolutePath(), CommandServer.class.getName()));
    builder.environment().putAll(Map.of("PIPES", home.toString(), "LC_ALL", "C.UTF-8"));
    server = builder.directory(installation.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /** The value of {@code ENTRAIN_HOME} with which Python uses this engine. */
  String home() {
    assertThat(server.isAlive()).as("the shared engine is running").isTrue();
    return home.toString();
  }

  @Override
  public void close() {
    server.destroyForcibly();
  }
}
