package io.entrain.training.readout;

/**
 * How well a decoder does in recorded trials to which it was not fitted: the accuracy of a decision, or the R² of continuous outputs.
 *
 * @param error the standard error of the score
 * @param chance the score of a decoder that ignores the spikes
 */
public record HeldOutScore(double score, double error, double chance) {
  private static final double MIN_ERRORS = 2;

  public boolean isAboveChance() {
    return score - chance > MIN_ERRORS * error;
  }
}
