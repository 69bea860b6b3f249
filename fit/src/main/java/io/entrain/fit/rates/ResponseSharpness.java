package io.entrain.fit.rates;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.TrialEvents.Event;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How fast the responses of recorded neurons are: what would be lost if a Gaussian smoothed them. */
public final class ResponseSharpness {
  /** Part of the variance of the responses that may be lost. */
  private static final double MOST_LOSS = 0.02;

  private static final int HALVINGS = 8;

  /** If rates vary less than by this part of their square, they are constant, and the rest is rounding. */
  private static final double ROUNDING = 1e-9;

  /** Smoothing with this width takes much from sharp responses only. */
  private static final double SHARP_MS = 60;

  /** A response is sharp if so much of what smoothing takes from all responses lies within this period. */
  private static final double LEAST_PART = 0.25;

  private static final double PERIOD_MS = 100;

  private final int neurons;
  private final double rowMs;
  private final RateTable responses;
  private final double variance;

  public ResponseSharpness(RatesToLearn rates) {
    neurons = rates.neurons();
    rowMs = rates.rowMs();
    responses = rates.table();
    double[][] samplesHz = responses.toMatrix();
    double[] meansHz = new double[neurons];
    for (double[] ratesHz : samplesHz) {
      for (int neuron = 0; neuron < neurons; neuron++) {
        meansHz[neuron] += ratesHz[neuron] / responses.bins() / responses.conditions();
      }
    }
    double sum = 0;
    double squares = 0;
    for (double[] ratesHz : samplesHz) {
      for (int neuron = 0; neuron < neurons; neuron++) {
        sum += (ratesHz[neuron] - meansHz[neuron]) * (ratesHz[neuron] - meansHz[neuron]);
        squares += ratesHz[neuron] * ratesHz[neuron];
      }
    }
    variance = sum > ROUNDING * squares ? sum : 0;
  }

  /** The largest width between two limits, ms, with which hardly anything is lost. */
  public double widthMs(double narrowestMs, double widestMs) {
    if (!(lossMs(widestMs) > MOST_LOSS)) {
      return widestMs;
    }
    double low = narrowestMs;
    double high = widestMs;
    for (int halving = 0; halving < HALVINGS; halving++) {
      double middle = Math.sqrt(low * high);
      if (lossMs(middle) > MOST_LOSS) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }

  private double lossMs(double widthMs) {
    return Arrays.stream(losses(widthMs)).sum();
  }

  /** The part of the variance that smoothing takes from each row, added over neurons and tasks. */
  double[] losses(double widthMs) {
    double[] kernel = kernel(widthMs);
    double[] losses = new double[responses.bins()];
    double[] smooth = new double[neurons];
    for (int condition = 0; condition < responses.conditions(); condition++) {
      double[][] table = responses.condition(condition).toMatrix();
      for (int row = 0; row < losses.length; row++) {
        Arrays.fill(smooth, 0);
        for (int shift = 1 - kernel.length; shift < kernel.length; shift++) {
          Vectors.addScaled(smooth, table[reflected(row + shift, losses.length)], kernel[Math.abs(shift)]);
        }
        for (int neuron = 0; neuron < neurons && variance > 0; neuron++) {
          double lost = table[row][neuron] - smooth[neuron];
          losses[row] += lost * lost / variance;
        }
      }
    }
    return losses;
  }

  /** A Gaussian from its centre on; its sum over both sides is 1. */
  private double[] kernel(double widthMs) {
    List<Double> values = new ArrayList<>();
    double sum = -1;
    for (double at = 0; at <= 4 * widthMs; at += rowMs) {
      values.add(StrictMath.exp(-at * at / widthMs / widthMs / 2));
      sum += 2 * values.getLast();
    }
    double total = sum;
    return values.stream().mapToDouble(value -> value / total).toArray();
  }

  /** The row at this place, if the responses go back from their beginning and their end. */
  private static int reflected(int row, int rows) {
    int place = Math.floorMod(row, 2 * rows);
    return Math.min(place, 2 * rows - 1 - place);
  }

  /** Names the time of a sharp response that no event tells the network. */
  Optional<String> withoutEvent(List<Event> events, Session session) {
    double[] losses = losses(SHARP_MS);
    double all = Arrays.stream(losses).sum();
    int rows = (int) Math.max(1, Math.rint(PERIOD_MS / rowMs));
    int sharpest = 0;
    double most = 0;
    for (int first = 0; first + rows <= losses.length; first++) {
      double part = Arrays.stream(losses, first, first + rows).sum();
      if (part > most) {
        most = part;
        sharpest = first;
      }
    }
    double timeMs = (sharpest + rows / 2.0) * rowMs;
    boolean concentrated = all > MOST_LOSS && most > all * Math.max(LEAST_PART, 2.0 * rows / losses.length);
    boolean told = events.stream().flatMapToDouble(event -> Arrays.stream(event.timesMs()))
        .anyMatch(event -> timeMs > event - PERIOD_MS && timeMs < event + 2 * PERIOD_MS);
    return concentrated && !told
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "many neurons respond sharply at %.2f s, but the table of trials has no event near it; with a column for it, such as"
                    + " the onset of a movement, the network would be told when it happens",
                timeMs / 1000 + session.timing().startS()))
        : Optional.empty();
  }
}
