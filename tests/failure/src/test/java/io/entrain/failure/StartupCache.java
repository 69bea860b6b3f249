package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An AOT cache with the loaded and linked classes of a node, which saves a third of the work when the many nodes of these tests start. It
 * is created by a node that trains a few loops together with another node and then ends.
 */
final class StartupCache {
  /** Class path without the test classes: these are in a folder, and the JVM caches only classes from archives. */
  static final String CLASS_PATH =
      Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> !Files.exists(Path.of(entry, "io", "entrain", "failure")))
          .collect(Collectors.joining(File.pathSeparator));

  private static List<String> flags;

  private StartupCache() {}

  /** JVM options to use the cache; empty if it cannot be created or is being created. */
  static synchronized List<String> flags() {
    if (flags == null) {
      flags = List.of();
      flags = create();
    }
    return flags;
  }

  private static List<String> create() {
    try {
      Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "startup");
      Path cache = folder.resolve("nodes.aot");
      try (ProcessCluster cluster = ProcessCluster.withPorts(folder, ProcessCluster.freePorts(2))) {
        NodeProcess node = cluster.prepare(0, List.of("-XX:AOTCacheOutput=" + cache), List.of()).start();
        cluster.awaitLogged("Remoting started"); // it has created the certificates, which the other node needs, too
        cluster.prepare(1, List.of(), List.of());
        cluster.startAll();
        cluster.init("data");
        cluster.awaitState(cluster.submit("data", 3, 2), "completed");
        node.terminate();
        assertThat(node.awaitExit()).as(node.log()).isZero();
      }
      return Files.exists(cache) ? List.of("-XX:AOTCache=" + cache) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
