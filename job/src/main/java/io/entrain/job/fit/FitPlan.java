package io.entrain.job.fit;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.UnfinishedFit;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.files.Sha256;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The specification and the design of a fit, and the decisions, outcomes and warnings of the stages that it has completed. Each stage is
 * stored at once in the data directory, so that an interrupted fit continues as if it had not been interrupted. Not thread-safe.
 */
final class FitPlan {
  static final String FILE = UnfinishedFit.PLAN_FILE;

  /** The stages of a fit, in their order. */
  enum Stage {
    ESTIMATION, CALIBRATION, TRAINING, EVALUATION
  }

  /**
   * What a stage has done so far.
   *
   * @param decisions one entry, or one for each round
   */
  private record Progress(boolean complete, List<Map<String, Object>> decisions, List<Warning> warnings) {
    static final Progress NONE = new Progress(false, List.of(), List.of());
  }

  /**
   * The content of the file.
   *
   * @param recording checksum of the recording
   * @param parameterFile checksum of the parameter file that the fit has written; null if the user has written it
   * @param design null until the estimation is complete
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Content(
      FitSpec spec, String recording, @Nullable String parameterFile, Map<Stage, Progress> stages, @Nullable FitDesign design,
      DesignOverrides designOverrides, Set<CouplingOutcome> outcomes) {}

  private final Path directory;
  private final String recording;
  private final Map<Stage, Progress> stages = new EnumMap<>(Stage.class);
  private final DesignOverrides overrides;
  private final Set<CouplingOutcome> outcomes = EnumSet.noneOf(CouplingOutcome.class);
  private FitSpec spec;
  private @Nullable FitDesign design;
  private @Nullable String parameterFile;

  private FitPlan(Path directory, Content content) {
    this.directory = directory;
    spec = content.spec;
    recording = content.recording;
    parameterFile = content.parameterFile;
    stages.putAll(content.stages);
    design = content.design;
    overrides = content.designOverrides;
    outcomes.addAll(content.outcomes);
  }

  /** Stores the plan of a fit that begins anew. {@code recording}: its checksum. */
  static FitPlan begin(Path directory, FitSpec spec, DesignOverrides overrides, String recording) {
    FitPlan plan = new FitPlan(directory, new Content(spec, recording, null, Map.of(), null, overrides, Set.of()));
    plan.save();
    return plan;
  }

  /** Stores a plan for a trained network that has none, as after {@code init} and {@code train}. */
  static FitPlan adopt(Path directory, FitSpec spec, String recording) {
    FitPlan plan = new FitPlan(directory, new Content(spec, recording, null, Map.of(), null, DesignOverrides.NONE, Set.of()));
    plan.record(Stage.CALIBRATION, true, Map.of(), List.of());
    return plan;
  }

  /**
   * Reads the plan in a directory, if it has one.
   *
   * @throws DataFileException if the file is damaged
   */
  static Optional<FitPlan> read(Path directory) {
    return read(directory.resolve(FILE), Content.class).map(content -> new FitPlan(directory, content));
  }

  /** Reads a file with the options of fits, if it exists. */
  static <T> Optional<T> read(Path file, Class<T> type) {
    return StoredDesign.readPlan(file, json -> Optional.of(Json.read(json, type)));
  }

  FitSpec spec() {
    return spec;
  }

  DesignOverrides overrides() {
    return overrides;
  }

  /** The design; empty before the estimation, and if the fit has not made the network. */
  Optional<FitDesign> design() {
    return Optional.ofNullable(design);
  }

  /** Sets the design, which the next {@link #record} stores. */
  void setDesign(FitDesign decided) {
    design = decided;
  }

  /** Adds an outcome, which the next {@link #record} stores. */
  void addOutcome(CouplingOutcome outcome) {
    outcomes.add(outcome);
  }

  /** The checksum of the recording. */
  String recording() {
    return recording;
  }

  boolean isComplete(Stage stage) {
    return progress(stage).complete;
  }

  /** Whether the fit is complete, with this limit of loops, and its network was not trained since. */
  boolean hasResultFor(@Nullable Integer loops) {
    return isComplete(Stage.EVALUATION) && Objects.equals(loops, spec.loops) && DirectoryIdentity.of(directory).isTrained()
        && StoredResults.in(directory).fit().filter(result -> result.state() == StoredResult.State.CURRENT).isPresent();
  }

  /** The decisions of a stage, or of each of its rounds. */
  List<Map<String, Object>> decisions(Stage stage) {
    return progress(stage).decisions;
  }

  /** Whether the directory has the parameter file that this fit has written, and nobody has changed it. */
  boolean ownsParameterFile() {
    Path file = directory.resolve(ConfigLoader.FILE_NAME);
    return Files.isRegularFile(file) && Provenance.Recording.of(file).sha256().equals(parameterFile);
  }

  /** Whether the fit has written the parameter file, and has not found one of the user. */
  boolean hasChosenParameters() {
    return parameterFile != null;
  }

  /** Records the text of the parameter file before it is written, and returns it. */
  String withParameterFile(String text) {
    parameterFile = Sha256.fingerprint(text);
    save();
    return text;
  }

  /** Takes over the readout of other options. No stage has to be repeated for it. */
  void setReadoutOf(FitSpec other) {
    if (!spec.readoutFlags().equals(other.readoutFlags())) {
      spec = spec.withReadoutOf(other);
      save();
    }
  }

  /** Replaces the specification, and forgets what was done from this stage on. */
  void restart(Stage first, FitSpec other) {
    spec = other;
    stages.keySet().removeIf(stage -> stage.compareTo(first) >= 0);
    save();
  }

  /** Repeats the warnings that a stage has given so far. */
  void repeatWarnings(Stage stage, Reporter reporter) {
    progress(stage).warnings.forEach(reporter::warn);
  }

  /** Adds to what a stage has done. {@code decision}: empty if there is none. */
  void record(Stage stage, boolean complete, Map<String, Object> decision, List<Warning> warnings) {
    Progress before = progress(stage);
    Stream<Map<String, Object>> added = decision.isEmpty() ? Stream.empty() : Stream.of(new TreeMap<>(decision));
    stages.put(
        stage,
        new Progress(
            complete, Stream.concat(before.decisions.stream(), added).distinct().toList(),
            Stream.concat(before.warnings.stream(), warnings.stream()).distinct().toList()));
    save();
  }

  private Progress progress(Stage stage) {
    return stages.getOrDefault(stage, Progress.NONE);
  }

  private void save() {
    Content content = new Content(spec, recording, parameterFile, stages, design, overrides, outcomes);
    AtomicFile.writeText(directory.resolve(FILE), ChecksummedJson.render(Json.of(content)));
  }
}
