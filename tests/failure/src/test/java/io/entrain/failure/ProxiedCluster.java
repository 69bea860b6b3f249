package io.entrain.failure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A cluster of three nodes that are connected through proxies, so that a test can interrupt the network. Each node has one proxy for
 * messages and one for spikes.
 */
final class ProxiedCluster {
  private ProxiedCluster() {}

  static ProcessCluster cluster(Path folder, List<NetworkProxy> proxies) throws IOException {
    List<Integer> real = ProcessCluster.freePorts(6);
    real.forEach(port -> proxies.add(new NetworkProxy(port)));
    ProcessCluster cluster = ProcessCluster.withPorts(folder, List.of(proxies.get(0).port(), proxies.get(2).port(), proxies.get(4).port()));
    for (int node = 0; node < 3; node++) {
      cluster.prepare(
          node,
          List.of(
              "-Dentrain.node.bind-port=" + real.get(2 * node),
              "-Dentrain.node.bind-data-port=" + real.get(2 * node + 1),
              "-Dentrain.node.data-port=" + proxies.get(2 * node + 1).port(),
              "-Dakka.remote.artery.advanced.tcp.outbound-client-hostname=127.0.0." + (node + 1)),
          List.of());
    }
    cluster.startAll();
    return cluster;
  }

  static NetworkProxy arteryOf(List<NetworkProxy> proxies, int node) {
    return proxies.get(2 * (node - 1));
  }

  static NetworkProxy dataOf(List<NetworkProxy> proxies, int node) {
    return proxies.get(2 * (node - 1) + 1);
  }
}
