package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.network.EdgeList;
import io.entrain.recordings.synapse.EdgeFile;
import io.entrain.request.InitSources;
import io.entrain.request.NeuronList;
import io.entrain.request.OptionGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of an initialisation: where the targets and the wiring come from. Begin with {@link #generated}, {@link #currents} or {@link
 * #rates}; the other methods change these options and return them.
 */
public final class InitOptions {
  private final InitSources sources = new InitSources();
  private @Nullable EdgeList plasticSynapses;
  private @Nullable EdgeList staticSynapses;

  private InitOptions(List<String> targets, List<String> rates) {
    sources.targets = targets;
    sources.rates = rates;
  }

  /** The plugin {@code targets} generates the targets: by default, sinusoids. */
  public static InitOptions generated() {
    return new InitOptions(List.of(), List.of());
  }

  /** Recorded synaptic currents are the targets. One file for each task, or one file whose datasets have the task as first axis. */
  public static InitOptions currents(Path... files) {
    return new InitOptions(names(files), List.of());
  }

  /** Recorded firing rates (Hz) become the target currents with which the cells have them. Files as for {@link #currents}. */
  public static InitOptions rates(Path... files) {
    return new InitOptions(List.of(), names(files));
  }

  /** Number of tasks, if the targets are generated; 1 by default. */
  public InitOptions tasks(int number) {
    sources.tasks = number == 0 ? null : number;
    return this;
  }

  /** Name of the dataset in the files; needed if they contain several tables. */
  public InitOptions dataset(String name) {
    sources.dataset = name;
    return this;
  }

  /** Learns only the trials outside of this fold of a converted recording, counted from 1. */
  public InitOptions fold(int number) {
    ConfigException.requireAtLeast(1, "fold", number);
    sources.fold = number;
    return this;
  }

  /** Uses only some rows of the files: {@code first} to {@code last}, counted from 0, both included. */
  public InitOptions rows(int first, int last) {
    sources.rows = first + ":" + last;
    return this;
  }

  /** Names a dataset with the column in the files for each neuron, counted from 0; -1: the neuron is not trained. */
  public InitOptions neuronMap(Path file, String name) {
    sources.neuronMap = file + (name.startsWith("/") ? ":" : ":/") + name;
    return this;
  }

  /**
   * Places the recorded neurons inside a larger balanced network: matches them to excitatory neurons by rate, and calibrates the targets.
   */
  public InitOptions embed() {
    sources.embed = true;
    return this;
  }

  /** Does not subtract the constant external input from currents that are computed from rates. */
  public InitOptions keepExternalInput() {
    sources.keepExternalInput = true;
    return this;
  }

  /** Recorded rates (Hz) of the {@code LX} feed-forward neurons: a file for each task, or one for all. */
  public InitOptions feedForwardRates(Path... recorded) {
    sources.feedforwardRates = Stream.of(recorded).map(Path::toString).toList();
    return this;
  }

  /**
   * Lists the plastic synapses, which are otherwise drawn. The list is saved in the data directory.
   *
   * @param from presynaptic neuron of each synapse, from 0
   * @param to postsynaptic neuron of each synapse
   * @param weightsMs weight of each synapse, ms; none: weights begin with the values of the parameters
   */
  public InitOptions wiring(int[] from, int[] to, double... weightsMs) {
    plasticSynapses = edges("wiring", from, to, weightsMs);
    return this;
  }

  /** Lists the static synapses, as {@link #wiring} does the plastic ones. */
  public InitOptions staticWiring(int[] from, int[] to, double... weightsMs) {
    staticSynapses = edges("static wiring", from, to, weightsMs);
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
    sources.excitatory = condition;
    return this;
  }

  /** Draws only the plastic synapses that a condition permits, such as {@code from.area == "TH" && to.area == "ALM"}. */
  public InitOptions connect(String condition) {
    sources.connect = condition;
    return this;
  }

  /** Learns only these tasks of the files, in this order, counted from 0. */
  public InitOptions selectTasks(int... indices) {
    sources.itasks = NeuronList.text(indices);
    return this;
  }

  /** Options that do not apply to this kind of targets are ignored. Synapses are saved, so that the directory can record their source. */
  InitSources sources(Path directory) {
    InitSources applied = OptionGroup.copy(sources);
    if (sources.targetFiles().isEmpty()) {
      applied.dataset = null;
      applied.neuronMap = null;
      applied.rows = sources.feedforwardRates.isEmpty() ? null : sources.rows;
    }
    applied.keepExternalInput &= !sources.rates.isEmpty();
    applied.wiring = plasticSynapses == null ? null : EdgeFile.save(plasticSynapses, directory);
    applied.staticWiring = staticSynapses == null ? null : EdgeFile.save(staticSynapses, directory);
    return applied;
  }

  private static List<String> names(Path... files) {
    if (files.length == 0) {
      throw new ConfigException("targets: name at least one file");
    }
    return Stream.of(files).map(Path::toString).toList();
  }

  /** Such as {@code rates from left.h5, right.h5}. */
  @Override
  public String toString() {
    String files = sources.targetFiles().stream().map(Path::toString).collect(Collectors.joining(", "));
    return files.isEmpty() ? "generated" : (sources.rates.isEmpty() ? "currents" : "rates") + " from " + files;
  }
}
