package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.experiment.ExperimentGenerator;
import io.entrain.experiment.NeuronChoice;
import io.entrain.initialisation.WiringOptions;
import io.entrain.network.EdgeList;
import io.entrain.recording.FeedForwardSource;
import io.entrain.recording.TableFile;
import io.entrain.recording.TargetSource;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Options of an initialisation: where the targets and the wiring come from. Begin with {@link #generated}, {@link #currents} or {@link
 * #rates}; the other methods change these options and return them.
 *
 * <p>For users of the Java API. It only fills in {@link io.entrain.initialisation.InitOptions}, which commands use too.
 */
public final class InitOptions {
  private enum Kind {
    GENERATED,
    CURRENTS,
    RATES
  }

  private final Kind kind;
  private final List<Path> files;
  private int tasks;
  private Optional<String> dataset = Optional.empty();
  private Optional<TargetSource.Rows> rows = Optional.empty();
  private Optional<DatasetReference> neuronMap = Optional.empty();
  private boolean subtractExternalInput = true;
  private List<TableFile> feedForwardRates = List.of();
  private Optional<EdgeList> plasticSynapses = Optional.empty();
  private Optional<EdgeList> staticSynapses = Optional.empty();
  private Optional<String> excitatoryNeurons = Optional.empty();
  private Optional<String> permittedSynapses = Optional.empty();

  private InitOptions(Kind kind, Path... files) {
    this.kind = kind;
    this.files = List.of(files);
    if (kind != Kind.GENERATED && files.length == 0) {
      throw new ConfigException("targets: name at least one file");
    }
  }

  /** The plugin {@code targets} generates the targets: by default, sinusoids. */
  public static InitOptions generated() {
    return new InitOptions(Kind.GENERATED);
  }

  /** Recorded synaptic currents are the targets. One file for each task, or one file whose datasets have the task as first axis. */
  public static InitOptions currents(Path... files) {
    return new InitOptions(Kind.CURRENTS, files);
  }

  /** Recorded firing rates (Hz) are converted to target currents by Ricciardi's formula. Files as for {@link #currents}. */
  public static InitOptions rates(Path... files) {
    return new InitOptions(Kind.RATES, files);
  }

  /** Number of tasks, if the targets are generated; 1 by default. */
  public InitOptions tasks(int number) {
    tasks = number;
    return this;
  }

  /** Name of the dataset in the files; needed if they contain several tables. */
  public InitOptions dataset(String name) {
    dataset = Optional.of(name);
    return this;
  }

  /** Uses only some rows of the files: {@code first} to {@code last}, counted from 0, both included. */
  public InitOptions rows(int first, int last) {
    rows = Optional.of(new TargetSource.Rows(first, last));
    return this;
  }

  /** Names a dataset with the column in the files for each neuron, counted from 0; -1: the neuron is not trained. */
  public InitOptions neuronMap(Path file, String name) {
    neuronMap = Optional.of(new DatasetReference(file, name));
    return this;
  }

  /** Does not subtract the constant external input from currents that are computed from rates. */
  public InitOptions keepExternalInput() {
    subtractExternalInput = false;
    return this;
  }

  /** Recorded rates (Hz) of the {@code LX} feed-forward neurons: a file for each task, or one for all. */
  public InitOptions feedForwardRates(Path... recorded) {
    feedForwardRates = Arrays.stream(recorded).map(file -> new TableFile(file, Optional.empty())).toList();
    return this;
  }

  /**
   * Lists the plastic synapses, which are otherwise drawn.
   *
   * @param from presynaptic neuron of each synapse, from 0
   * @param to postsynaptic neuron of each synapse
   * @param weightsMs weight of each synapse, ms; none: weights begin with the values of the parameters
   */
  public InitOptions wiring(int[] from, int[] to, double... weightsMs) {
    plasticSynapses = Optional.of(edges("wiring", from, to, weightsMs));
    return this;
  }

  /** Lists the static synapses, as {@link #wiring} does the plastic ones. */
  public InitOptions staticWiring(int[] from, int[] to, double... weightsMs) {
    staticSynapses = Optional.of(edges("static wiring", from, to, weightsMs));
    return this;
  }

  private static EdgeList edges(String name, int[] from, int[] to, double... weightsMs) {
    if (to.length != from.length || weightsMs.length != from.length && weightsMs.length > 0) {
      throw new ConfigException(
          "%s: %d presynaptic neurons, %d postsynaptic neurons and %d weights: must be equally many, or no weights".formatted(
              name, from.length, to.length, weightsMs.length));
    }
    return new EdgeList(name, from.clone(), to.clone(), weightsMs.length == 0 ? null : weightsMs.clone(), null);
  }

  /** The excitatory neurons, such as {@code type == "pyramidal"}, by the columns of {@code neurons.csv}; by default, the first ones. */
  public InitOptions excitatory(String condition) {
    excitatoryNeurons = Optional.of(condition);
    return this;
  }

  /** Draws only the plastic synapses that a condition permits, such as {@code from.area == "TH" && to.area == "ALM"}. */
  public InitOptions connect(String condition) {
    permittedSynapses = Optional.of(condition);
    return this;
  }

  io.entrain.initialisation.InitOptions resolve(int threads) {
    TargetSource.Activity activity =
        kind == Kind.RATES
            ? new TargetSource.Activity.Rates(new TargetSource.Sigma.Measured(), subtractExternalInput)
            : new TargetSource.Activity.Currents();
    return new io.entrain.initialisation.InitOptions(
        tasks,
        kind == Kind.GENERATED ? null : new TargetSource(activity, files, dataset, Optional.empty(), rows, neuronMap),
        feedForwardRates.isEmpty() ? null : new FeedForwardSource(feedForwardRates, Optional.empty(), rows),
        threads,
        ExperimentGenerator.LARGEST_STIMULUS,
        NeuronChoice.ALL,
        new WiringOptions(plasticSynapses, staticSynapses, excitatoryNeurons, permittedSynapses));
  }

  /** Such as {@code rates from left.h5, right.h5}. */
  @Override
  public String toString() {
    String names = files.stream().map(Path::toString).collect(Collectors.joining(", "));
    return kind.name().toLowerCase(Locale.ROOT) + (files.isEmpty() ? "" : " from " + names);
  }
}
