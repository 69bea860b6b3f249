package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.entrain.config.parsing.Problems;
import io.entrain.config.parsing.Provenance;

/**
 * Chooses {@code PCompute = rows} where it is faster than {@code fast}, unless the user has chosen. The choice changes the last bits of the
 * results, so it depends on parameters alone and never on the machine.
 */
final class CovarianceDefault {
  private static final String KEY = "PCompute";

  /** With fewer plastic inputs, reading all of P takes hardly longer than working with rows. */
  private static final int FEWEST_INPUTS = 64;

  /** In a longer time between two updates, too many inputs fire. */
  private static final double LONGEST_INTERVAL_MS = 20;

  /** Rows need twice the memory. Above this, memory counts for more than time. */
  private static final double MOST_BYTES = 2e9;

  private CovarianceDefault() {}

  /** {@code config}, which consists of the settings of the user and the defaults, with the default that suits it. */
  static Config choose(Config user, Config config) {
    boolean open = !user.hasPath(KEY) && !user.hasPath("plastic_wiring"); // how many inputs another wiring gives is not known here
    return open && rowsAreFaster(new Evaluator(config, new Problems()))
        ? config.withValue(KEY, ConfigValueFactory.fromAnyRef("rows", Provenance.DEFAULT))
        : config;
  }

  /** Invalid numbers are NaN, as is {@code tau_plas} if neurons differ in it; no comparison with them holds. */
  private static boolean rowsAreFaster(Evaluator parameters) {
    String precision = parameters.text("FloatPrecision");
    double inputs = parameters.number("Lexc") + parameters.number("Linh") + parameters.number("LX");
    double bytes = parameters.number("Ncells") * inputs * inputs * (precision.equals("float64") ? Double.BYTES : Float.BYTES);
    boolean tracesDecayAlike =
        parameters.number("tau_plas") > 0 && (parameters.number("LX") == 0 || parameters.text("feedforward_traces").equals("spikes"));
    return tracesDecayAlike && inputs >= FEWEST_INPUTS && bytes <= MOST_BYTES && parameters.number("learn_every") <= LONGEST_INTERVAL_MS
        && parameters.text("PPrecision").equals(precision) && parameters.number("weight_bound") == 0;
  }
}
