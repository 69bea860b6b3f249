package io.entrain.training.initialisation;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.expression.ValueText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the neurons fire in synchrony in the initial pass, as balanced networks do if inhibition comes late. The oscillation
 * then drowns the plastic currents, and the network cannot learn.
 */
public final class SynchronyCheck {
  static final String BEGINNING = "the neurons fire in synchrony";
  /** Networks with a synchrony up to 0.66 have learned, and those from 0.76 on have not. */
  private static final double MAX_SYNCHRONY = 0.7;
  private static final double MAX_WITH_REMEDY = 0.66;
  /** The values of {@code sig} that are tried as a remedy, in order. */
  public static final List<Double> NOISE_STRENGTHS = List.of(0.3, 0.65, 1.0);
  /** With a higher connection probability, neurons share their currents because they share their inputs. */
  private static final double MAX_PROBABILITY = 0.5;

  private SynchronyCheck() {}

  /** Whether a network has a synchrony with which it is known to learn. */
  public static boolean isSafe(double synchrony) {
    return synchrony <= MAX_WITH_REMEDY;
  }

  /**
   * Returns a warning with a remedy if the network is too synchronous.
   *
   * @param withNoise repeats the initial pass with noise of a strength, and returns its synchrony; null if that is not possible
   */
  static Optional<String> warning(ExperimentConfig config, double synchrony, @Nullable DoubleUnaryOperator withNoise) {
    int inputs = config.dynamics().synapses().k();
    if (inputs == 0 || inputs > MAX_PROBABILITY * config.population().excitatory() || !(synchrony > MAX_SYNCHRONY)) {
      return Optional.empty();
    }
    boolean delayed = config.time().delaySteps() > 1;
    String faster = delayed ? "a shorter synaptic_delay" : "faster inhibition (a smaller tau_bali or dt)";
    String remedy = withNoise == null
        ? "use more noise (such as sig = 0.65) or " + faster
        : NOISE_STRENGTHS.stream().filter(sig -> isSafe(withNoise.applyAsDouble(sig))).findFirst()
            .map(sig -> "set sig = " + ValueText.plain(sig) + ": with this noise, they fired asynchronously in another initial pass")
            .orElse("noise does not prevent this; use " + faster + ", or no static synapses (K = 0, L = 20, sig = 0.65)");
    return Optional.of(
        String.format(
            Locale.ROOT, "%s%s (they share %.0f %% of the variance of their currents), and such a network does not learn; %s", BEGINNING,
            delayed ? ", because synaptic_delay lets inhibition come late" : "", 100 * synchrony, remedy));
  }
}
