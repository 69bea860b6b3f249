package io.entrain.cluster.protocol;

import org.jspecify.annotations.Nullable;

/** The header in which a node names its release in each response. A client works only with nodes of its own release. */
public final class ReleaseHeader {
  public static final String NAME = "Entrain-Release";

  private ReleaseHeader() {}

  /** Whether a client can use a node. Classes that were not packaged have no release number, and go with any release. */
  public static boolean matches(String client, @Nullable String node) {
    return node != null && (node.equals(client) || isUnnumbered(node) || isUnnumbered(client));
  }

  private static boolean isUnnumbered(String release) {
    return release.equals("(development)");
  }
}
