package io.entrain.cluster.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.request.TrainingChoices;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.RestorePoint;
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

  /** The options of the training loop, for this number of loops. */
  public static TrainOptions training(TrainingChoices given, int loops) {
    return new TrainOptions(
        loops, given.correlationInterval, given.saveBest, RestorePoint.ofOption(given.restore), Duration.ofSeconds(given.checkpointSeconds),
        given.checkpointLoops, TrainOptions.ValidationInterval.of(given.validateEvery, given.validateTrials),
        TrainOptions.Patience.of(given.patience, given.minLoops, given.minGain));
  }

  /** The last loop of a run that starts from a checkpoint of loop {@code base}; 0: from the beginning. */
  public int lastLoop(int base) {
    return total ? training.loops() : Math.addExact(base, training.loops());
  }

  /** The options in the HTTP API, in messages between nodes, and in files. */
  static final class Json extends TrainingChoices {
    public int initTasks;
    public boolean total;
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public @Nullable Job job;

    private static Json of(RunOptions options) {
      Json json = new Json();
      TrainOptions training = options.training;
      json.loops = training.loops();
      json.correlationInterval = training.correlationInterval();
      json.saveBest = training.saveBest();
      json.restore = training.restorePoint() == null ? null : training.restorePoint().text();
      json.checkpointSeconds = training.checkpointEvery().toSeconds();
      json.checkpointLoops = training.checkpointLoops();
      if (training.validation() != null) {
        json.validateEvery = training.validation().loops();
        json.validateTrials = training.validation().trials();
      }
      if (training.patience() != null) {
        json.patience = training.patience().loops();
        json.minLoops = training.patience().minLoops();
        json.minGain = training.patience().minGain();
      }
      json.initTasks = options.initTasks;
      json.total = options.total;
      json.job = options.job;
      return json;
    }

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
    json.restore = "none".equals(json.restore) ? null : json.restore;
    RunOptions options = new RunOptions(training(json, Objects.requireNonNullElse(json.loops, 1)), json.initTasks, json.total, json.job);
    if (json.job != null && !options.equals(of(json.job))) {
      throw new ConfigException("settings.job: cannot be combined with other settings; a job has its own options");
    }
    return options;
  }

  @JsonValue
  private Json json() {
    return Json.of(this);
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
