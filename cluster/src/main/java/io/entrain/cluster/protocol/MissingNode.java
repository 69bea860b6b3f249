package io.entrain.cluster.protocol;

import java.time.Instant;

/**
 * A node that does not answer or was stopped, as shown to users.
 *
 * @param status unreachable while it is a member of the cluster, then lost; stopped if it has left in order
 * @param since when the cluster noticed it
 */
public record MissingNode(String name, String status, Instant since) {
  public static final String UNREACHABLE = "unreachable";
  public static final String LOST = "lost";
  public static final String STOPPED = "stopped";
}
