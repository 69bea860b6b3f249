package io.entrain.cluster.control;

import java.util.List;
import java.util.function.DoubleSupplier;

/** Status of the node on which the API server runs. Called frequently and from several threads; must not block. */
public interface LocalNodeStatus {
  String node();

  /** Release of Entrain. */
  String version();

  /** Whether the process works; if false, it should be restarted. */
  boolean live();

  /** Whether the node is a member of its cluster and can serve clients. */
  boolean ready();

  /** Additional values for {@code /metrics}. */
  default List<Gauge> gauges() {
    return List.of();
  }

  /**
   * A metric whose value can rise and fall.
   *
   * @param name name with dots, for example {@code entrain.link.peers}
   * @param value current value; NaN if unknown
   */
  record Gauge(String name, String description, DoubleSupplier value) {}
}
