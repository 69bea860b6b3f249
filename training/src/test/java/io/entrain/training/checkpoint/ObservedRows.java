package io.entrain.training.checkpoint;

import io.entrain.config.Precision;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import java.util.function.IntConsumer;

/** Rows that tell which neuron is read before it is copied. */
record ObservedRows(LearnedRows rows, IntConsumer observer) implements LearnedRows {
  @Override
  public Precision precision() {
    return rows.precision();
  }

  @Override
  public int length(int neuron) {
    return rows.length(neuron);
  }

  @Override
  public void copy(int neuron, RealArray target, int at) {
    observer.accept(neuron);
    rows.copy(neuron, target, at);
  }

  @Override
  public void set(int neuron, RealArray source, int at, int length) {
    rows.set(neuron, source, at, length);
  }

  @Override
  public long bytes() {
    return rows.bytes();
  }

  @Override
  public LearnedRows allocateCopy() {
    return rows.allocateCopy();
  }

  @Override
  public void copyTo(LearnedRows blank) {
    rows.copyTo(blank);
  }
}
