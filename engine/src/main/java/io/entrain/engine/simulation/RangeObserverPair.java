package io.entrain.engine.simulation;

import io.entrain.engine.simulation.TrialObserver.RangeObserver;
import java.util.Optional;

/** Calls two observers of one range, one after the other. */
record RangeObserverPair(RangeObserver first, RangeObserver second) implements RangeObserver {
  @Override
  public boolean observes(int step) {
    return first.observes(step) || second.observes(step);
  }

  @Override
  public boolean readsState(int step) {
    return first.readsState(step) || second.readsState(step);
  }

  @Override
  public Optional<CurrentObserver> currentObserver() {
    return first.currentObserver().or(second::currentObserver);
  }

  @Override
  public void stepped(int step, RangeView view) {
    if (first.observes(step)) {
      first.stepped(step, view);
    }
    if (second.observes(step)) {
      second.stepped(step, view);
    }
  }

  @Override
  public boolean wantsErrors() {
    return first.wantsErrors() || second.wantsErrors();
  }

  @Override
  public void learned(int step, int row, double[] errors) {
    first.learned(step, row, errors);
    second.learned(step, row, errors);
  }

  @Override
  public void ended(RangeView view) {
    first.ended(view);
    second.ended(view);
  }
}
