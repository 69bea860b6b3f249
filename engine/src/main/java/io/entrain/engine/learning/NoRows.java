package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;

/** What neurons have not learned: rows without numbers. */
public record NoRows(Precision precision) implements LearnedRows {
  @Override
  public int length(int neuron) {
    return 0;
  }

  @Override
  public void copy(int neuron, RealArray target, int at) {}

  @Override
  public void set(int neuron, RealArray source, int at, int length) {
    if (length > 0) {
      throw new IllegalStateException("this network cannot learn this");
    }
  }

  @Override
  public long bytes() {
    return 0;
  }

  @Override
  public LearnedRows allocateCopy() {
    return this;
  }

  @Override
  public void copyTo(LearnedRows blank) {}
}
