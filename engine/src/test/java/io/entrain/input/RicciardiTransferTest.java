package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.entrain.config.ConfigException;
import java.util.Random;
import org.hipparchus.special.Erf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RicciardiTransferTest {
  private static RicciardiTransfer withSigma(double sigma) {
    return new RicciardiTransfer(sigma, 10, 1, 0);
  }

  @ParameterizedTest
  @ValueSource(doubles = {1e-300, 1e-5, 0.05, 0.1, 1, 5.5, 50, 100, 500, 9000})
  void shouldInvertTheRateForAnySpread(double rate) {
    for (double sigma : new double[] {0.01, 0.05, 0.3, 1, 4}) {
      RicciardiTransfer transfer = new RicciardiTransfer(sigma, 20, 0.9, -0.1);
      double mu = transfer.meanInput(rate);
      assertThat(transfer.rate(mu)).as("sigma %s", sigma).isCloseTo(rate, within(1e-9 * rate));
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 3, 40, 250})
  void shouldFindTheMeanInputToOnePartInATrillion(double rate) {
    RicciardiTransfer transfer = withSigma(0.3);
    double mu = transfer.meanInput(rate);
    assertThat(transfer.rate(mu - 1e-12)).isLessThanOrEqualTo(rate);
    assertThat(transfer.rate(mu + 1e-12)).isGreaterThanOrEqualTo(rate);
  }

  @Test
  void shouldRiseWithTheMeanInputThroughAllThreeBranches() {
    for (double sigma : new double[] {0.05, 0.15, 0.45, 1}) {
      RicciardiTransfer transfer = withSigma(sigma);
      double before = transfer.rate(-2);
      for (double mu = -2 + 1.0 / 64; mu <= 4; mu += 1.0 / 64) {
        double rate = transfer.rate(mu);
        assertThat(rate).as("mu %s, sigma %s", mu, sigma).isGreaterThanOrEqualTo(before);
        before = rate;
      }
    }
  }

  @Test
  void shouldJoinItsBranchesAtThresholdAndReset() {
    RicciardiTransfer transfer = withSigma(0.3);
    for (double joint : new double[] {0, 1}) {
      double rate = transfer.rate(joint);
      assertThat(transfer.rate(Math.nextUp(joint))).isCloseTo(rate, within(1e-12 * rate));
    }
  }

  /** Compares with the mean first passage time, integrated by Simpson's rule. */
  @ParameterizedTest
  @CsvSource({"0.5, 0.3", "0.9, 0.3", "1.2, 0.3", "1.5, 0.8", "0.2, 0.5"})
  void shouldApproximateTheFirstPassageIntegral(double mu, double sigma) {
    double integral = integrate((0 - mu) / sigma, (1 - mu) / sigma);
    assertThat(withSigma(sigma).rate(mu)).isCloseTo(100 / integral, within(3e-4 * 100 / integral));
  }

  @Test
  void shouldNotOverflowFarBelowThreshold() {
    assertThat(withSigma(0.01).rate(-5)).isZero();
    assertThat(withSigma(1e-4).rate(0.5)).isZero();
  }

  @Test
  void shouldUseTheClosedFormWithoutNoise() {
    RicciardiTransfer transfer = withSigma(0);
    assertThat(transfer.rate(1)).isZero();
    assertThat(transfer.rate(0.3)).isZero();
    assertThat(transfer.rate(2)).isCloseTo(100 / Math.log(2), within(1e-10));
    assertThat(transfer.meanInput(100)).isCloseTo(1 + 1 / Math.expm1(1), within(1e-14));
  }

  @Test
  void shouldRaiseOnlyExactZerosToTheFloor() {
    for (double sigma : new double[] {0, 0.3}) {
      RicciardiTransfer transfer = withSigma(sigma);
      assertThat(transfer.meanInput(0)).isEqualTo(transfer.meanInput(0.1));
    }
    assertThat(withSigma(0.3).meanInput(0.05)).isLessThan(withSigma(0.3).meanInput(0.1));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.3})
  void shouldAddTheRefractoryPeriodToEachInterval(double sigma) {
    RicciardiTransfer free = withSigma(sigma);
    RicciardiTransfer refractory = new RicciardiTransfer(sigma, 10, 1, 0, 5);
    assertThat(refractory.rate(1.5)).isCloseTo(1000 / (5 + 1000 / free.rate(1.5)), within(1e-9));
    assertThat(refractory.meanInput(refractory.rate(1.5))).isCloseTo(1.5, within(1e-9));
    assertThat(refractory.meanInput(0)).isCloseTo(refractory.meanInput(0.1), within(1e-12));
    assertThat(new RicciardiTransfer(0, 10, 1, 0, 5).rate(0.5)).isZero();
  }

  @Test
  void shouldRefuseRatesThatTheRefractoryPeriodDoesNotAllow() {
    assertThatThrownBy(() -> new RicciardiTransfer(0.3, 10, 1, 0, 5).meanInput(200))
        .isInstanceOf(ConfigException.class)
        .hasMessage("rate = 200.0 Hz: must be below 1/refrac = 200.0 Hz");
  }

  @ParameterizedTest
  @CsvSource({
    "-0.1, 10, 1, 0, sigma = -0.1",
    "NaN, 10, 1, 0, sigma = NaN",
    "0.3, 0, 1, 0, tau_mem = 0.0 ms",
    "0.3, 10, 1, 1.5, thresh = 1.0: must be at least vre = 1.5",
    "0.3, 10, Infinity, 0, thresh = Infinity",
  })
  void shouldRefuseImpossibleParameters(double sigma, double tau, double threshold, double reset, String message) {
    assertThatThrownBy(() -> new RicciardiTransfer(sigma, tau, threshold, reset))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1, Double.NaN, Double.POSITIVE_INFINITY, 2e6})
  void shouldRefuseImpossibleRates(double rate) {
    assertThatThrownBy(() -> withSigma(0.3).meanInput(rate))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("rate = " + rate + " Hz");
  }

  @Test
  void shouldSayThatNoInputGivesTheRateWhenThresholdEqualsReset() {
    assertThatThrownBy(() -> new RicciardiTransfer(0.3, 10, 1, 1).meanInput(5))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("no mean input gives this rate with sigma = 0.3");
  }

  private static double integrate(double from, double to) {
    int intervals = 200_000;
    double h = (to - from) / intervals;
    double sum = 0;
    for (int i = 0; i <= intervals; i++) {
      double y = from + i * h;
      double weight = i == 0 || i == intervals ? 1 : (i % 2 == 1 ? 4 : 2);
      sum += weight * Math.sqrt(Math.PI) * Math.exp(y * y) * Erf.erfc(-y);
    }
    return sum * h / 3;
  }

  /** Euler steps of 0.1 ms with white noise, as the engine makes them. */
  @Test
  void shouldPredictTheRateOfANeuronThatIsComparedWithTheThresholdInSteps() {
    double stepMs = 0.1;
    double tauMs = 10;
    double sigma = 0.65;
    Random random = new Random(5);
    double missed = RicciardiTransfer.missedByStep(sigma, tauMs, stepMs);
    for (double mu : new double[] {0.2, 0.8}) {
      int spikes = 0;
      double v = 0;
      int steps = 5_000_000;
      for (int step = 0; step < steps; step++) {
        v += stepMs / tauMs * (mu - v) + sigma * Math.sqrt(stepMs / tauMs) * random.nextGaussian();
        if (v > 1) {
          v = 0;
          spikes++;
          step++; // refractory for one step
        }
      }
      double simulatedHz = spikes / (steps * stepMs / 1000);
      assertThat(new RicciardiTransfer(sigma, tauMs, 1 + missed, 0, stepMs).rate(mu)).isCloseTo(simulatedHz, withinPercentage(4));
      assertThat(new RicciardiTransfer(sigma, tauMs, 1, 0, stepMs).rate(mu)).isGreaterThan(1.06 * simulatedHz);
    }
  }

  /** Simulates a neuron whose noise is an Ornstein-Uhlenbeck current with a time constant of 3 ms. White noise would give 14 Hz. */
  @Test
  void shouldPredictTheRateForNoiseThatComesThroughSynapses() {
    double sigma = 0.3;
    double mean = 0.8;
    double dtMs = 0.02;
    Random random = new Random(1);
    double current = 0;
    double potential = 0;
    int spikes = 0;
    int steps = 10_000_000;
    for (int step = 0; step < steps; step++) {
      current += (-current * dtMs + sigma * Math.sqrt(10 * dtMs) * random.nextGaussian()) / 3;
      potential += (mean + current - potential) * dtMs / 10;
      if (potential >= 1) {
        potential = 0;
        spikes++;
      }
    }
    double simulatedHz = spikes / (steps * dtMs / 1000);
    double raised = RicciardiTransfer.raisedBySynapses(sigma, 10, 3);
    assertThat(new RicciardiTransfer(sigma, 10, 1 + raised, raised).rate(mean)).isCloseTo(simulatedHz, withinPercentage(15));
    assertThat(withSigma(sigma).rate(mean)).isGreaterThan(1.5 * simulatedHz);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.5, 3, 40, 250})
  void shouldFindTheSameInputFromAnyGuess(double rate) {
    for (double sigma : new double[] {0, 0.05, 0.65}) {
      RicciardiTransfer transfer = new RicciardiTransfer(sigma, 10, 1, 0, 0.5);
      double exact = transfer.meanInput(rate);
      for (double error : new double[] {-5, -0.3, -0.01, 0, 0.1, 0.5, 30}) {
        assertThat(transfer.meanInputNear(rate, exact + error)).as("sigma %s, error %s", sigma, error).isCloseTo(exact, within(1e-6));
      }
    }
  }
}
