package io.entrain.recordings;

import io.entrain.recordings.ConvertedRecording.Timing;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How the signals of a trial lie in one array, {@code [step * width + column]}. The steps cover the window and a margin on both sides. A
 * time series has its mean in each step, and a list of events has their number in it, or the sum of their sizes.
 *
 * @param timing the window and the bins of the recording
 * @param readings by the name of each signal; older files have none
 */
public record SignalLayout(List<Signal> signals, Timing timing, Map<String, Reading> readings) {
  public static final double STEP_S = 0.005;

  /** The number of steps before the window, and after it. */
  public static final int MARGIN = 60;

  /**
   * A time series or a list of events.
   *
   * @param channels the names of its columns: the dimensions of a time series, or the kinds of events
   */
  public record Signal(String name, boolean events, List<String> channels) {}

  /**
   * How a signal was read, which new values of it must follow.
   *
   * @param largestSize of its events or intervals; 0 if they have no sizes
   */
  public record Reading(SignalKind kind, double largestSize) {
    public boolean hasSizes() {
      return largestSize > 0;
    }

    /** The value that counts as one whole event. */
    public double eventSize() {
      return hasSizes() ? largestSize : 1;
    }

    public String text() {
      return kind.text() + (hasSizes() ? " with sizes" : "");
    }
  }

  public SignalLayout {
    readings = Objects.requireNonNullElse(readings, Map.of());
  }

  public SignalLayout(List<Signal> signals, Timing timing) {
    this(signals, timing, Map.of());
  }

  public Reading reading(int signal) {
    Signal own = signals.get(signal);
    return readings.getOrDefault(own.name, new Reading(own.events ? SignalKind.EVENTS : SignalKind.SMOOTH, 0));
  }

  public boolean has(String name) {
    return signals.stream().anyMatch(signal -> signal.name.equals(name));
  }

  /** The number of columns of all signals. */
  public int width() {
    return firstColumn(signals.size());
  }

  public int firstColumn(int signal) {
    return signals.stream().limit(signal).mapToInt(each -> each.channels.size()).sum();
  }

  public int steps() {
    return (int) Math.ceil(timing.lengthS() / STEP_S - 1e-6) + 2 * MARGIN;
  }

  /** The step that contains a time after the beginning of the window. It may lie outside of the array. */
  public static int step(double timeS) {
    return (int) Math.clamp(Math.floor(timeS / STEP_S + 1e-6) + MARGIN, -1, Integer.MAX_VALUE);
  }

  /** The centre of a step, s after the beginning of the window. */
  public static double timeS(int step) {
    return (step - MARGIN + 0.5) * STEP_S;
  }

  /** Copies the values of one signal, {@code [step * channels + channel]}, into the array of a trial. */
  public void put(int signal, float[] values, float[] trial) {
    int channels = signals.get(signal).channels.size();
    int first = firstColumn(signal);
    int width = width();
    for (int step = 0; step < steps(); step++) {
      System.arraycopy(values, step * channels, trial, step * width + first, channels);
    }
  }
}
