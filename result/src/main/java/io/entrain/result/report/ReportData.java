package io.entrain.result.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Ablation;
import io.entrain.comparison.ComparedRates;
import io.entrain.comparison.FoldScore;
import io.entrain.comparison.StimulationScore;
import io.entrain.config.Parameter;
import io.entrain.config.PopulationConfig;
import io.entrain.config.expression.ValueText;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Lazy;
import io.entrain.files.IoFailures;
import io.entrain.files.Json;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.signals.SignalScore;
import io.entrain.input.TaskInputs;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.Recipe;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.result.table.FoldTables;
import io.entrain.training.ShardTimesFile;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.SavedCheckpoint;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.UnitNames;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.ResultFiles;
import io.entrain.training.readout.OutputExamples;
import io.entrain.training.readout.OutputsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the page shows of data directories, as JSON. What is missing in a directory is missing in the result. Its size is limited
 * for a directory of any size. Thread-safe.
 */
public final class ReportData {
  private static final String CHANGES = "comparison-changes.csv";
  private static final int MOST_CHANGES = 3000;
  private static final int MAX_PERTURBATIONS = 200;
  private static final String EVENTS = "events.jsonl";

  /** Files whose changes the page follows. Those that change with every loop are missing here. */
  private static final Pattern SHOWN =
      Pattern.compile(
          "entrain\\.conf|test\\.h5|outputs\\.h5|task\\.json|run\\.json|fit\\.json|ckpt.*\\.json|cross-validation.*\\.(csv|json)|"
              + Pattern.quote(ResultFiles.HELD_OUT_TRIALS) + "|.+" + Pattern.quote(FoldTables.EFFECTS_SUFFIX) + "|"
              + Pattern.quote(ComparedRates.FILE) + "|"
              + Pattern.quote(StoredResults.COMPARISON) + "|" + Pattern.quote(ResultInputs.COMPARISON_FILE) + "|"
              + Pattern.quote(ShardTimesFile.NAME) + "|" + PerturbationResultsFile.FOLDER + ".+(\\.json|"
              + Pattern.quote(PerturbationResultsFile.VERDICTS_SUFFIX) + ")|(" + ResultFiles.SCANS + "|" + ResultFiles.SCREENS
              + ").[^.].*\\.h5");

  private final String program;
  private final ShownEvents events = new ShownEvents();
  private @Nullable TestFile lastTest;

  /** {@code program}: name and version of this program. */
  public ReportData(String program) {
    this.program = program;
  }

  /** What the page shows of the last test that was read. The file is large, and seldom changes while a network is trained. */
  private record TestFile(Path path, List<FileTime> changed, ObjectNode section) {}

  /** Whether the page must be read anew if this file changes. {@code file}: its path within the data directory. */
  static boolean shows(String file) {
    return SHOWN.matcher(file).matches();
  }

  /**
   * The data of the page of a network, as JSON.
   *
   * @throws io.entrain.config.ConfigException if the directory has no valid {@code entrain.conf}
   */
  public String text(Path directory) {
    return json(directory).toString();
  }

  /** What the page shows of any directory: its name, and the events of its runs on a cluster. */
  public ObjectNode withoutNetwork(Path directory) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", name(directory));
    json.put("program", program);
    if (Files.exists(directory.resolve(EVENTS))) {
      json.set("events", events.of(directory.resolve(EVENTS)));
    }
    return json;
  }

  static String name(Path directory) {
    return directory.toAbsolutePath().normalize().getFileName().toString();
  }

  /**
   * What the page shows of a cross-validation, which may still be running. Its responses are those of the first complete fit.
   *
   * @param fits the names of the directories of all fits
   * @param scores those of the complete fits
   */
  public ObjectNode study(Path directory, List<String> fits, List<FoldScore> scores) {
    ObjectNode json = withoutNetwork(directory);
    new StudySection(directory, scores).addTo(json, fits);
    scores.stream().findFirst().flatMap(score -> NeuronAttributes.imaging(score.directory())).ifPresent(text -> json.put("imaging", text));
    List<Path> summaries = scores.stream().map(score -> score.directory().resolve(ProvenanceFile.FIT_SUMMARY)).toList();
    Ablation.mean(summaries).ifPresent(mean -> json.set("ablation", Json.of(mean)));
    Optional<SignalScore> signals = SignalScore.mean(summaries);
    if (signals.isPresent()) {
      json.set("signals", Json.of(signals.get()));
      Path first = scores.getFirst().directory();
      addSingleTrials(json, first, StoredResults.in(first));
      return json;
    }
    addStimulationScores(json, scores.stream().map(FoldScore::directory).toList());
    scores.stream().map(FoldScore::directory)
        .filter(fit -> StoredResults.in(fit).test().filter(test -> test.state() == StoredResult.State.CURRENT).isPresent()).findFirst()
        .ifPresent(fit -> {
          ObjectNode shown = json.putObject("test").setAll(test(fit));
          JsonNode endMs = shown.at("/traces/to_ms");
          shown.retain("responses", "recorded", "tasks", "scored_tasks").put("fit", fit.getFileName().toString()).putObject("traces")
              .set("to_ms", endMs);
        });
    return json;
  }

  ObjectNode json(Path directory) {
    StoredNetwork network = StoredNetwork.in(directory);
    LoadedConfig loaded = network.directory().loaded();
    ObjectNode json = withoutNetwork(directory);
    PopulationConfig population = loaded.experiment().population();
    json.put("neurons", RecordedUnits.of(loaded.experiment()).allNeurons());
    json.put("hidden", RecordedUnits.of(loaded.experiment()).hiddenCount());
    json.put("in_study", Files.exists(directory.toAbsolutePath().normalize().resolveSibling(FoldTables.SCORES)));
    NeuronAttributes.imaging(directory).ifPresent(clause -> json.put("imaging", clause));
    json.put("feed_forward", population.feedForward());
    json.put("digest", loaded.experiment().digest());
    json.set("parameters", parameters(loaded.parameters()));
    CurveSection.of(directory).ifPresent(curve -> json.set("curve", curve));
    List<SavedCheckpoint> saved = new CheckpointStore(directory, loaded.experiment().digest()).saved();
    if (!saved.isEmpty()) {
      json.set("checkpoints", checkpoints(saved));
    }
    Recipe.of(network, saved.isEmpty() ? 0 : saved.getFirst().checkpoint().loop()).forEach(json.putArray("recipe")::add);
    ProvenanceFile.stored(directory).ifPresent(provenance -> json.set("provenance", provenance(provenance)));
    if (Files.exists(directory.resolve(ShardTimesFile.NAME))) {
      json.set("times", table(AttributeCsv.read(directory.resolve(ShardTimesFile.NAME))));
    }
    addResults(json, network, StoredResults.withoutPaths(directory, loaded.experiment().digest()));
    return json;
  }

  private void addResults(ObjectNode json, StoredNetwork network, StoredResults results) {
    Path directory = network.path();
    results.outputs().filter(result -> admit(result, json)).flatMap(_ -> OutputsFile.examples(directory))
        .ifPresent(examples -> json.set("readout", readout(examples)));
    boolean ofTask = TaskInputs.areInputsOf(network.config());
    if (ofTask) {
      json.set("task", VerdictsSection.document(directory.resolve(ExperimentFiles.TASK)));
    } else if (FitMethod.of(network.config()).learnsMeanResponses()) {
      addMeanResponses(json, directory, results);
    } else {
      addSingleTrials(json, directory, results);
    }
    Optional<StoredResult> fit = results.fit();
    fit.filter(result -> admit(result, json)).ifPresent(_ -> json.set("fit", VerdictsSection.fit(directory)));
    Supplier<UnitNames> units = new Lazy<>(() -> UnitNames.in(directory));
    results.verdicts().stream().limit(MAX_PERTURBATIONS).filter(result -> admit(result, json))
        .forEach(
            result -> json.withArrayProperty("perturbations")
                .add(VerdictsSection.perturbation(directory.resolve(result.file()), units.get())));
    List<String> names = new ArrayList<>(json.path("perturbations").valueStream().map(each -> each.path("title").asText()).toList());
    results.scansAndScreens().stream().limit(MAX_PERTURBATIONS).filter(result -> admit(result, json))
        .map(result -> BatchFolder.Summary.read(directory.resolve(result.file()))).forEach(summary -> {
          json.withArrayProperty("scans_and_screens").add(summary.document());
          names.addAll(summary.titles());
        });
    if (ofTask) {
      TaskMethods.of(network, names).ifPresent(text -> json.put("methods", text));
    } else if (fit.filter(result -> result.state() == StoredResult.State.CURRENT).isPresent()) {
      MethodsParagraph.of(List.of(network), names).ifPresent(text -> json.put("methods", text));
    }
  }

  /** {@link Json#of} turns only the NaN of double precision into null. */
  private static ObjectNode readout(OutputExamples examples) {
    ObjectNode json = Json.of(examples);
    json.findValues("wanted").stream().flatMap(JsonNode::valueStream).map(ArrayNode.class::cast).forEach(
        row -> IntStream.range(0, row.size()).filter(channel -> Double.isNaN(row.get(channel).asDouble())).forEach(row::setNull));
    return json;
  }

  /** Tests and comparisons are left out, because they are about means over trials. */
  private static void addSingleTrials(ObjectNode json, Path directory, StoredResults results) {
    ObjectNode section = json.putObject("single_trials").put("fit", name(directory));
    RecordedTrials.in(directory.resolve(ExperimentFiles.RATES)).ifPresent(own -> section.set("recorded", OverviewSection.recorded(own)));
    results.heldOutTrials().filter(result -> result.state() != StoredResult.State.STALE)
        .ifPresent(_ -> section.set("held_out", HeldOutSection.of(directory)));
  }

  private void addMeanResponses(ObjectNode json, Path directory, StoredResults results) {
    results.test().filter(result -> admit(result, json)).ifPresent(_ -> json.set("test", test(directory)));
    results.comparison().filter(result -> admit(result, json)).ifPresent(result -> {
      json.set("comparison", table(AttributeCsv.read(directory.resolve(result.file()))));
      for (String name : List.of("areas", "sessions", "variability")) {
        Path file = directory.resolve("comparison-" + name + ".csv");
        if (Files.exists(file)) {
          json.set(name, table(AttributeCsv.read(file)));
        }
      }
      if (Files.exists(directory.resolve(StimulationScore.FILE)) && Files.exists(directory.resolve(CHANGES))) {
        json.set("stimulations", table(AttributeCsv.read(directory.resolve(StimulationScore.FILE))));
        addStimulationScores(json, List.of(directory));
        json.set("changes", table(thinned(AttributeCsv.read(directory.resolve(CHANGES)))));
      }
    });
  }

  private static void addStimulationScores(ObjectNode json, List<Path> fits) {
    StimulationScore.read(fits).forEach(score -> json.withArrayProperty("stimulation_scores").add(Json.of(score)));
  }

  /** Returns whether the page may show a result. Unless the result is current, this adds its message to the page. */
  static boolean admit(StoredResult result, ObjectNode json) {
    if (result.state() != StoredResult.State.CURRENT) {
      json.withArrayProperty("not_current").add(Json.of(result));
    }
    return result.state() != StoredResult.State.STALE;
  }

  private synchronized ObjectNode test(Path directory) {
    Path file = directory.resolve(TestResultsFile.NAME);
    try {
      Path compared = directory.resolve(ResultInputs.COMPARISON_FILE);
      List<FileTime> changed =
          List.of(Files.getLastModifiedTime(file), Files.getLastModifiedTime(Files.exists(compared) ? compared : file));
      TestFile known = lastTest;
      if (known == null || !known.path.equals(file) || !known.changed.equals(changed)) {
        known = new TestFile(
            file, changed, new TestSection(TestResultsFile.read(file)).json(directory));
        lastTest = known;
      }
      return known.section;
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  static ObjectNode read(Path file) {
    try {
      return new ObjectMapper().readValue(file.toFile(), ObjectNode.class);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Without the seed, which the parameters have as a text: JavaScript would round the number. */
  private static ObjectNode provenance(Provenance provenance) {
    return Json.of(provenance).retain("program", "recording", "held_out_fold", "swept_from", "selection");
  }

  private static ArrayNode parameters(List<Parameter> parameters) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (Parameter parameter : parameters) {
      array.addObject()
          .put("key", parameter.key())
          .put("value", ValueText.withUnit(parameter.value(), parameter.unit()))
          .put("origin", parameter.origin());
    }
    return array;
  }

  /** Newest first. */
  private static ArrayNode checkpoints(List<SavedCheckpoint> saved) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (SavedCheckpoint checkpoint : saved) {
      array.addObject()
          .put("loop", checkpoint.checkpoint().loop())
          .put("time", checkpoint.saved().truncatedTo(ChronoUnit.SECONDS).toString())
          .put("bytes", checkpoint.bytes())
          .put("correlation", Series.unrounded(checkpoint.checkpoint().correlations().mean()))
          .put("best", checkpoint.best());
    }
    return array;
  }

  /** Some of the rows, evenly spread, if there are many. */
  private static AttributeTable thinned(AttributeTable table) {
    return table.select(Vectors.evenlySpaced(table.rows(), MOST_CHANGES));
  }

  static ObjectNode table(AttributeTable table) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    for (String column : table.columns()) {
      ArrayNode cells = json.putArray(column);
      for (int row = 0; row < table.rows(); row++) {
        cells.add(table.text(column, row));
      }
    }
    return json;
  }
}
