package io.entrain.failure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides a running cluster of three nodes to tests with a parameter of type {@link ProcessCluster}. After a test has passed, the next
 * test uses the same nodes, because starting nodes would otherwise take half of the test time. After a failed test, the nodes are ended and
 * their logs are kept.
 */
final class ThreeNodes implements ParameterResolver, AfterEachCallback {
  /** The tests of the quick check hold this lock. They then run one after the other, and need only one cluster. */
  static final String ONE_CLUSTER = "one cluster";

  private static final Namespace NAMESPACE = Namespace.create(ThreeNodes.class);
  private static final int COUNT = 3;
  private static final Path FOLDERS = Path.of("target", "nodes").toAbsolutePath();

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ProcessCluster.class;
  }

  @Override
  public ProcessCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    ProcessCluster cluster = idleClusters(context).acquire();
    context.getStore(NAMESPACE).put(ProcessCluster.class, cluster);
    return cluster;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ProcessCluster cluster = context.getStore(NAMESPACE).remove(ProcessCluster.class, ProcessCluster.class);
    if (cluster == null) {
      return;
    }
    if (context.getExecutionException().isEmpty()) {
      idleClusters(context).release(cluster);
    } else {
      cluster.close();
      context.publishReportEntry("logs of the nodes", cluster.root().getParent().toString());
    }
  }

  private static IdleClusters idleClusters(ExtensionContext context) {
    return context.getRoot().getStore(NAMESPACE).computeIfAbsent(IdleClusters.class, _ -> new IdleClusters(), IdleClusters.class);
  }

  /** Running clusters that no test uses at the moment. */
  private static final class IdleClusters implements AutoCloseable {
    private final Deque<ProcessCluster> idleClusters = new ArrayDeque<>();

    ProcessCluster acquire() {
      ProcessCluster cluster = poll();
      try {
        return cluster == null
            ? ProcessCluster.of(Files.createTempDirectory(Files.createDirectories(FOLDERS), "three"), COUNT)
            : cluster.renew();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private synchronized ProcessCluster poll() {
      return idleClusters.poll();
    }

    synchronized void release(ProcessCluster cluster) {
      idleClusters.add(cluster);
    }

    @Override
    public synchronized void close() {
      idleClusters.forEach(ProcessCluster::close);
    }
  }
}
