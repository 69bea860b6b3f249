package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.protocol.NodeView;
import io.entrain.cluster.protocol.OperationView;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.RootFiles;
import io.entrain.cluster.transfer.Upload;
import io.entrain.cluster.transfer.Uploads;
import io.entrain.files.Json;
import io.entrain.job.Warning;
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the description with the records that the server sends and receives. */
class ApiDescriptionTest {
  private static final JsonNode DESCRIPTION = description();

  private static JsonNode description() {
    try {
      return new ObjectMapper().readTree(ApiJson.line(ApiDescription.create()));
    } catch (IOException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  static Stream<Arguments> records() {
    return Stream.of(
        Arguments.of("Run", RunView.class),
        Arguments.of("Submission", RunHandlers.Submission.class),
        Arguments.of("Loop", LoopView.class),
        Arguments.of("RunEvent", RunEvent.class),
        Arguments.of("Operation", OperationView.class),
        Arguments.of("Node", NodeView.class),
        Arguments.of("FitScore", JobResult.Score.class),
        Arguments.of("TestMeasures", JobResult.Measures.class),
        Arguments.of("GroupChange", JobResult.GroupChange.class),
        Arguments.of("NodeLog", NodeLogs.NodeLog.class),
        Arguments.of("Directory", RootFiles.Directory.class),
        Arguments.of("Upload", Upload.class),
        Arguments.of("ListedDirectory", DirectoryOwners.Listed.class),
        Arguments.of("Sharing", DirectoryHandlers.Sharing.class),
        Arguments.of("SentFile", Upload.SentFile.class),
        Arguments.of("UploadState", Uploads.State.class),
        Arguments.of("FileList", FileTree.class),
        Arguments.of("ListedFile", FileTree.Entry.class));
  }

  @ParameterizedTest
  @MethodSource("records")
  void shouldDescribeTheFieldsOfEachRecord(String schema, Class<?> type) {
    assertThat(schema(schema).path("properties").fieldNames()).toIterable().containsExactlyInAnyOrderElementsOf(fields(type).toList());
  }

  /** Names in JSON; fields of unwrapped records are fields of the record that contains them. */
  private static Stream<String> fields(Class<?> type) {
    return Arrays.stream(type.getRecordComponents())
        .flatMap(
            component -> component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
                ? fields(component.getType())
                : Stream.of(new SnakeCaseStrategy().translate(component.getName())));
  }

  @Test
  void shouldDescribeTheOptionsOfRunsWithTheirDefaults() throws IOException {
    JsonNode properties = schema("RunSettings").path("properties");
    JsonNode options = new ObjectMapper().readTree(ApiJson.line(new RunOptions(TrainOptions.ofLoops(1), 0)));
    assertThat(RunOptions.of(Job.Fit.of("s.h5")).toJson().fieldNames()).toIterable()
        .containsExactlyInAnyOrderElementsOf(properties::fieldNames);
    options.properties().stream().filter(option -> !option.getKey().equals("loops"))
        .forEach(option -> assertThat(option.getValue()).as(option.getKey()).isEqualTo(properties.path(option.getKey()).path("default")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock = """
          {"job": {"kind": "shell", "recording": "s.h5"}} | one of [cross-validate, embed, fit, init, perturb, sweep, test, train-task]
          {"job": {"kind": "fit", "recording": "s.h5", "plugin": ""}} | plugin: unknown field
          {"job": {"kind": "test", "trials": "2"}}                    | settings.job.trials: has a value of another type
          {"job": {"kind": "test", "save_in": "elsewhere"}}           | settings.job.save_in: unknown field
          {"job": {"kind": "test", "directory": "/"}}                 | settings.job.directory: unknown field
          {"job": {"kind": "perturb", "change": {"mute": "10%"}}}     | settings.job.change.mute: unknown field
          {"job": {"kind": "init", "sources": ["--rate=a.h5"]}}       | settings.job.sources: must be options of 'entrain init'
          {"job": {"kind": "test"}, "loops": 5}                       | cannot be combined with other settings
          """)
  void shouldRefuseJobsThatItDoesNotDescribe(String settings, String reason) {
    byte[] body = ("{\"directory\": \"net\", \"settings\": " + settings + "}").getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> ApiJson.read(body, RunHandlers.Submission.class))
        .isInstanceOfSatisfying(Problem.class, problem -> assertThat(problem.detail()).contains(reason));
  }

  @Test
  void shouldDescribeTheFieldsOfErrors() {
    assertThat(schema("Problem").path("properties").fieldNames()).toIterable()
        .containsExactlyInAnyOrderElementsOf(ApiJson.tree(Problem.of(400, "").fields())::fieldNames);
  }

  @Test
  void shouldListAllValuesOfEnumerations() {
    assertThat(values("Run", "state")).isEqualTo(lowerCase(RunState.values()));
    assertThat(values("Operation", "kind")).isEqualTo(lowerCase(OperationKind.values()));
    assertThat(values("Operation", "state")).isEqualTo(lowerCase(Operation.State.values()));
    assertThat(values("RunEvent", "kind")).isEqualTo(lowerCase(RunEvent.Kind.values()));
    assertThat(values("RunEvent", "cause")).isEqualTo(lowerCase(Cause.values()));
    assertThat(values("Warning", "kind")).contains(Json.of(new Warning(Warning.Kind.NO_RECOVERY, "")).path("kind").asText());
  }

  @ParameterizedTest
  @CsvSource({"Run, state", "RunEvent, kind", "RunEvent, cause"})
  void shouldSayThatLaterReleasesCanAddValues(String schema, String property) {
    assertThat(schema(schema).path("properties").path(property).path("anyOf").path(1).path("type").asText()).isEqualTo("string");
  }

  @Test
  void shouldHaveTextsOnlyForFieldsThatExist() {
    ConfigObject records = ConfigFactory.parseResources(ApiDescription.class, "description.conf").getObject("records");
    records.forEach((name, texts) -> {
      List<String> fields = new ArrayList<>(((ConfigObject) texts).keySet());
      if (fields.remove("optional")) {
        fields.addAll(((ConfigObject) texts).toConfig().getStringList("optional"));
      }
      fields.remove("about");
      assertThat(schema(name).isObject()).as(name).isTrue();
      assertThat(fields).as(name).allMatch(schema(name).path("properties")::has);
    });
  }

  @Test
  void shouldResolveAllReferences() {
    assertThat(DESCRIPTION.findValuesAsText("$ref")).isNotEmpty().allMatch(target -> DESCRIPTION.at(target.substring(1)).isObject());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock = """
          /Run/properties/ended                    | {"type": ["string", "null"], "format": "date-time"}
          /Node/properties/heap_bytes              | {"type": "integer", "format": "int64"}
          /Loop/properties/task_correlations/items | {"type": ["number", "null"]}
          /Directory/properties/checkpoint/anyOf   | [{"$ref": "#/components/schemas/Weights"}, {"type": "null"}]
          /SentFile/properties/sha256/items        | {"type": "string", "pattern": "^[0-9a-f]{64}$"}
          /SentFile/additionalProperties           | false
          /Submission/required                     | ["directory", "settings"]
          /Embedded/required                       | ["checkpoint_loop", "warnings", "kind"]
          /Embedded/properties/kind/enum           | ["embed"]
          """)
  void shouldDeriveSchemasFromTheTypesOfFields(String place, String expected) throws IOException {
    assertThat(DESCRIPTION.at("/components/schemas" + place)).isEqualTo(new ObjectMapper().readTree(expected));
  }

  @Test
  void shouldTakeAPriorityAndNodesOfNullAsAbsent() {
    String body = "{\"directory\": \"net\", \"settings\": {\"loops\": 1}, \"priority\": null, \"nodes\": null}";
    RunHandlers.Submission submission = ApiJson.read(body.getBytes(StandardCharsets.UTF_8), RunHandlers.Submission.class);
    assertThat(List.of(submission.priority(), submission.nodes())).containsOnly(0);
  }

  private static Set<String> values(String schema, String property) {
    JsonNode type = schema(schema).path("properties").path(property);
    JsonNode values = type.has("enum") ? type.path("enum") : type.path("anyOf").path(0).path("enum");
    return new TreeSet<>(StreamSupport.stream(values.spliterator(), false).map(JsonNode::asText).toList());
  }

  private static Set<String> lowerCase(Enum<?>... values) {
    return new TreeSet<>(Arrays.stream(values).map(value -> value.name().toLowerCase(Locale.ROOT)).toList());
  }

  private static JsonNode schema(String name) {
    return DESCRIPTION.path("components").path("schemas").path(name);
  }
}
