package io.entrain.cluster.node;

import io.entrain.cluster.security.TlsFiles;
import io.entrain.cluster.security.TlsMaterial;
import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Consumer;

/** Warns while a node runs that its certificates end soon or cannot be read any more. Does blocking I/O, for a few milliseconds. */
record CertificateCheck(Path folder, Clock clock, Consumer<String> warnings) implements Runnable {
  static final Duration INTERVAL = Duration.ofHours(12);

  @Override
  public void run() {
    try {
      TlsMaterial.load(TlsFiles.in(folder), clock).warnings().forEach(warnings);
    } catch (ConfigException e) {
      warnings.accept("this node cannot be restarted with its certificates: " + e.getMessage());
    }
  }
}
