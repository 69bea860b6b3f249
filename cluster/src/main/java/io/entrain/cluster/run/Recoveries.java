package io.entrain.cluster.run;

/**
 * How often a run was recovered.
 *
 * @param withoutProgress recoveries since the run last completed a new loop, task or stage, or was resumed by a user
 */
public record Recoveries(int total, int withoutProgress) {
  public static final Recoveries NONE = new Recoveries(0, 0);

  Recoveries oneMore() {
    return new Recoveries(total + 1, withoutProgress + 1);
  }

  Recoveries withProgress() {
    return new Recoveries(total, 0);
  }
}
