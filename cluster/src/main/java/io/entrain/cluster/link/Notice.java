package io.entrain.cluster.link;

/**
 * A frame without spikes, with which a node says why its spikes do not come. Without it, a node could only blame the peer that should have
 * passed them on.
 *
 * @param culprit the node whose spikes the sender lacks, as far as it knows
 * @param ended whether the sender has given up and closes its links; otherwise it still waits
 */
record Notice(int culprit, boolean ended) {
  /** A node that waits sends a notice at most so many times in an exchange, evenly spread over the time limit. */
  static final int PER_EXCHANGE = 64;
}
