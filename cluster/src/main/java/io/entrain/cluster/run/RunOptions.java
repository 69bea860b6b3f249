package io.entrain.cluster.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.ConfigException;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of a run, as submitted. In JSON, they are one flat object, in which only {@code loops} or {@code job} is required.
 *
 * @param initTasks number of tasks for which the nodes initialise the data directory if necessary; 0: it must be initialised already
 * @param total whether {@code loops} is the number of the last loop. The run then continues from the latest checkpoint if there is one, so
 *        the same request can be repeated until all loops are trained
 * @param job what the run does in place of a training; the other options then have no effect. Null: the run is such a training
 */
public record RunOptions(TrainOptions training, int initTasks, boolean total, @Nullable Job job) {
  /**
   * @throws ConfigException if a value is out of range
   */
  public RunOptions {
    ConfigException.requireAtLeast(0, "init tasks", initTasks);
    if (total) {
      RestorePoint given = training.restorePoint();
      if (given != null && !(given instanceof RestorePoint.Latest)) {
        throw new ConfigException("restore = " + given.text() + ": must be latest if loops is the total");
      }
      training = training.from(new RestorePoint.Latest());
    }
  }

  /** Options of a training. */
  public RunOptions(TrainOptions training, int initTasks, boolean total) {
    this(training, initTasks, total, null);
  }

  /** Options of a run that trains {@code loops} in addition to those of the checkpoint from which it starts. */
  public RunOptions(TrainOptions training, int initTasks) {
    this(training, initTasks, false);
  }

  /** Options of a job. They include those of a training of one loop, because clients may expect these in every run. */
  public static RunOptions of(Job job) {
    return new RunOptions(TrainOptions.ofLoops(1), 0, false, job);
  }

  /** The last loop of a run that starts from a checkpoint of loop {@code base}; 0: from the beginning. */
  public int lastLoop(int base) {
    return total ? training.loops() : Math.addExact(base, training.loops());
  }

  /** The options in the HTTP API, in messages between nodes, and in files. */
  private record Json(
      @Nullable Integer loops,
      @Nullable Integer correlationInterval,
      @Nullable Boolean saveBest,
      @Nullable String restore,
      @Nullable Long checkpointSeconds,
      @Nullable Integer checkpointLoops,
      @Nullable Integer validateEvery,
      @Nullable Integer validateTrials,
      @Nullable Integer patience,
      @Nullable Integer minLoops,
      @Nullable Double minGain,
      @Nullable Integer initTasks,
      @Nullable Boolean total,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Job job) {
    /** Here, because 'entrain train' does not need it, and it takes a tenth of a second to create. */
    private static final JsonMapper MAPPER =
        JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  private static RunOptions of(Json json) {
    if (json.loops == null && json.job == null) {
      throw new ConfigException("settings.loops: is missing");
    }
    RunOptions options = of(json, Objects.requireNonNullElse(json.loops, 1));
    if (json.job != null && !options.equals(of(json.job))) {
      throw new ConfigException("settings.job: cannot be combined with other settings; a job has its own options");
    }
    return options;
  }

  private static RunOptions of(Json json, int loops) {
    TrainOptions defaults = TrainOptions.ofLoops(loops);
    return new RunOptions(
        new TrainOptions(
            loops,
            Objects.requireNonNullElse(json.correlationInterval, defaults.correlationInterval()),
            Objects.requireNonNullElse(json.saveBest, defaults.saveBest()),
            json.restore == null ? null : restorePoint(json.restore),
            json.checkpointSeconds == null ? defaults.checkpointEvery() : Duration.ofSeconds(json.checkpointSeconds),
            Objects.requireNonNullElse(json.checkpointLoops, defaults.checkpointLoops()),
            ValidationInterval.of(
                Objects.requireNonNullElse(json.validateEvery, 0),
                Objects.requireNonNullElse(json.validateTrials, TrainOptions.VALIDATION_TRIALS)),
            Patience.of(
                Objects.requireNonNullElse(json.patience, 0), Objects.requireNonNullElse(json.minLoops, 0),
                Objects.requireNonNullElse(json.minGain, 0.0))),
        Objects.requireNonNullElse(json.initTasks, 0),
        Objects.requireNonNullElse(json.total, false),
        json.job);
  }

  @JsonValue
  private Json json() {
    ValidationInterval validation = training.validation();
    Patience patience = training.patience();
    return new Json(
        training.loops(),
        training.correlationInterval(),
        training.saveBest(),
        training.restorePoint() == null ? null : training.restorePoint().text(),
        training.checkpointEvery().toSeconds(),
        training.checkpointLoops(),
        validation == null ? 0 : validation.loops(),
        validation == null ? TrainOptions.VALIDATION_TRIALS : validation.trials(),
        patience == null ? 0 : patience.loops(),
        patience == null ? 0 : patience.minLoops(),
        patience == null ? 0 : patience.minGain(),
        initTasks,
        total,
        job);
  }

  private static @Nullable RestorePoint restorePoint(String text) {
    if (text.equals("none")) {
      return null;
    }
    return RestorePoint.parse(text)
        .orElseThrow(() -> new ConfigException("restore = " + text + ": must be latest, best, or the number of a loop"));
  }

  /** The options as the HTTP API names them. */
  public ObjectNode toJson() {
    return Json.MAPPER.valueToTree(this);
  }

  /**
   * Inverse of {@link #toJson}. Other fields are ignored.
   *
   * @throws JsonProcessingException if a value is missing, has the wrong type or is out of range
   */
  public static RunOptions ofJson(ObjectNode json) throws JsonProcessingException {
    return Json.MAPPER.treeToValue(json, RunOptions.class);
  }

  /** Describes all options that differ, with both values. */
  List<String> differences(RunOptions other) {
    List<String> differences = new ArrayList<>();
    ObjectNode here = toJson();
    ObjectNode there = other.toJson();
    Stream.of(here, there).flatMap(ObjectNode::propertyStream).map(Map.Entry::getKey).distinct()
        .forEach(name -> compare(differences, name, here.get(name), there.get(name)));
    return differences;
  }

  static void compare(List<String> differences, String name, @Nullable Object here, @Nullable Object there) {
    if (!Objects.equals(here, there)) {
      differences.add(name + " = " + here + ", now " + there);
    }
  }
}
