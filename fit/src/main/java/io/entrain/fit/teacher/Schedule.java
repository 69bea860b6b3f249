package io.entrain.fit.teacher;

/**
 * The learning rate, which rises at first and then falls as a cosine. With a known floor of the loss, the way along the cosine is shorter
 * while the loss is near it, and longer while it is far from it.
 */
final class Schedule {
  private static final int WARM_UP_BATCHES = 50;

  /** Between these losses, a training takes its usual number of batches. More would only teach it the noise of its trials. */
  private static final double MIN_USUAL_LOSS = 0.025;
  private static final double MAX_USUAL_LOSS = 0.1;
  private static final double MAX_SPEED = 3;
  private static final double MIN_SPEED = 1.0 / 3;

  /** A training is not lengthened beyond this number of batches times the steps of a trial. */
  private static final double MAX_BATCH_STEPS = 1.5e6;

  private static final double LOSS_GAIN = 0.02;

  private final TeacherDesign design;
  private final double minSpeed;
  private final double maxSpeed;
  private double recentLoss = 1;
  private double position;
  private int batches;

  /** {@code adaptive}: whether a loss near 0 can be reached. {@code steps}: those of the longest trial. */
  Schedule(TeacherDesign design, boolean adaptive, int steps) {
    this.design = design;
    minSpeed = adaptive ? Math.clamp((double) design.batches() * steps / MAX_BATCH_STEPS, MIN_SPEED, 1) : 1;
    maxSpeed = adaptive ? MAX_SPEED : 1;
  }

  boolean hasEnded() {
    return position >= design.batches();
  }

  /** The progress, from 0 to the usual number of batches. */
  int position() {
    return (int) Math.min(position, design.batches());
  }

  double learningRate() {
    double rising = Math.min(1, (batches + 1.0) / WARM_UP_BATCHES);
    return design.learningRate() * rising * (1 + StrictMath.cos(Math.PI * position / design.batches())) / 2;
  }

  /** Goes on after a batch with this loss. */
  void advance(double loss) {
    recentLoss += LOSS_GAIN * ((loss < 1 ? loss : 1) - recentLoss);
    double usualLoss = Math.clamp(recentLoss, MIN_USUAL_LOSS, MAX_USUAL_LOSS);
    position += Math.clamp(usualLoss / Math.max(recentLoss, Double.MIN_NORMAL), minSpeed, maxSpeed);
    batches++;
  }
}
