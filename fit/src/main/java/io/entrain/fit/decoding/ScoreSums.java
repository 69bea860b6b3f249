package io.entrain.fit.decoding;

import io.entrain.engine.linalg.Vectors;
import io.entrain.training.readout.HeldOutScore;
import java.util.List;

/**
 * Computes a score from sums over trials, so that any trial can be taken out again. The score of classes is the mean over them of the
 * share of their trials that is right. That of numbers is the R² of all channels together.
 */
record ScoreSums(boolean ofClasses, int channels) {
  /** The sums of numbers begin with their weight, their squared errors and their squares. */
  private static final int FIRST_CHANNEL = 3;

  /** Wanted outputs count as constant if their variation is a smaller fraction of their squares. */
  private static final double MIN_VARIATION = 1e-13;

  /** A score, and its value without each of the trials. */
  record Jackknife(double value, double[] withoutTrial) {
    /** The mean of those that are known. */
    static Jackknife mean(List<Jackknife> scores) {
      List<Jackknife> known = scores.stream().filter(score -> !Double.isNaN(score.value)).toList();
      return known.isEmpty()
          ? scores.getFirst()
          : new Jackknife(
              Vectors.mean(known, Jackknife::value), Vectors.meanRow(known.stream().map(Jackknife::withoutTrial).toArray(double[][]::new)));
    }

    HeldOutScore score(double chance) {
      int trials = withoutTrial.length;
      return new HeldOutScore(
          value, Double.isNaN(value) ? Double.NaN : Math.sqrt(Vectors.scatter(withoutTrial) * (trials - 1) / trials), chance);
    }
  }

  int size() {
    return ofClasses ? 2 * channels : FIRST_CHANNEL + channels;
  }

  /** Adds the outputs of one time. */
  void add(double[] sums, float[] outputs, float[] wanted, double weight) {
    if (ofClasses) {
      int right = DecodedVariable.largest(wanted);
      sums[2 * right] += weight;
      sums[2 * right + 1] += DecodedVariable.largest(outputs) == right ? weight : 0;
      return;
    }
    sums[0] += weight;
    for (int channel = 0; channel < channels; channel++) {
      double value = wanted[channel];
      sums[1] += weight * (outputs[channel] - value) * (outputs[channel] - value);
      sums[2] += weight * value * value;
      sums[FIRST_CHANNEL + channel] += weight * value;
    }
  }

  /** The score is NaN unless it can do without any one trial, since it would have no error. */
  Jackknife jackknife(List<double[]> ofTrials) {
    double[] total = new double[size()];
    ofTrials.forEach(own -> Vectors.addScaled(total, own, 1));
    double[] withoutTrial = ofTrials.stream().mapToDouble(own -> score(Vectors.difference(total, own))).toArray();
    return new Jackknife(Vectors.defined(withoutTrial).length < ofTrials.size() ? Double.NaN : score(total), withoutTrial);
  }

  private double score(double[] sums) {
    if (ofClasses) {
      double[] shares = Vectors.defined(Vectors.of(channels, c -> sums[2 * c] > 0 ? sums[2 * c + 1] / sums[2 * c] : Double.NaN));
      return shares.length < 2 ? Double.NaN : Vectors.mean(shares);
    }
    double variation = sums[2];
    for (int channel = FIRST_CHANNEL; channel < sums.length; channel++) {
      variation -= sums[channel] * sums[channel] / sums[0];
    }
    return variation > MIN_VARIATION * sums[2] ? 1 - sums[1] / variation : Double.NaN;
  }
}
