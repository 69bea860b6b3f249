package io.entrain.input;

import io.entrain.config.ConfigException;
import java.util.function.Supplier;
import org.hipparchus.analysis.solvers.AllowedSolution;
import org.hipparchus.analysis.solvers.BracketingNthOrderBrentSolver;

/**
 * Ricciardi's stationary firing rate of a leaky integrate-and-fire neuron as a function of its mean input, and its inverse, which converts
 * recorded rates to target currents.
 *
 * <pre>
 * tau dV/dt = mu - V + noise,  variance of the free voltage sigma^2/2,  spike at V = VT, reset to Vr, refractory for refrac
 * x- = (mu - VT)/sigma,  x+ = (mu - Vr)/sigma
 * 1/rate = refrac + tau sqrt(pi) int_{-x+}^{-x-} exp(y^2) (1 + erf y) dy
 * </pre>
 *
 * <p>The integral is evaluated by two rational approximations, {@link #f} (relative error below 2e-5) and {@link #g} (below 2e-4), with the
 * coefficients of TrainSpikingNet.jl at 3bd69d7, which ignores the refractory period. All transcendental functions are {@link StrictMath}:
 * targets are the same on every machine.
 *
 * <p>Immutable; safe for several threads. Inputs (mu, sigma, VT, Vr) are in the unit of the threshold.
 *
 * <p>Without static synapses, and unless {@code learning} is {@code original}, the threshold is higher by 0.5826 sigma sqrt(h), where h =
 * dt / tau, because the simulation misses crossings between steps (Broadie et al. 1997). If h exceeds 0.02, sigma is divided by sqrt(1 -
 * h/2), and for voltage noise multiplied by 1 - h.
 */
public final class RicciardiTransfer implements TransferFunction {
  /** Highest permitted rate, Hz. No neuron fires faster, and far above this rate the inverse is inaccurate. */
  public static final double HIGHEST_RATE_HZ = 1e6;

  private static final double[] F = {
    -0.22757881388024176, 0.77373949685442023, -0.32056016125642045, 0.32171431660633076, -0.62718906618071668,
    0.93524391761244940, -1.0616084849547165, 0.64290613877355551, -0.14805913578876898
  };
  private static final double[] A = {
    3.5441754117462949, -7.0529131065835378, -56.532378057580381, 279.56761105465944, -520.37554849441472,
    456.58245777026514, -155.73340457809226
  };
  private static final double[] B = {
    -4.1357968834226053, -7.2984226138266743, 98.656602235468327, -334.20436223415163, 601.08633903294185,
    -599.58577549598340, 277.18420330693891, -16.445022798669722
  };

  /** - zeta(1/2) / sqrt(2 pi) */
  private static final double BARRIER_SHIFT = 0.5826;

  /** - zeta(1/2) / sqrt(2) */
  private static final double SYNAPTIC_SHIFT = 1.0326;

  private static final double NEGLECTED_LEAK = 0.02;
  private static final double TOLERANCE = 1e-12;
  private static final int ORDER = 5;
  private static final int MAX_EVALUATIONS = 500;
  private static final int MAX_DOUBLINGS = 60;
  private static final int MAX_SECANT_STEPS = 8;
  private static final double LAST_SECANT_STEP = 1e-5;

  /** The change of the logarithm of a low rate if the input changes by sigma. */
  private static final double TYPICAL_SLOPE = 3;

  private final double sigma;
  private final double logLeakRate;
  private final double leakRateHz;
  private final double threshold;
  private final double reset;
  private final double refractorySeconds;
  private final Parameters parameters;

  /** The arguments of the constructor. */
  public record Parameters(double sigma, double tauMs, double threshold, double reset, double refractoryMs) {
    public RicciardiTransfer toTransfer() {
      return new RicciardiTransfer(sigma, tauMs, threshold, reset, refractoryMs);
    }
  }

  /** Creates the transfer function of a neuron without refractory period, as in TrainSpikingNet.jl. */
  public RicciardiTransfer(double sigma, double tauMs, double threshold, double reset) {
    this(sigma, tauMs, threshold, reset, 0);
  }

  /**
   * @param sigma spread of the input, at least 0; 0: the noiseless neuron
   * @param tauMs membrane time constant, ms, above 0
   * @param threshold VT
   * @param reset Vr, at most VT
   * @param refractoryMs refractory period, ms, at least 0
   * @throws ConfigException if a value is not permitted
   */
  public RicciardiTransfer(double sigma, double tauMs, double threshold, double reset, double refractoryMs) {
    require(sigma >= 0 && Double.isFinite(sigma), () -> "sigma = " + sigma + ": must be a finite number, at least 0");
    require(tauMs > 0 && Double.isFinite(tauMs), () -> "tau_mem = " + tauMs + " ms: must be a finite number above 0");
    boolean finite = Double.isFinite(threshold) && Double.isFinite(reset);
    require(finite, () -> "thresh = " + threshold + ", vre = " + reset + ": must be finite numbers");
    require(threshold >= reset, () -> "thresh = " + threshold + ": must be at least vre = " + reset);
    require(
        refractoryMs >= 0 && Double.isFinite(refractoryMs), () -> "refrac = " + refractoryMs + " ms: must be a finite number, at least 0");
    this.sigma = sigma;
    this.leakRateHz = 1000 / tauMs;
    this.logLeakRate = StrictMath.log(leakRateHz);
    this.threshold = threshold;
    this.reset = reset;
    this.refractorySeconds = refractoryMs / 1000;
    this.parameters = new Parameters(sigma, tauMs, threshold, reset, refractoryMs);
  }

  public Parameters parameters() {
    return parameters;
  }

  /**
   * Returns sigma for a neuron whose balanced current has the decay time {@code tauBaleMs} and the standard deviation {@code currentSpread}
   * over time: the strength of white noise with the same effect on the membrane.
   */
  public static double sigmaOfCurrent(double currentSpread, double tauBaleMs) {
    return currentSpread / Math.sqrt(1.3 * tauBaleMs);
  }

  /**
   * Returns by how much the threshold seems higher if the potential is compared with it only once in a step. With white noise, the
   * potential can exceed the threshold between two steps and return unnoticed; without this correction, neurons fire some 15 % less than
   * predicted. Source: Broadie, Glasserman and Kou 1997, "A continuity correction for discrete barrier options".
   */
  public static double missedByStep(double sigma, double tauMs, double stepMs) {
    return BARRIER_SHIFT * sigma * Math.sqrt(stepMs / tauMs);
  }

  /**
   * Returns the factor by which Euler steps change sigma. Steps up to a fiftieth of {@code tauMs} change it by less than 2 %, which is
   * neglected.
   *
   * @param leaksAtOnce whether each step first adds noise to the potential and then lets it leak
   */
  public static double scaledBySteps(double tauMs, double stepMs, boolean leaksAtOnce) {
    double leak = stepMs / tauMs;
    return leak <= NEGLECTED_LEAK || leak >= 1 ? 1 : (leaksAtOnce ? 1 - leak : 1) / Math.sqrt(1 - leak / 2);
  }

  /**
   * Returns by how much threshold and reset seem higher if the noise comes through synapses, whose currents last {@code synapticMs}. Such
   * noise changes slowly, so the potential crosses the threshold less often than with white noise. Source: Brunel and Sergi 1998, "Firing
   * frequency of leaky integrate-and-fire neurons with synaptic current dynamics".
   */
  public static double raisedBySynapses(double sigma, double tauMs, double synapticMs) {
    return SYNAPTIC_SHIFT * sigma * Math.sqrt(synapticMs / tauMs);
  }

  /** Returns the firing rate, Hz, at mean input {@code mu}. Infinite where VT = Vr and there is no refractory period. */
  @Override
  public double rate(double mu) {
    double free = freeRate(mu);
    return refractorySeconds == 0 ? free : 1 / (refractorySeconds + 1 / free);
  }

  /** The rate of the same neuron without refractory period, Hz. */
  private double freeRate(double mu) {
    if (sigma == 0) {
      return mu <= threshold ? 0 : leakRateHz / StrictMath.log((mu - reset) / (mu - threshold));
    }
    return StrictMath.exp(logRate(mu));
  }

  /**
   * Returns the mean input at which the neuron fires at {@code rateHz}, to 1e-12. A rate of exactly 0 counts as {@link
   * #ZERO_RATE_FLOOR_HZ}; smaller positive rates are not changed.
   *
   * @throws ConfigException if the rate is negative, above {@link #HIGHEST_RATE_HZ} or NaN, if the refractory period does not permit it, or
   *     if no mean input gives it
   */
  @Override
  public double meanInput(double rateHz) {
    if (!(rateHz >= 0 && rateHz <= HIGHEST_RATE_HZ)) {
      throw new ConfigException("rate = " + rateHz + " Hz: must be a number from 0 to " + HIGHEST_RATE_HZ);
    }
    double whole = rateHz == 0 ? ZERO_RATE_FLOOR_HZ : rateHz;
    double active = 1 - whole * refractorySeconds;
    if (!(active > 0)) {
      throw new ConfigException("rate = " + rateHz + " Hz: must be below 1/refrac = " + 1 / refractorySeconds + " Hz");
    }
    double target = whole / active;
    if (sigma == 0) {
      return threshold + (threshold - reset) / StrictMath.expm1(leakRateHz / target);
    }
    double logTarget = StrictMath.log(target);
    return logRate(threshold) < logTarget ? solve(logTarget, sigma) : solve(logTarget, -sigma);
  }

  /**
   * As {@link #meanInput}, to about 1e-6. It is several times as fast if the result is near a guess, from which it takes secant steps.
   */
  @Override
  public double meanInputNear(double rateHz, double guess) {
    double logTarget = StrictMath.log(rateHz / (1 - rateHz * refractorySeconds));
    double input = guess;
    double error = logRate(input) - logTarget;
    double step = -error * sigma / TYPICAL_SLOPE;
    for (int i = 0; i < MAX_SECANT_STEPS && Math.abs(step) < sigma; i++) {
      input += step;
      double next = logRate(input) - logTarget;
      step *= next / (error - next);
      error = next;
      if (Math.abs(step) < LAST_SECANT_STEP) {
        return input + step;
      }
    }
    return meanInput(rateHz);
  }

  @Override
  public double unit() {
    return 1;
  }

  @Override
  public double rateAboveRest(double units) {
    return rate(units);
  }

  /** Solves {@code logRate(mu) = logTarget} on the side of the threshold to which {@code step} points. */
  private double solve(double logTarget, double step) {
    double near = threshold;
    double far = threshold + step;
    double width = step;
    for (int doubling = 0; !(step > 0 ? logRate(far) >= logTarget : logRate(far) <= logTarget); doubling++) {
      if (doubling >= MAX_DOUBLINGS) {
        throw new ConfigException("rate = " + StrictMath.exp(logTarget) + " Hz: no mean input gives this rate with " + this);
      }
      width *= 2;
      near = far;
      far += width;
    }
    var solver = new BracketingNthOrderBrentSolver(0, TOLERANCE, 0, ORDER);
    double low = Math.min(near, far);
    double high = Math.max(near, far);
    return solver.solve(MAX_EVALUATIONS, mu -> logRate(mu) - logTarget, low, high, AllowedSolution.ANY_SIDE);
  }

  /**
   * Logarithm of the rate (Hz) for sigma above 0. Written so that no exponential can overflow: below threshold, 1/rate grows as
   * exp(x-^2).
   */
  private double logRate(double mu) {
    double aboveReset = (mu - reset) / sigma;
    double aboveThreshold = (mu - threshold) / sigma;
    if (aboveThreshold > 0) {
      return logLeakRate - StrictMath.log(f(aboveReset) - f(aboveThreshold));
    }
    double square = aboveThreshold * aboveThreshold;
    double rest =
        aboveReset > 0
            ? StrictMath.exp(-square) * f(aboveReset)
            : -StrictMath.exp(aboveReset * aboveReset - square) * g(-aboveReset);
    return logLeakRate - square - StrictMath.log(g(-aboveThreshold) + rest);
  }

  /** Approximates {@code int_0^x sqrt(pi) exp(y^2) erfc(y) dy} for non-negative x. */
  public static double f(double x) {
    double z = x / (1 + x);
    return StrictMath.log(2 * x + 1) + z * polynomial(F, z);
  }

  /** Approximates {@code exp(-x^2) int_0^x sqrt(pi) exp(y^2) (1 + erf y) dy} for non-negative x. */
  public static double g(double x) {
    double z = x / (2 + x);
    return z * polynomial(A, z) / (1 + z * polynomial(B, z));
  }

  /** Returns {@code c[0] + c[1] z + c[2] z^2 + ...}. */
  private static double polynomial(double[] coefficients, double z) {
    double sum = 0;
    for (int power = coefficients.length - 1; power >= 0; power--) {
      sum = sum * z + coefficients[power];
    }
    return sum;
  }

  @Override
  public String toString() {
    return "sigma = " + sigma + ", tau_mem = " + 1000 / leakRateHz + " ms, thresh = " + threshold + ", vre = " + reset
        + ", refrac = " + 1000 * refractorySeconds + " ms";
  }

  private static void require(boolean condition, Supplier<String> message) {
    if (!condition) {
      throw new ConfigException(message.get());
    }
  }
}
