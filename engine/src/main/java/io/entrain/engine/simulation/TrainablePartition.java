package io.entrain.engine.simulation;

/** A partition that can run training trials. It also has the covariances P of its neurons and updates their spike traces. */
public interface TrainablePartition extends Partition {
  /** Updates the spike traces of the range to the beginning of {@code step}. No other thread may read them during the call. */
  void advanceTraces(int step);

  /** Computes its part of each P that it shares with other partitions. No partition may learn before all of them have returned. */
  default void prepareLearning() {}

  /**
   * Updates P and the weights at the beginning of {@code step}, and then takes over what is left of the same work in {@code partner}. No
   * partition may advance before all of them have returned. Partitions on devices learn in {@link #advance} instead.
   *
   * @param partner the same partition in every update, whose partner is this one; it may be this one itself
   */
  default void learn(int step, TrainablePartition partner) {}

  /** How many numbers of the covariances P exceeded their integer format since the last call. They were set to the nearest limit. */
  default long takeSaturated() {
    return 0;
  }

  /** Nanoseconds of the last trial in which P and the weights were updated; 0 if they are not known. */
  default long learningNanos() {
    return 0;
  }

  /** Contribution of the range to the digest of the plastic weights; see {@link WeightDigest}. */
  long weightDigest();

  /** Bytes that a copy of {@link #learned} needs on the heap. */
  long learnedBytes();
}
