package io.entrain.cluster.node;

import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.MemberStatus;
import io.entrain.cluster.protocol.MemberName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names of the nodes whose last membership has ended because they could not be reached. Such a node may have lived long enough to close its
 * files, so these do not show that it was lost. Thread-safe.
 */
final class DownedNodes {
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  void on(MemberRemoved event) {
    if (event.previousStatus().equals(MemberStatus.down())) {
      names.add(MemberName.of(event.member()));
    } else {
      names.remove(MemberName.of(event.member()));
    }
  }

  boolean contains(String name) {
    return names.contains(name);
  }
}
