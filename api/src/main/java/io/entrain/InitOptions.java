package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.network.EdgeList;
import io.entrain.provenance.InitSources;
import io.entrain.session.format.EdgeFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Options of an initialisation: where the targets and the wiring come from. Begin with {@link #generated}, {@link #currents} or {@link
 * #rates}; the other methods change these options and return them.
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
  private @Nullable String dataset;
  private @Nullable String rows;
  private @Nullable String neuronMap;
  private @Nullable Integer fold;
  private boolean keepExternalInput;
  private boolean embedded;
  private List<Path> feedForwardRates = List.of();
  private @Nullable EdgeList plasticSynapses;
  private @Nullable EdgeList staticSynapses;
  private @Nullable String excitatoryNeurons;
  private @Nullable String permittedSynapses;
  private @Nullable String chosenTasks;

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
    dataset = name;
    return this;
  }

  /** Learns only the trials outside of this fold of a converted recording, counted from 1. */
  public InitOptions fold(int number) {
    ConfigException.requireAtLeast(1, "fold", number);
    fold = number;
    return this;
  }

  /** Uses only some rows of the files: {@code first} to {@code last}, counted from 0, both included. */
  public InitOptions rows(int first, int last) {
    rows = first + ":" + last;
    return this;
  }

  /** Names a dataset with the column in the files for each neuron, counted from 0; -1: the neuron is not trained. */
  public InitOptions neuronMap(Path file, String name) {
    neuronMap = file + (name.startsWith("/") ? ":" : ":/") + name;
    return this;
  }

  /**
   * Places the recorded neurons inside a larger balanced network: matches them to excitatory neurons by rate, and calibrates the targets.
   */
  public InitOptions embed() {
    embedded = true;
    return this;
  }

  /** Does not subtract the constant external input from currents that are computed from rates. */
  public InitOptions keepExternalInput() {
    keepExternalInput = true;
    return this;
  }

  /** Recorded rates (Hz) of the {@code LX} feed-forward neurons: a file for each task, or one for all. */
  public InitOptions feedForwardRates(Path... recorded) {
    feedForwardRates = List.of(recorded);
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
    excitatoryNeurons = condition;
    return this;
  }

  /** Draws only the plastic synapses that a condition permits, such as {@code from.area == "TH" && to.area == "ALM"}. */
  public InitOptions connect(String condition) {
    permittedSynapses = condition;
    return this;
  }

  /** Learns only these tasks of the files, in this order, counted from 0. */
  public InitOptions selectTasks(int... indices) {
    chosenTasks = Arrays.stream(indices).mapToObj(task -> String.valueOf(task + 1)).collect(Collectors.joining(","));
    return this;
  }

  /** Options that do not apply to this kind of targets are ignored. Synapses are saved, so that the directory can record their source. */
  InitSources sources(Path directory) {
    boolean recorded = kind != Kind.GENERATED;
    return new InitSources(
        names(kind == Kind.CURRENTS ? files : List.of()), names(kind == Kind.RATES ? files : List.of()), names(feedForwardRates),
        recorded ? dataset : null, null, recorded || !feedForwardRates.isEmpty() ? rows : null, recorded ? neuronMap : null, fold, null,
        null,
        null, keepExternalInput && kind == Kind.RATES, tasks == 0 ? null : tasks, null,
        plasticSynapses == null ? null : EdgeFile.save(plasticSynapses, directory),
        staticSynapses == null ? null : EdgeFile.save(staticSynapses, directory), excitatoryNeurons, permittedSynapses, chosenTasks,
        embedded);
  }

  private static List<String> names(List<Path> paths) {
    return paths.stream().map(Path::toString).toList();
  }

  /** Such as {@code rates from left.h5, right.h5}. */
  @Override
  public String toString() {
    String names = files.stream().map(Path::toString).collect(Collectors.joining(", "));
    return kind.name().toLowerCase(Locale.ROOT) + (files.isEmpty() ? "" : " from " + names);
  }
}
