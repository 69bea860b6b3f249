package io.entrain.engine.learning;

/** Covariances P that are stored, once for all neurons of a lane. The row of a neuron is the lower triangle of its P. */
abstract class StoredCovariance implements GainState {
  final LaneLayout layout;

  StoredCovariance(LaneLayout layout) {
    this.layout = layout;
  }

  @Override
  public final int firstEqual(int local) {
    return layout.firstMember(local);
  }

  @Override
  public final int length(int local) {
    return PackedTriangle.size(layout.inDegree(local));
  }
}
