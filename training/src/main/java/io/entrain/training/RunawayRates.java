package io.entrain.training;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds out whether firing rates grow without a gain. Learning may raise the rates, but then the correlation rises with them. Compares
 * means over several loops of each task, because single loops of small networks differ by chance. Not thread-safe.
 */
final class RunawayRates {
  private static final int LOOPS = 5;
  /** Rates run away if they are this much higher than when the correlation was highest, and it is lower by this factor. */
  private static final double RATE_FACTOR = 1.3;
  private static final double CORRELATION_FACTOR = 0.8;
  /** Networks with lower rates are still balanced. */
  private static final double LEAST_HZ = 8;

  private final Deque<LoopSummary> recent = new ArrayDeque<>();
  private double bestScore;
  private double bestRateHz;
  private int bestLoop;
  private boolean reported;

  /** Returns a warning after the loop in which it becomes certain. */
  Optional<String> after(LoopSummary loop, String remedy) {
    if (!loop.measured() || reported) {
      return Optional.empty();
    }
    recent.add(loop);
    if (recent.size() <= LOOPS * loop.correlations().tasks()) {
      return Optional.empty();
    }
    recent.remove();
    double score = recent.stream().mapToDouble(LoopSummary::score).average().orElseThrow();
    double rate = recent.stream().mapToDouble(LoopSummary::rateHz).average().orElseThrow();
    if (score > bestScore) {
      bestScore = score;
      bestRateHz = rate;
      bestLoop = loop.loop();
    }
    reported = bestLoop > 0 && rate > LEAST_HZ && rate > RATE_FACTOR * bestRateHz && score < CORRELATION_FACTOR * bestScore;
    return reported
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "loop %d: firing rates run away: %.1f Hz on average over the neurons, after %.1f Hz up to loop %d, when the correlation was"
                    + " highest; %s",
                loop.loop(), rate, bestRateHz, bestLoop, remedy))
        : Optional.empty();
  }
}
