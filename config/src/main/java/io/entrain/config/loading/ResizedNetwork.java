package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import io.entrain.config.DatasetReference;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.catalog.ParameterKind;
import io.entrain.config.catalog.ParameterSpec;
import io.entrain.config.expression.ValueText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Changes the settings of an experiment to those of a network with another number of neurons, in which each neuron has as many inputs as in
 * the original.
 */
final class ResizedNetwork {
  private static final Set<String> NUMBERS_OF_INPUTS = Set.of("K", "L", "Lexc", "Linh");
  private static final Set<ParameterKind> PER_NEURON =
      Set.of(ParameterKind.TIME_PER_NEURON, ParameterKind.RATE_PER_NEURON, ParameterKind.NUMBER_PER_NEURON);

  private final LoadedConfig original;
  private final Config written;
  private final Path directory;
  private final int neurons;
  private final Function<DatasetReference, double[]> datasets;

  /**
   * @param written settings of the original
   * @param directory absolute path of its data directory
   * @param datasets reads a dataset with one value for each neuron of the original
   */
  ResizedNetwork(
      LoadedConfig original, Config written, Path directory, int neurons, Function<DatasetReference, double[]> datasets) {
    this.original = original;
    this.written = written;
    this.directory = directory;
    this.neurons = neurons;
    this.datasets = datasets;
  }

  Config settings() {
    ExperimentConfig experiment = original.experiment();
    Map<String, Object> changes = new HashMap<>();
    original.parameters().stream()
        .filter(parameter -> NUMBERS_OF_INPUTS.contains(parameter.key()))
        .forEach(parameter -> changes.put(parameter.key(), Double.valueOf(parameter.value())));
    original.parameters().stream()
        .filter(parameter -> parameter.key().equals("PCompute")) // whose default depends on the number of neurons
        .forEach(parameter -> changes.put(parameter.key(), parameter.value()));
    changes.put("Ncells", neurons);
    changes.put("Ne", Math.round((double) experiment.population().excitatory() * neurons / experiment.population().neurons()));
    changes.put("u0_ncells", Math.min(experiment.samples().initialPass(), neurons));
    changes.put("example_neurons", Math.min(experiment.samples().examples(), neurons));
    for (Map.Entry<String, ConfigValue> setting : written.entrySet()) {
      ParameterSpec spec = ParameterCatalog.get(setting.getKey());
      if (spec == null ? setting.getKey().startsWith(CellParameters.KEY + ".") : PER_NEURON.contains(spec.kind())) {
        List<Object> values = valuesOfNeurons(setting.getValue());
        if (!values.isEmpty()) {
          changes.put(setting.getKey(), selected(values));
        }
      }
    }
    return ConfigFactory.parseMap(changes, "resized network").withFallback(written);
  }

  /** The value of each neuron; an empty list if they are not given one by one. */
  private List<Object> valuesOfNeurons(ConfigValue value) {
    if (value instanceof ConfigList list) {
      return new ArrayList<>(list.unwrapped());
    }
    String text = ValueText.of(value);
    if (!DatasetReference.isMeantBy(text)) {
      return List.of();
    }
    DatasetReference reference = DatasetReference.parse(text);
    Path file = directory.resolve(reference.file()).normalize();
    return Arrays.stream(datasets.apply(new DatasetReference(file, reference.dataset()))).<Object>mapToObj(Double::valueOf).toList();
  }

  /** Values at equal distances, so that excitatory neurons keep theirs. */
  private List<Object> selected(List<Object> values) {
    List<Object> selected = new ArrayList<>();
    for (long neuron = 0; neuron < neurons; neuron++) {
      selected.add(values.get((int) (neuron * values.size() / neurons)));
    }
    return selected;
  }
}
