package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class LoggingTest {
  private static final List<Logger> LOGGERS =
      Stream.of("io.entrain.Node", "akka.cluster.Cluster", "akka.stream.Materializer").map(LoggingTest::logger).toList();

  @TempDir
  Path folder;

  private static Logger logger(String name) {
    return (Logger) LoggerFactory.getLogger(name);
  }

  @AfterEach
  void stop() {
    LOGGERS.forEach(logger -> logger.setLevel(null));
    logger(org.slf4j.Logger.ROOT_LOGGER_NAME).detachAndStopAllAppenders();
  }

  @Test
  void shouldCopyWhatUsersCanDoSomethingAbout() throws IOException {
    Path file = folder.resolve("50 %i/logs/n1.log");
    Logging.copyWarnings(file);
    for (Logger logger : LOGGERS) {
      logger.setLevel(Level.INFO);
      logger.info("information");
      logger.warn("warning");
      logger.error("error");
    }
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(file) && Files.readString(file).contains("Materializer"));
    assertThat(Files.readAllLines(file)).map(line -> line.substring(line.indexOf(' ') + 1)).containsExactly(
        "WARN  io.entrain.Node - warning",
        "ERROR io.entrain.Node - error",
        "WARN  akka.cluster.Cluster - warning",
        "ERROR akka.cluster.Cluster - error",
        "ERROR a.stream.Materializer - error");
  }
}
