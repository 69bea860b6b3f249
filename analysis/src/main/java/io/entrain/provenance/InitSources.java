package io.entrain.provenance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.DatasetReference;
import io.entrain.files.Json;
import io.entrain.files.PortablePaths;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the targets, the inputs and the wiring of a network come from, besides its parameters. The components have the names and the
 * values of the options of {@code entrain init}; those that are not given are null, empty or false.
 *
 * @param targets files with synaptic currents; an element may name several, separated by commas
 * @param rates files with firing rates, likewise
 * @param feedforwardRates files with the rates of the feed-forward neurons, likewise; each may end with a dataset, as in {@code a.h5:/name}
 * @param fold fold of a converted recording that is held out, from 1
 * @param stimulusLimit size of the largest stimulus that is stored, GB
 * @param itasks the tasks of the files that are learned, in order, from 1 and separated by commas
 * @param embed whether the recorded neurons are placed inside a larger balanced network
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record InitSources(
    List<String> targets,
    List<String> rates,
    List<String> feedforwardRates,
    @Nullable String dataset,
    @Nullable String timeAxis,
    @Nullable String rows,
    @Nullable String neuronMap,
    @Nullable Integer fold,
    @Nullable String trainOnly,
    @Nullable String holdOutNeurons,
    @Nullable String sigma,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean keepExternalInput,
    @Nullable Integer tasks,
    @Nullable Integer stimulusLimit,
    @Nullable Path wiring,
    @Nullable Path staticWiring,
    @Nullable String excitatory,
    @Nullable String connect,
    @Nullable String itasks,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean embed) {
  /** The plugins that the parameters name generate everything. */
  public static final InitSources GENERATED = generated(null);

  public static final int DEFAULT_STIMULUS_LIMIT_GB = 1;

  private static final Pattern FOLD_DATASET = Pattern.compile("/?fold([1-9]\\d{0,8})/rates");

  /** A list that is missing in JSON is empty. */
  public InitSources {
    targets = targets == null ? List.of() : List.copyOf(targets);
    rates = rates == null ? List.of() : List.copyOf(rates);
    feedforwardRates = feedforwardRates == null ? List.of() : List.copyOf(feedforwardRates);
  }

  /** The plugins generate this number of tasks; null: one. */
  public static InitSources generated(@Nullable Integer tasks) {
    return new InitSources(
        List.of(), List.of(), List.of(), null, null, null, null, null, null, null, null, false, tasks, null, null, null, null, null, null,
        false);
  }

  /** Firing rates from a file, and nothing else but perhaps a held-out fold and a condition on the excitatory neurons. */
  public static InitSources ofRates(Path file, @Nullable Integer fold, @Nullable String excitatory) {
    return new InitSources(
        List.of(), List.of(file.toString()), List.of(), null, null, null, null, fold, null, null, null, false, null, null, null, null,
        excitatory, null, null, false);
  }

  /**
   * Inverse of {@link #toLines}.
   *
   * @throws IllegalArgumentException if a line is not one of these options with a valid value
   */
  public static InitSources ofLines(List<String> lines) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    for (String line : lines) {
      String[] parts = line.split("=", 2);
      json.withArrayProperty(parts[0].strip().replaceFirst("^--", "").replace('-', '_')).add(parts.length == 2 ? parts[1] : "true");
    }
    return Json.read(json, InitSources.class);
  }

  /** The options as a command line has them, such as {@code --fold=1}. */
  public List<String> toLines() {
    return Recipe.options(Json.of(this));
  }

  /** The files with the targets, in order. */
  public List<Path> targetFiles() {
    return split(targets.isEmpty() ? rates : targets, Path.of("")).stream().map(Path::of).toList();
  }

  /** The fold that a converted recording holds out with these options, from 1; 0: none. Empty if another dataset is learned. */
  public OptionalInt heldOutFold() {
    if (dataset == null || dataset.matches("/?rates")) {
      return OptionalInt.of(fold == null ? 0 : fold);
    }
    Matcher name = FOLD_DATASET.matcher(dataset);
    return name.matches() ? OptionalInt.of(Integer.parseInt(name.group(1))) : OptionalInt.empty();
  }

  /** Splits lists of files at commas, except for the name of a file that exists. Relative names begin at {@code base}. */
  public static List<String> split(List<String> names, Path base) {
    return names.stream()
        .flatMap(
            text -> !text.contains(",") || Files.exists(base.resolve(file(text)))
                ? Stream.of(text)
                : Arrays.stream(text.split(",")).filter(name -> !name.isBlank()))
        .toList();
  }

  /** The file of a name that may end with a dataset. The colon in {@code C:/data/rates.h5} belongs to the file. */
  private static String file(String name) {
    int colon = name.lastIndexOf(":/");
    return colon > 1 && !new File(name).exists() ? name.substring(0, colon) : name;
  }

  /** The same sources with each file replaced. {@code change} receives the files resolved against {@code base}. */
  public InitSources withFiles(Path base, UnaryOperator<Path> change) {
    UnaryOperator<String> rename = name -> PortablePaths.text(change.apply(base.resolve(file(name)))) + name.substring(file(name).length());
    UnaryOperator<List<String>> renameAll = names -> split(names, base).stream().map(rename).toList();
    return new InitSources(
        renameAll.apply(targets), renameAll.apply(rates), renameAll.apply(feedforwardRates), dataset, timeAxis, rows,
        neuronMap == null ? null : rename.apply(neuronMap), fold, trainOnly, holdOutNeurons,
        sigma != null && DatasetReference.isMeantBy(sigma) ? rename.apply(sigma) : sigma, keepExternalInput, tasks, stimulusLimit,
        wiring == null ? null : change.apply(base.resolve(wiring)), staticWiring == null ? null : change.apply(base.resolve(staticWiring)),
        excitatory, connect, itasks, embed);
  }

  boolean allFilesExist() {
    return files().stream().allMatch(Files::exists);
  }

  /** All files that the sources name. */
  public List<Path> files() {
    List<Path> files = new ArrayList<>();
    InitSources _ = withFiles(Path.of(""), file -> {
      files.add(file);
      return file;
    });
    return files;
  }
}
