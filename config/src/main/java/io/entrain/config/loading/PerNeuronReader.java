package io.entrain.config.loading;

import static io.entrain.config.loading.DistributionReader.POPULATIONS;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.NeuronValues;
import io.entrain.config.Parameter;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.expression.ValueException;
import io.entrain.config.expression.ValueText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads parameters that can have one value per neuron. */
final class PerNeuronReader {
  /** Evaluates the single numbers of a parameter, and checks their dimension. */
  @FunctionalInterface
  interface Numbers {
    double of(ConfigValue value) throws ValueException;
  }

  private final Evaluator evaluator;
  private final Path directory;

  PerNeuronReader(Evaluator evaluator, Path directory) {
    this.evaluator = evaluator;
    this.directory = directory;
  }

  /** Reads the parameter {@code key} for a network of {@code neurons} neurons. If it is invalid, records the problem and returns NaN. */
  Shown<NeuronValues> read(String key, int neurons) {
    try {
      return read(key, ParameterCatalog.require(key).kind(), evaluator.provenance().value(key), neurons);
    } catch (ValueException e) {
      evaluator.report(key, e);
      return new Shown<>(new NeuronValues.Uniform(Double.NaN), List.of());
    }
  }

  private Shown<NeuronValues> read(String key, ParameterKind kind, ConfigValue value, int neurons) throws ValueException {
    if (value instanceof ConfigObject || value instanceof ConfigList) {
      return shown(key, kind, several(value, neurons, number -> evaluator.number(key, kind, number)));
    }
    String text = ValueText.of(value);
    return DatasetReference.isMeantBy(text) ? dataset(key, text, 1) : shown(key, kind, new NeuronValues.Uniform(evaluator.number(key)));
  }

  /** Reads a list, or a block with a distribution or with the value of each population. */
  NeuronValues several(ConfigValue value, int neurons, Numbers numbers) throws ValueException {
    if (!(value instanceof ConfigObject object)) {
      return listed((ConfigList) value, neurons, numbers);
    }
    DistributionReader reader = new DistributionReader(evaluator, numbers);
    return POPULATIONS.stream().anyMatch(object::containsKey) ? reader.byPopulation(object) : reader.read(object);
  }

  private Shown<NeuronValues> shown(String key, ParameterKind kind, NeuronValues values) {
    Parameter parameter = new Parameter(key, PerNeuronText.of(values), kind.unit(), evaluator.provenance().origin(key));
    return new Shown<>(values, List.of(parameter));
  }

  private NeuronValues listed(ConfigList list, int neurons, Numbers evaluated) throws ValueException {
    if (!evaluator.valid("Ncells")) {
      throw ValueException.consequence();
    }
    if (list.size() != neurons) {
      throw new ValueException("a list must have Ncells = " + neurons + " values, but has " + list.size());
    }
    List<Double> numbers = new ArrayList<>();
    for (ConfigValue value : list) {
      numbers.add(evaluated.of(value));
    }
    return new NeuronValues.Listed(numbers);
  }

  /** Reads a reference to a dataset, whose values are to be multiplied by {@code unitFactor}. */
  Shown<NeuronValues> dataset(String key, String text, double unitFactor) throws ValueException {
    DatasetReference reference = reference(text);
    DataFile file = DataFile.of(directory, reference.file().toString());
    return new Shown<>(
        new NeuronValues.Dataset(file.path(), reference.dataset(), unitFactor),
        List.of(
            new Parameter(key, file.shown() + ":" + reference.dataset(), "", evaluator.provenance().origin(key)),
            new Parameter(key + ".source", file.fingerprint(), "", Parameter.DERIVED)));
  }

  private static DatasetReference reference(String text) throws ValueException {
    try {
      return DatasetReference.parse(text);
    } catch (ConfigException _) {
      throw new ValueException("must name a file and a dataset, as in file.h5:/name");
    } catch (InvalidPathException e) {
      throw new ValueException("is not a path: " + e.getReason());
    }
  }
}
