package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;

/** A gain state that is stored in another precision than the rest of the network. */
abstract class ConvertedGainState implements GainState {
  private final GainState stored;

  ConvertedGainState(GainState stored) {
    this.stored = stored;
  }

  @Override
  public final Precision precision() {
    return stored.precision();
  }

  @Override
  public final void flush() {
    stored.flush();
  }

  @Override
  public final int firstEqual(int local) {
    return stored.firstEqual(local);
  }

  @Override
  public final int length(int local) {
    return stored.length(local);
  }

  @Override
  public final void copy(int local, RealArray target, int at) {
    stored.copy(local, target, at);
  }

  @Override
  public final void set(int local, RealArray source, int at, int length) {
    stored.set(local, source, at, length);
  }

  @Override
  public final long bytes() {
    return stored.bytes();
  }

  @Override
  public final LearnedRows allocateCopy() {
    return stored.allocateCopy();
  }

  @Override
  public final void copyTo(LearnedRows blank) {
    stored.copyTo(blank);
  }
}
