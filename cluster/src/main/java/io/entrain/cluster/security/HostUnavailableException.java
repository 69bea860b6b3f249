package io.entrain.cluster.security;

/** DNS does not know the host of a node. Unlike an invalid setting, this can pass, so the node should be started again. */
public final class HostUnavailableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  HostUnavailableException(String message) {
    super(message);
  }
}
