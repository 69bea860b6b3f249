package io.entrain.cluster.protocol;

import java.time.Instant;

/**
 * A node that does not answer, as shown to users.
 *
 * @param status unreachable while it is a member of the cluster, then lost
 * @param since when the cluster noticed it
 */
public record MissingNode(String name, String status, Instant since) {
  public static final String UNREACHABLE = "unreachable";
  public static final String LOST = "lost";
}
