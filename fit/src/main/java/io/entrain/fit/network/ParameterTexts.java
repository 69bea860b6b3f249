package io.entrain.fit.network;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.Optional;

/** Writes values for generated parameter files, and tries such files. */
public final class ParameterTexts {
  private ParameterTexts() {}

  /** The experiment of a parameter file with these settings; empty if they break a rule. */
  public static Optional<ExperimentConfig> parse(String parameters, GivenSettings given, Path directory) {
    try {
      return Optional.of(ConfigLoader.parse("seed = 1\n" + parameters + String.join("\n", given.lines()), directory).experiment());
    } catch (ConfigException _) {
      return Optional.empty(); // if the settings are the cause, the problem is reported when the file is read
    }
  }

  public static String ms(double value) {
    return BigDecimal.valueOf(value).setScale(6, RoundingMode.HALF_EVEN).stripTrailingZeros().toPlainString() + " ms";
  }

  public static String rounded(double value, int digits) {
    return new BigDecimal(value).round(new MathContext(digits)).toPlainString();
  }
}
