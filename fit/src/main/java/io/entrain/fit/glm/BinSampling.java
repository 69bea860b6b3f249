package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.Lags;
import io.entrain.training.experiment.SignalCode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where in each bin a regression reads its features. A filter lets the rate change within a bin, so the expected count is a sum over parts
 * of the bin. Without a filter, only its centre is read.
 *
 * <p>With one rate for each bin, a filter would overshoot between the centres of the bins, where the network has to follow it.
 *
 * @param samples the number of times in a bin at which the features are read
 * @param parts the number of rates in a bin, each of which follows from the mean features of its samples
 */
record BinSampling(Timing timing, int samples, int parts) {
  /** Bins have fewer parts if the predictors of all trials would be more numbers than this, each of which takes 24 bytes. */
  private static final long MAX_PREDICTORS = 15_000_000;

  /** As many samples as the finest filter needs, and a single part. */
  static BinSampling whole(SignalCode code) {
    Timing timing = code.layout().timing();
    int samples = code.features().stream().flatMap(each -> each.filter().stream()).mapToInt(Lags::spacing)
        .map(spacing -> (int) Math.ceil(timing.binWidthS() / (spacing * SignalLayout.STEP_S) - 1e-6)).max().orElse(1);
    return new BinSampling(timing, samples, 1);
  }

  /** As many samples as the finest filter needs, and as many parts as these trials can afford. */
  static BinSampling divided(SignalCode code, List<SignalTrial> trials) {
    BinSampling whole = whole(code);
    SignalTrial any = trials.getFirst();
    long ofOnePart = trials.size()
        * Arrays.stream(whole.encode(code, any, any.task())).flatMapToDouble(Arrays::stream).filter(value -> value != 0).count();
    int parts = IntStream.rangeClosed(1, whole.samples).filter(each -> whole.samples % each == 0 && each * ofOnePart <= MAX_PREDICTORS)
        .max().orElse(1);
    return new BinSampling(whole.timing, whole.samples, parts);
  }

  /** The features in each part of each bin of a trial. */
  double[][] encode(SignalCode code, SignalTrial trial, int condition) {
    double[] timesS = Vectors.of(timing.rows() * samples, sample -> (sample + 0.5) * timing.binWidthS() / samples);
    return means(code.encode(trial.signals().values(), condition, timesS), samples / parts);
  }

  /** The features in each part of each bin of some trials. */
  double[][] encode(SignalCode code, List<SignalTrial> trials) {
    return trials.stream().flatMap(trial -> Arrays.stream(encode(code, trial, trial.task()))).toArray(double[][]::new);
  }

  /** The mean of each bin, from a row for each of its parts. */
  double[][] inBins(double[][] ofParts) {
    return means(ofParts, parts);
  }

  /** The sum of each bin, from a tile with a row for each of its parts. */
  static double[] sums(double[] tile, int parts) {
    double[] sums = new double[tile.length / parts];
    for (int row = 0; row < tile.length / TILE; row++) {
      int first = row / parts * TILE;
      for (int column = 0; column < TILE; column++) {
        sums[first + column] += tile[row * TILE + column];
      }
    }
    return sums;
  }

  private static double[][] means(double[][] rows, int count) {
    return count == 1
        ? rows
        : IntStream.range(0, rows.length / count).mapToObj(i -> Vectors.meanRow(Arrays.copyOfRange(rows, i * count, (i + 1) * count)))
            .toArray(double[][]::new);
  }
}
