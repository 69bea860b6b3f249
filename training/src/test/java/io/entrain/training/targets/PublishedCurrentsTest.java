package io.entrain.training.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.input.RicciardiTransfer;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Compares currents that are converted from recorded rates with those that Kim et al. (2023) have published for 1824 neurons of the motor
 * cortex. Their files are not part of this repository: {@code -Dentrain.alm} names the folder, and {@code examples/alm/entrain.conf} says
 * where to get them.
 */
@EnabledIfSystemProperty(named = "entrain.alm", matches = ".+", disabledReason = "-Dentrain.alm must name the folder with the files")
class PublishedCurrentsTest {
  private static final int ROWS = 101;
  private static final int NEURONS = 1824;
  private static final int LICK_LEFT = 0;
  private static final int LICK_RIGHT = 1;

  private static RecordedTables read(String name) {
    Path folder = Path.of(System.getProperty("entrain.alm"));
    TargetSource source =
        TargetSources.of(new Activity.Currents(), folder.resolve(name + "_lickleft.jld"), folder.resolve(name + "_lickright.jld"));
    return RecordedTableReader.read(source, ROWS, NEURONS);
  }

  private static RicciardiTransfer withSigma(double sigma) {
    return new RicciardiTransfer(sigma, 10, 1, 0);
  }

  /** The sigma with which a rate needs this current, by bisection. The more noise, the less current is needed. */
  private static double sigmaFor(double rateHz, double current) {
    double low = 0.2;
    double high = 0.4;
    while (high - low > 1e-13) {
      double middle = (low + high) / 2;
      if (withSigma(middle).meanInput(rateHz) > current) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The authors used another sigma for each neuron, and did not publish it. One value of one condition determines it. */
  @Test
  void shouldReproduceTheCurrentsOfOneConditionWithTheSigmaOfTheOther() {
    RecordedTables rates = read("movingrate_Pyr1Hz");
    RecordedTables currents = read("utarg1Hz");
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      double sigma = sigmaFor(rates.value(LICK_LEFT, 0, neuron), currents.value(LICK_LEFT, 0, neuron));
      assertThat(sigma).isCloseTo(0.309, within(0.003));
      for (int row = 0; row < ROWS; row++) {
        assertThat(withSigma(sigma).meanInput(rates.value(LICK_RIGHT, row, neuron))).as("neuron %s, row %s", neuron, row)
            .isCloseTo(currents.value(LICK_RIGHT, row, neuron), within(2e-8));
      }
    }
  }
}
