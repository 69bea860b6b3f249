package io.entrain.recordings.signal;

import static io.entrain.attributes.AttributeTable.cell;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import java.util.Arrays;
import java.util.Optional;

/** A time series or a list of events on one clock. */
final class Samples {
  /** A time series is interpolated across this time, and across a few of its usual intervals. */
  private static final double MAX_GAP_S = 0.1;
  private static final double MAX_GAP_INTERVALS = 2.5;

  private final double[] timesS;
  private final double[] values;
  private final int channels;
  private final double intervalS;

  /**
   * The arrays are not copied.
   *
   * @param timesS in ascending order
   * @param values {@code [sample * channels + channel]}; of an event, 1 in the channel of its kind
   */
  Samples(double[] timesS, double[] values, int channels) {
    this.timesS = timesS;
    this.values = values;
    this.channels = channels;
    intervalS = timesS.length < 2 ? 0 : Quantiles.of(Vectors.of(timesS.length - 1, i -> timesS[i + 1] - timesS[i])).median();
  }

  /** Rows that follow each other from a time on. */
  static Samples ofBins(double fromS, double binS, double[] values, int channels) {
    return new Samples(Vectors.of(values.length / channels, row -> fromS + (row + 0.5) * binS), values, channels);
  }

  /** The first sample at or after a time. */
  private int first(double timeS) {
    int at = Arrays.binarySearch(timesS, timeS);
    while (at > 0 && timesS[at - 1] == timeS) {
      at--;
    }
    return at < 0 ? -at - 1 : at;
  }

  /** Counts the events in the steps of a window that begins at a time. */
  float[] counts(double fromS, int steps) {
    float[] counts = new float[steps * channels];
    for (int event = first(fromS + SignalLayout.timeS(-1)); event < timesS.length; event++) {
      int step = SignalLayout.step(timesS[event] - fromS);
      if (step >= steps) {
        break;
      }
      for (int channel = 0; step >= 0 && channel < channels; channel++) {
        counts[step * channels + channel] += (float) values[event * channels + channel];
      }
    }
    return counts;
  }

  private boolean isKnown(int sample) {
    return Arrays.stream(values, sample * channels, (sample + 1) * channels).allMatch(value -> Float.isFinite((float) value));
  }

  private boolean isBridged(double gapS) {
    return gapS <= Math.max(MAX_GAP_S, MAX_GAP_INTERVALS * intervalS);
  }

  /** Says why a time series does not cover a window; empty if it does. */
  Optional<String> gap(double fromS, double toS) {
    double slackS = intervalS + 1e-6;
    if (timesS.length == 0) {
      return Optional.of("it has no values");
    } else if (timesS[0] > fromS + slackS || timesS[timesS.length - 1] < toS - slackS) {
      return Optional.of("its times go from " + seconds(timesS[0]) + " to " + seconds(timesS[timesS.length - 1]));
    }
    for (int sample = first(fromS); sample < timesS.length && (sample == 0 || timesS[sample - 1] < toS); sample++) {
      if (timesS[sample] < toS && !isKnown(sample)) {
        return Optional.of("it has no number at " + seconds(timesS[sample]));
      } else if (sample > 0 && !isBridged(timesS[sample] - timesS[sample - 1]) && timesS[sample] > fromS + slackS
          && timesS[sample - 1] < toS - slackS) {
        return Optional.of("it has a gap from " + seconds(timesS[sample - 1]) + " to " + seconds(timesS[sample]));
      }
    }
    return isKnown(Math.min(first(fromS), timesS.length - 1)) ? Optional.empty() : Optional.of("it has no number there");
  }

  static String seconds(double timeS) {
    return cell(Math.rint(1e4 * timeS) / 1e4) + " s";
  }

  /** Interpolates a time series in the steps of a window without a {@link #gap}. Where it ends in a margin, its last value holds. */
  float[] interpolated(double fromS, int steps) {
    int first = Math.min(first(fromS), timesS.length - 1);
    while (first > 0 && timesS[first] > fromS + SignalLayout.timeS(0) && isKnown(first - 1)
        && isBridged(timesS[first] - timesS[first - 1])) {
      first--;
    }
    float[] interpolated = new float[steps * channels];
    int before = first;
    for (int step = 0; step < steps; step++) {
      double timeS = fromS + SignalLayout.timeS(step);
      while (continues(before) && timesS[before + 1] <= timeS) {
        before++;
      }
      int after = continues(before) && timeS > timesS[before] ? before + 1 : before;
      double share = after == before ? 0 : (timeS - timesS[before]) / (timesS[after] - timesS[before]);
      for (int channel = 0; channel < channels; channel++) {
        interpolated[step * channels + channel] =
            (float) ((1 - share) * values[before * channels + channel] + share * values[after * channels + channel]);
      }
    }
    return interpolated;
  }

  private boolean continues(int sample) {
    return sample + 1 < timesS.length && isKnown(sample + 1) && isBridged(timesS[sample + 1] - timesS[sample]);
  }

  /** The time from the first sample to the last one, of which there must be one. */
  double spanS() {
    return timesS[timesS.length - 1] - timesS[0];
  }
}
