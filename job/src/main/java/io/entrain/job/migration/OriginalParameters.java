package io.entrain.job.migration;

import io.entrain.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The evaluated parameters of TrainSpikingNet.jl.
 *
 * @param file where they were read from
 */
record OriginalParameters(Path file, Map<String, OriginalValue> values) {
  /** Reads the parameters of a directory; empty if it has no evaluated ones. */
  static Optional<OriginalParameters> read(Path directory) {
    Path saved = directory.resolve(SavedParameters.FILE);
    Path exported = directory.resolve(ExportedParameters.FILE);
    if (Files.exists(exported)) {
      return Optional.of(new OriginalParameters(exported, ExportedParameters.read(exported)));
    }
    return Files.exists(saved) ? Optional.of(new OriginalParameters(saved, SavedParameters.read(saved))) : Optional.empty();
  }

  OriginalVersion version() {
    return OriginalVersion.of(values.keySet());
  }

  /** The number by which the stored P exceeds the covariance. */
  double covarianceScale() {
    return text("PPrecision").contains("Int") ? number("PScale") : 1;
  }

  OriginalValue require(String name) {
    OriginalValue value = values.get(name);
    if (value == null) {
      throw new ConfigException(file + ": " + name + ": is missing");
    }
    return value;
  }

  /** A text; empty if there is no such parameter. */
  String text(String name) {
    return values.containsKey(name) ? require(name).text() : "";
  }

  double number(String name) {
    if (require(name).numbers().length != 1) {
      throw new ConfigException(file + ": " + describe(name) + ": must be a number");
    }
    return require(name).numbers()[0];
  }

  /** The values of excitatory and of inhibitory neurons; empty if neurons of one population differ. */
  Optional<double[]> ofPopulations(String name) {
    double[] numbers = require(name).numbers();
    if (numbers.length != 1 && numbers.length != number("Ncells")) {
      throw new ConfigException(file + ": " + describe(name) + ": must be a number, or one for each neuron");
    }
    double excitatory = number("Ne");
    double[] both = {numbers[0], numbers[numbers.length - 1]};
    return IntStream.range(0, numbers.length).allMatch(neuron -> numbers[neuron] == both[neuron < excitatory ? 0 : 1])
        ? Optional.of(both)
        : Optional.empty();
  }

  /** Name and value, for messages. */
  String describe(String name) {
    return name + " = " + require(name).shown();
  }
}
