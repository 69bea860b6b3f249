package io.entrain.config.loading;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.entrain.config.NeuronValues;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.util.List;

/**
 * Reads a block of values for all neurons: a distribution from which they are drawn, such as {@code { distribution = normal, mean = 150 ms,
 * sd = 20 ms }}, or one value for each population.
 */
final class DistributionReader {
  private static final String NAME = "distribution";
  private static final List<String> NORMAL = List.of(NAME, "mean", "sd", "min", "max");
  private static final List<String> UNIFORM = List.of(NAME, "min", "max");
  static final List<String> POPULATIONS = List.of("excitatory", "inhibitory");
  private static final double MAX_DISTANCE_SD = 3;
  private static final double MIN_WIDTH_SD = 0.01;

  private final Evaluator evaluator;
  private final PerNeuronReader.Numbers numbers;

  DistributionReader(Evaluator evaluator, PerNeuronReader.Numbers numbers) {
    this.evaluator = evaluator;
    this.numbers = numbers;
  }

  NeuronValues read(ConfigObject object) throws ValueException {
    ConfigValue name = object.get(NAME);
    String distribution = name == null ? "" : ValueText.of(name);
    return switch (distribution) {
      case "normal" -> normal(object);
      case "uniform" -> uniform(object);
      default -> throw new ValueException("distribution must be one of normal, uniform");
    };
  }

  /** Reads a value for each population, such as {@code { excitatory = 1, inhibitory = 0.8 }}. */
  NeuronValues byPopulation(ConfigObject object) throws ValueException {
    requireKeys(object, POPULATIONS);
    double excitatory = required(object, POPULATIONS.getFirst());
    double inhibitory = required(object, POPULATIONS.getLast());
    return excitatory == inhibitory
        ? new NeuronValues.Uniform(excitatory)
        : new NeuronValues.ByPopulation(excitatory, inhibitory, (int) evaluator.number("Ne"));
  }

  private NeuronValues normal(ConfigObject object) throws ValueException {
    requireKeys(object, NORMAL);
    double mean = required(object, "mean");
    double sd = required(object, "sd");
    double min = object.containsKey("min") ? required(object, "min") : Double.NEGATIVE_INFINITY;
    double max = object.containsKey("max") ? required(object, "max") : Double.POSITIVE_INFINITY;
    if (sd < 0) {
      throw new ValueException("sd must not be negative");
    }
    requireReachable(mean, sd, min, max);
    return new NeuronValues.Normal(mean, sd, min, max);
  }

  /**
   * Rejects bounds that a normal distribution hardly ever falls between. Values outside the bounds are drawn again, so drawing would take
   * too long.
   */
  private static void requireReachable(double mean, double sd, double min, double max) throws ValueException {
    if (min > max || (min == max && sd > 0)) {
      throw new ValueException("min must be less than max");
    }
    if (Math.abs(Math.clamp(mean, min, max) - mean) > MAX_DISTANCE_SD * sd) {
      throw new ValueException("the range from min to max must begin or end within 3 sd of the mean");
    }
    if (sd > 0 && max - min < MIN_WIDTH_SD * sd) {
      throw new ValueException("the range from min to max must be at least a hundredth of sd wide");
    }
  }

  private NeuronValues uniform(ConfigObject object) throws ValueException {
    requireKeys(object, UNIFORM);
    double min = required(object, "min");
    double max = required(object, "max");
    if (min > max) {
      throw new ValueException("min must not be larger than max");
    }
    return new NeuronValues.UniformRange(min, max);
  }

  private static void requireKeys(ConfigObject object, List<String> known) throws ValueException {
    for (String name : object.keySet()) {
      if (!known.contains(name)) {
        throw new ValueException("'" + name + "' is not allowed here; allowed are " + String.join(", ", known));
      }
    }
  }

  private double required(ConfigObject object, String name) throws ValueException {
    if (!object.containsKey(name)) {
      throw new ValueException(name + " is missing");
    }
    try {
      return numbers.of(object.get(name));
    } catch (ValueException e) {
      throw e.isConsequence() ? e : new ValueException(name + ": " + e.getMessage());
    }
  }
}
