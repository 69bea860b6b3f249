package io.entrain.client;

import org.jspecify.annotations.Nullable;

/**
 * How a run is submitted. Immutable.
 *
 * @param as name of a local data directory on the cluster; null: its own name
 * @param priority runs with a higher priority go first
 * @param key submissions of one person with the same key start only one run; null: a new key
 * @param nodes fixed number of nodes; 0: those that the network needs, and free ones that make the run faster
 */
public record Submission(@Nullable String as, int priority, @Nullable String key, int nodes) {
  public static final Submission DEFAULT = new Submission(null, 0, null, 0);

  /** The same under another name on the cluster. */
  public Submission withName(String name) {
    return new Submission(name, priority, key, nodes);
  }

  /** The same with another priority. */
  public Submission withPriority(int other) {
    return new Submission(as, other, key, nodes);
  }

  /** The same with a key. */
  public Submission withKey(String other) {
    return new Submission(as, priority, other, nodes);
  }

  /** The same on exactly this number of nodes. */
  public Submission withNodes(int count) {
    return new Submission(as, priority, key, count);
  }
}
