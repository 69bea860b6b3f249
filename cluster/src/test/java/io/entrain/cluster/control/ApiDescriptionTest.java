package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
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
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
        Arguments.of("Submission", RunHandlers.SubmitBody.class),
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
        Arguments.of("Sharing", DirectoryHandlers.SharingBody.class),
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
          {"job": {"kind": "shell", "recording": "s.h5"}} | must be one of [cross-validate, embed, fit, init, perturb, sweep, test]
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
    assertThatThrownBy(() -> ApiJson.read(body, RunHandlers.SubmitBody.class))
        .isInstanceOfSatisfying(Problem.class, problem -> assertThat(problem.detail()).contains(reason));
  }

  @Test
  void shouldDescribeTheFieldsOfErrors() {
    assertThat(schema("Problem").path("properties").fieldNames()).toIterable()
        .containsExactlyInAnyOrderElementsOf(Problem.of(400, "").fields().keySet());
  }

  @Test
  void shouldListAllValuesOfEnumerations() {
    assertThat(values("Run", "state")).isEqualTo(lowerCase(RunState.values()));
    assertThat(values("Operation", "kind")).isEqualTo(lowerCase(OperationKind.values()));
    assertThat(values("Operation", "state")).isEqualTo(lowerCase(Operation.State.values()));
    assertThat(values("RunEvent", "kind")).isEqualTo(lowerCase(RunEvent.Kind.values()));
    assertThat(values("RunEvent", "cause")).isEqualTo(lowerCase(Cause.values()));
  }

  @ParameterizedTest
  @CsvSource({"Run, state", "RunEvent, kind", "RunEvent, cause"})
  void shouldSayThatLaterReleasesCanAddValues(String schema, String property) {
    assertThat(schema(schema).path("properties").path(property).path("anyOf").path(1).path("type").asText()).isEqualTo("string");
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
