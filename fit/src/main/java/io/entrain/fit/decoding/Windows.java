package io.entrain.fit.decoding;

import io.entrain.config.ConfigException;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.List;

/** Checks the windows in which a decoder counts spikes, and converts their times. */
final class Windows {
  private static final int MAX_WINDOWS = 100;
  private static final double MIN_LENGTH_S = 0.001;

  private Windows() {}

  /** {@code period}: after the beginning of a trial. */
  static Window of(int time, int set, Period period) {
    return new Window(time, set, milliseconds(period.fromS()), milliseconds(period.toS()));
  }

  static double milliseconds(double timeS) {
    return Period.rounded(1000 * timeS);
  }

  /** Checks those of the user. */
  static void require(List<Period> windows) {
    ConfigException.requireAtMost(MAX_WINDOWS, "the number of `readout_windows`", windows.size());
    for (Period window : windows) {
      if (Period.rounded(window.toS() - window.fromS()) < MIN_LENGTH_S) {
        throw refusal(window, "must end at least 1 ms after it begins");
      } else if (windows.indexOf(window) != windows.lastIndexOf(window)) {
        throw refusal(window, "is given twice");
      }
    }
  }

  static ConfigException refusal(Period window, String problem) {
    return new ConfigException("`readout_windows` " + window.text() + ": " + problem);
  }
}
