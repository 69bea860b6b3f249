package io.entrain.engine.simulation;

import io.entrain.network.NeuronRange;
import java.util.Optional;

/** Observes trials. Each partition has its own observer, so that threads do not share one. */
@FunctionalInterface
public interface TrialObserver {
  /** Observes no step of a range. */
  RangeObserver NOTHING = new RangeObserver() {
    @Override
    public boolean observes(int step) {
      return false;
    }
  };

  TrialObserver NONE = range -> NOTHING;

  RangeObserver observe(NeuronRange range);

  /** Observes one range during one trial, on the thread that simulates it. */
  interface RangeObserver {
    /** Whether {@link #stepped} is to be called in this step. */
    default boolean observes(int step) {
      return true;
    }

    /**
     * Whether {@link #stepped} reads currents or potentials in this step. A device must pause for that. Spikes alone can be shown later,
     * in the order of the steps and before {@link #ended}.
     */
    default boolean readsState(int step) {
      return observes(step);
    }

    /** A part of this observer whose samples a device can sum; empty if there is none. */
    default Optional<CurrentObserver> currentObserver() {
      return Optional.empty();
    }

    /** Called after the potentials are updated and before neurons that fire are reset. */
    default void stepped(int step, RangeView view) {}

    /** Whether {@link #learned} is to be called. */
    default boolean wantsErrors() {
      return false;
    }

    /**
     * Called after an update of the weights.
     *
     * @param row row of the targets that the update used, from 0
     * @param errors error of each neuron of the range before the update; NaN for neurons that are not trained; must not be modified
     */
    default void learned(int step, int row, double[] errors) {}

    /** Called after the last step. */
    default void ended(RangeView view) {}

    /** Returns an observer that calls this one and then {@code other}. */
    default RangeObserver and(RangeObserver other) {
      return new RangeObserverPair(this, other);
    }
  }
}
