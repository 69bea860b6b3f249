package io.entrain.recording;

import io.entrain.recording.TargetSource.Activity;
import org.jspecify.annotations.Nullable;

/** What recorded tables contain. It determines which values are permitted, and the words of messages. */
enum TableKind {
  /** Synaptic currents to be learned. */
  CURRENTS,
  /** Firing rates to be learned, Hz. */
  RATES,
  /** Firing rates of the feed-forward neurons, Hz. */
  FEED_FORWARD_RATES;

  static TableKind of(Activity activity) {
    return switch (activity) {
      case Activity.Currents _ -> CURRENTS;
      case Activity.Rates _ -> RATES;
    };
  }

  boolean isTarget() {
    return this != FEED_FORWARD_RATES;
  }

  /** Why a value is not permitted; null if it is. */
  @Nullable
  String violatedRule(double value) {
    String what = isTarget() ? "targets" : "rates";
    if (Double.isNaN(value)) {
      return what + " must be numbers" + (isTarget() ? "; --neuron-map can exclude the column" : "");
    } else if (Double.isInfinite(value)) {
      return what + " must be finite";
    } else if (this != CURRENTS && value < 0) {
      return "rates must not be negative";
    }
    return null;
  }

  /** How to choose one of several datasets. */
  String datasetAdvice() {
    return isTarget() ? "choose one with --dataset" : "name one of them, as in FILE:/NAME";
  }

  /** What each column of a table belongs to. */
  String columnOwner() {
    return isTarget() ? "one per neuron" : "one per feed-forward neuron";
  }

  /** What to do if there is another number of columns than neurons. */
  String columnAdvice(long columns) {
    return isTarget() ? "; to train only some neurons, use --neuron-map" : "; or set LX = " + columns + " in entrain.conf";
  }
}
