package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.MissingNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The nodes that cannot be reached, or are no longer in the cluster, by name. Each node keeps this list, so that it knows about the leading
 * node when it takes its place. Thread-safe.
 */
public final class MissingNodes {
  /** A node may never return, because its successor has another name. */
  private static final Duration SHOWN = Duration.ofDays(7);
  /** A batch system may stop hundreds of nodes in this time. */
  private static final int MAX_STOPPED = 20;

  private final Map<String, MissingNode> missing = new TreeMap<>();
  private final Set<String> downed = new HashSet<>();

  /** Records that a member has stopped answering. */
  public synchronized void unreachable(String name, Instant now) {
    missing.put(name, new MissingNode(name, MissingNode.UNREACHABLE, now));
  }

  /** Records that a node answers again, or has joined again. */
  public synchronized void returned(String name) {
    missing.remove(name);
  }

  /** Records that a member was removed without having left. */
  public synchronized void lost(String name, Instant now) {
    MissingNode before = missing.get(name);
    missing.put(name, new MissingNode(name, MissingNode.LOST, before == null || isStopped(before) ? now : before.since()));
    downed.add(name);
  }

  /** Records that a member has left in order. Only the last of these nodes are kept. */
  public synchronized void stopped(String name, Instant now) {
    missing.put(name, new MissingNode(name, MissingNode.STOPPED, now));
    downed.remove(name);
    missing.values().stream().filter(MissingNodes::isStopped).sorted(Comparator.comparing(MissingNode::since).reversed())
        .skip(MAX_STOPPED).map(MissingNode::name).toList().forEach(missing::remove);
  }

  private static boolean isStopped(MissingNode node) {
    return node.status().equals(MissingNode.STOPPED);
  }

  /**
   * Whether the last membership of a node has ended because it could not be reached. It may have lived long enough to close its files, so
   * these do not show that it was lost.
   */
  public synchronized boolean wasDowned(String name) {
    return downed.contains(name);
  }

  /** The nodes that are missing now, in the order of their names. */
  synchronized List<MissingNode> list(Instant now) {
    return missing.values().stream().filter(node -> node.since().plus(SHOWN).isAfter(now)).toList();
  }
}
