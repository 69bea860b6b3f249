// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;

/**
 * What neurons with bounded weights keep besides them: the row of a neuron has its weights before they are limited, and then a multiplier
 * for each, which is zero unless the weight is at a bound.
 */
final class FloatBoundState implements LearnedRows {
  final FloatPlasticSynapses unlimited;
  final FloatPlasticSynapses multipliers;

  private FloatBoundState(FloatPlasticSynapses unlimited, FloatPlasticSynapses multipliers) {
    this.unlimited = unlimited;
    this.multipliers = multipliers;
  }

  /** Shares the weights of {@code synapses}. */
  static FloatBoundState of(FloatPlasticSynapses synapses) {
    return new FloatBoundState(synapses.withoutLimits(), synapses.withoutLimits().allocateCopy());
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public int length(int local) {
    return 2 * unlimited.length(local);
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    unlimited.copy(local, target, at);
    multipliers.copy(local, target, at + unlimited.length(local));
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    int n = length / 2;
    unlimited.set(local, source, at, n);
    multipliers.set(local, source, at + n, n);
  }

  @Override
  public long bytes() {
    return unlimited.bytes() + multipliers.bytes();
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatBoundState(unlimited.allocateCopy(), multipliers.allocateCopy());
  }

  @Override
  public void copyTo(LearnedRows blank) {
    unlimited.copyTo(((FloatBoundState) blank).unlimited);
    multipliers.copyTo(((FloatBoundState) blank).multipliers);
  }
}
